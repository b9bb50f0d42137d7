"""The addresses of the stand-in for weave. As in the original, each router owns parts of the range, and only the owner gives one away."""
import ipaddress
import json
import os
from collections.abc import Iterator
from typing import Any

DATA = "/weavedb/weavedata.db"


def text(number: int) -> str:
    return str(ipaddress.ip_address(number))


class Addresses:
    def __init__(self, name: str, nickname: str, network: ipaddress.IPv4Network) -> None:
        self.name = name
        self.network = network
        self.nicknames = {name: nickname}
        # By the first address of each part, its version and its owner.
        self.ring: dict[int, tuple[int, str]] = {}
        # By address, the name under which it is assigned or requested.
        self.assigned: dict[int, str] = {}
        self.pending: dict[int, str] = {}
        if os.path.exists(DATA):
            with open(DATA, encoding="utf-8") as file:
                stored = json.load(file)
            if stored["identity"] == [name, str(network)]:
                self.ring = {start: (version, owner) for start, (version, owner) in stored["ring"]}
                self.assigned = dict(stored["assigned"])

    def gossip(self) -> dict[str, Any]:
        return {"ring": sorted(self.ring.items()), "assigned": list(self.assigned.items()), "pending": list(self.pending),
                "nicknames": dict(self.nicknames), "identity": [self.name, str(self.network)]}

    def save(self) -> None:
        with open(DATA + ".new", "w", encoding="utf-8") as file:
            json.dump(self.gossip(), file)
        os.rename(DATA + ".new", DATA)

    def divide(self, peers: list[str]) -> None:
        share, rest = divmod(self.network.num_addresses, len(peers))
        self.ring = {int(self.network[i * share + min(i, rest)]): (0, peer) for i, peer in enumerate(sorted(peers))}
        self.save()

    def parts(self) -> Iterator[tuple[range, str]]:
        starts = sorted(self.ring)
        for start, end in zip(starts, starts[1:] + [int(self.network[-1]) + 1]):
            yield range(start, end), self.ring[start][1]

    def owner(self, address: int) -> str:
        return next((owner for part, owner in self.parts() if address in part), self.name)

    def merge(self, gossip: dict[str, Any]) -> None:
        """Raises an error, which ends the connection, if a part of this router was taken over."""
        newer = {start: (version, owner) for start, (version, owner) in gossip["ring"] if version > self.ring.get(start, (-1, ""))[0]}
        for start, (version, owner) in newer.items():
            if start in self.ring and self.ring[start][1] == self.name:
                raise RuntimeError(f"Received update for IP range I own at {text(start)} v{self.ring[start][0]}: "
                                   f"incoming message says owner {owner} v{version}")
        self.nicknames = gossip["nicknames"] | self.nicknames
        if newer:
            self.ring |= newer
            self.save()

    def give(self, start: int, peer: str) -> None:
        self.ring[start] = (self.ring.get(start, (0, ""))[0] + 1, peer)
        self.save()

    def take_over(self, peer: str) -> int:
        taken = [part for part, owner in self.parts() if owner != self.name and peer in (owner, self.nicknames.get(owner))]
        for part in taken:
            self.give(part.start, self.name)
        return sum(map(len, taken))

    def hand_over(self, heir: str) -> None:
        for part, owner in list(self.parts()):
            if owner == self.name:
                self.give(part.start, heir)

    def settle(self, peers: dict[str, Any]) -> None:
        """Grants or denies the pending requests, given the gossip of the reachable peers."""
        if not self.ring:
            return
        for address in list(self.pending):
            owner = self.owner(address)
            if owner == self.name:
                self.assigned.setdefault(address, self.pending.pop(address))
                self.save()
            elif owner in peers and address in dict(peers[owner]["assigned"]):
                del self.pending[address]
        for peer, gossip in peers.items():
            for address in gossip["pending"]:
                if self.owner(address) == self.name and address not in self.assigned:
                    self.ring.setdefault(address + 1, (0, self.name))
                    self.give(address, peer)

    def free(self, subnet: ipaddress.IPv4Network, peers: dict[str, Any]) -> int:
        """Returns the lowest free address of this router, or else of a reachable peer."""
        for peer, gossip in [(self.name, self.gossip()), *peers.items()]:
            taken = dict(gossip["assigned"]) | self.pending
            for part in (part for part, owner in self.parts() if owner == peer):
                for address in range(max(part.start, int(subnet[1])), min(part.stop, int(subnet[-1]))):
                    if address not in taken:
                        return address
        raise RuntimeError(f"no free addresses in {subnet}")

    def of(self, holder: str) -> list[int]:
        return [address for address, name in self.assigned.items() if name == holder]

    def release(self, holder: str) -> None:
        if not self.of(holder):
            raise RuntimeError(f"Delete: no addresses for {holder}")
        self.assigned = {address: name for address, name in self.assigned.items() if name != holder}
        self.save()

    def entries(self, peers: dict[str, Any]) -> list[dict[str, Any]] | None:
        return [{"Token": text(part.start), "Size": len(part), "Peer": owner, "Nickname": self.nicknames.get(owner, ""),
                 "IsKnownPeer": owner in peers, "Version": self.ring[part.start][0]} for part, owner in self.parts()] or None
