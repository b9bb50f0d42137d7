"""A client that asks a balancer all the time."""

import http.client
import threading
from typing import Self


class Client:
    """Asks for `/` about 20 times a second, on a new connection and without a retry. Without an address, it does nothing."""

    def __init__(self, address: str | None) -> None:
        self.address = address
        self.sent = self.lost = 0
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._ask)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._ended.set()
        self._thread.join()

    def _ask(self) -> None:
        while self.address and not self._ended.wait(0.05):
            self.sent += 1
            connection = http.client.HTTPConnection(self.address, timeout=5)
            try:
                connection.request("GET", "/")
                self.lost += connection.getresponse().status != 200
            except (OSError, http.client.HTTPException):
                self.lost += 1
            finally:
                connection.close()
