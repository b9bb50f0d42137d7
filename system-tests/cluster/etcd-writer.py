"""Writes a key to etcd every 100 ms. Prints each acknowledged key with its time, and "no quorum" while half of the voting members are down.

usage: etcd-writer.py PREFIX URL,...
"""
import base64
import itertools
import json
import socket
import sys
import time
from http.client import HTTPException
from urllib.parse import urlsplit
from urllib.request import ProxyHandler, build_opener

CLIENT = build_opener(ProxyHandler({}))


def post(url: str, **body: str) -> dict:
    try:
        return json.load(CLIENT.open(url, json.dumps(body).encode(), timeout=2))
    except (OSError, HTTPException):
        return {}


def is_down(url: str) -> bool:
    """Only a refusal counts: a member on a busy machine answers late."""
    try:
        socket.create_connection((urlsplit(url).hostname, urlsplit(url).port or 0), 5).close()
    except OSError as error:
        return isinstance(error, ConnectionRefusedError)
    return False


def lacks_quorum(endpoint: str) -> bool:
    voters = [member["peerURLs"][0] for member in post(f"{endpoint}/v3/cluster/member/list").get("members", []) if not member.get("isLearner")]
    down = list(filter(is_down, voters))
    # Asked twice, so that members that restart in turn do not count as down together.
    return 2 * sum(map(is_down, down)) >= len(voters) > 0


def main(prefix: str, urls: str) -> None:
    endpoints = urls.split(",")
    for number, endpoint in enumerate(itertools.cycle(endpoints)):
        key = base64.b64encode(f"{prefix}{number}".encode()).decode()
        if post(f"{endpoint}/v3/kv/put", key=key, value=key):
            print(f"{prefix}{number}", time.monotonic(), flush=True)
        elif all(map(is_down, endpoints)) or any(map(lacks_quorum, endpoints)):
            print("no quorum", file=sys.stderr, flush=True)
        time.sleep(0.1)


if __name__ == "__main__":
    main(*sys.argv[1:])
