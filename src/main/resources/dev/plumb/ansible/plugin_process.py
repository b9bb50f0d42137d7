"""Calls the filters and tests of plugin files: one JSON request per line of input, one answer per line of output."""

import importlib
import importlib.util
import json
import os
import select
import sys
from collections.abc import Iterable, Mapping
from functools import cache
from typing import Any

IDLE_SECONDS = 30


@cache
def functions(path: str, kind: str) -> Any:
    """Returns the filters or tests of a file, by name."""
    root, found, rest = path.rpartition("/ansible_collections/")
    if found and "/plugins/" in rest:
        # As a part of its collection, from which it may import.
        if root not in sys.path:
            sys.path.append(root)
        module = importlib.import_module("ansible_collections." + rest[: -len(".py")].replace("/", "."))
    else:
        spec = importlib.util.spec_from_file_location("plugin_" + str(len(sys.modules)), path)
        if spec is None or spec.loader is None:
            return {}
        module = sys.modules[spec.name] = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(module)
    provider = getattr(module, kind.capitalize() + "Module", None)
    return getattr(provider(), kind + "s")() if provider else {}


def plain(value: Any) -> Any:
    """Returns what JSON has for a value of another type."""
    if isinstance(value, Mapping):
        return dict(value)
    if isinstance(value, bytes):
        return value.decode(errors="surrogateescape")
    return list(value) if isinstance(value, Iterable) else str(value)


def answer(request: Any) -> str:
    unreadable = []
    for path in request["files"]:
        try:
            function = functions(path, request["kind"]).get(request["name"])
        except Exception as error:  # noqa: BLE001 - a file that cannot be loaded must not hide the others
            unreadable.append(f"{path} cannot be loaded: {error!r}.")
            continue
        if function is None:
            continue
        if hasattr(function, "jinja_pass_arg"):
            return json.dumps({"error": f"It needs Jinja2's context or environment ({path}), which plumb does not have."})
        try:
            return json.dumps({"value": function(*request["args"], **request["named"])}, default=plain, allow_nan=False)
        except Exception as error:  # noqa: BLE001 - whatever it raises is the user's error
            return json.dumps({"error": f"{path} raised {type(error).__name__}: {error}"})
    return json.dumps({"error": " ".join(unreadable)} if unreadable else {})


def main() -> None:
    # What plugins print must not get between the answers.
    answers = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)
    while select.select([sys.stdin], [], [], IDLE_SECONDS)[0]:
        line = sys.stdin.buffer.readline()
        if not line:
            return
        print(answer(json.loads(line)), file=answers, flush=True)


main()
