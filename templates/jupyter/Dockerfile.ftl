<#assign token = bool(jupyter_authentication)>
# Jupyter at ${notebook_listen_address}, <#if token>with a token<#else>without authentication</#if>. Rendered by plumb from jupyter/Dockerfile.ftl.
FROM ${base_image}
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends <#if jupyter_from == "debian">jupyter-notebook<#else>python3-venv</#if> \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
<#if jupyter_from == "pip">
# A virtual environment, because Debian's Python does not allow packages from PyPI.
RUN python3 -m venv /opt/jupyter && /opt/jupyter/bin/pip install --no-cache-dir jupyter
ENV PATH=/opt/jupyter/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
</#if>
# For the health check and the ssh containers.
RUN command -v curl && command -v ssh || { apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends curl openssh-client \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin; }
<#if bool(notebook_keep_files)>
RUN groupadd --gid ${notebook_uid} ${container_user} \
    && useradd --no-log-init --uid ${notebook_uid} --gid ${notebook_uid} --create-home --shell /bin/bash ${container_user}
# These files have the token and belong to one container, so they stay out of the shared home directory.
ENV JUPYTER_RUNTIME_DIR=/tmp/jupyter
<#else>
RUN useradd --create-home --shell /bin/bash ${container_user}
</#if>
USER ${container_user}
WORKDIR /home/${container_user}
EXPOSE ${jupyter_port}
# No notebook can be saved while the database of signatures is damaged, so it is not among the copied files.
<#if token>
# An empty token would turn authentication off, so the notebook does not start without one.
CMD ["sh", "-c", "export JUPYTER_TOKEN=\"$(cat /run/secrets/jupyter-token)\" && test -n \"$JUPYTER_TOKEN\" && exec jupyter notebook --ip=${notebook_listen_address} --port=${jupyter_port} --no-browser --NotebookNotary.db_file=:memory:"]
<#else>
CMD ["jupyter", "notebook", "--NotebookApp.token=", "--ip=${notebook_listen_address}", "--port=${jupyter_port}", "--no-browser", "--NotebookNotary.db_file=:memory:"]
</#if>
