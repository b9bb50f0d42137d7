"""Pushes an image to the registry on this machine: push.py PORT NAME:TAG FILE

FILE is an archive as `docker save` writes one (.tar), or a root file system (.tar.gz).
"""

import gzip
import hashlib
import json
import platform
import ssl
import sys
import tarfile
from http.client import HTTPResponse, HTTPSConnection
from pathlib import Path
from urllib.parse import urlsplit

TYPES = "application/vnd.docker."


def digest(content: bytes) -> str:
    return "sha256:" + hashlib.sha256(content).hexdigest()


def read_root(file: Path) -> tuple[bytes, list[bytes]]:
    """Returns the configuration and the compressed layers."""
    layer = file.read_bytes()
    configuration = {
        "architecture": {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()],
        "os": "linux",
        "config": {"Env": ["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"], "Cmd": ["bash"]},
        "rootfs": {"type": "layers", "diff_ids": [digest(gzip.decompress(layer))]},
        "history": [{"created_by": "debootstrap"}],
    }
    return json.dumps(configuration).encode(), [layer]


def read_archive(file: Path) -> tuple[bytes, list[bytes]]:
    with tarfile.open(file) as archive:
        members = {member.name: content.read() for member in archive if (content := archive.extractfile(member))}
    [image] = json.loads(members["manifest.json"])
    return members[image["Config"]], [gzip.compress(members[layer], 1) for layer in image["Layers"]]


class Repository:
    def __init__(self, port: int, name: str) -> None:
        # The certificate is for the name that the hosts use.
        context = ssl.create_default_context()
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        self.connection, self.path = HTTPSConnection("127.0.0.1", port, context=context), f"/v2/{name}"

    def request(self, method: str, path: str, body: bytes = b"", kind: str = "application/octet-stream") -> HTTPResponse:
        self.connection.request(method, path, body, {"Content-Type": kind})
        response = self.connection.getresponse()
        text = response.read()
        if response.status >= 300:
            sys.exit(f"{method} {path}: {response.status} {text!r}")
        return response

    def upload(self, kind: str, content: bytes) -> dict[str, object]:
        place = urlsplit(self.request("POST", f"{self.path}/blobs/uploads/").headers["Location"])
        self.request("PUT", f"{place.path}?{place.query}&digest={digest(content)}", content)
        return {"mediaType": TYPES + kind, "size": len(content), "digest": digest(content)}

    def push(self, tag: str, configuration: bytes, layers: list[bytes]) -> None:
        kind = TYPES + "distribution.manifest.v2+json"
        manifest = {
            "schemaVersion": 2,
            "mediaType": kind,
            "config": self.upload("container.image.v1+json", configuration),
            "layers": [self.upload("image.rootfs.diff.tar.gzip", layer) for layer in layers],
        }
        self.request("PUT", f"{self.path}/manifests/{tag}", json.dumps(manifest).encode(), kind)


def main(port: str, image: str, file: str) -> None:
    name, tag = image.split(":")
    read = read_root if file.endswith(".gz") else read_archive
    Repository(int(port), name).push(tag, *read(Path(file)))


if __name__ == "__main__":
    main(*sys.argv[1:])
