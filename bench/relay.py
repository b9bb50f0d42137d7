"""Gives a server the latency of a distant one."""

import contextlib
import queue
import socket
import threading
import time
from collections.abc import Callable

# When a piece of data is due, the round trip that it belongs to, and the data, which is empty at the end.
Pieces = queue.SimpleQueue[tuple[float, int, bytes]]


class Relay:
    """Forwards connections to an address and port. Delays the data of each direction, and does not limit the throughput."""

    def __init__(self, target: tuple[str, int]) -> None:
        self.target = target
        self.delay = 0.0
        # The last round trip whose answer the client has, and the last one whose request the server has.
        self.answered = self.requested = 0
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.port = self.listener.getsockname()[1]
        start(self.accept)

    def accept(self) -> None:
        while True:
            start(self.forward, self.listener.accept()[0])

    def forward(self, client: socket.socket) -> None:
        # The client is connected at once. A far one connects in one round trip and only then sends its first data.
        opened = time.monotonic() + 3 * self.delay
        self.answered, self.requested = 1, 2
        pieces = Pieces()
        start(self.read, client, pieces, opened, lambda: self.answered + 1)
        time.sleep(3 * self.delay)
        server = socket.create_connection(self.target)
        start(self.write, pieces, server, self.request)
        pieces = Pieces()
        start(self.read, server, pieces, 0, lambda: self.requested)
        self.write(pieces, client, self.answer)

    def request(self, trip: int) -> None:
        self.requested = max(self.requested, trip)

    def answer(self, trip: int) -> None:
        self.answered = max(self.answered, trip)

    def read(self, source: socket.socket, pieces: Pieces, earliest: float, trip: Callable[[], int]) -> None:
        piece = b"-"
        while piece:
            try:
                piece = source.recv(1 << 16)
            except OSError:
                piece = b""
            pieces.put((max(earliest, time.monotonic() + self.delay), trip(), piece))

    @staticmethod
    def write(pieces: Pieces, sink: socket.socket, arrived: Callable[[int], None]) -> None:
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        with contextlib.suppress(OSError):
            while True:
                due, trip, piece = pieces.get()
                time.sleep(max(0.0, due - time.monotonic()))
                if not piece:
                    sink.shutdown(socket.SHUT_WR)
                    return
                arrived(trip)
                sink.sendall(piece)


def start(work: Callable[..., None], *arguments: object) -> None:
    threading.Thread(target=work, args=arguments, daemon=True).start()
