"""etcd's API v2 as Calico's programs use it, and Calico's addresses in it: blocks of 64 that have an affinity to a node."""
import http.client
import ipaddress
import json
import socket
import ssl
import urllib.parse
import zlib
from collections.abc import Mapping

BGP, V1, IPAM = "/calico/bgp/v1", "/calico/v1", "/calico/ipam/v2"


class Unreachable(OSError):
    """No endpoint answered."""


class Refusal(Exception):
    """An error in the words of Calico's library."""


class Missing(Refusal):
    pass


class Existing(Refusal):
    pass


def endpoints(settings):
    one = "%s://%s" % (settings.get("ETCD_SCHEME") or "http", settings.get("ETCD_AUTHORITY") or "127.0.0.1:2379")
    return (settings.get("ETCD_ENDPOINTS") or one).split(",")


def tls_context(settings: Mapping[str, str]) -> ssl.SSLContext:
    """Returns the settings of the original's Go: at most TLS 1.2, and the server's address among the certificate's alternative names."""
    context = ssl.create_default_context(cafile=settings.get("ETCD_CA_CERT_FILE") or None)
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    if settings.get("ETCD_CERT_FILE") and settings.get("ETCD_KEY_FILE"):
        context.load_cert_chain(settings["ETCD_CERT_FILE"], settings["ETCD_KEY_FILE"])
    return context


class Etcd:
    def __init__(self, settings):
        self.urls = [url.strip("/") for url in endpoints(settings)]
        # The files are read once: a running node does not notice new certificates.
        self.tls = tls_context(settings) if any(url.startswith("https://") for url in self.urls) else None
        self.index = 0  # The state of etcd that the last answer was about.

    def ask(self, method, key, form=None, timeout=30, **query):
        """Returns the answer as JSON, errors included."""
        path, text = "/v2/keys" + urllib.parse.quote(key) + "?" + urllib.parse.urlencode(query), ""
        for number, url in enumerate(self.urls):
            address = url.split("://")[-1]
            connection = (http.client.HTTPSConnection(address, timeout=timeout, context=self.tls) if url.startswith("https://")
                          else http.client.HTTPConnection(address, timeout=timeout))
            try:
                body = urllib.parse.urlencode(form) if form is not None else None
                connection.request(method, path, body, {"Content-Type": "application/x-www-form-urlencoded"})
                answer = connection.getresponse()
                self.index = int(answer.getheader("X-Etcd-Index") or 0)
                return json.loads(answer.read())
            except (OSError, http.client.HTTPException, ValueError) as problem:
                text += "; error #%d: %s\n" % (number, in_words(problem, address))
            finally:
                connection.close()
        raise Unreachable("client: etcd cluster is unavailable or misconfigured" + text)

    def get(self, key):
        return self.ask("GET", key, quorum="true").get("node", {}).get("value")

    def put(self, key, value, **query):
        """Returns whether the value was written: conditions may prevent it."""
        return "errorCode" not in self.ask("PUT", key, {"value": value}, **query)

    def delete(self, key, **query):
        return "errorCode" not in self.ask("DELETE", key, **query)

    def children(self, key, recursive="false"):
        return self.ask("GET", key, recursive=recursive, sorted="true", quorum="true").get("node", {}).get("nodes", [])

    def leaves(self, key):
        """Returns key and value of all leaves below a key, or of the key itself."""
        def walk(node):
            if node.get("dir"):
                for child in node.get("nodes", []):
                    yield from walk(child)
            else:
                yield node["key"], node.get("value", "")
        node = self.ask("GET", key, recursive="true", sorted="true", quorum="true").get("node")
        return list(walk(node)) if node else []


def in_words(problem, address):
    if isinstance(problem, socket.gaierror):
        return "dial tcp: lookup %s: no such host" % address.rsplit(":", 1)[0]
    if isinstance(problem, TimeoutError):
        return "client: endpoint http://%s exceeded header timeout" % address
    if isinstance(problem, ssl.SSLCertVerificationError):
        return "x509: " + problem.verify_message
    if isinstance(problem, ssl.SSLError):
        return "remote error: tls: %s" % problem.reason
    if isinstance(problem, OSError) and problem.strerror:
        return "dial tcp %s: connect: %s" % (address, problem.strerror.lower())
    return "%s: %s" % (address, problem)


def compact(value):
    return json.dumps(value, separators=(",", ":"), ensure_ascii=False)


def net(text):
    return ipaddress.ip_network(text, strict=False)


def dash(network):
    return str(network).replace("/", "-")


def pools(etcd):
    return [json.loads(value) for _, value in etcd.leaves(V1 + "/ipam/v4/pool") if value]


# ---- blocks


def block_of(address):
    return net("%s/%d" % (address, 26 if address.version == 4 else 122))


def block_key(network):
    return "%s/assignment/ipv%d/block/%s" % (IPAM, network.version, dash(network))


def affinity_key(node, network):
    return "%s/host/%s/ipv%d/block/%s" % (IPAM, node, network.version, dash(network))


def change_block(etcd, network, change):
    """Reads, changes and writes a block, and retries on concurrent writes. `change` returns what is returned; None leaves the block."""
    while True:
        node = etcd.ask("GET", block_key(network), quorum="true").get("node")
        if node is None:
            return None
        block = json.loads(node["value"])
        result = change(block)
        if result is None:
            return None
        if block["affinity"] is None and len(block["unallocated"]) == 64:
            done = etcd.delete(block_key(network), prevIndex=node["modifiedIndex"])
        else:
            done = etcd.put(block_key(network), compact(block), prevIndex=node["modifiedIndex"])
        if done:
            return result


def claim(etcd, node, network):
    """Makes a block for a node. Returns whether it is the node's."""
    etcd.put(affinity_key(node, network), "{}", prevExist="false")
    block = {"cidr": str(network), "affinity": "host:" + node, "strictAffinity": False, "allocations": [None] * 64,
             "unallocated": list(range(64)), "attributes": None}
    if etcd.put(block_key(network), compact(block), prevExist="false"):
        return True
    if json.loads(etcd.get(block_key(network)) or "{}").get("affinity") == "host:" + node:
        return True
    etcd.delete(affinity_key(node, network))
    return False


def take(block, ordinal):
    block["unallocated"].remove(ordinal)
    attribute = {"handle_id": None, "secondary": None}
    block["attributes"] = block["attributes"] or []
    if attribute not in block["attributes"]:
        block["attributes"].append(attribute)
    block["allocations"][ordinal] = block["attributes"].index(attribute)
    return net(block["cidr"])[ordinal]


def assign(etcd, node, address):
    if not any(address in net(pool["cidr"]) for pool in pools(etcd) if not pool["disabled"]):
        raise Refusal("The provided IP address is not in a configured pool\n")
    network = block_of(address)
    if etcd.get(block_key(network)) is None:
        claim(etcd, node, network)
    ordinal = int(address) - int(network[0])
    if change_block(etcd, network, lambda block: take(block, ordinal) if ordinal in block["unallocated"] else None) is None:
        raise Refusal("Address already assigned in block")


def assign_any(etcd, node, networks):
    """Takes an address from the node's blocks, then from a new block, then from any block. Returns None when all are full."""
    def first(block):
        return take(block, block["unallocated"][0]) if block["unallocated"] else None
    mine = [net(key.rsplit("/", 1)[1].replace("-", "/")) for key, _ in etcd.leaves("%s/host/%s/ipv4/block" % (IPAM, node))]
    for network in mine:
        address = change_block(etcd, network, first) if any(network.subnet_of(n) for n in networks) else None
        if address is not None:
            return address
    blocks = [block for network in networks for block in network.subnets(new_prefix=26)]
    begin = zlib.crc32(node.encode()) % len(blocks) if blocks else 0
    blocks = blocks[begin:] + blocks[:begin]
    there = {key for key, _ in etcd.leaves(IPAM + "/assignment/ipv4/block")}
    for network in blocks:
        if block_key(network) not in there and claim(etcd, node, network):
            return change_block(etcd, network, first)
    return next(filter(None, (change_block(etcd, network, first) for network in blocks)), None)


def release(etcd, address):
    """Returns whether the address was assigned."""
    network = block_of(address)
    ordinal = int(address) - int(network[0])

    def change(block):
        used, allocations = block["allocations"][ordinal], block["allocations"]
        if used is None:
            return None
        allocations[ordinal] = None
        block["unallocated"].append(ordinal)
        if used not in allocations:
            del block["attributes"][used]
            block["allocations"] = [a - 1 if a is not None and a > used else a for a in allocations]
        return True
    return bool(change_block(etcd, network, change))


def release_affinity(etcd, node, network):
    """Makes a block nobody's, and removes it when it is empty."""
    def change(block):
        if block["affinity"] not in (None, "host:" + node):
            return None
        block["affinity"] = None
        return True
    if change_block(etcd, network, change):
        etcd.delete(affinity_key(node, network))


def release_affinities(etcd, concerned):
    """Releases all affinities for which `concerned(node, network)` holds."""
    for key, _ in etcd.leaves(IPAM + "/host"):
        parts = key.split("/")
        if len(parts) == 9 and concerned(parts[5], net(parts[8].replace("-", "/"))):
            release_affinity(etcd, parts[5], net(parts[8].replace("-", "/")))
