<#assign token = bool(jupyter_authentication) pip = jupyter_from == "pip">
<#-- Jupyter Notebook 7 deletes a directory with files only if it may; Debian 12's version 6 never does without a trash. -->
<#assign options = bool(jupyter_trash)?then([], ["--FileContentsManager.delete_to_trash=False"] + pip?then(["--FileContentsManager.always_delete_dir=True"], []))>
<#if cluster_notebook_path?has_content>
<#if !cluster_notebook_path?matches("(/[A-Za-z0-9._~-]+)+")><#stop "jupyter_base_url must be a path such as /notebook, but is " + jupyter_base_url></#if>
<#assign options = options + ["--NotebookApp.base_url=" + cluster_notebook_path]>
</#if>
<#function words packages>
<#return packages?map(name -> quote(name))?join(" ")>
</#function>
<#macro apt packages>
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends ${words(packages)} \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
</#macro>
# Jupyter at ${notebook_listen_address}, <#if token>with a token<#else>without authentication</#if>. Rendered by plumb from jupyter/Dockerfile.ftl.
FROM ${base_image}
<@apt ["ca-certificates", "curl", "git", "openssh-client", "python3-pip", "python3-venv", "unzip"] + pip?then([], ["jupyter-notebook"])/>
# Without a virtual environment, "%pip install" writes to ~/.local, and can also upgrade a package of the image there.
ENV PIP_BREAK_SYSTEM_PACKAGES=1
<#if (jupyter_index_url!"")?has_content>
<#-- pip ignores an index with plain HTTP unless its host is trusted. -->
ENV PIP_INDEX_URL=${quote(jupyter_index_url)}<#if jupyter_index_url?starts_with("http://")> PIP_TRUSTED_HOST=${quote(jupyter_index_url?split("/")[2]?replace(".*@", "", "r"))}</#if>
</#if>
<#if pip>
# Saved kernels and scripts can name /opt/jupyter/bin/python.
RUN pip install --no-cache-dir --ignore-installed ${words(["jupyter"] + jupyter_version?has_content?then(["notebook==" + jupyter_version], []))} \
    && mkdir -p /opt && ln -s /usr/local /opt/jupyter
</#if>
RUN for name in python python3 pip; do test -e /usr/local/bin/$name || ln -s /usr/bin/<#noparse>${name%3}</#noparse>3 /usr/local/bin/$name; done
<#assign more = jupyter_apt_packages + pip?then([], jupyter_packages)>
<#if more?has_content>
<@apt more/>
</#if>
<#if pip && jupyter_packages?has_content>
RUN pip install --no-cache-dir ${words(jupyter_packages)}
</#if>
# The notebook starts only when its host has the newest files. Python ignores a directory of packages that appears after its start.
RUN printf '%s\n' '#!/bin/sh' \
    'if [ -d ${cluster_mounts.gate.target} ]; then' \
    '  end=$(($(date +%s) + 30))' \
    '  until answer=$(curl -q -s --noproxy "*" --unix-socket ${cluster_mounts.gate.target}/socket http://localhost/) && [ "$answer" = ready ]; do' \
    '    [ -n "$answer" ] || answer="notebook-sync does not answer on this host. Run plumb up"' \
    '    [ "$(date +%s)" -lt $end ] || { echo "The notebook does not start on old files: $answer." >&2; exit 1; }' \
    '    sleep 2' \
    '  done' \
    '  [ -e earlier-versions ] || ln -s ${cluster_mounts.history.target} earlier-versions' \
    'fi' \
    'mkdir -p "$(python3 -I -m site --user-site)"' \
    'exec "$@"' >/usr/local/bin/start-notebook && chmod 755 /usr/local/bin/start-notebook
ENTRYPOINT ["/usr/local/bin/start-notebook"]
ENV PATH=$PATH:/home/${container_user}/.local/bin PIP_CACHE_DIR=/tmp/pip SHELL=/bin/bash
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
CMD ["sh", "-c", "export JUPYTER_TOKEN=\"$(cat /run/secrets/jupyter-token)\" && test -n \"$JUPYTER_TOKEN\" && exec jupyter notebook --ip=${notebook_listen_address} --port=${jupyter_port} --no-browser --NotebookNotary.db_file=:memory:<#list options as option> ${option}</#list>"]
<#else>
CMD ["jupyter", "notebook", "--NotebookApp.token=", "--ip=${notebook_listen_address}", "--port=${jupyter_port}", "--no-browser", "--NotebookNotary.db_file=:memory:"<#list options as option>, "${option}"</#list>]
</#if>
