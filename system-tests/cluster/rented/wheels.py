"""Repacks the Python packages of a conda environment as wheels, with an index after PEP 503: wheels.py ENVIRONMENT DIRECTORY"""

import base64
import hashlib
import json
import platform
import re
import subprocess
import sys
import zipfile
from collections.abc import Iterable
from pathlib import Path

SITE = re.compile(r"lib/python3\.(\d+)/site-packages/(.*)")
INSTALLED_ONLY = re.compile(r".*\.pyc|[^/]*\.dist-info/(RECORD|WHEEL|INSTALLER|REQUESTED|direct_url\.json)")


def libraries(prefix: Path, extensions: Iterable[Path]) -> set[str]:
    """Returns the environment's libraries that these load. They search three levels above the packages, which is /usr/local/lib with pip."""
    found: set[str] = set()
    for extension in extensions:
        listing = subprocess.run(["ldd", extension], capture_output=True, text=True, check=False).stdout
        found.update(re.findall(rf"(\S+) => {re.escape(str(prefix))}/", listing))
    return found


def contents(prefix: Path, files: list[str]) -> tuple[str, dict[str, bytes]] | None:
    """Returns the name of a conda package's wheel and its members, or None if it has no Python package."""
    sources = {site[2]: prefix / file for file in files if (site := SITE.fullmatch(file)) and not INSTALLED_ONLY.fullmatch(site[2])}
    metadata = [path for path in sources if re.fullmatch(r"[^/]*\.dist-info/METADATA", path)]
    if not metadata:
        return None
    release = metadata[0].removesuffix(".dist-info/METADATA")
    extensions = [source for source in sources.values() if source.suffix == ".so"]
    data = [file for file in files if file.startswith(("etc/", "share/"))] + [f"lib/{name}" for name in libraries(prefix, extensions)]
    members = {path: source.read_bytes() for path, source in sources.items()}
    # conda writes its own Python into the kernel's description.
    python = f"{prefix}/bin/python".encode()
    members |= {f"{release}.data/data/{file}": (prefix / file).read_bytes().replace(python, b"python") for file in data}
    minor = next(site[1] for file in files if (site := SITE.fullmatch(file)))
    tag = f"cp3{minor}-cp3{minor}-linux_{platform.machine()}" if extensions else "py3-none-any"
    members[f"{release}.dist-info/WHEEL"] = f"Wheel-Version: 1.0\nRoot-Is-Purelib: {str(not extensions).lower()}\nTag: {tag}\n".encode()
    record = f"{release}.dist-info/RECORD"
    members[record] = "".join([*(record_line(path, content) for path, content in members.items()), f"{record},,\n"]).encode()
    return f"{release}-{tag}.whl", members


def record_line(path: str, content: bytes) -> str:
    digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
    return f'"{path}",sha256={digest},{len(content)}\n'


def publish(index: Path, name: str, members: dict[str, bytes]) -> None:
    wheel = index / "wheels" / name
    with zipfile.ZipFile(wheel, "w") as archive:
        for path, content in members.items():
            archive.writestr(path, content)
    page = index / "simple" / re.sub(r"[-_.]+", "-", name.split("-")[0]).lower() / "index.html"
    page.parent.mkdir(parents=True)
    digest = hashlib.sha256(wheel.read_bytes()).hexdigest()
    page.write_text(f'<!DOCTYPE html>\n<html><body><a href="../../wheels/{name}#sha256={digest}">{name}</a></body></html>\n')


def main(prefix: Path, index: Path) -> None:
    (index / "wheels").mkdir(parents=True)
    for package in sorted(prefix.glob("conda-meta/*.json")):
        if wheel := contents(prefix, json.loads(package.read_text())["files"]):
            publish(index, *wheel)


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
