<#-- The notebook's image: the Dockerfile of the installed plumb, and below it your own lines. For example:

USER root
RUN apt-get update && apt-get install --yes graphviz
USER ${container_user}
-->
${template("../.plumb/installed/templates/jupyter/Dockerfile.ftl")?trim}
