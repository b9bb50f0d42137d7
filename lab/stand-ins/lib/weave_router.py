"""The router of the stand-in for weave: its peers, the addresses that they own, the datapath, and docker's requests."""
import hmac
import http.server
import ipaddress
import json
import os
import re
import socket
import subprocess
import threading
import time
import urllib.parse

import docker_plugin
from weave_addresses import Addresses, text as address_text

PORT, CONTROL, VXLAN = 6783, 6784, 6784
BRIDGE, TUNNEL = "weave", "vxlan-6784"


def run(*words, check=True):
    done = subprocess.run(words, capture_output=True, text=True)
    if check and done.returncode:
        raise RuntimeError("%s: %s" % (" ".join(words), done.stderr.strip()))
    return done.stdout if done.returncode == 0 else None


class WrongOption(Exception):
    pass


def read_options(words, valued, bare):
    """Returns options (--name x or --name=x) and operands."""
    found, operands, words = {}, [], list(words)
    while words:
        word = words.pop(0)
        name, given, value = word.partition("=")
        if not word.startswith("-"):
            operands.append(word)
        elif name in bare and not given:
            found[name] = True
        elif name in valued and (given or words):
            found[name] = value if given else words.pop(0)
        else:
            raise WrongOption(word)
    return found, operands


LAUNCH = {"--password", "--nickname", "--ipalloc-range", "--ipalloc-default-subnet", "--init-peer-count", "--trusted-subnets",
          "--name", "--ipalloc-init"}
LAUNCH_BARE = {"--no-discovery", "--no-restart", "--no-dns", "--resume"}


# ---- router: its state, and the gossip between peers


class Router:
    def __init__(self, words, release):
        self.release = release
        options, targets = read_options(words, LAUNCH, LAUNCH_BARE)
        self.lock = threading.RLock()
        self.password = options.get("--password") or os.environ.get("WEAVE_PASSWORD", "")
        self.discovery = "--no-discovery" not in options
        self.range = ipaddress.ip_network(options.get("--ipalloc-range", "10.32.0.0/12"))
        self.subnet = ipaddress.ip_network(options.get("--ipalloc-default-subnet", str(self.range)))
        self.trusted = [t for t in options.get("--trusted-subnets", "").split(",") if t]
        self.count = int(options.get("--ipalloc-init", "").removeprefix("consensus=") or options.get("--init-peer-count", len(set(targets)) + 1))
        self.nickname = options.get("--nickname") or socket.gethostname()
        self.name = options["--name"]
        self.targets = set(targets)
        self.states = {}       # address -> state of its connection
        self.connected = {}    # peer's name -> (address, number of connections)
        self.known = {}        # peer's name -> its latest gossip
        self.addresses = Addresses(self.name, self.nickname, self.range)
        self.asked = False     # whether somebody on this host needs addresses
        for address in bridge_addresses():
            self.addresses.pending[int(ipaddress.ip_interface(address).ip)] = "weave:expose"

    def myself(self):
        with self.lock:
            return {"nickname": self.nickname, "version": time.time_ns(), "address": self.address(), "connections": sorted(self.connected),
                    "asked": self.asked, "first": min([self.name, *self.reachable()]), **self.addresses.gossip()}

    def address(self):
        probe = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        try:
            probe.connect((sorted(self.targets)[0].split(":")[0] if self.targets else "192.0.2.1", PORT))
            return probe.getsockname()[0]
        except OSError:
            return ""
        finally:
            probe.close()

    def hear(self, gossip):
        with self.lock:
            for name, said in gossip.items():
                if name != self.name and said["version"] > self.known.get(name, {"version": 0})["version"]:
                    self.addresses.merge(said)
                    self.known[name] = said

    def reachable(self):
        """Returns the peers reachable over a chain of connections."""
        with self.lock:
            found, todo = set(), list(self.connected)
            while todo:
                name = todo.pop()
                if name not in found and name != self.name:
                    found.add(name)
                    todo += self.known.get(name, {}).get("connections", [])
            return {name: self.known[name] for name in found if name in self.known}

    # Addresses

    def settle(self):
        """The first router divides the range, once a majority has agreed for two seconds that it is the first."""
        agreed = 0
        while True:
            with self.lock:
                peers = self.reachable()
                votes = {name: p for name, p in {**peers, self.name: self.myself()}.items() if p["first"] == self.name}
                agreed = agreed + 1 if len(votes) > self.count // 2 else 0
                if not self.addresses.ring and agreed > 10 and any(p["asked"] for p in votes.values()):
                    self.addresses.divide(list(votes))
                self.addresses.settle(peers)
            time.sleep(0.2)

    def prime(self):
        self.asked = True
        while not self.addresses.ring:
            time.sleep(0.2)

    def claim(self, wanted, subnet, whose):
        """Returns the address with its prefix. The holder "_" stands for the address itself."""
        self.prime()
        addresses = self.addresses
        while True:
            with self.lock:
                address = int(ipaddress.ip_address(wanted)) if wanted else (addresses.of(whose) or [addresses.free(subnet, self.reachable())])[0]
                addresses.pending[address] = address_text(address) if whose == "_" else whose
            while address in addresses.pending and addresses.owner(address) in (self.name, *self.reachable()):
                time.sleep(0.1)
            with self.lock:
                cidr, owner = "%s/%d" % (address_text(address), subnet.prefixlen), addresses.owner(address)
                if address in addresses.assigned:
                    return cidr
                # Weave 1 keeps a request that it has refused, and grants it when it can.
                if not (wanted and self.release.startswith("1.")):
                    addresses.pending.pop(address, None)
            if wanted:
                raise RuntimeError("400 Bad Request: Unable to claim: address %s is owned by other peer %s (%s)"
                                   % (cidr, owner, addresses.nicknames.get(owner, "")))

    def status(self):
        known = "awaiting consensus (quorum: %d, known: %d)" % (self.count // 2 + 1, len(self.reachable()) + 1)
        return "ready" if self.addresses.ring else known if self.asked else "idle"

    # Connections

    def serve(self):
        listener = socket.create_server(("", PORT))
        while True:
            connection, (address, _) = listener.accept()
            threading.Thread(target=self.talk, args=(connection, address), daemon=True).start()

    def dial(self):
        """Keeps connecting to wanted peers that are not connected."""
        while True:
            with self.lock:
                wanted = {t.split(":")[0] for t in self.targets}
                if self.discovery:
                    wanted |= {p["address"] for p in self.known.values() if p["address"]}
                wanted -= {address for address, _ in self.connected.values()} | {self.address()}
                for address in set(self.states) - {t.split(":")[0] for t in self.targets}:
                    del self.states[address]
            for address in wanted:
                try:
                    connection = socket.create_connection((address, PORT), timeout=2)
                    threading.Thread(target=self.talk, args=(connection, address), daemon=True).start()
                except OSError as problem:
                    self.states[address] = ("failed", "dial tcp4 %s:%d: %s" % (address, PORT, problem))
            time.sleep(1)

    def talk(self, connection, address):
        peer = None
        try:
            connection.settimeout(5)
            stream = connection.makefile("r", encoding="utf-8")

            def send(message):
                connection.sendall(json.dumps(message).encode() + b"\n")

            def proof(nonce):
                return hmac.new(self.password.encode(), nonce.encode(), "sha256").hexdigest() if self.password else ""
            nonce = os.urandom(16).hex()
            send({"name": self.name, "nonce": nonce})
            hello = json.loads(stream.readline())
            send({"proof": proof(hello["nonce"])})
            if not hmac.compare_digest(json.loads(stream.readline())["proof"], proof(nonce)):
                raise RuntimeError("wrong password")
            if hello["name"] == self.name:
                raise RuntimeError("cannot connect to ourself")
            # Twice: a peer with a conflict ends the connection after the first.
            for _ in range(2):
                send({self.name: self.myself()})
                self.hear(json.loads(stream.readline()))
            self.count_connection(hello["name"], address, 1)
            peer = hello["name"]
            self.states[address] = ("established", "fastdp %s(%s)" % (peer, self.known.get(peer, {}).get("nickname", "")))
            while True:
                send(dict(self.known, **{self.name: self.myself()}))
                self.hear(json.loads(stream.readline()))
                time.sleep(0.5)
        except (OSError, ValueError, KeyError, RuntimeError) as problem:
            self.states[address] = ("failed", str(problem) or "connection closed")
            print("->[%s] connection shutting down due to error: %s" % (address, problem), flush=True)
        finally:
            if peer:
                self.count_connection(peer, address, -1)
            connection.close()

    def count_connection(self, name, address, more):
        with self.lock:
            count = self.connected.get(name, (address, 0))[1] + more
            if count > 0:
                self.connected[name] = (address, count)
            else:
                del self.connected[name]

    # The datapath: a bridge for the containers, and a tunnel from it to each reachable peer

    def keep_links(self):
        run("ip", "link", "set", BRIDGE, "up")
        if not os.path.exists("/sys/class/net/" + TUNNEL):
            run("ip", "link", "add", TUNNEL, "type", "vxlan", "id", str(VXLAN), "dstport", str(VXLAN))
        run("ip", "link", "set", TUNNEL, "master", BRIDGE, "up")
        # The original's image has only legacy iptables.
        for direction in ("-i", "-o"):
            rule = ("FORWARD", direction, BRIDGE, "-j", "ACCEPT")
            if run("iptables-legacy", "-w", "-C", *rule, check=False) is None:
                run("iptables-legacy", "-w", "-I", *rule)
        shown = run("bridge", "fdb", "show", "dev", TUNNEL) or ""
        there = set(re.findall(r"00:00:00:00:00:00 dst (\S+)", shown))
        wanted = {peer["address"] for peer in self.reachable().values() if peer["address"]}
        for address in wanted - there:
            run("bridge", "fdb", "append", "00:00:00:00:00:00", "dev", TUNNEL, "dst", address)
        for address in there - wanted:
            run("bridge", "fdb", "del", "00:00:00:00:00:00", "dev", TUNNEL, "dst", address)

    def keep(self):
        while True:
            try:
                self.keep_links()
            except RuntimeError as problem:
                print(problem, flush=True)
            time.sleep(1)

    def report(self):
        with self.lock:
            peers = dict(self.reachable(), **{self.name: self.myself()})
            states = {a: s for a, s in self.states.items() if s[0] != "established"}
            states.update({a: ("established", "fastdp %s" % n) for n, (a, _) in self.connected.items()})
            targets = {t.split(":")[0] for t in self.targets}
            return {
                "Version": self.release,
                "Router": {
                    "Protocol": "weave", "ProtocolMinVersion": 1, "ProtocolMaxVersion": 2, "Encryption": bool(self.password),
                    "PeerDiscovery": self.discovery, "Name": self.name, "NickName": self.nickname, "Port": PORT,
                    "Peers": [{"Name": n, "NickName": p["nickname"], "Connections": [
                        {"Name": c, "Established": True} for c in p["connections"]]} for n, p in sorted(peers.items())],
                    "Connections": [{"Address": "%s:%d" % (a, PORT), "Outbound": a in targets, "State": s, "Info": i}
                                    for a, (s, i) in sorted(states.items())] or None,
                    "Targets": sorted(self.targets) or None, "TrustedSubnets": self.trusted},
                "IPAM": {"Range": str(self.range), "DefaultSubnet": str(self.subnet), "ActiveIPs": len(self.addresses.assigned),
                         "Entries": self.addresses.entries(peers), "Status": self.status()}}

    # Requests of the script

    def control(self, method, path, form):
        peers = form.get("peer", [])
        match method, *path.split("/")[1:]:
            case "GET", "ring":
                self.prime()
                return ""
            case "POST", "ip", whose:
                return self.claim(None, self.subnet, whose)
            case "PUT", "ip", whose, address, _:
                self.claim(address, self.subnet, whose)
                return ""
        with self.lock:
            match method, *path.split("/")[1:]:
                case _, "report":
                    return json.dumps(self.report(), indent=4)
                case "POST", "connect":
                    self.targets = set(peers) | (set() if "replace" in form else self.targets)
                case "POST", "forget":
                    self.targets -= set(peers)
                case "GET", "ip", whose:
                    return " ".join("%s/%d" % (address_text(a), self.subnet.prefixlen) for a in self.addresses.of(whose))
                case "DELETE", "ip", whose, *_:
                    self.addresses.release(whose)
                case "DELETE", "peer", peer:
                    return "%d IPs taken over from %s\n" % (self.addresses.take_over(peer), peer)
                case "DELETE", "peer":
                    self.addresses.hand_over(min(self.reachable(), default=self.name))
                case _:
                    raise RuntimeError("404 page not found")
        return ""

    # Requests of docker

    def plugin(self, path, ask):
        if path == "/Plugin.Activate":
            return {"Implements": ["NetworkDriver", "IpamDriver"]}
        if path == "/NetworkDriver.GetCapabilities":
            return {"Scope": "local"}
        if path == "/NetworkDriver.CreateEndpoint":
            return {"Interface": {}}
        if path == "/NetworkDriver.Join":
            outside, inside = "vethwepl" + ask["EndpointID"][:5], "vethwepg" + ask["EndpointID"][:5]
            run("ip", "link", "delete", outside, check=False)
            run("ip", "link", "add", outside, "type", "veth", "peer", "name", inside)
            run("ip", "link", "set", outside, "master", BRIDGE, "up")
            return {"InterfaceName": {"SrcName": inside, "DstPrefix": "ethwe"}}
        if path == "/NetworkDriver.Leave":
            run("ip", "link", "delete", "vethwepl" + ask["EndpointID"][:5], check=False)
        if path == "/IpamDriver.GetCapabilities":
            return {"RequiresMACAddress": False}
        if path == "/IpamDriver.GetDefaultAddressSpaces":
            return {"LocalDefaultAddressSpace": "weavelocal", "GlobalDefaultAddressSpace": "weaveglobal"}
        if path == "/IpamDriver.RequestPool":
            pool = ask.get("Pool") or str(self.subnet)
            if not ipaddress.ip_network(pool).subnet_of(self.range):
                raise RuntimeError("subnet %s is not in the range %s" % (pool, self.range))
            return {"PoolID": "weavepool-" + pool, "Pool": pool, "Data": {"com.docker.network.gateway": pool}}
        if path == "/IpamDriver.RequestAddress":
            subnet = ipaddress.ip_network(ask["PoolID"].removeprefix("weavepool-"))
            return {"Address": self.claim(ask.get("Address"), subnet, "_"), "Data": {}}
        if path == "/IpamDriver.ReleaseAddress" and self.addresses.of(ask["Address"]):
            self.control("DELETE", "/ip/" + ask["Address"], {})
        return {}


class ControlHandler(docker_plugin.Handler):
    def do_POST(self):
        self.path = "%s %s" % (self.command, self.path)
        super().do_POST()

    do_GET = do_PUT = do_DELETE = do_POST


def make_bridge():
    """Returns its MAC address, which is new after each boot."""
    run("ip", "link", "add", BRIDGE, "address", "02:" + os.urandom(5).hex(":"), "type", "bridge", check=False)
    return json.loads(run("ip", "-j", "link", "show", BRIDGE))[0]["address"]


def bridge_addresses():
    return re.findall(r"inet (\S+)", run("ip", "-4", "address", "show", BRIDGE, check=False) or "")


def run_router(words, release):
    # In Weave 1, the proxy makes the bridge after a boot.
    while release.startswith("1.") and not os.path.exists("/sys/class/net/" + BRIDGE):
        time.sleep(0.5)
    make_bridge()
    router = Router(words, release)
    router.keep_links()
    problems = (RuntimeError, OSError, ValueError, KeyError)

    def answer(request, text):
        method, path = request.split()
        if path.startswith("/docker/"):
            return docker_plugin.answered(lambda ask: router.plugin(path.removeprefix("/docker"), ask), text, problems)
        try:
            return 200, router.control(method, path, urllib.parse.parse_qs(text, keep_blank_values=True))
        except problems as problem:
            return 400, "%s\n" % problem
    script = http.server.ThreadingHTTPServer(("127.0.0.1", CONTROL), ControlHandler)
    script.answer = answer
    for work in (script.serve_forever, router.serve, router.dial, router.settle):
        threading.Thread(target=work, daemon=True).start()
    router.keep()
