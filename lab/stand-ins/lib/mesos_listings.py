"""Code of the stand-in for mesos-master: agents, tasks and frameworks as its endpoints list them."""
from typing import Any

import mesos_common as common


def slaves(master: Any) -> list[dict]:
    return [{"id": a["id"], "hostname": a["hostname"], "pid": f"slave(1)@{a['ip']}:{a['port']}", "port": int(a["port"]),
             "attributes": a["attributes"], "resources": a["resources"], "active": True, "registered_time": a["registered"],
             "version": common.VERSION} for a in master.agents.values()]


def tasks(master: Any, framework_id: str | None = None) -> list[dict]:
    return [{"id": t["task_id"], "name": t["name"], "framework_id": t["framework_id"], "slave_id": t["agent_id"], "state": t["state"],
             "resources": t["resources"]} for t in master.tasks.values() if framework_id in (None, t["framework_id"])]


def frameworks(master: Any) -> list[dict]:
    return [{"id": f.id, "name": f.info["name"], "active": f.events is not None, "connected": f.events is not None,
             "user": f.info.get("user", ""), "checkpoint": f.info.get("checkpoint", False), "tasks": tasks(master, f.id),
             "unreachable_tasks": [t for lost in master.unreachable_tasks.values() for t in lost if t["framework_id"] == f.id]}
            for f in master.frameworks.values()]
