# Relays TCP connections into an overlay network. Rendered by plumb from relay/Dockerfile.ftl.
FROM ${base_image}
RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends socat \
    && rm -rf /var/lib/apt/lists/* /var/cache/apt/*.bin
USER nobody
ENTRYPOINT ["socat"]
