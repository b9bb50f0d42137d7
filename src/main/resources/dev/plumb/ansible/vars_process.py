"""Runs the vars plugins of the user's Ansible for each group and host. It reads one line of JSON, and answers with one."""

import importlib
import json
import os
import sys
from collections.abc import Iterator, Mapping
from typing import Any


def ansible(module: str) -> Any:
    return importlib.import_module("ansible." + module)


def as_yaml(value: Any) -> str:
    """Unlike JSON, YAML keeps the types of keys, and can mark the strings that Ansible would not render."""
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"? {json.dumps(key, default=str)} : {as_yaml(item)}" for key, item in value.items()) + "}"
    if isinstance(value, (list, tuple, set)):
        return "[" + ", ".join(map(as_yaml, value)) + "]"
    if value is None or isinstance(value, (bool, int, float)):
        return json.dumps(value)
    is_trusted = getattr(ansible("template"), "is_trusted_as_template", lambda text: not hasattr(text, "__UNSAFE__"))
    text = json.dumps(value.decode() if isinstance(value, bytes) else str(value))
    return text if is_trusted(value) else "!unsafe " + text


def plugins(request: Any) -> Iterator[Any]:
    """Yields the plugins, the weakest first."""
    loaders = ansible("plugins.loader")
    if hasattr(loaders, "init_plugin_loader"):
        loaders.init_plugin_loader()
    for folder in request["plugins"]:
        loaders.vars_loader.add_directory(folder)
    automatic = [each for each in loaders.vars_loader.all() if not getattr(each, "REQUIRES_ENABLED", getattr(each, "REQUIRES_WHITELIST", False))]
    yield from automatic
    for name in request["enabled"]:
        plugin = loaders.vars_loader.get(name)
        if plugin is None:
            raise ImportError(f"there is no vars plugin {name}")
        if all(plugin._original_path != each._original_path for each in automatic):
            yield plugin


def layers(request: Any) -> Iterator[Any]:
    os.environ.update(request["environment"])
    selected = list(plugins(request))
    inventory = ansible("inventory.data").InventoryData()
    for group, members in request["groups"].items():
        inventory.add_group(group)
        for host in members:
            inventory.add_host(host, group)
    for host, variables in request["hosts"].items():
        inventory.hosts[host].vars.update(variables)
    files = ansible("parsing.dataloader").DataLoader()
    for index, folder in enumerate(request["folders"]):
        overrides_files = False
        for plugin in selected:
            if os.path.basename(plugin._original_path) == "host_group_vars.py":
                overrides_files = True
                continue
            found = [{name: dict(plugin.get_vars(files, folder, [entity])) for name, entity in entities.items()} for entities in (inventory.groups, inventory.hosts)]
            yield [index, overrides_files, *found]


def main() -> None:
    # What plugins print must not get into the answer.
    answers = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)
    try:
        answer = {"value": as_yaml(list(layers(json.loads(sys.stdin.buffer.readline()))))}
    except Exception as error:  # noqa: BLE001 - whatever it raises is the user's error
        answer = {"error": f"{type(error).__name__}: {error}"}
    print(json.dumps(answer), file=answers, flush=True)


main()
