"""Prints the state of one host of the cluster as a JSON object. It only reads. The argument is the JSON of vars/main.yml."""

import json
import os
import re
import shutil
import socket
import ssl
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from itertools import pairwise
from pathlib import Path
from typing import Any

PATIENCE = 15
LOW_DISK = 1024**3
ENDS_SOON = 14 * 86400
FILES_PROGRAM = "/usr/local/sbin/notebook-files"
LAST_BACKUP = Path("/var/lib/plumb-cluster/last-backup.json")
ETCD_TLS = "/etc/etcd/tls"
RECENT = 3600
OWN_CONTAINER = re.compile(r"mesos-.+|jupyter-relay")
PROVIDERS = {"calico": ["calico-node"], "weave": ["weave", "weaveproxy", "weaveplugin"]}
# The seconds after an ordered restart within which Mesos and the swarm notice the containers that it has ended.
NOTICED_WITHIN = 60
DATA_DIRECTORIES = ("/var/lib/docker", "/var/lib/etcd", "/var/lib/mesos", "/var/lib/zookeeper")
# In systemd's catalog: a unit has ended, and is restarted automatically.
RESTART_SCHEDULED = "5eb03494b6584870a536b337290809b3"


def execute(*words: str, patience: int = PATIENCE) -> subprocess.CompletedProcess[str]:
    try:
        return subprocess.run(words, capture_output=True, text=True, errors="replace", timeout=patience, check=False)
    except subprocess.TimeoutExpired as problem:
        raise OSError(f"no answer within {patience} s") from problem


def run(*words: str, patience: int = PATIENCE) -> str:
    ended = execute(*words, patience=patience)
    if ended.returncode:
        raise OSError((ended.stderr.strip() or f"{words[0]} ended with status {ended.returncode}").splitlines()[-1])
    return ended.stdout.strip()


def curl(*words: str) -> str:
    return run("curl", "-q", "--silent", "--show-error", "--fail", "--noproxy", "*", *words)


def longest_pause(schedule: str) -> int:
    """Returns the most seconds between the coming events of a schedule."""
    shown = run("env", "TZ=UTC", "systemd-analyze", "calendar", "--iterations=50", "--", schedule)
    times = [datetime.fromisoformat(text) for text in re.findall(r"^ *(?:Next elapse|Iter\S* #\d+): \w+ (\S+ \S+)", shown, re.MULTILINE)]
    return int(max(((later - earlier).total_seconds() for earlier, later in pairwise(times)), default=0))


def journal(*matches: str) -> list[tuple[float, str]]:
    """Returns the time and text of the recent entries."""
    lines = run("journalctl", "--quiet", "--output=json", "--output-fields=MESSAGE", f"--since=-{RECENT}s", *matches).splitlines()
    return [(int(entry["__REALTIME_TIMESTAMP"]) / 1e6, str(entry.get("MESSAGE"))) for entry in map(json.loads, lines)]


def docker_time(text: str) -> float:
    return datetime.fromisoformat(text[:19] + "+00:00").timestamp()


def keeps_failing(crashes: list[float], starts: list[float], now: float) -> bool:
    """Returns whether the next crash is due: a service has recovered once it has run twice as long as between its last ones.

    The time counts from the first start after the last crash, because a restart can take longer than the run itself.
    """
    pause = max((later - earlier for earlier, later in pairwise(sorted(crashes)[-3:])), default=RECENT)
    is_series = pause < (900 if len(crashes) > 2 else 75)
    started = min((start for start in starts if start >= max(crashes)), default=now)
    return is_series and now - started < max(2 * pause, 20)


def is_ordered(end: float, lines: list[str]) -> bool:
    """Returns whether a container has ended at one of a host's restarts, which files/ordered-stops prints."""
    stops, starts = ([float(line.split()[0]) for line in lines if line.endswith(word)] for word in ("stop", "start"))
    # Docker's times are cut to whole seconds.
    return any(stop - 1 <= end <= min((start for start in starts if start >= stop), default=stop) + NOTICED_WITHIN for stop in stops)


def scheduler_starts(entries: list[tuple[float, str]], name: str) -> list[float]:
    return [moment for moment, text in entries if re.match(re.escape(name) + r"\.\w+\.\d+ is TASK_RUNNING", text)]


def swarm_starts(tasks: list[dict[str, Any]]) -> list[float]:
    """Returns when the tasks began to run. One that has ended has only the time of its end and that of its creation."""
    running = [task["Status"]["Timestamp"] for task in tasks if task["Status"]["State"] == "running"]
    ended = [task["CreatedAt"] for task in tasks if task["Status"]["State"] == "shutdown"]
    return [docker_time(text) for text in running + ended]


def scheduler_crashes(entries: list[tuple[float, str]]) -> dict[str, list[float]]:
    """Returns when the tasks of each service have ended by themselves, since its declaration last changed."""
    digests: dict[str, str] = {}
    ends: dict[str, dict[str, float]] = {}
    killed = set()
    for moment, text in entries:
        if launch := re.fullmatch(r"launching (.+)\.(\w+)\.\d+ on .*", text):
            if digests.setdefault(launch[1], launch[2]) != launch[2]:
                digests[launch[1]], ends[launch[1]] = launch[2], {}
        elif text.startswith("killing "):
            killed.add(text.removeprefix("killing "))
        elif end := re.match(r"((.+?)\.(\w+)\.\d+) is TASK_(FAILED|FINISHED|KILLED|ERROR)", text):
            task, name, digest = end.group(1, 2, 3)
            if task not in killed and digests.setdefault(name, digest) == digest:
                ends.setdefault(name, {}).setdefault(task, moment)
    return {name: list(times.values()) for name, times in ends.items()}


class Host:
    """Each method whose name starts with read adds one part to the report."""

    def __init__(self, settings: dict[str, Any]) -> None:
        self.settings = settings
        self.in_swarm = settings["stack"] == "swarm"
        self.groups = {group for group in settings["groups"] if not self.in_swarm or group in ("docker", "proxy")}
        self.services: dict[str, str] = {}
        self.roles: dict[str, str] = {}
        self.members: dict[str, list[str]] = {}
        self.restarts: dict[str, int] = {}
        self.crashes: dict[str, int] = {}
        self.other_containers: list[str] = []
        # The kind of each problem, by its text.
        self.problems: dict[str, str] = {}
        self.parts: dict[str, Any] = dict.fromkeys(("runs_notebook", "url", "files", "last_backup", "backup_max_age", "disks", "certificates"))

    def report(self) -> dict[str, Any]:
        # The group, its unit, and what to ask if that runs. A request to a stopped dockerd would start it.
        table: list[tuple[str, str, str, Callable[[], None]]] = [
            ("etcd", self.settings["etcd_unit"], "etcd", self.read_etcd),
            ("zookeeper", "zookeeper", "zookeeper", self.read_zookeeper),
            ("mesos_master", "mesos-master", "mesos", self.read_master),
            ("mesos_agent", "mesos-agent", "agent", self.read_agent),
            ("docker", "docker", "docker", self.read_docker),
            ("proxy", "http-proxy", "proxy", self.read_proxy),
        ]
        if self.in_swarm:
            table.append(("docker", "docker", "swarm", self.read_swarm))
        readers = {"disk": self.read_disks, "backup": self.read_backup, "certificates": self.read_certificates, "files": self.read_files}
        for group, unit, name, reader in table:
            if group in self.groups and self.is_active(unit):
                self.roles[name], readers[name] = "failing", reader
            elif group in self.groups:
                self.roles[name] = self.services[unit]
        if "mesos_framework" in self.groups and self.is_active("mesos-scheduler"):
            readers["scheduler"] = self.read_scheduler
        if "docker" in readers:
            readers["workload"] = self.read_paused
            if self.settings["calicoctl"]:
                readers["calico"] = self.read_mesh
        readers["crashes"] = self.read_restarts
        with ThreadPoolExecutor(len(readers)) as pool:
            list(pool.map(self.attempt, readers, readers.values()))
        return {
            "address": self.settings["address"],
            "time": int(time.time()),
            "services": self.services,
            "roles": self.roles,
            "members": self.members,
            **self.parts,
            "url_is_public": self.settings["proxy_is_public"],
            "crashes": self.crashes,
            "other_containers": self.other_containers,
            "stand_ins": self.settings["stand_ins"],
            "problems": sorted(self.problems),
            "problem_kinds": self.problems,
        }

    def add(self, kind: str, *texts: str) -> None:
        """Adds problems. The role update decides by the kind whether a host can reboot."""
        self.problems.update((re.sub(r"\[Errno -?\d+\] ", "", text), kind) for text in texts)

    def attempt(self, name: str, reader: Callable[[], None]) -> None:
        try:
            reader()
        except (OSError, ValueError, LookupError, TypeError) as problem:
            self.add(name, f"{name}: {problem}")

    def is_active(self, unit: str) -> bool:
        lines = run("systemctl", "show", "--property=LoadState,ActiveState,NRestarts", "--", unit + ".service").splitlines()
        shown = dict(line.split("=", 1) for line in lines)
        self.services[unit] = "absent" if shown["LoadState"] == "not-found" else shown["ActiveState"]
        self.restarts[unit] = int(shown.get("NRestarts") or 0)
        if self.services[unit] != "active":
            self.add("service", f"the service {unit} is {self.services[unit]}")
        return self.services[unit] == "active"

    def count_crashes(self, kind: str, name: str, times: list[float], starts: list[float], command: str) -> None:
        now = time.time()
        if kind == "workload":
            times = [end for end in times if not any(is_ordered(end, lines) for lines in self.settings["stops"])]
        if recent := [moment for moment in times if now - moment < RECENT]:
            self.crashes[name] = len(recent)
            if keeps_failing(recent, starts, now):
                self.add(kind, f"{name} keeps failing: it has ended {len(recent)} times within an hour. To see why, run there: {command}")

    def read_restarts(self) -> None:
        """A start by a person or an apply resets systemd's count."""
        helpers = ["notebook-sync"] * ("docker" in self.groups) + ["jupyter-relay"] * (self.in_swarm and "proxy" in self.groups)
        for unit in helpers:
            self.restarts[unit] = int(run("systemctl", "show", "--property=NRestarts", "--value", unit + ".service") or 0)
        for unit, count in self.restarts.items():
            if count:
                entries = journal(f"MESSAGE_ID={RESTART_SCHEDULED}", f"UNIT={unit}.service")[-count:]
                times = [moment for moment, _ in entries]
                # systemd logs a restart as it begins, so its wait is over by then.
                self.count_crashes("crashes", unit, times, times, f"journalctl -u {unit} -n 50")

    def take_role(self, name: str, role: str, works: bool) -> None:
        self.roles[name] = role
        if not works:
            self.add(name, f"{name}: {role}")

    def read_etcd(self) -> None:
        tls = self.settings["etcd_tls"]
        etcdctl = ["etcdctl", "--write-out=json", f"--endpoints={'https' if tls else 'http'}://127.0.0.1:{self.settings['etcd_port']}"]
        etcdctl += ["--dial-timeout=1m", "--command-timeout=1m"]
        if tls:
            etcdctl += [f"--cacert={ETCD_TLS}/ca.crt", f"--cert={ETCD_TLS}/client.crt", f"--key={ETCD_TLS}/client.key"]
        status = json.loads(run(*etcdctl, "endpoint", "status"))[0]["Status"]
        self.add("etcd", *("etcd: " + error for error in status.get("errors", []) if "no leader" not in error))
        if not status.get("leader"):
            self.take_role("etcd", "no quorum", False)
        elif status["leader"] == status["header"]["member_id"]:
            self.roles["etcd"] = "leader"
            members = json.loads(run(*etcdctl, "member", "list"))["members"]
            self.members["etcd"] = sorted(member.get("name") or member["peerURLs"][0] for member in members)
            declared = self.settings["etcd_members"]
            self.add("member", *(f"etcd: the inventory lacks the member {name}. To remove it, run: plumb up -e etcd_prune=true"
                                 for name in self.members["etcd"] if declared and name not in declared))
        else:
            self.roles["etcd"] = "follower"

    def read_zookeeper(self) -> None:
        with socket.create_connection(("127.0.0.1", self.settings["zookeeper_port"]), PATIENCE) as server:
            server.sendall(b"srvr")
            mode = re.search(r"^Mode: (\w+)", server.makefile().read(), re.MULTILINE)
        self.take_role("zookeeper", mode[1].replace("standalone", "leader") if mode else "no quorum", bool(mode))

    def ask_mesos(self, program: str, path: str) -> Any:
        login = f"/run/mesos-{program}/login"
        return json.loads(curl(*(["--config", login] if os.path.exists(login) else []), f"http://{self.settings['mesos_' + program]}/{path}"))

    def read_master(self) -> None:
        leads = self.ask_mesos("master", "metrics/snapshot")["master/elected"]
        self.roles["mesos"] = "leader" if leads else "follower"
        if leads:
            agents = self.ask_mesos("master", "master/slaves")["slaves"]
            self.members["agent"] = sorted(agent["hostname"] for agent in agents if agent["active"])

    def read_agent(self) -> None:
        registered = bool(self.ask_mesos("agent", "metrics/snapshot")["slave/registered"])
        self.take_role("agent", "ok" if registered else "no master", registered)

    def read_scheduler(self) -> None:
        ended = execute(self.settings["scheduler"], "status", "--config", self.settings["scheduler_config"])
        if ended.returncode:
            self.add("scheduler", *("scheduler: " + line for line in ended.stdout.splitlines() or ["its state is unreadable"]))
        declared = {service["name"] for service in json.loads(Path(self.settings["scheduler_config"]).read_bytes())["services"]}
        entries = journal("--unit=mesos-scheduler.service")
        for name, times in scheduler_crashes(entries).items():
            if name in declared:
                self.count_crashes("workload", f"the service {name}", times, scheduler_starts(entries, name), "journalctl -u mesos-scheduler -n 50")

    def read_docker(self) -> None:
        if self.in_swarm:
            self.parts["runs_notebook"] = bool(run("docker", "ps", "--quiet", "--filter=label=com.docker.swarm.service.name=jupyter"))
        else:
            # The list has only an id for an image that was rebuilt since.
            ids = run("docker", "ps", "--quiet", "--filter=name=^mesos-").split()
            images = run("docker", "inspect", "--format={{.Config.Image}}", *ids).split() if ids else []
            self.parts["runs_notebook"] = self.settings["notebook_image"] in images
            if self.settings["network"] == "calico" and not run("docker", "ps", "--quiet", "--filter=name=^calico-node$", "--filter=status=running"):
                self.add("calico", "the container calico-node does not run")
        rows = run("docker", "ps", '--format={{.Names}} {{.Label "com.docker.swarm.service.name"}}').splitlines()
        names = {row.strip() for row in rows if len(row.split()) == 1} - set(PROVIDERS.get(self.settings["network"], []))
        self.other_containers = sorted(name for name in names if not OWN_CONTAINER.fullmatch(name))
        if self.settings["network_is_exclusive"] and not self.in_swarm:
            self.add("provider", *(f"{provider} runs, but network_provider is {self.settings['network']}. For the remedies, run: plumb up -C"
                                   for provider, containers in PROVIDERS.items() if containers[0] in names))
        self.roles["docker"] = "ok"

    def read_paused(self) -> None:
        lines = run("sh", "-c", self.settings["scripts"]["paused"], "sh", self.settings["agent_work_dir"]).splitlines()
        self.add("workload", *(f"the service {name} is paused. Run plumb up, or list it in cluster_paused_services"
                               for line in lines if (name := line.partition(" ")[2]) in self.settings["unpaused"]))

    def read_mesh(self) -> None:
        if run(*self.settings["calicoctl"], "config", "get", "nodeToNodeMesh", patience=4 * PATIENCE) == "off":
            self.add("calico", "Calico's BGP mesh is off. plumb up turns it on; calico_mesh: false accepts it")

    def read_swarm(self) -> None:
        swarm = json.loads(run("docker", "info", "--format={{json .Swarm}}"))
        if swarm["LocalNodeState"] != "active":
            self.take_role("swarm", swarm["LocalNodeState"], False)
        elif not swarm["ControlAvailable"]:
            self.roles["swarm"] = "worker"
        else:
            nodes = [json.loads(line) for line in run("docker", "node", "ls", "--format={{json .}}").splitlines()]
            leads = any(node["ID"] == swarm["NodeID"] and node["ManagerStatus"] == "Leader" for node in nodes)
            self.roles["swarm"] = "leader" if leads else "follower"
            if leads:
                self.members["swarm"] = sorted(node["Hostname"] for node in nodes)
                for node in nodes:
                    if (node["Status"], node["Availability"]) != ("Ready", "Active"):
                        self.add("availability" if node["Status"] == "Ready" else "swarm",
                                 f"swarm: the node {node['Hostname']} is {node['Status']}, with availability {node['Availability']}")
                self.read_swarm_services()

    def read_swarm_services(self) -> None:
        ids = run("docker", "service", "ls", "--quiet").split()
        if not ids:
            return
        task_ids = run("docker", "service", "ps", "--quiet", *ids).split()
        # The swarm may have dropped an old task meanwhile, which fails the command.
        tasks = json.loads(execute("docker", "inspect", "--type=task", *task_ids).stdout) if task_ids else []
        for service in json.loads(run("docker", "service", "inspect", *ids)):
            name, mode = service["Spec"]["Name"], service["Spec"]["Mode"]
            if "Replicated" not in mode and "Global" not in mode:
                continue
            own = [task for task in tasks if task["ServiceID"] == service["ID"]]
            command = f"docker service ps --no-trunc {name}"
            running = sum(task["Status"]["State"] == task["DesiredState"] == "running" for task in own)
            wanted = mode["Replicated"]["Replicas"] if "Replicated" in mode else sum(task["DesiredState"] in ("ready", "running") for task in own)
            starts = swarm_starts(own)
            if service["Spec"]["TaskTemplate"].get("RestartPolicy", {}).get("Condition", "any") != "any":
                # Such a service may have done its work.
                done = [task for task in own if task["Status"]["State"] == "complete"]
                own = [task for task in own if task not in done]
                running += len(done)
                starts += [docker_time(task["Status"]["Timestamp"]) for task in done]
            if running < wanted:
                self.add("workload", f"the service {name} has {running} of {wanted} containers. To see why, run there: {command}")
            ends = [docker_time(task["Status"]["Timestamp"]) for task in own if task["Status"]["State"] in ("failed", "complete", "rejected")]
            self.count_crashes("workload", f"the service {name}", [end for end in ends if end > docker_time(service["UpdatedAt"])], starts, command)

    def read_proxy(self) -> None:
        scheme, port = "https" if self.settings["proxy_pem"] else "http", self.settings["proxy_port"]
        path = self.settings["notebook_path"]
        # A user's certificate does not name the loopback address.
        status = curl("--no-fail", "--insecure", "--output", os.devnull, "--write-out", "%{http_code}", f"{scheme}://127.0.0.1:{port}{path}/api")
        self.take_role("proxy", "ok" if status == "200" else f"status {status}", status == "200")
        if status == "200":
            self.parts["url"] = f"{scheme}://{self.settings['proxy_host']}:{port}{path}"

    def read_files(self) -> None:
        if "docker" in self.groups and self.settings["keeps_files"]:
            self.parts["files"] = {"role": "unknown"}
            if os.path.exists(FILES_PROGRAM):
                self.parts["files"] = json.loads(run(FILES_PROGRAM, "status"))
                if problem := self.parts["files"]["problem"]:
                    self.add("files", f"files: {problem}")

    def read_backup(self) -> None:
        schedule = self.settings["backup_schedule"]
        self.parts["backup_max_age"] = self.settings["backup_max_age_hours"] * 3600 or (2 * longest_pause(schedule) + 3600 if schedule else None)
        if schedule and os.path.exists("/etc/systemd/system/plumb-backup.timer"):
            if execute("systemctl", "is-active", "plumb-backup.timer").returncode:
                self.add("backup", "the timer of the backups is stopped. Run plumb up")
            if not execute("systemctl", "is-failed", "plumb-backup.service").returncode:
                self.add("backup", "the last scheduled backup has failed. To see why, run there: journalctl -u plumb-backup -n 20")
        # Unlike exists(), this does not take a lack of permission for an absence.
        try:
            self.parts["last_backup"] = json.loads(LAST_BACKUP.read_bytes())
        except FileNotFoundError:
            self.parts["last_backup"] = None
        if schedule and os.path.exists("/etc/systemd/system/plumb-backup.timer"):
            self.examine_backup()

    def examine_backup(self) -> None:
        found = run("sh", "-c", self.settings["scripts"]["backup"], "sh", self.settings["backup_dir"], "/etc/plumb-backup/password", patience=RECENT)
        state, _, path = found.partition(" ")
        # The record of backup.yml has a path on the control machine, without a host.
        host, _, recorded = (self.parts["last_backup"] or {}).get("file", "").partition(":")
        if not state and host == self.settings["host"] and not os.path.exists(recorded):
            state, path = "missing", recorded
        if state and not (state == "missing" and self.settings["backup_moved_away"]):
            accept = ". If you move backups off the hosts, set backup_moved_away: true" * (state == "missing")
            self.add("backup", f"the last backup, {path}, is {state}. To make another, run there: systemctl start plumb-backup{accept}")
            if path == recorded:
                self.parts["last_backup"] = None

    def read_disks(self) -> None:
        paths: dict[int, str] = {}
        # Docker's own mounts are those of containers.
        mounts = re.findall(r"^\S+ (/var/lib/(?:etcd|mesos|zookeeper)/\S+) ", Path("/proc/self/mounts").read_text(errors="replace"), re.MULTILINE)
        for path in filter(os.path.isdir, ("/", "/var/lib", *DATA_DIRECTORIES, self.settings["notebook_dir"], *mounts)):
            paths.setdefault(os.stat(path).st_dev, path)
        usages = {path: shutil.disk_usage(path) for path in paths.values()}
        self.parts["disks"] = [{"path": path, "free": usage.free, "size": usage.total} for path, usage in usages.items()]
        self.add("disk", *(f"only {usage.free >> 20} MiB are free in {path}" for path, usage in usages.items() if usage.free < LOW_DISK))

    def read_certificates(self) -> None:
        files = {}
        if self.settings["etcd_tls"] and not self.in_swarm and self.groups & {"etcd", "docker"}:
            files = {"etcd CA": f"{ETCD_TLS}/ca.crt", "etcd client": f"{ETCD_TLS}/client.crt"}
            if "etcd" in self.groups:
                files["etcd member"] = f"{ETCD_TLS}/member-{self.settings['etcd_unit']}.crt"
        if self.settings["proxy_pem"] and "proxy" in self.groups:
            files["proxy"] = self.settings["proxy_pem"]
        self.parts["certificates"] = []
        for name, path in files.items():
            try:
                ends = ssl.cert_time_to_seconds(run("openssl", "x509", "-noout", "-enddate", "-in", path).partition("=")[2])
            except OSError:
                self.add("certificate", f"the certificate {path} is missing or unreadable. Run plumb up")
                continue
            self.parts["certificates"].append({"name": name, "ends": ends})
            if ends < time.time():
                self.add("certificate", f"the certificate {path} has ended")
            elif ends < time.time() + ENDS_SOON:
                self.add("renewal", f"the certificate {path} ends within 14 days")


if __name__ == "__main__":
    print(json.dumps(Host(json.loads(sys.argv[1])).report()))
