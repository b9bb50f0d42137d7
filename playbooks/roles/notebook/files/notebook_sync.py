#!/usr/bin/env python3
"""Starts and queries the Syncthing that keeps the notebook's files on all hosts.

    serve            run Syncthing; started by systemd
    ids              print this host's id and those in the configuration, as JSON
    status HOST...   print "current", or why the copy is stuck; it must be connected to the hosts
    settle HOST...   scan the files, and wait until all connected hosts have the same; exit status 1 if they do not

In the directory, "files" is shared and "state" is Syncthing's. Archives and directories in "incoming" are added to the files once
these are current, and replace nothing.
"""
import argparse
import base64
import filecmp
import hashlib
import http.client
import json
import os
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

FOLDER = "notebooks"
MARKER = ".stfolder"
OUTSIDE_CONTACTS = ("globalAnnounceEnabled", "localAnnounceEnabled", "relaysEnabled", "natEnabled", "crashReportingEnabled")


class Syncthing:
    """The REST API, on a socket that only its user and root can open."""

    def __init__(self, top: Path) -> None:
        self.top = top
        self.progress: list[int] = []
        self.alone = True

    def ask(self, path: str, method: str = "GET") -> Any:
        connection = http.client.HTTPConnection("localhost")
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(10 if method == "GET" else 600)
        try:
            connection.sock.connect(str(self.top / "state/api"))
            connection.request(method, "/rest/" + path, headers={"X-API-Key": "socket"})
            answer = connection.getresponse()
            text = answer.read().decode(errors="replace")
        except http.client.HTTPException as problem:
            raise OSError(problem) from problem
        finally:
            connection.close()
        if answer.status != 200:
            raise OSError(text.strip())
        return json.loads(text or "null")

    def problems(self, hosts: list[str]) -> list[str]:
        """Returns what keeps this host, the given ones and all connected ones from having the same files."""
        config, own = self.ask("config"), self.ask("system/status")["myID"]
        if [(folder["type"], folder["paused"]) for folder in config["folders"]] != [("sendreceive", False)]:
            return ["the folder is paused or was reconfigured"]
        found = [f"{name} is on" for name in OUTSIDE_CONTACTS if config["options"][name]]
        status = self.ask(f"db/status?folder={FOLDER}")
        if failure := status.get("error") or status.get("watchError"):
            return [failure]
        found += [f"{error['path']!r}: {error['error']}" for error in self.ask(f"folder/errors?folder={FOLDER}&perpage=3")["errors"] or []]
        if status["needTotalItems"] or status["state"] != "idle":
            found.append(f"{status['state']} with {status['needTotalItems']} files to fetch")
        connections = self.ask("system/connections")["connections"]
        peers = {device["deviceID"]: device["name"] for device in config["devices"] if device["deviceID"] != own}
        self.progress, self.alone = [status["needBytes"]], bool(peers)
        for device, name in peers.items():
            if connections.get(device, {}).get("connected"):
                self.alone = False
                need = self.ask(f"db/completion?folder={FOLDER}&device={device}")
                self.progress.append(need["needBytes"])
                if need["needItems"] + need["needDeletes"]:
                    found.append(f"{name} lacks {need['needItems'] + need['needDeletes']} changes")
            elif name in hosts:
                found.append(f"not connected to {name}")
        return found


def wait(top: Path, hosts: list[str], seconds: int, settle: bool) -> list[str]:
    """Returns the problems that remain after some seconds. When settling, only time without progress counts."""
    syncthing, deadline, scanned, least = Syncthing(top), time.monotonic() + seconds, not settle, sys.maxsize
    while True:
        try:
            if not scanned:
                syncthing.ask(f"db/scan?folder={FOLDER}", "POST")
                scanned = True
            found = [f"{path} is not added yet" for path in (top / "incoming").iterdir()] + syncthing.problems(hosts)
        except OSError as problem:
            found = [f"Syncthing does not answer: {problem}"]
        if settle and 0 < sum(syncthing.progress) < least:
            least, deadline = sum(syncthing.progress), time.monotonic() + seconds
        if not found or time.monotonic() > deadline:
            return found
        time.sleep(0.5)


def is_directory(path: Path) -> bool:
    return path.is_dir() and not path.is_symlink()


def below(top: Path) -> Iterator[Path]:
    for parent, directories, files in os.walk(top):
        yield from (Path(parent, name) for name in directories + files)


def distrust_offline_changes(top: Path) -> None:
    """Keeps Syncthing from taking a lost file for a deletion, and a file from an old backup for an edit.

    It would send both to the other hosts. Without its index it knows of no deletion, and old files return through "incoming".
    """
    files, indexes = top / "files", list((top / "state").glob("index-*"))
    last_ran = max((path.stat().st_mtime for index in indexes for path in below(index)), default=0.0)
    touched = [path for path in (files, *below(files)) if path.lstat().st_ctime > last_ran]
    if not touched and (files / MARKER).exists():
        return
    aside = top / "incoming" / str(time.time_ns())
    for path in touched:
        if not is_directory(path) and (not last_ran or path.lstat().st_mtime <= last_ran) and os.access(path.parent, os.W_OK):
            target = aside / path.relative_to(files)
            target.parent.mkdir(parents=True, exist_ok=True)
            path.rename(target)
    for index in indexes:
        shutil.rmtree(index)
    (files / MARKER).mkdir(exist_ok=True)


def is_same(one: Path, other: Path) -> bool:
    if one.is_symlink() or other.is_symlink():
        return one.is_symlink() and other.is_symlink() and one.readlink() == other.readlink()
    return one.is_file() and other.is_file() and filecmp.cmp(one, other, shallow=False)


def conflict_name(path: Path) -> Path:
    """Returns a new name in the form of Syncthing's own copies."""
    stem = os.fsdecode(os.fsencode(path.stem)[:180].decode(errors="ignore").encode())
    return path.with_name(f"{stem}.sync-conflict-{time.strftime('%Y%m%d-%H%M%S')}-{os.urandom(4).hex()[:7].upper()}{path.suffix[:12]}")


def merge(source: Path, target: Path) -> None:
    """Moves a tree into another. Of two different files, the newer gets the name and the older stays beside it."""
    for directory in filter(is_directory, (source, target)):
        if not os.access(directory, os.R_OK | os.W_OK | os.X_OK):
            directory.chmod(directory.stat().st_mode | 0o700)
    if not os.path.lexists(target):
        source.rename(target)
    elif is_directory(source) and is_directory(target):
        for child in list(source.iterdir()):
            merge(child, target / child.name)
        source.rmdir()
    elif is_same(source, target):
        source.unlink()
    elif is_directory(target) or source.lstat().st_mtime <= target.lstat().st_mtime:
        source.rename(conflict_name(target))
    else:
        target.rename(conflict_name(target))
        source.rename(target)


def add_incoming(top: Path) -> None:
    for entry in sorted((top / "incoming").iterdir()):
        if is_directory(entry):
            merge(entry, top / "files")
        else:
            unpacked = top / "state/unpacked"
            shutil.rmtree(unpacked, ignore_errors=True)
            unpacked.mkdir()
            subprocess.run(["tar", "-xpf", entry, "-C", unpacked], check=True)
            merge(unpacked, top / "files")
            subprocess.run(["sync", "--file-system", top], check=True)
            # Before the archive goes, so that nobody finds the copy current in between.
            Syncthing(top).ask(f"db/scan?folder={FOLDER}", "POST")
            entry.unlink()


def serve(top: Path, config: Path) -> int:
    distrust_offline_changes(top)
    # Syncthing rewrites its configuration, so it gets a copy.
    shutil.copyfile(config, top / "state/config.xml")
    (top / "state/api").unlink(missing_ok=True)
    process = subprocess.Popen(["syncthing", "serve", f"--home={top}/state", "--no-browser", "--no-restart", "--no-upgrade", "--logflags=0"])
    signal.signal(signal.SIGTERM, lambda *_: process.terminate())
    syncthing, calm = Syncthing(top), 0
    while process.poll() is None:
        time.sleep(1)
        if not (top / "files" / MARKER).exists():
            process.terminate()  # The directory was emptied. The next start fetches the files again.
        try:
            # Several times in a row: the other hosts send their lists a moment after they connect.
            current = any((top / "incoming").iterdir()) and not syncthing.problems([]) and not syncthing.alone
            calm = calm + 1 if current else 0
            if calm >= 3:
                add_incoming(top)
        except (OSError, subprocess.CalledProcessError) as problem:
            calm = 0
            print(f"cannot add the files of {top}/incoming yet: {problem}", file=sys.stderr)
    return process.returncode


def ids(top: Path, config: Path) -> dict[str, Any]:
    certificate = ssl.PEM_cert_to_DER_cert((top / "state/cert.pem").read_text())
    try:
        known = {device.get("name"): device.get("id") for device in ElementTree.parse(config).findall("device")}
    except (FileNotFoundError, ElementTree.ParseError):
        known = {}
    return {"own": base64.b32encode(hashlib.sha256(certificate).digest()).decode().rstrip("="), "known": known}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--dir", type=Path, required=True)
    parser.add_argument("--config", type=Path, required=True)
    parser.add_argument("--seconds", type=int, default=15)
    parser.add_argument("command", choices=("serve", "ids", "status", "settle"))
    parser.add_argument("hosts", nargs="*")
    given = parser.parse_args()
    if given.command == "serve":
        sys.exit(serve(given.dir, given.config))
    elif given.command == "ids":
        print(json.dumps(ids(given.dir, given.config)))
    elif given.command == "status":
        print("; ".join(wait(given.dir, given.hosts, given.seconds, False)) or "current")
    elif found := wait(given.dir, given.hosts, given.seconds, True):
        sys.exit(f"The copy in {given.dir}/files is stuck: {'; '.join(found)}. Check the free space and the modes of these files, and that"
                 " the hosts reach each other on notebook_sync_port. For details, run: journalctl -u notebook-sync -n 20")


if __name__ == "__main__":
    main()
