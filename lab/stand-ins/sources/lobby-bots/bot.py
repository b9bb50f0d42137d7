"""A STAND-IN for a bot. It reads its settings and connects to the local server again and again, but does not log in."""

import select
import socket
import sys

import tomllib


def main() -> None:
    with open(sys.argv[sys.argv.index("--config-file") + 1], "rb") as file:
        domain = tomllib.load(file)["domain"]
    while True:
        with socket.socket() as connection:
            if connection.connect_ex(("127.0.0.1", 5222)) == 0:
                connection.sendall(f"<stream:stream xmlns:stream='http://etherx.jabber.org/streams' xmlns='jabber:client' to='{domain}' version='1.0'>".encode())
                while connection.recv(4096):
                    pass
        # The units of the bots forbid the system call of time.sleep.
        with select.epoll() as nothing:
            nothing.poll(5)
