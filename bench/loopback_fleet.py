"""A broker, workers and hosts on this machine, for bench/fleet and system-tests/fleet/fleet-kills."""

import argparse
import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import IO, Any

from loopback_hosts import FIRST_PORT, SERVERS, TASKS, servers

Meanwhile = Callable[[subprocess.Popen], None]
Ended = tuple[float, int | None, dict]

PORT = 14222
URL = f"nats://127.0.0.1:{PORT}"
FIRST_GROUP = 54000  # Each worker has a separate group, by which iptables recognizes its connections.
PATIENCE = 6  # seconds after which a silent worker is lost

# Each address is a host with a separate lock and record.
HOST = """#!/bin/sh
set -- $SSH_CONNECTION
mkdir -p "{folder}/run/$3" /run/plumb "{folder}/state/$3" /var/lib/plumb
export SSH_ORIGINAL_COMMAND="$SSH_ORIGINAL_COMMAND" own="{folder}/run/$3" state="{folder}/state/$3"
exec unshare --mount sh -c 'mount --bind "$own" /run/plumb && mount --bind "$state" /var/lib/plumb && exec /bin/sh -c "$SSH_ORIGINAL_COMMAND"'
"""


@contextlib.contextmanager
def started(options: argparse.Namespace, brokers: int = 1) -> Iterator["Fleet"]:
    if os.getuid() != 0 or not shutil.which("nats-server"):
        sys.exit("A fleet needs root and Debian's package nats-server")
    # Otherwise, processes and rules of iptables would stay.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("terminated"))
    signal.signal(signal.SIGALRM, lambda *_: sys.exit("a run did not end"))
    with tempfile.TemporaryDirectory(prefix="plumb-fleet-") as folder, contextlib.ExitStack() as stack:
        yield Fleet(pathlib.Path(folder), stack, options, brokers)


class Fleet:
    """A broker, hosts, and the workers that are started."""

    def __init__(self, folder: pathlib.Path, stack: contextlib.ExitStack, options: argparse.Namespace, brokers: int) -> None:
        self.folder, self.stack, self.plumb = folder, stack, options.plumb.resolve()
        self.workers: list[subprocess.Popen] = []
        self.tasks = TASKS
        command = folder / "host-command"
        command.write_text(HOST.format(folder=folder))
        command.chmod(0o755)
        servers(folder, stack, [f"ForceCommand={command}"])
        self.project = folder / "project"
        self.project.mkdir()
        hosts = {f"h{i}": (f"127.0.{i // 250}.{i % 250 + 1}", FIRST_PORT + i % SERVERS) for i in range(options.hosts)}
        key = (folder / "host.pub").read_text()
        (folder / "known_hosts").write_text("".join(f"[{address}]:{port} {key}" for address, port in hosts.values()))
        (self.project / "hosts.yml").write_text(json.dumps({"all": {
            "hosts": {name: {"ansible_host": address, "ansible_port": port} for name, (address, port) in hosts.items()},
            "vars": {"ansible_ssh_private_key_file": str(folder / "user"), "ansible_ssh_known_hosts_file": str(folder / "known_hosts")}}}))
        self.url = ",".join(f"nats://127.0.0.1:{PORT + i}" for i in range(brokers))
        self.routes = [f"nats://127.0.0.1:{PORT + 10 + i}" for i in range(brokers)]
        # A cluster needs the default: an election takes up to nine seconds.
        self.patience = ["--patience", str(PATIENCE)] * (brokers == 1)
        self.brokers: dict[int, subprocess.Popen] = {}
        for number in range(brokers):
            self.start_broker(number)
        self.environment = {**os.environ, "XDG_CONFIG_HOME": str(folder / "config")}

    def start(self, *command: str | pathlib.Path, log: int | IO = subprocess.DEVNULL, **more: Any) -> subprocess.Popen:
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=log, **more)
        self.stack.callback(process.wait)
        self.stack.callback(process.kill)
        return process

    def start_broker(self, number: int = 0) -> None:
        cluster = ["-n", str(number), "--cluster_name", "plumb", "--cluster", self.routes[number], "--routes", ",".join(self.routes)] * (len(self.routes) > 1)
        self.brokers[number] = self.start("nats-server", "-js", "-sd", self.folder / f"broker{number}", "-a", "127.0.0.1", "-p", str(PORT + number), *cluster,
                                          "-l", self.folder / f"broker{number}.log")

    def add_worker(self) -> None:
        """Starts a worker, and waits until it is connected."""
        log = self.folder / f"worker-{time.monotonic_ns()}"
        self.workers.append(self.start(self.plumb, "worker", "--fleet", self.url, *self.patience, "--allow",
                                       self.folder / "config/plumb/fleet.key.pub", env=self.environment, group=FIRST_GROUP + len(self.workers), log=log.open("w")))
        while "working for zone" not in log.read_text():
            if self.workers[-1].poll() is not None:
                sys.exit(log.read_text())
            time.sleep(0.1)

    def run(self, playbook: str, *more: str, meanwhile: Meanwhile = lambda submitter: None) -> Ended:
        """Returns the seconds, the exit status and the report of an apply on new hosts. A safe one would be relayed."""
        base = self.folder / "hosts"
        shutil.rmtree(base, ignore_errors=True)
        shutil.rmtree(self.folder / "state", ignore_errors=True)
        base.mkdir()
        (self.folder / "order").unlink(missing_ok=True)
        (self.project / "site.yml").write_text(playbook)
        return self.call("apply", "site.yml", "-i", "hosts.yml", "-f", "20", "--no-safe", "-e", f"base={base}", *more, meanwhile=meanwhile)

    def listed(self, verb: str) -> list[dict]:
        return json.loads(subprocess.run([self.plumb, "fleet", verb, "--fleet", self.url, "--format", "json"], env=self.environment, capture_output=True, check=True).stdout)

    def resume(self) -> Ended:
        """Continues the run of a lost submitter in another process, as soon as the fleet shows that it is lost."""
        began = time.monotonic()
        while True:
            runs = self.listed("runs")
            lost = [run["run"] for run in runs if "part" not in run]
            if lost:
                _, status, report = self.call("fleet", "resume", lost[0], "--fleet", self.url)
                return time.monotonic() - began, status, report
            if not runs:
                return 0, None, {"hosts": {}}

    def call(self, *command: str, meanwhile: Meanwhile = lambda process: None) -> Ended:
        """Returns the seconds, the exit status and the report of a run."""
        report = self.folder / "report.json"
        report.unlink(missing_ok=True)
        began = time.monotonic()
        self.output = self.folder / "output"
        process = subprocess.Popen([self.plumb, *command, "--report", f"json={report}"], cwd=self.project, env=self.environment, stdout=self.output.open("w"), stderr=subprocess.STDOUT)
        meanwhile(process)
        if process.returncode is None:
            signal.alarm(900)
            _, status, usage = os.wait4(process.pid, 0)
            signal.alarm(0)
            process.returncode = os.waitstatus_to_exitcode(status)
            self.memory, self.cpu = usage.ru_maxrss // 1024, usage.ru_utime + usage.ru_stime
        return time.monotonic() - began, process.returncode, json.loads(report.read_text()) if report.exists() else {"hosts": {}}
