"""The daemon: makes a round every few seconds, and answers the other hosts, the command line and a notebook that starts."""
import json
import os
import signal
import socket
import sys
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from peers import Message, Settings
from replica import Replica


def listen(path: Path, handle: Callable[[socket.socket], None]) -> None:
    path.unlink(missing_ok=True)
    server = socket.socket(socket.AF_UNIX)
    server.bind(str(path))
    server.listen()

    def serve(connection: socket.socket) -> None:
        with connection, suppress(ConnectionError):
            handle(connection)

    def accept() -> None:
        while True:
            threading.Thread(target=serve, args=server.accept()[:1], daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()


class Service:
    def __init__(self, settings: Settings) -> None:
        self.replica, self.lock = Replica(settings), threading.Lock()
        self.sockets = {settings.state / "socket": self.answer_host, Path(settings.directory, "gate/socket"): self.answer_notebook}
        self.stopping = False

    def answer_host(self, connection: socket.socket) -> None:
        first = connection.recv(1, socket.MSG_PEEK)
        if first == b"@":
            self.replica.peers.serve_rsync(connection)
        elif first:
            try:
                with connection.makefile("rb") as reader:
                    answer = self.perform(json.loads(reader.readline()))
            except OSError as problem:
                answer = {"refused": str(problem)}
            connection.sendall(json.dumps(answer).encode() + b"\n")

    def perform(self, request: Message) -> Message:
        replica = self.replica
        if request["verb"] == "report":
            return replica.report()
        if request["verb"] == "report-by-network":
            return replica.peers.ask(replica.settings.host, "report")
        actions: dict[str, Callable[[], Message | None]] = {
            "hand-over": replica.hand_over, "snapshot": replica.write, "export": replica.export, "round": self.step,
            "discard": lambda: replica.store.discard(request["names"]), "set-aside": lambda: replica.set_aside(request["names"])}
        with self.lock:
            replica.start()
            return actions[request["verb"]]() or replica.report()

    def answer_notebook(self, connection: socket.socket) -> None:
        """Answers the request of templates/jupyter/Dockerfile.ftl, in HTTP."""
        connection.recv(4096)
        try:
            with self.lock:
                self.replica.start()
                # It may have ended while this request waited, and run elsewhere by now.
                if not self.replica.notebook.processes():
                    raise OSError("no container of notebook_uid has the files mounted")
                self.replica.take_over()
            answer = "ready"
        except OSError as problem:
            answer = str(problem)
        connection.sendall(b"HTTP/1.0 200 OK\r\n\r\n" + os.fsencode(answer))

    def step(self) -> None:
        try:
            self.replica.step()
            self.replica.problem = ""
        except OSError as problem:
            if str(problem) != self.replica.problem:
                print(problem)
            self.replica.problem = str(problem)

    def stop(self, *_: object) -> None:
        self.stopping = True

    def run(self) -> None:
        store = self.replica.store
        signal.signal(signal.SIGTERM, self.stop)
        for path, handle in self.sockets.items():
            listen(path, handle)
        listener = self.replica.peers.listen()
        pause = 0.0
        try:
            while not self.stopping:
                needed = [*self.sockets, store.files, store.history.path, store.top / "incoming"]
                if listener.poll() is not None or not all(map(Path.exists, needed)):
                    sys.exit(f"socat has ended, or a part of {store.top} was removed. The next start repairs both.")
                started, before = time.thread_time(), store.head
                with self.lock:
                    self.step()
                # Many files are read less often, and so are those of a job that changes them in each round.
                longer = pause + 2 if store.writing and store.head != before else 2
                pause = min(max(longer, 20 * (time.thread_time() - started)), 15 if store.writing else 5)
                until = time.monotonic() + pause
                while time.monotonic() < until and not self.stopping:
                    time.sleep(0.2)
            self.finish()
        finally:
            listener.kill()

    def finish(self) -> None:
        """At a shutdown, gives the other hosts time to fetch the last changes."""
        replica, deadline = self.replica, time.monotonic() + 40
        with self.lock:
            replica.write()
        while replica.store.head.writer == replica.settings.host and time.monotonic() < deadline:
            replica.reports = replica.peers.survey()
            if all(report["problem"] or replica.head_of(host) >= replica.store.head for host, report in replica.reports.items()):
                return
            time.sleep(0.5)
