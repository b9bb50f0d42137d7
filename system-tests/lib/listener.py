"""Prints and answers each message that arrives at the ports of DNS, HTTP and HTTPS."""

import select
import socket


def main() -> None:
    dns = socket.socket(type=socket.SOCK_DGRAM)
    dns.bind(("", 53))
    servers = [socket.create_server(("", port)) for port in (80, 443)]
    print("ready")
    while True:
        for ready in select.select([dns, *servers], [], [])[0]:
            if ready is dns:
                message, sender = dns.recvfrom(100)
                print(message.decode().strip(), "udp 53")
                dns.sendto(b".", sender)
            else:
                with ready.accept()[0] as connection:
                    print(connection.recv(100).decode().strip(), "tcp", ready.getsockname()[1])
                    connection.sendall(b".")


if __name__ == "__main__":
    main()
