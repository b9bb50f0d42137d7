"""Prints the hosts on which the scheduler launches a service that always fails. Arguments: the scheduler, a directory, the hosts."""

import json
import runpy
import sys
from pathlib import Path

config = Path(sys.argv[2], "services.json")
config.write_text(
    json.dumps({"state": sys.argv[2] + "/state.json", "relaunch_delay": 0, "services": [{"name": "web", "image": "i"}]}),
    encoding="utf-8",
)
scheduler = runpy.run_path(sys.argv[1])["Scheduler"](str(config))
scheduler.call = lambda *_: None
resources = [{"name": name, "scalar": {"value": 4096.0}} for name in ("cpus", "mem")]
chosen: list[str] = []
for _ in range(20):
    scheduler.revive()
    # The launches of other services cause further offers of a host.
    for host in [sys.argv[3]] * 3 + sys.argv[3:]:
        scheduler.take({"id": {"value": "O"}, "agent_id": {"value": host}, "hostname": host, "resources": resources})
    for task_id, task in list(scheduler.state["tasks"].items()):
        chosen.append(task["host"])
        scheduler.update({"task_id": {"value": task_id}, "state": "TASK_FAILED"})
print(*chosen[:6])
