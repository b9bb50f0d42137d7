#!/usr/bin/python3
"""Replays recorded requests to the real Mesos against the stand-ins, or other programs, and prints each difference.

usage: replay.py [--programs DIRECTORY] [--recording FILE] [--record]

Starts a master and an agent on 127.0.0.1, with authentication, and sends the requests that plumb and its scheduler send. --record writes
the answers to the recording (see README.md). Otherwise each answer must have the recorded status, headers and text.
JSON can omit recorded fields, but not those that plumb reads, and can have no others. No task is started; it needs no hosts and no root.
"""
import argparse
import base64
import http.client
import json
import os
import re
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from typing import Any

HERE = os.path.dirname(os.path.realpath(__file__))
API = "/api/v1/scheduler"
CREDENTIAL = {"principal": "plumb", "secret": "right"}
FRAMEWORK = {"name": "test", "user": "root", "principal": "plumb", "checkpoint": True, "failover_timeout": 600,
             "capabilities": [{"type": "PARTITION_AWARE"}]}
# The values of these fields depend on the machine, the release or the moment.
VARYING = {"timestamp", "version", "master_info", "master/uptime_secs", "slave/uptime_secs", "resources"}
# Its text describes the resources in full.
VARYING_TEXT = re.compile(r"^Total resources .*|^Task uses more resources.*", re.DOTALL)


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


class Session:
    """The programs, and their answers by name."""

    def __init__(self, programs: str, folder: str) -> None:
        self.programs, self.folder = programs, folder
        self.ports = {"master": free_port(), "agent": free_port()}
        self.answers: dict[str, Any] = {}
        self.required: dict[str, list[str]] = {}
        self.started: list[subprocess.Popen[bytes]] = []
        self.framework_id, self.stream_id = "", ""

    def file(self, name: str, value: Any) -> str:
        with open(f"{self.folder}/{name}", "w", encoding="utf-8") as file:
            json.dump(value, file)
        return f"{self.folder}/{name}"

    def start(self, daemon: str, **flags: str) -> subprocess.Popen[bytes]:
        """Passes the flags as plumb does: in the environment."""
        flags = {"ip": "127.0.0.1", "hostname": "here", "port": str(self.ports[daemon]), "work_dir": f"{self.folder}/{daemon}",
                 "authenticate_http_readonly": "true", "authenticate_http_readwrite": "true", **flags}
        environment = {"PATH": os.environ["PATH"], "PYTHONDONTWRITEBYTECODE": "1", **{"MESOS_" + k.upper(): v for k, v in flags.items()}}
        with open(f"{self.folder}/{daemon}.log", "wb") as log:
            self.started.append(subprocess.Popen([f"{self.programs}/mesos-{daemon}"], env=environment, stdout=log, stderr=log))
        return self.started[-1]

    def send(self, daemon: str, path: str, body: str | None = None, secret: str = "right", timeout: int = 120,
             **headers: str) -> http.client.HTTPResponse:
        if secret:
            headers["Authorization"] = "Basic " + base64.b64encode(f"plumb:{secret}".encode()).decode()
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[daemon], timeout=timeout)
        connection.request("GET" if body is None else "POST", path, body,
                           {"Content-Type": "application/json", **{name.replace("_", "-"): value for name, value in headers.items()}})
        return connection.getresponse()

    def note(self, name: str, value: Any, *required: str) -> None:
        """Keeps an answer without what differs from run to run. `required` has the paths of the fields that plumb reads."""
        text = json.dumps(value).replace(self.folder, "FOLDER")
        for daemon, port in self.ports.items():
            text = re.sub(rf'(?<=:){port}\b|(?<="){port}(?=")', daemon.upper() + "_PORT", text).replace(f'"port": {port}', '"port": 0')
        text = re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}(-[SO]?[0-9]+)?", "ID", text)
        self.answers[name], self.required[name] = json.loads(text), list(required)

    def ask(self, name: str, answer: http.client.HTTPResponse, *required: str) -> None:
        text = answer.read().decode()
        headers = {header: answer.getheader(header) for header in ("WWW-Authenticate", "Location")}
        self.note(name, {"status": answer.status, **headers, "body": json.loads(text) if text[:1] in ("{", "[") else text},
                  *("body " + path for path in required))

    def await_metric(self, daemon: str, metric: str) -> None:
        def holds() -> bool:
            # A request that arrives while the program starts may never be answered.
            answer = self.send(daemon, "/metrics/snapshot", timeout=5)
            return answer.status == 200 and bool(json.load(answer).get(metric))
        wait(metric, holds)

    def subscribe(self, secret: str = "right", **changed: str) -> http.client.HTTPResponse:
        known = {"value": self.framework_id} if self.framework_id else None
        info = {**FRAMEWORK, **changed, **({"id": known} if known else {})}
        call = {"type": "SUBSCRIBE", "subscribe": {"framework_info": info}, **({"framework_id": known} if known else {})}
        return self.send("master", API, json.dumps(call), secret)

    def call(self, kind: str, body: Any = None, stream_id: str = "") -> http.client.HTTPResponse:
        call = {"type": kind, "framework_id": {"value": self.framework_id}, **({kind.lower(): body} if body is not None else {})}
        return self.send("master", API, json.dumps(call), Mesos_Stream_Id=stream_id or self.stream_id)

    def event(self, name: str, stream: http.client.HTTPResponse, *required: str) -> Any:
        """Reads the next event that is no heartbeat, and no offer unless one is expected."""
        while True:
            event = json.loads(stream.read(int(stream.readline())))
            if event["type"] not in ("HEARTBEAT", "OFFERS") or event["type"] == name:
                self.note("event: " + name, event, "type", *required)
                return event

    def await_exit(self, name: str, agent: subprocess.Popen[bytes], message: str) -> None:
        status = agent.wait(120)
        with open(self.folder + "/agent.log", encoding="utf-8") as log:
            self.note(name, {"status": status, "message": sorted(set(re.findall(message, log.read())))})


def wait(what: str, holds: Callable[[], bool]) -> None:
    for _ in range(1200):
        try:
            if holds():
                return
        except OSError:
            pass
        time.sleep(0.1)
    raise TimeoutError("timed out waiting for " + what)


def daemons(session: Session) -> None:
    accepted = session.file("accepted.json", {"credentials": [CREDENTIAL]})
    master = {"registry": "in_memory", "credentials": accepted, "authenticate_agents": "true", "authenticate_frameworks": "true",
              "authenticate_http_frameworks": "true", "http_framework_authenticators": "basic", "zk_session_timeout": "60secs",
              "agent_reregister_timeout": "24hrs"}
    agent = {"master": f"127.0.0.1:{session.ports['master']}", "containerizers": "mesos", "launcher": "posix",
             "runtime_dir": session.folder + "/run", "systemd_enable_support": "false", "docker_kill_orphans": "false",
             "resources": "cpus:2;mem:1024", "attributes": "rack:2;span:[1-9];zone:a", "http_credentials": accepted,
             "credential": session.file("own.json", CREDENTIAL), "executor_registration_timeout": "300secs"}
    session.start("master", **master)
    session.await_metric("master", "master/elected")
    wrong = session.file("wrong.json", {**CREDENTIAL, "secret": "wrong"})
    session.await_exit("agent with a wrong secret", session.start("agent", **{**agent, "credential": wrong}), "refused authentication")
    first = session.start("agent", **agent)
    # The metric slave/registered is 1 as soon as the agent has found a master.
    wait("the agent's id", lambda: os.path.exists(session.folder + "/agent/meta/slaves/latest/slave.info"))
    first.terminate()
    first.wait()
    session.await_exit("agent with other attributes", session.start("agent", **{**agent, "attributes": "rack:3"}),
                       "Incompatible agent info|change not permitted under")
    session.start("agent", **agent)
    session.await_metric("agent", "slave/registered")
    for daemon, flags, metric in ("master", master, "master/elected"), ("agent", agent, "slave/registered"):
        session.ask(f"{daemon} /flags", session.send(daemon, "/flags"), *("flags " + name for name in flags))
        session.ask(f"{daemon} /flags with a wrong secret", session.send(daemon, "/flags", secret="wrong"))
        session.ask(f"{daemon} /version", session.send(daemon, "/version", secret=""), "version")
        metrics = json.load(session.send(daemon, "/metrics/snapshot"))
        session.note(f"{daemon} {metric}", metrics[metric])
        for path in "/health", "/flags", "/metrics/snapshot", "/state", "/state.json":
            session.ask(f"{daemon} {path} without credentials", session.send(daemon, path, secret=""))
    session.ask("master /redirect", session.send("master", "/redirect", secret=""))
    session.ask("agent /containers", session.send("agent", "/containers"))
    session.ask("agent /containers without credentials", session.send("agent", "/containers", secret=""))


def scheduler_api(session: Session) -> None:
    status = ("update status task_id value", "update status state")
    session.ask("SUBSCRIBE without credentials", session.subscribe(secret=""))
    session.ask("SUBSCRIBE as another principal", session.subscribe(principal="other"))
    stream = session.subscribe()
    session.stream_id = stream.getheader("Mesos-Stream-Id", "")
    subscribed = session.event("SUBSCRIBED", stream, "subscribed framework_id value", "subscribed heartbeat_interval_seconds")
    session.framework_id = subscribed["subscribed"]["framework_id"]["value"]
    fields = ("id", "agent_id", "hostname", "attributes", "resources", "url address ip", "url address port")
    offer = session.event("OFFERS", stream, *("offers offers 0 " + field for field in fields))["offers"]["offers"][0]
    session.note("offered", {one["name"]: one["scalar"] for one in offer["resources"] if one["name"] in ("cpus", "mem")}, "cpus", "mem")
    task = {"name": "big", "task_id": {"value": "big"}, "agent_id": offer["agent_id"], "command": {"value": "true"},
            "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 99}}]}
    accept = {"offer_ids": [offer["id"]], "operations": [{"type": "LAUNCH", "launch": {"task_infos": [task]}}]}
    session.ask("ACCEPT", session.call("ACCEPT", accept))
    session.event("a task that is too big", stream, *status)
    session.ask("ACCEPT again", session.call("ACCEPT", accept))
    session.event("an offer that is gone", stream, *status)
    unknown = {"task_id": {"value": "unknown"}, "agent_id": offer["agent_id"]}
    session.ask("RECONCILE", session.call("RECONCILE", {"tasks": [unknown]}))
    session.event("an unknown task", stream, *status)
    session.ask("KILL", session.call("KILL", unknown))
    session.event("an unknown task that is killed", stream, *status)
    session.ask("DECLINE", session.call("DECLINE", {"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 3600.0}}))
    session.ask("REVIVE", session.call("REVIVE"))
    session.ask("REVIVE with another stream id", session.call("REVIVE", stream_id="other"))
    second = session.subscribe()
    session.event("SUBSCRIBED again", second, "subscribed framework_id value")
    session.event("the replaced subscription", stream, "error message")
    form = "frameworkId=" + session.framework_id
    session.ask("/teardown without credentials", session.send("master", "/master/teardown", form, secret=""))
    session.ask("/teardown", session.send("master", "/master/teardown", form))
    session.ask("/teardown again", session.send("master", "/master/teardown", form))
    session.ask("REVIVE of a removed framework", session.call("REVIVE"))
    session.event("SUBSCRIBE of a removed framework", session.subscribe(), "error message")


def differences(recorded: Any, found: Any, path: str = "") -> list[str]:
    if isinstance(recorded, dict) and isinstance(found, dict):
        return [line for key in found.keys() - VARYING - {"stand_in"}
                for line in differences(recorded.get(key, "no such field"), found[key], f"{path} {key}")]
    if isinstance(recorded, list) and isinstance(found, list) and len(recorded) == len(found):
        return [line for at, pair in enumerate(zip(recorded, found)) for line in differences(pair[0], pair[1], f"{path} {at}")]
    if recorded == found or all(isinstance(text, str) and VARYING_TEXT.match(text) for text in (recorded, found)):
        return []
    return [f"{path}: recorded {json.dumps(recorded)}, found {json.dumps(found)}"]


def has(value: Any, path: str) -> bool:
    try:
        for key in path.split():
            value = value[int(key) if isinstance(value, list) else key]
    except (LookupError, TypeError):
        return False
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--programs", default=HERE + "/../../../../lab/stand-ins", help="the directory of mesos-master and mesos-agent")
    parser.add_argument("--recording", default=HERE + "/clusterd-1.11.0-0.9.0.jsonl")
    parser.add_argument("--record", action="store_true")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        session = Session(given.programs, folder)
        try:
            daemons(session)
            scheduler_api(session)
        finally:
            for process in session.started:
                process.kill()
                process.wait()
    if given.record:
        with open(given.recording, "w", encoding="utf-8") as file:
            file.writelines(json.dumps({"name": name, "answer": answer}) + "\n" for name, answer in session.answers.items())
        return 0
    with open(given.recording, encoding="utf-8") as file:
        recorded = {line["name"]: line["answer"] for line in map(json.loads, file)}
    problems = [name + ": not recorded, or not asked" for name in recorded.keys() ^ session.answers.keys()]
    for name in sorted(recorded.keys() & session.answers.keys()):
        problems += differences(recorded[name], session.answers[name], name + ":")
        problems += [f"{name}: {path} is missing" for path in session.required[name] if not has(session.answers[name], path)]
    print("\n".join(problems + [f"{len(recorded)} answers, {len(problems)} differences"]))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
