"""Runs notebook-sync for three hosts on loopback addresses. A notebook is a process in namespaces of its own, which needs root."""
import json
import os
import signal
import socket
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path

PROGRAM = Path(__file__).parents[4] / "playbooks/roles/notebook/files/notebook_files.py"


def eventually(condition):
    deadline = time.monotonic() + 120
    while True:
        with suppress(OSError):
            if found := condition():
                return found
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.1)


class Host:
    def __init__(self, top, number, port):
        self.name = f"node{number}"
        self.top = top / self.name
        self.files, self.history = self.top / "files", self.top / "history"
        self.daemon = self.notebook = None
        self.settings = {"host": self.name, "addresses": {f"node{n}": f"127.0.0.{n + 1}" for n in range(3)}, "port": port, "days": 30, "megabytes": 100,
                         "directory": str(self.top), "home": str(self.top / "home"), "secret_file": str(self.top / "secret")}
        for name in ("files", "history", "incoming", "gate", "state", "home"):
            (self.top / name).mkdir(parents=True)
        (self.top / "secret").write_text("shared\n")
        self.command = [sys.executable, "-BuXutf8", PROGRAM, f"--config={self.top}/config.json"]

    def start(self, without=None):
        addresses = {host: address for host, address in self.settings["addresses"].items() if host != without}
        (self.top / "config.json").write_text(json.dumps(self.settings | {"addresses": addresses}))
        self.daemon = subprocess.Popen([*self.command, "serve"], start_new_session=True)
        self.run("--seconds=120", "ping")

    def run(self, *words):
        return subprocess.run([*self.command, *words], check=True, stdout=subprocess.PIPE, text=True).stdout

    def settle(self):
        self.run("--seconds=120", "settle")

    def mount(self):
        self.notebook = subprocess.Popen(
            ["unshare", "--mount", "--pid", "--fork", "sh", "-c", "mount --bind files home && echo && sleep 600; :"],
            cwd=self.top, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, start_new_session=True)
        with self.notebook.stdout as output:
            assert output.readline()

    def gate(self):
        with socket.socket(socket.AF_UNIX) as connection:
            connection.connect(str(self.top / "gate/socket"))
            connection.sendall(b"GET / HTTP/1.0\r\n\r\n")
            return connection.recv(4096).decode().partition("\r\n\r\n")[2]

    def open_notebook(self):
        self.mount()
        eventually(lambda: self.gate() == "ready")

    def kill(self, *parts):
        for part in parts or ("daemon", "notebook"):
            if process := getattr(self, part):
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                process.wait()
                setattr(self, part, None)

    def texts(self, pattern):
        return sorted(path.read_text() for path in self.top.glob(pattern))


def three_hosts(top):
    with socket.create_server(("127.0.0.1", 0)) as server:
        return [Host(top, number, server.getsockname()[1]) for number in range(3)]
