"""The connections between the hosts: requests in JSON and reads by rsync, over TLS with a key that derives from a shared secret."""
import hashlib
import json
import os
import socket
import ssl
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import trees

Message = dict[str, Any]
# What precedes the 32 bytes of an Ed25519 key in PKCS #8 (RFC 8410).
KEY_PREFIX = bytes.fromhex("302e020100300506032b657004220420")
COMMON_NAME = "notebook-files"


@dataclass
class Settings:
    host: str
    addresses: dict[str, str]
    port: int
    directory: str
    # Where the notebook's container mounts the files.
    home: str
    secret_file: str
    days: int
    megabytes: int

    @property
    def state(self) -> Path:
        return Path(self.directory, "state")


def exchange(connection: socket.socket, request: Message, seconds: float | None) -> Message:
    connection.settimeout(seconds)
    connection.sendall(json.dumps(request).encode() + b"\n")
    with connection.makefile("rb") as reader:
        line = reader.readline()
    if not line.endswith(b"\n"):
        raise OSError("the connection ended without an answer")
    answer: Message = json.loads(line)
    if "refused" in answer:
        raise OSError(answer["refused"])
    return answer


class Peers:
    def __init__(self, settings: Settings) -> None:
        self.settings, state = settings, settings.state
        key, authority, certificate = state / "tls.key", state / "ca.crt", state / "tls.crt"
        seed = hashlib.sha256(Path(settings.secret_file).read_bytes().strip()).digest()
        trees.run("openssl", "pkey", "-inform", "DER", "-out", key, given=KEY_PREFIX + seed)
        issue = ("openssl", "req", "-x509", "-new", "-days", "36500", "-key", key)
        trees.run(*issue, "-subj", "/CN=plumb", "-out", authority)
        trees.run(*issue, "-subj", f"/CN={COMMON_NAME}", "-CA", authority, "-CAkey", key, "-out", certificate)
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.context.load_verify_locations(authority)
        self.context.load_cert_chain(certificate, key)
        address = settings.addresses[settings.host]
        self.options = f"cert=tls.crt,key=tls.key,cafile=ca.crt,verify=1,pf=ip{6 if ':' in address else 4},bind={self.literal(settings.host)}"
        modules = "".join(f"[{name}]\npath = {settings.directory}/{name}\n" for name in ("history", "incoming"))
        owner = "" if os.getuid() else "uid = 0\ngid = 0\n"
        (state / "rsyncd.conf").write_text(
            f"{owner}use chroot = no\nmunge symlinks = no\nread only = yes\nreverse lookup = no\ntimeout = 600\nlog file = /dev/null\n{modules}")

    def literal(self, host: str) -> str:
        address = self.settings.addresses[host]
        return f"[{address}]" if ":" in address else address

    def listen(self) -> subprocess.Popen[bytes]:
        """Passes the connections of authenticated hosts to the daemon's socket."""
        return subprocess.Popen(["socat", "-b65536", f"OPENSSL-LISTEN:{self.settings.port},fork,reuseaddr,keepalive,backlog=64,{self.options}",
                                 "UNIX-CONNECT:socket"], cwd=self.settings.state)

    def serve_rsync(self, connection: socket.socket) -> None:
        subprocess.run(["rsync", "--daemon", f"--config={self.settings.state}/rsyncd.conf"], stdin=connection.fileno(), check=False)

    def connect(self, host: str) -> socket.socket:
        addresses = self.settings.addresses
        return socket.create_connection((addresses[host], self.settings.port), 3, (addresses[self.settings.host], 0))

    def ask(self, host: str, verb: str, seconds: int = 10) -> Message:
        try:
            with self.connect(host) as plain:
                plain.settimeout(10)
                with self.context.wrap_socket(plain, server_hostname=COMMON_NAME) as connection:
                    answer = exchange(connection, {"verb": verb}, seconds)
                    # Otherwise socat logs an error for each request.
                    with suppress(OSError):
                        connection.unwrap()
                    return answer
        except OSError as problem:
            raise OSError(f"{host}: {trees.reason(problem)}") from problem

    def survey(self) -> dict[str, Message]:
        """Returns the reports of the other hosts that answer."""
        with ThreadPoolExecutor(16) as pool:
            asked = {host: pool.submit(self.ask, host, "report") for host in self.settings.addresses if host != self.settings.host}
        return {host: answer.result() for host, answer in asked.items() if not answer.exception()}

    def is_up(self, host: str) -> bool:
        """Returns whether the host's kernel answers, whatever its daemon does."""
        try:
            self.connect(host).close()
        except OSError as problem:
            return isinstance(problem, ConnectionRefusedError)
        return True

    def fetch(self, host: str, source: str, target: Path, *options: str) -> None:
        # What an interrupted transfer left has links into the history, whose modes rsync would change.
        trees.remove(target)
        trees.require_space(self.settings.state, 0)
        peer = f"OPENSSL:{self.literal(host)}:{self.settings.port},connect-timeout=5,commonname={COMMON_NAME},{self.options}"
        # rsync appends a host and a command, which this shell ignores.
        relay = """--rsh=sh -c 'exec socat -b65536 - "$PEER"'"""
        words = ["rsync", "-rlptOJ", "--modify-window=-1", "--timeout=30", relay, *options, f"peer::{source}", str(target)]
        with subprocess.Popen(words, cwd=self.settings.state, env={**os.environ, "PEER": peer}, stdin=subprocess.DEVNULL, stderr=subprocess.PIPE) as process:
            try:
                errors = self.supervise(process)
                if process.returncode:
                    raise OSError(f"rsync from {host} failed: {errors.decode(errors='replace').strip()[:300]}")
            except OSError:
                process.terminate()
                process.wait()
                trees.remove(target)
                raise

    def supervise(self, process: subprocess.Popen[bytes]) -> bytes:
        while True:
            try:
                return process.communicate(timeout=0.2)[1]
            except subprocess.TimeoutExpired:
                trees.require_space(self.settings.state, 0)
