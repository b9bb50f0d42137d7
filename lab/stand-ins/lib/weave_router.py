"""The router of the stand-in for weave: its peers, the addresses that they own, the datapath, and docker's requests."""
import hashlib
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

VERSION = "1.9.8 (stand-in, not Weave)"
PORT, CONTROL, VXLAN = 6783, 6784, 6784
BRIDGE, TUNNEL = "weave", "vxlan-6784"
DATA = "/weavedb/addresses.json"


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
          "--name"}
LAUNCH_BARE = {"--no-discovery", "--no-restart", "--no-dns", "--resume"}


# ---- router: its state, and the gossip between peers


class Router:
    def __init__(self, words):
        options, targets = read_options(words, LAUNCH, LAUNCH_BARE)
        self.lock = threading.RLock()
        self.password = options.get("--password") or os.environ.get("WEAVE_PASSWORD", "")
        self.discovery = "--no-discovery" not in options
        self.range = ipaddress.ip_network(options.get("--ipalloc-range", "10.32.0.0/12"))
        self.subnet = ipaddress.ip_network(options.get("--ipalloc-default-subnet", str(self.range)))
        self.trusted = [t for t in options.get("--trusted-subnets", "").split(",") if t]
        self.count = int(options.get("--init-peer-count", len(set(targets)) + 1))
        self.nickname = options.get("--nickname") or socket.gethostname()
        self.name = options.get("--name") or ":".join(re.findall("..", hashlib.sha256(self.nickname.encode()).hexdigest()[:12]))
        self.targets = set(targets)
        self.states = {}       # address -> state of its connection
        self.connected = {}    # peer's name -> (address, number of connections)
        self.known = {}        # peer's name -> its latest gossip
        self.owned = {}        # addresses of this peer -> their user
        self.asked = False     # whether somebody on this host needs addresses
        self.ring = False      # whether the routers have divided the range, which they do once
        self.version = int(time.time() * 1000)
        if os.path.exists(DATA):
            with open(DATA, encoding="utf-8") as file:
                self.owned = json.load(file)
            self.ring = True

    def changed(self):
        self.version += 1
        with open(DATA + ".new", "w", encoding="utf-8") as file:
            json.dump(self.owned, file)
        os.rename(DATA + ".new", DATA)

    def myself(self):
        with self.lock:
            return {"nickname": self.nickname, "version": self.version, "address": self.address(),
                    "connections": sorted(self.connected), "owned": sorted(self.owned), "ring": self.ring}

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
                    self.known[name] = said
                    self.ring = self.ring or said["ring"]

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

    # Addresses: each peer starts its search at a different offset and never takes an address owned by another peer.

    def taken(self):
        return set(self.owned).union(*(peer["owned"] for peer in self.known.values()))

    def prime(self):
        """Returns when the routers have divided the range: at first, most of them must be reachable."""
        self.asked = True
        while not self.ring:
            with self.lock:
                if len(self.reachable()) + 1 >= self.count // 2 + 1:
                    self.ring = True
                    self.changed()
            time.sleep(0.2)

    def claim(self, wanted, subnet, whose):
        self.prime()
        with self.lock:
            if wanted:
                if wanted in self.taken() and self.owned.get(wanted) != whose:
                    raise RuntimeError("address %s is already owned" % wanted)
                self.owned[wanted] = whose
            else:
                taken, size = self.taken(), subnet.num_addresses
                begin = int(ipaddress.ip_address(self.address() or "0.0.0.1")) * 37
                free = (str(subnet[(begin + i) % size]) for i in range(size) if 0 < (begin + i) % size < size - 1)
                wanted = next((a for a in free if a not in taken), None)
                if wanted is None:
                    raise RuntimeError("no free addresses in %s" % subnet)
                self.owned[wanted] = whose
            self.changed()
            return wanted

    def release(self, address):
        with self.lock:
            self.owned.pop(address, None)
            self.changed()

    def status(self):
        known = "awaiting consensus (quorum: %d, known: %d)" % (self.count // 2 + 1, len(self.reachable()) + 1)
        return "ready" if self.ring else known if self.asked else "idle"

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
                    self.states[address] = ("retrying", "dial tcp4 %s:%d: %s" % (address, PORT, problem))
            time.sleep(1)

    def talk(self, connection, address):
        peer = None
        try:
            connection.settimeout(5)
            stream = connection.makefile("rw", encoding="utf-8")

            def send(message):
                stream.write(json.dumps(message) + "\n")
                stream.flush()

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
            self.count_connection(hello["name"], address, 1)
            peer = hello["name"]
            self.states[address] = ("established", "fastdp %s(%s)" % (peer, self.known.get(peer, {}).get("nickname", "")))
            while True:
                send(dict(self.known, **{self.name: self.myself()}))
                self.hear(json.loads(stream.readline()))
                time.sleep(0.5)
        except (OSError, ValueError, KeyError, RuntimeError) as problem:
            self.states[address] = ("failed", str(problem) or "connection closed")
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
            self.version += 1

    # The datapath: a bridge for the containers, and a tunnel from it to each reachable peer

    def keep_links(self):
        if not os.path.exists("/sys/class/net/" + BRIDGE):
            run("ip", "link", "add", BRIDGE, "type", "bridge")
        run("ip", "link", "set", BRIDGE, "up")
        if not os.path.exists("/sys/class/net/" + TUNNEL):
            run("ip", "link", "add", TUNNEL, "type", "vxlan", "id", str(VXLAN), "dstport", str(VXLAN))
        run("ip", "link", "set", TUNNEL, "master", BRIDGE, "up")
        # The original's image has only legacy iptables.
        for direction in ("-i", "-o"):
            rule = ("FORWARD", direction, BRIDGE, "-j", "ACCEPT")
            if run("iptables-legacy", "-w", "-C", *rule, check=False) is None:
                run("iptables-legacy", "-w", "-I", *rule)
        for address, whose in list(self.owned.items()):
            if whose == "weave:expose":
                run("ip", "addr", "replace", "%s/%d" % (address, self.subnet.prefixlen), "dev", BRIDGE)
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
                "Version": VERSION,
                "Router": {
                    "Protocol": "weave", "ProtocolMinVersion": 1, "ProtocolMaxVersion": 2, "Encryption": bool(self.password),
                    "PeerDiscovery": self.discovery, "Name": self.name, "NickName": self.nickname, "Port": PORT,
                    "Peers": [{"Name": n, "NickName": p["nickname"], "Connections": [
                        {"Name": c, "Established": True} for c in p["connections"]]} for n, p in sorted(peers.items())],
                    "Connections": [{"Address": "%s:%d" % (a, PORT), "Outbound": a in targets, "State": s, "Info": i}
                                    for a, (s, i) in sorted(states.items())],
                    "Targets": sorted(self.targets), "TrustedSubnets": self.trusted},
                "IPAM": {"Range": str(self.range), "DefaultSubnet": str(self.subnet), "ActiveIPs": len(self.owned),
                         "Status": self.status()}}

    # Requests of the script

    def control(self, path, form):
        peers = form.get("peer", [])
        if path == "/report":
            return json.dumps(self.report(), indent=4)
        if path in ("/ring", "/expose"):
            self.prime()
        with self.lock:
            if path == "/connect":
                self.targets = set(peers) | (set() if "replace" in form else self.targets)
            elif path == "/forget":
                self.targets -= set(peers)
            elif path == "/expose":
                mine = [a for a, whose in self.owned.items() if whose == "weave:expose"]
                address = mine[0] if mine else self.claim(None, self.subnet, "weave:expose")
                self.keep_links()
                return "%s\n" % address
            elif path == "/hide":
                for address in [a for a, whose in self.owned.items() if whose == "weave:expose"]:
                    self.release(address)
                    run("ip", "addr", "del", "%s/%d" % (address, self.subnet.prefixlen), "dev", BRIDGE, check=False)
            elif path == "/exposed":
                return "".join("weave:expose 00:00:00:00:00:00 %s/%d\n" % (a, self.subnet.prefixlen)
                               for a, whose in self.owned.items() if whose == "weave:expose")
            self.version += 1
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
            return {"Address": "%s/%d" % (self.claim(ask.get("Address"), subnet, "docker"), subnet.prefixlen), "Data": {}}
        if path == "/IpamDriver.ReleaseAddress":
            self.release(ask["Address"].split("/")[0])
        return {}


def run_router(words):
    os.makedirs(os.path.dirname(DATA), exist_ok=True)
    router = Router(words)
    router.keep_links()
    problems = (RuntimeError, OSError, ValueError, KeyError)

    def answer(path, text):
        if path.startswith("/docker/"):
            return docker_plugin.answered(lambda ask: router.plugin(path.removeprefix("/docker"), ask), text, problems)
        try:
            return 200, router.control(path, urllib.parse.parse_qs(text, keep_blank_values=True))
        except problems as problem:
            return 500, "%s\n" % problem
    script = http.server.ThreadingHTTPServer(("127.0.0.1", CONTROL), docker_plugin.Handler)
    script.answer = answer
    for work in (script.serve_forever, router.serve, router.dial):
        threading.Thread(target=work, daemon=True).start()
    router.keep()
