"""What Felix does in the lab: routes to this host's containers, address translation, and the policy of profiles, as legacy iptables chains."""
import json
import os
import subprocess
import sys
import time

from calico_store import V1, Etcd, Unreachable, net, pools

# Packets of the other direction of an allowed connection, and of the end of one.
ANSWERS = "-m conntrack --ctstate RELATED,ESTABLISHED -j RETURN"
# The original's image has no other: it does not see the rules of a host that uses nft, and they do not see its rules.
IPTABLES = "iptables-legacy"
LOOSE = ("Kernel's RPF check is set to 'loose'.  This would allow endpoints to spoof their IP address.  Calico requires "
         "net.ipv4.conf.all.rp_filter to be set to 0 or 1. If you require loose RPF and you are not concerned about spoofing, "
         "this check can be disabled by setting the IgnoreLooseRPF configuration parameter to 'true'.")


def say(text):
    print(text, flush=True)


def run(*words, check=True, text=None):
    done = subprocess.run(words, capture_output=True, text=True, input=text)
    if check and done.returncode:
        raise RuntimeError("%s: %s" % (" ".join(words), done.stderr.strip()))
    return done.stdout if done.returncode == 0 else None


def write(path, text):
    with open(path, "w", encoding="ascii") as file:
        file.write(text)


def plug_in(link, addresses):
    """Configures the host end of a container's veth pair, with proxy ARP for the container's gateway."""
    write("/proc/sys/net/ipv4/conf/%s/proxy_arp" % link, "1")
    write("/proc/sys/net/ipv4/neigh/%s/proxy_delay" % link, "0")
    run("ip", "link", "set", link, "up")
    for address in addresses:
        run("ip", "route", "replace", address, "dev", link, "scope", "link")


# ---- policy


def endpoints_of(found):
    """Returns each endpoint in etcd with its node."""
    return [(key.split("/")[4], json.loads(value)) for key, value in found if key.startswith(V1 + "/host/") and "/workload/" in key]


def matches(rule, side, addresses):
    """Returns the conditions of a rule for one side, one for each network or address; none when nothing has its tag."""
    networks = [rule[side + "_net"]] if side + "_net" in rule else [""]
    if side + "_tag" in rule:
        networks = addresses.get(rule[side + "_tag"], [])
    unknown = [key for key in rule if key.startswith("!") or key.endswith("selector") or key.startswith("icmp")]
    if unknown:
        raise RuntimeError("the stand-in does not enforce %s" % ", ".join(unknown))
    option = {"src": "-s ", "dst": "-d "}[side]
    ports = ",".join(str(port) for port in rule.get(side + "_ports", []))
    more = " -m multiport --%sports %s" % (side[0], ports) if ports else ""
    return [(option + network if network else "") + more for network in networks]


def rules_of(profiles, direction, names, addresses):
    """Returns what the profiles do with packets in a direction. What none of them allows is dropped."""
    lines = [ANSWERS]
    for name in names:
        for rule in profiles.get(name, {}).get(direction, []):
            target = {"allow": "RETURN", "deny": "DROP"}.get(rule.get("action", "allow"))
            protocol = "-p %s " % rule["protocol"] if "protocol" in rule else ""
            lines += ["%s%s %s -j %s" % (protocol, source, destination, target) for source in matches(rule, "src", addresses)
                      for destination in matches(rule, "dst", addresses) if target]
    return lines + ["-j DROP"]


def policy(node, found):
    """Returns the chains of this host's containers: packets to them and from them, for each end of a veth pair."""
    profiles, tags = {}, {}
    for key, value in found:
        if key.startswith(V1 + "/policy/profile/"):
            name, part = key.split("/")[-2:]
            if part == "rules":
                profiles[name] = json.loads(value)
            elif part == "tags":
                tags[name] = json.loads(value)
    addresses = {}
    for _, endpoint in endpoints_of(found):
        for tag in {tag for name in endpoint["profile_ids"] or [] for tag in tags.get(name, [])}:
            addresses.setdefault(tag, []).extend(endpoint["ipv4_nets"])
    chains = {"cali-to": [], "cali-from": []}
    for host, endpoint in endpoints_of(found):
        if host == node:
            link, names = endpoint["name"], endpoint["profile_ids"] or []
            for chain, side, direction in (("cali-to", "-o", "inbound_rules"), ("cali-from", "-i", "outbound_rules")):
                own = chain + link.removeprefix("cali")
                chains[own] = rules_of(profiles, direction, names, addresses)
                chains[chain].append("%s %s -g %s" % (side, link, own))
    for chain in ("cali-to", "cali-from"):
        chains[chain].append("-j DROP")
    chains["cali-INPUT"] = ["-i cali+ -g cali-from"]
    chains["cali-OUTPUT"] = ["-o cali+ -j RETURN"]
    chains["cali-FORWARD"] = ["-i cali+ -j cali-from", "-o cali+ -j cali-to", "-i cali+ -j ACCEPT", "-o cali+ -j ACCEPT"]
    return chains


# ---- keeping chains


class Chains:
    """Chains of one table. They are replaced at once, and only when they must or when somebody changed them."""

    def __init__(self, table, *parents):
        self.table, self.parents, self.wanted, self.shown = table, parents, None, None

    def show(self):
        """Returns the own rules and those of the parents: a jump that is no longer the first rule is moved back."""
        return [line for line in run(IPTABLES, "-w", "-t", self.table, "-S").splitlines()
                if " cali-" in line or line.split()[1] in self.parents]

    def keep(self, wanted):
        if wanted == self.wanted and self.show() == self.shown:
            return
        old = {line.split()[1] for line in self.show() if line.startswith("-N")} - wanted.keys()
        lines = ["*" + self.table] + [":%s - [0:0]" % chain for chain in [*wanted, *old]]
        lines += ["-A %s %s" % (chain, rule) for chain, rules in wanted.items() for rule in rules]
        run(IPTABLES + "-restore", "-w", "--noflush", text="\n".join(lines + ["COMMIT"]) + "\n")
        for chain in old:
            run(IPTABLES, "-w", "-t", self.table, "-X", chain, check=False)
        for parent in self.parents:
            run(IPTABLES, "-w", "-t", self.table, "-D", parent, "-j", "cali-" + parent, check=False)
            run(IPTABLES, "-w", "-t", self.table, "-I", parent, "-j", "cali-" + parent)
        self.wanted, self.shown = wanted, self.show()


def check_kernel(etcd: Etcd, node: str) -> None:
    """Ends the process if the kernel lets containers use foreign source addresses."""
    with open("/proc/sys/net/ipv4/conf/all/rp_filter", encoding="ascii") as file:
        loose = int(file.read()) > 1
    if loose:
        ignore = etcd.get("%s/host/%s/config/IgnoreLooseRPF" % (V1, node)) or etcd.get(V1 + "/config/IgnoreLooseRPF") or ""
        if ignore.lower() not in ("true", "1", "yes", "y", "t"):
            sys.exit(LOOSE)
    write("/proc/sys/net/ipv4/conf/default/rp_filter", "1")


def remove_nft_chains() -> None:
    """Removes the chains of an older stand-in, which wrote nft. They would drop the packets of every new container."""
    for table in ("filter", "nat"):
        lines = [line for line in run("iptables-nft", "-t", table, "-S").splitlines() if " cali-" in line]
        removal = ["-D" + line[2:] for line in lines if line.startswith("-A")] + ["-X" + line[2:] for line in lines if line.startswith("-N")]
        if removal:
            run("xtables-nft-multi", "iptables-restore", "--noflush", text="\n".join(["*" + table, *removal, "COMMIT", ""]))


def felix(etcd, node):
    check_kernel(etcd, node)
    remove_nft_chains()
    forward, nat = Chains("filter", "INPUT", "FORWARD", "OUTPUT"), Chains("nat", "POSTROUTING")
    while True:
        index = 0
        try:
            found = etcd.leaves(V1)
            index, known = etcd.index, pools(etcd)
            forward.keep(policy(node, found))
            nat.keep({"cali-POSTROUTING": [
                "-s %s -d %s -j RETURN" % (net(a["cidr"]), net(b["cidr"])) for a in known for b in known] + [
                "-s %s -j MASQUERADE" % net(pool["cidr"]) for pool in known if pool["masquerade"]]})
            for host, endpoint in endpoints_of(found):
                if host == node and os.path.exists("/sys/class/net/" + endpoint["name"]):
                    plug_in(endpoint["name"], endpoint["ipv4_nets"])
        except (OSError, RuntimeError) as problem:
            say("felix: %s" % problem)
        wait_for_change(etcd, index)


def wait_for_change(etcd, index):
    """Returns soon after a change that is newer than the index, or after some seconds."""
    try:
        etcd.ask("GET", V1, wait="true", recursive="true", waitIndex=index + 1, timeout=5)
    except Unreachable:
        # No change within the timeout, or etcd is down: retry after a pause in either case.
        time.sleep(0.2)
