#!/usr/bin/env python3
"""A framework on Mesos that keeps declared containers running.

    scheduler.py run --config FILE       subscribe to the leading master and keep the services running; started by systemd
    scheduler.py status --config FILE    list services that do not run; exit status 1 if there are any
    scheduler.py wait --config FILE      the same, after waiting until all run or the time is up
    scheduler.py subscribed --config FILE    wait until the framework has subscribed with its current principal

The configuration is JSON and is reread whenever it changes:

    {"masters": ["192.0.2.1:5050"], "framework": {"name": "plumb", "user": "root", "failover_timeout": 604800},
     "state": "/var/lib/mesos-scheduler/state.json", "relaunch_delay": 5,
     "services": [{"name": "web", "image": "web:1", "network": "calico", "ip": "192.0.2.100", "cpus": 0.5, "mem": 256,
                   "command": "", "env": {}, "hosts": ["node1"], "attributes": {"rack": "1"}, "parameters": {"label": "x=y"},
                   "volumes": ["/etc/token:/run/token:ro"],
                   "health": {"command": "true", "interval": 15, "timeout": 15, "failures": 4, "grace_period": 180}}],
     "agents": ["192.0.2.1"]}

If credential.json exists beside it, {"principal": "plumb", "secret": "..."}, every request to a master is authenticated.

A changed service is killed and relaunched; a service that is no longer declared is killed. The state file keeps the framework's id and
its tasks, so that a restarted scheduler resumes both. Without the file, it takes over the framework of its name from the master.

The framework checkpoints: its tasks survive a restart of their agent. It is partition-aware: a task whose agent does not answer the
master may still run. A service with a fixed address is then launched elsewhere only once the host itself is lost.

A service that ends is launched on another host if one fits, and otherwise on the host where it failed longest ago.
"""
import argparse
import base64
import hashlib
import http.client
import json
import os
import pathlib
import random
import re
import signal
import socket
import sys
import threading
import time
import urllib.parse

LOST_AFTER = 60
LONGEST_DELAY = 60
ALIVE = ("TASK_STAGING", "TASK_STARTING", "TASK_RUNNING", "TASK_KILLING", "TASK_UNREACHABLE")
API = "/api/v1/scheduler"
MISSED_HEARTBEATS = 5
ERROR_BYTES = 8192


def log(text):
    print(text, file=sys.stderr, flush=True)


def digest(service):
    return hashlib.sha256(json.dumps(service, sort_keys=True).encode()).hexdigest()[:12]


def read_config(path):
    with open(path, encoding="utf-8") as file:
        config = json.load(file)
    names = [service["name"] for service in config["services"]]
    if len(names) != len(set(names)):
        raise ValueError("a service is declared twice: %s" % names)
    return config


def read_state(path):
    try:
        with open(path, encoding="utf-8") as file:
            return json.load(file)
    except (FileNotFoundError, ValueError):
        return {"framework_id": None, "tasks": {}}


def read_credential(config_path: str) -> dict:
    """Returns principal and secret; empty without authentication."""
    try:
        with open(os.path.join(os.path.dirname(config_path), "credential.json"), encoding="utf-8") as file:
            credential = json.load(file)
        return {name: credential[name] for name in ("principal", "secret")}
    except FileNotFoundError:
        return {}
    except (OSError, ValueError, KeyError, TypeError) as problem:
        raise Lost("cannot read credential.json beside %s: %s" % (config_path, type(problem).__name__)) from problem


def authorization(credential: dict) -> dict:
    """Returns the headers that authenticate a request."""
    if not credential:
        return {}
    return {"Authorization": "Basic " + base64.b64encode(("%(principal)s:%(secret)s" % credential).encode()).decode()}


class Lost(Exception):
    """The connection to the master is lost; subscribe again."""


class Removed(Exception):
    """No master will accept the framework's id again."""


# ---- the connection


def refusal(master, answer):
    if answer.status == 401:
        return "%s requires other credentials (status 401): set the same mesos_authentication and mesos_secret for all hosts" % master
    return "%s answered with status %d: %s" % (master, answer.status, answer.read(300).decode(errors="replace"))


def ask_leader(masters, path, body, content_type, login):
    """Returns the leading master, the connection to it, and its answer."""
    asked, told = [], "no master is declared"
    waiting = random.sample(masters, len(masters))
    while waiting:
        master = waiting.pop(0)
        asked.append(master)
        connection = http.client.HTTPConnection(master, timeout=10)
        try:
            connection.request("POST" if body else "GET", path, body, {"Content-Type": content_type, "Accept": "application/json", **login})
            answer = connection.getresponse()
            if answer.status != 307 and answer.status < 500:
                return master, connection, answer
            told = refusal(master, answer)
            # Relative to the protocol: //host:port/...
            leader = urllib.parse.urlsplit(answer.getheader("Location") or "").netloc
            if leader and leader not in asked:
                waiting.insert(0, leader)
        except (OSError, http.client.HTTPException) as problem:
            told = "%s: %s" % (master, problem)
        connection.close()
    raise Lost(told)


class Subscription:
    """The connection that delivers events; each call uses a separate connection."""

    def __init__(self, masters, framework, framework_id, login):
        self.login = login
        self.master, self.connection, answer = self._subscribe(masters, framework, framework_id, login)
        self.answer, self.stream_id = answer, answer.getheader("Mesos-Stream-Id")

    @staticmethod
    def _subscribe(masters, framework, framework_id, login):
        call = {"type": "SUBSCRIBE", "subscribe": {"framework_info": dict(framework)}}
        if framework_id:
            call["framework_id"] = {"value": framework_id}
            call["subscribe"]["framework_info"]["id"] = {"value": framework_id}
        master, connection, answer = ask_leader(masters, API, json.dumps(call), "application/json", login)
        if answer.status != 200:
            connection.close()
            raise Lost(refusal(master, answer))
        return master, connection, answer

    def events(self):
        """Yields records, regardless of HTTP chunks. A record is its length, a line feed and that many bytes."""
        patience = 60
        while True:
            self.connection.sock.settimeout(patience)
            try:
                length = self.answer.readline()
                if not length:
                    raise Lost("the master ended the connection")
                text = self._exactly(int(length))
            except (OSError, ValueError, http.client.HTTPException) as problem:
                raise Lost(str(problem)) from problem
            event = json.loads(text)
            if event["type"] == "SUBSCRIBED":
                patience = MISSED_HEARTBEATS * event["subscribed"].get("heartbeat_interval_seconds", 15)
            yield event

    def _exactly(self, count):
        data = b""
        while len(data) < count:
            part = self.answer.read(count - len(data))
            if not part:
                raise Lost("the master ended the connection")
            data += part
        return data

    def call(self, framework_id, kind, body=None):
        call = {"framework_id": {"value": framework_id}, "type": kind}
        if body is not None:
            call[kind.lower()] = body
        connection = http.client.HTTPConnection(self.master, timeout=10)
        try:
            connection.request("POST", API, json.dumps(call),
                               {"Content-Type": "application/json", "Mesos-Stream-Id": self.stream_id, **self.login})
            answer = connection.getresponse()
            text = answer.read(300).decode(errors="replace")
        except (OSError, http.client.HTTPException) as problem:
            raise Lost("%s: %s" % (kind, problem)) from problem
        finally:
            connection.close()
        if answer.status != 202:
            raise Lost("%s was answered with status %d: %s" % (kind, answer.status, text))

    def end(self):
        """Wakes the thread that waits for an event. Only that thread can close the connection."""
        try:
            self.connection.sock.shutdown(2)
        except (OSError, AttributeError):
            pass

    def close(self):
        self.connection.close()


# ---- task definitions


def task_info(service, task_id, agent_id):
    network = service.get("network", "bridge")
    parameters = [{"key": key, "value": str(value)} for key, value in sorted(service.get("parameters", {}).items())]
    parameters += [{"key": "volume", "value": volume} for volume in service.get("volumes", [])]
    if service.get("ip"):
        parameters.append({"key": "ip", "value": service["ip"]})
    docker = {"image": service["image"], "parameters": parameters, "privileged": bool(service.get("privileged"))}
    container = {"type": "DOCKER", "docker": docker}
    if network in ("bridge", "host", "none"):
        docker["network"] = network.upper()
    else:
        docker["network"] = "USER"
        container["network_infos"] = [{"name": network}]
    variables = [{"name": name, "value": str(value)} for name, value in sorted(service.get("env", {}).items())]
    command = {"shell": bool(service.get("command")), "environment": {"variables": variables}}
    if service.get("command"):
        command["value"] = service["command"]
    return {"name": service["name"], "task_id": {"value": task_id}, "agent_id": {"value": agent_id},
            "resources": [scalar("cpus", service.get("cpus", 0.1)), scalar("mem", service.get("mem", 128))],
            "container": container, "command": command, **health_check(service.get("health"))}


def health_check(health: dict) -> dict:
    """The executor runs the command in the container, so a fault of the network between the hosts ends no service."""
    if not health:
        return {}
    fields = {"interval": "interval_seconds", "timeout": "timeout_seconds", "grace_period": "grace_period_seconds",
              "failures": "consecutive_failures"}
    return {"health_check": {"type": "COMMAND", "command": {"shell": True, "value": health["command"]}, "delay_seconds": 0,
                             **{field: health[key] for key, field in fields.items() if key in health}}}


def scalar(name, value):
    return {"name": name, "type": "SCALAR", "scalar": {"value": value}}


def parse_value(text):
    """Parses an attribute's value as Mesos does: a number, ranges such as [1-3,7-9], a set such as {a,b}, or a text."""
    text = text.replace(" ", "")
    if text.startswith("["):
        return merged([int(end) for end in span.split("-")] for span in text.strip("[]").split(","))
    if text.startswith("{"):
        return set(text.strip("{}").split(","))
    try:
        return round(float(text), 3)
    except ValueError:
        return text


def offered_value(attribute):
    """Returns the value of an offer's attribute in the form of parse_value."""
    if attribute["type"] == "SCALAR":
        return round(attribute["scalar"]["value"], 3)
    if attribute["type"] == "RANGES":
        return merged([span["begin"], span["end"]] for span in attribute["ranges"]["range"])
    return set(attribute["set"]["item"]) if attribute["type"] == "SET" else attribute["text"]["value"]


def merged(spans):
    """Joins ranges that overlap or adjoin."""
    result = []
    for begin, end in sorted(spans):
        if result and begin <= result[-1][1] + 1:
            result[-1][1] = max(end, result[-1][1])
        else:
            result.append([begin, end])
    return result


def fits(service, offer, free):
    attributes = {attribute["name"]: offered_value(attribute) for attribute in offer.get("attributes", [])}
    return ((not service.get("hosts") or offer["hostname"] in service["hosts"])
            and all(attributes.get(name) == parse_value(str(value)) for name, value in service.get("attributes", {}).items())
            and free["cpus"] >= service.get("cpus", 0.1) and free["mem"] >= service.get("mem", 128))


def answers(agent):
    """Returns whether a host answers at its agent's port or, as an agent may hang, at port 22.

    One that refuses a connection is up, and its containers may be.
    """
    host, port = agent.rsplit(":", 1)
    for each in (port, 22):
        try:
            socket.create_connection((host, each), 2).close()
            return True
        except ConnectionError:
            return True
        except OSError:
            pass
    return False


def listens(agent: str) -> bool:
    try:
        socket.create_connection(tuple(agent.rsplit(":", 1)), 2).close()
        return True
    except OSError:
        return False


def last_errors(agent: str, framework_id: str, task_id: str, login: dict) -> str:
    """Returns the end of the file stderr in a task's sandbox. The errors of docker and of the container are only there."""
    path = "/frameworks/%s/executors/%s/runs/latest/stderr" % (framework_id, task_id)
    connection = http.client.HTTPConnection(agent, timeout=5)

    def read(offset: int) -> dict:
        connection.request("GET", "/files/read?" + urllib.parse.urlencode({"path": path, "offset": offset}), headers=login)
        answer = connection.getresponse()
        if answer.status != 200:
            raise OSError("status %d" % answer.status)
        return json.loads(answer.read().decode(errors="replace"))
    try:
        start = max(0, read(-1)["offset"] - ERROR_BYTES)  # -1 asks for the size
        lines = read(start)["data"].splitlines()[1 if start else 0:]
    except (OSError, ValueError, KeyError, http.client.HTTPException) as problem:
        return "not readable (%s)" % problem
    finally:
        connection.close()
    # The executor logs to the same file, and a notebook logs URLs with its token.
    own = [line.strip() for line in lines if line.strip() and not re.match(r"[IW]\d{4,8} \d\d:", line)]
    return re.sub(r"token=\S+", "token=...", " | ".join(own[-4:]))[-800:]


# ---- the scheduler


class Scheduler:
    """Tasks are kept as {task id: {service, digest, ip, agent, host, address, state}}; one lock for all."""

    def __init__(self, path):
        self.path, self.config, self.stamp = path, read_config(path), os.stat(path).st_mtime_ns
        self.state = read_state(self.config["state"])
        self.lock, self.subscription, self.killed = threading.RLock(), None, {}
        self.failures, self.not_before, self.silent = {}, {}, {}
        self.credential = {}
        # By service: the hosts where it has failed, the latest last, with the rounds of offers until it accepts theirs.
        self.avoided = {}

    def save(self):
        """Called before a launch: a task that is not in the state file would run forever."""
        folder = os.path.dirname(self.config["state"])
        os.makedirs(folder, exist_ok=True)
        with open(self.config["state"] + ".new", "w", encoding="utf-8") as file:
            json.dump(self.state, file, indent=1)
            file.flush()
            os.fsync(file.fileno())
        os.replace(self.config["state"] + ".new", self.config["state"])

    def declared(self):
        return {service["name"]: service for service in self.config["services"]}

    def missing(self):
        tasks = self.state["tasks"].values()
        return [service for service in self.config["services"] if not any(keeps(task, service) for task in tasks)
                and self.not_before.get(service["name"], 0) <= time.time()]

    def call(self, kind, body=None):
        self.subscription.call(self.state["framework_id"], kind, body)

    # ---- the subscription

    def framework(self):
        principal = {"principal": self.credential["principal"]} if self.credential else {}
        return {**self.config["framework"], **principal, "checkpoint": True, "capabilities": [{"type": "PARTITION_AWARE"}]}

    def run(self):
        threading.Thread(target=self.look_after, daemon=True).start()
        pause = 1
        while True:
            began = time.time()
            try:
                try:
                    self.listen()
                except Removed as problem:
                    self.renew(problem)
            except Lost as problem:
                log("not subscribed: %s" % problem)
                with self.lock:
                    self.state["problem"] = str(problem)
                    self.save()
            finally:
                if self.subscription:
                    self.subscription.close()
            self.subscription = None
            # A master that refuses the framework is not asked every second.
            pause = 1 if time.time() - began > 60 else min(2 * pause, 15)
            time.sleep(pause)

    def listen(self):
        self.credential = read_credential(self.path)
        framework = self.framework()
        # A master silently keeps the previous values of these for a known id. It reports a principal that it does not accept.
        fixed = {name: framework.get(name) for name in ("user", "checkpoint")}
        if not self.state["framework_id"]:
            self.take_over(fixed)
        if self.state["framework_id"] and not fixed.items() <= self.state.get("fixed", {}).items():
            raise Removed("a framework cannot change its user or checkpointing")
        self.subscription = Subscription(self.config["masters"], framework, self.state["framework_id"], authorization(self.credential))
        self.state["fixed"] = fixed
        log("subscribed to %s" % self.subscription.master)
        for event in self.subscription.events():
            with self.lock:
                self.hear(event)

    def ask(self, path: str) -> dict:
        master, connection, answer = ask_leader(self.config["masters"], path, None, "application/json", authorization(self.credential))
        try:
            if answer.status != 200:
                raise Lost(refusal(master, answer))
            return json.load(answer)
        except (OSError, ValueError, http.client.HTTPException) as problem:
            raise Lost("%s: %s" % (master, problem)) from problem
        finally:
            connection.close()

    def namesakes(self) -> list:
        """Returns the other frameworks of this name: those of a scheduler whose state file is lost."""
        return [one for one in self.ask("/master/frameworks")["frameworks"]
                if one["name"] == self.config["framework"]["name"] and one["id"] != self.state["framework_id"]]

    def take_over(self, fixed: dict) -> None:
        """Continues an earlier framework. The id of a task has its service and digest."""
        earlier = max(self.namesakes(), key=lambda one: len(one["tasks"] + one.get("unreachable_tasks", [])), default=None)
        if not earlier:
            return
        agents, tasks = {agent["id"]: agent for agent in self.ask("/master/slaves")["slaves"]}, {}
        for task in earlier["tasks"]:
            parts, agent = task["id"].rsplit(".", 2), agents.get(task["slave_id"])
            if len(parts) == 3 and agent and task["state"] in ALIVE:
                tasks[task["id"]] = {"service": parts[0], "digest": parts[1], "ip": self.declared().get(parts[0], {}).get("ip"),
                                     "state": task["state"], "agent": agent["id"], "host": agent["hostname"],
                                     "address": agent["pid"].partition("@")[2]}
        for task in earlier.get("unreachable_tasks", []):
            parts = task["id"].rsplit(".", 2)
            service = self.declared().get(parts[0], {})
            # One that has a successor was given up. The master does not list an unreachable agent, so its host is unknown.
            if len(parts) == 3 and service.get("ip") and not any(keeps(other, service) for other in tasks.values()):
                tasks[task["id"]] = {"service": parts[0], "digest": parts[1], "ip": service["ip"], "state": "TASK_UNREACHABLE",
                                     "agent": task["slave_id"], "host": None, "address": None}
        log("taking over the framework %s with %d tasks" % (earlier["id"], len(tasks)))
        with self.lock:
            self.state = {"framework_id": earlier["id"], "tasks": tasks, "fixed": {name: earlier[name] for name in fixed}}
            self.save()

    def end_namesakes(self) -> None:
        """A new leader learns of an earlier framework only when its agents report, which may be after this one has registered."""
        for earlier in self.namesakes():
            if not earlier["connected"]:
                log("ending the earlier framework %s, which may hold addresses" % earlier["id"])
                self.tear_down(earlier["id"])

    def tear_down(self, framework_id: str) -> None:
        form = urllib.parse.urlencode({"frameworkId": framework_id})
        master, connection, answer = ask_leader(self.config["masters"], "/master/teardown", form, "application/x-www-form-urlencoded",
                                                authorization(self.credential))
        told = refusal(master, answer)
        connection.close()
        if answer.status not in (200, 400):  # 400: the master has no such framework
            raise Lost(told)

    def renew(self, problem):
        """Gives up the framework's id. The master ends the tasks that it still has under that id."""
        log("%s; registering a new framework" % problem)
        self.tear_down(self.state["framework_id"])
        with self.lock:
            self.state = {"framework_id": None, "tasks": {}}
            self.save()

    def hear(self, event):
        kind = event["type"]
        if kind == "SUBSCRIBED":
            self.state["framework_id"] = event["subscribed"]["framework_id"]["value"]
            self.state["principal"] = self.credential.get("principal")
            self.state.pop("problem", None)
            self.save()
            self.reconcile()
        elif kind == "OFFERS":
            offers = event["offers"]
            for offer in offers["offers"] if isinstance(offers, dict) else offers:
                self.take(offer)
        elif kind == "UPDATE":
            self.update(event["update"]["status"])
        elif kind == "ERROR":
            message = event["error"]["message"]
            final = ("removed", "completed", "is unsupported", "principal is not allowed")
            raise Removed(message) if any(words in message for words in final) else Lost(message)

    # ---- tasks

    def reconcile(self):
        """Asks for the state of the known tasks, and of all: masters do not repeat updates, and an unknown task must end."""
        tasks = [{"task_id": {"value": task_id}, "agent_id": {"value": task["agent"]}} for task_id, task in self.state["tasks"].items()]
        self.call("RECONCILE", {"tasks": tasks})
        if tasks:
            self.call("RECONCILE", {"tasks": []})

    def take(self, offer):
        free = {"cpus": 0.0, "mem": 0.0}
        for resource in offer["resources"]:
            if resource["name"] in free:
                free[resource["name"]] += resource["scalar"]["value"]
        infos = []
        for service in self.missing():
            if fits(service, offer, free) and not self.avoids(service, offer["hostname"]):
                free["cpus"] -= service.get("cpus", 0.1)
                free["mem"] -= service.get("mem", 128)
                task_id = "%s.%s.%d" % (service["name"], digest(service), time.time_ns() // 1000)
                infos.append(task_info(service, task_id, offer["agent_id"]["value"]))
                at = offer.get("url", {}).get("address", {})
                self.state["tasks"][task_id] = {
                    "service": service["name"], "digest": digest(service), "ip": service.get("ip"), "state": "TASK_STAGING",
                    "agent": offer["agent_id"]["value"], "host": offer["hostname"],
                    "address": "%s:%s" % (at.get("ip") or at["hostname"], at["port"]) if at else None}
                log("launching %s on %s" % (task_id, offer["hostname"]))
        if infos:
            self.save()
            self.call("ACCEPT", {"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 5.0},
                                 "operations": [{"type": "LAUNCH", "launch": {"task_infos": infos}}]})
        else:
            # REVIVE ends the refusal when a service needs an offer.
            self.call("DECLINE", {"offer_ids": [offer["id"]], "filters": {"refuse_seconds": 3600.0}})

    def avoids(self, service: dict, host: str) -> bool:
        return self.avoided.get(service["name"], {}).get(host, 0) > 0 and service.get("hosts") != [host]

    def revive(self) -> None:
        """Asks for a round of offers, one of every agent. Each round admits one more of the hosts where a service has failed."""
        for service in self.missing():
            self.avoided[service["name"]] = {host: rounds - 1 for host, rounds in self.avoided.get(service["name"], {}).items()}
        self.call("REVIVE")

    def update(self, status):
        task_id, state = status["task_id"]["value"], status["state"]
        task = self.state["tasks"].get(task_id)
        if not task or state != task["state"]:
            log("%s is %s %s" % (task_id, state, status.get("message", "")))
        if task and state in ALIVE and (state != "TASK_UNREACHABLE" or task["ip"]):
            if state == "TASK_RUNNING":
                task.setdefault("since", time.time())
            task["state"] = state
            task["healthy"] = status.get("healthy", task.get("healthy", True))
        elif task:
            reason = "%s on %s: %s" % (state, task["host"] or task["agent"], status.get("message", ""))
            if state == "TASK_FAILED" and task["address"]:
                errors = last_errors(task["address"], self.state["framework_id"], task_id, authorization(self.credential))
                if errors:
                    log("stderr of %s: %s" % (task_id, errors))
                    reason += "; stderr: " + errors
            self.end(task_id, reason)
        elif state in ALIVE and state != "TASK_UNREACHABLE":
            # A task that was given up and is back, or one from before the state file was lost.
            self.kill(task_id, status.get("agent_id", {}).get("value", ""))
        self.save()
        if status.get("uuid"):
            self.call("ACKNOWLEDGE", {"agent_id": status["agent_id"], "task_id": status["task_id"], "uuid": status["uuid"]})

    def end(self, task_id, reason):
        """Removes a task. The service is relaunched after a delay, which doubles whenever it fails on a host again."""
        task = self.state["tasks"].pop(task_id)
        name = task["service"]
        self.state.setdefault("ended", {})[name] = reason.strip()
        lasted = time.time() - task.get("since", time.time()) > LONGEST_DELAY
        self.failures[name] = 0 if lasted else self.failures.get(name, 0) + (task["host"] in self.avoided.get(name, {}))
        delay = self.config.get("relaunch_delay", 5) * 2 ** min(self.failures[name], 10)
        self.not_before[name] = time.time() + min(delay, LONGEST_DELAY)
        failed = [host for host in self.avoided.pop(name, {}) if not lasted and host != task["host"]]
        if digest(self.declared().get(name)) == task["digest"]:
            self.avoided[name] = {host: rank for rank, host in enumerate(failed + [task["host"]], 2)}

    def kill(self, task_id, agent):
        if time.time() - self.killed.get(task_id, 0) > 10:
            self.killed[task_id] = time.time()
            log("killing %s" % task_id)
            self.call("KILL", {"task_id": {"value": task_id}, "agent_id": {"value": agent}})

    def look_after(self):
        """Once a second: rereads the declaration, kills outdated tasks, asks for offers. Less often: checks hosts and reconciles."""
        revived = looked = reconciled = 0
        while True:
            self.show_life()
            time.sleep(1)
            try:
                with self.lock:
                    self.reread()
                if time.time() - looked > 5:
                    self.look_for_lost_hosts()
                    self.look_for_unknown_hosts()
                    looked = time.time()
                with self.lock:
                    if not self.subscription or not self.state["framework_id"]:
                        continue
                    declared = self.declared()
                    for task_id, task in list(self.state["tasks"].items()):
                        service = declared.get(task["service"])
                        if service is None or digest(service) != task["digest"]:
                            self.not_before.pop(task["service"], None)
                            self.kill(task_id, task["agent"])
                    if self.missing() and time.time() - revived > 3:
                        revived = time.time()
                        if any(self.failures.get(service["name"]) for service in self.missing() if service.get("ip")):
                            self.end_namesakes()
                        self.revive()
                    steady = all(task["state"] == "TASK_RUNNING" for task in self.state["tasks"].values())
                    if time.time() - reconciled > (60 if steady else 10):
                        reconciled = time.time()
                        self.reconcile()
            except Lost as problem:
                log(str(problem))
                if self.subscription:
                    self.subscription.end()

    def show_life(self) -> None:
        """An apply restarts a scheduler whose file "alive" is old."""
        try:
            pathlib.Path(self.config["state"]).with_name("alive").touch()
        except OSError:
            pass  # A full disk must not end this thread.

    def look_for_unknown_hosts(self) -> None:
        """Follows tasks that were unreachable at a takeover, until their agent is back or no declared agent is missing."""
        with self.lock:
            tasks = {task_id: task for task_id, task in self.state["tasks"].items() if not task["host"]}
            if not tasks or not self.subscription:
                return
            agents = {agent["id"]: (agent["hostname"], agent["pid"].partition("@")[2]) for agent in self.ask("/master/slaves")["slaves"]}
            present = {address.rpartition(":")[0] for _, address in agents.values()}
            for task_id, task in tasks.items():
                if task["agent"] in agents:
                    task["host"], task["address"] = agents[task["agent"]]
                elif "agents" in self.config and present.issuperset(self.config["agents"]):
                    self.end(task_id, "its host was removed or replaced")
            self.save()

    def look_for_lost_hosts(self):
        """Gives up tasks on hosts that are silent for a minute, so that another host can take over their fixed address.

        A host that never answered may be behind a packet filter: its silence proves nothing.
        """
        with self.lock:
            tasks = [(task_id, task) for task_id, task in self.state["tasks"].items() if self.subscription and task["address"]]
        for task_id, task in tasks:
            host = task["address"].rpartition(":")[0]
            unwanted = digest(self.declared().get(task["service"])) != task["digest"] or task["state"] != "TASK_RUNNING"
            if unwanted and host not in self.config.get("agents", [host]) and not listens(task["address"]):
                with self.lock:
                    if task_id in self.state["tasks"]:
                        self.end(task_id, "its host %s was removed" % task["host"])
                        self.save()
            elif answers(task["address"]):
                self.silent.pop(task_id, None)
                if not task.get("answered"):
                    with self.lock:
                        task["answered"] = True
                        self.save()  # status reads it
            elif task.get("answered") and time.time() - self.silent.setdefault(task_id, time.time()) > LOST_AFTER:
                with self.lock:
                    if task_id in self.state["tasks"]:
                        log("%s is given up: %s is lost" % (task_id, task["host"]))
                        self.end(task_id, "its host %s is lost" % task["host"])
                        self.save()
                        self.kill(task_id, task["agent"])  # if it is still there when the host is back

    def reread(self):
        stamp = os.stat(self.path).st_mtime_ns
        if stamp != self.stamp:
            self.stamp = stamp
            try:
                config = read_config(self.path)
            except (ValueError, KeyError) as problem:
                log("cannot read %s, keeping the previous declaration: %s" % (self.path, problem))
                return
            config["state"] = self.config["state"]
            if self.subscription and config["framework"] != self.config["framework"]:
                self.subscription.end()
            self.config = config
            self.failures, self.not_before = {}, {}
            log("declared: %s" % ", ".join(sorted(self.declared())))


def keeps(task, service):
    """Returns whether a task keeps a service from being launched: its own, or one that may hold its address."""
    return task["service"] == service["name"] or bool(service.get("ip")) and task["ip"] == service["ip"]


def describe(task, service):
    if task["digest"] != digest(service):
        return "outdated, so its container is replaced"
    if not task.get("healthy", True):
        return "fails its health check, so its container is replaced if that lasts"
    if task["state"] == "TASK_UNREACHABLE" and not task["host"]:
        return ("the Mesos agent %s does not answer the master, and the container may still hold %s. Bring its host back, replace it,"
                " or remove it from the inventory" % (task["agent"], task["ip"]))
    if task["state"] == "TASK_UNREACHABLE":
        return ("the Mesos agent on %s does not answer the master. The container may still run and hold %s, so it is launched elsewhere"
                " only when the host itself no longer answers" % (task["host"], task["ip"]))
    if task["state"] == "TASK_RUNNING" and task.get("answered") and not answers(task["address"]):
        return "its host %s does not answer" % task["host"]
    return task["state"]


def not_running(config, exceptions=()):
    """A line for each service that does not run as declared, and for each task to be killed."""
    state, problems = read_state(config["state"]), []
    tasks, ended = state["tasks"].values(), state.get("ended", {})
    for service in config["services"]:
        name = service["name"]
        states = [describe(task, service) for task in tasks if task["service"] == name]
        if states != ["TASK_RUNNING"] and name not in exceptions:
            problems.append("%s: %s" % (name, (", ".join(states) or "not running") + (
                "; last end: " + ended[name] if name in ended and set(states) <= {"TASK_STAGING", "TASK_STARTING"} else "")))
    declared = [service["name"] for service in config["services"]]
    problems += ["%s: to be killed" % task["service"] for task in tasks if task["service"] not in declared]
    return problems + ["the framework is not subscribed: " + state["problem"]] if problems and "problem" in state else problems


def not_subscribed(config_path: str) -> list:
    state = read_state(read_config(config_path)["state"])
    if state["framework_id"] and "problem" not in state and state.get("principal") == read_credential(config_path).get("principal"):
        return []
    return ["the framework is not subscribed: " + state.get("problem", "the scheduler has not reached a master")]


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("command", choices=("run", "status", "wait", "subscribed"))
    parser.add_argument("--config", required=True)
    parser.add_argument("--seconds", type=int, default=60, help="how long to wait")
    parser.add_argument("--except", dest="exceptions", action="append", default=[], help="a service that need not run")
    given = parser.parse_args()
    if given.command == "run":
        signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
        Scheduler(given.config).run()
    deadline = time.time() + (0 if given.command == "status" else given.seconds)

    def find_problems() -> list:
        return not_subscribed(given.config) if given.command == "subscribed" else not_running(read_config(given.config), given.exceptions)
    problems = find_problems()
    if problems and given.command == "wait":
        os.utime(given.config)  # The scheduler rereads it and relaunches without further delay.
    while problems and time.time() < deadline:
        time.sleep(0.5)
        problems = find_problems()
    print("\n".join(problems) or ("subscribed" if given.command == "subscribed" else "all services run"))
    sys.exit(1 if problems else 0)


if __name__ == "__main__":
    main()
