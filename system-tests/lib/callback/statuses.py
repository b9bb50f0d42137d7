"""An Ansible callback plugin that writes the status of each task on each host, one JSON list a line."""

import json
import os

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = "name: statuses\ntype: notification\nshort_description: Writes statuses\ndescription: Writes statuses.\noptions: {}\n"


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "statuses"

    def write(self, result, status):
        path, _, line = result._task.get_path().rpartition(":")
        text = str(result._result.get("msg") or result._result.get("exception") or "")
        with open(os.environ["PEER_STATUSES"], "a", encoding="utf-8") as file:
            print(json.dumps([path, int(line or 0), result._host.name, status, result._task.action, text[:300]]), file=file)

    def v2_runner_on_ok(self, result):
        self.write(result, "changed" if result._result.get("changed") else "ok")

    def v2_runner_on_failed(self, result, ignore_errors=False):
        self.write(result, "failed")

    def v2_runner_on_skipped(self, result):
        self.write(result, "skipped")

    def v2_runner_on_unreachable(self, result):
        self.write(result, "unreachable")
