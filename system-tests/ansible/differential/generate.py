"""Generates the tasks of a module from the alternatives in modules.yml."""

import random
import re
import shlex
import textwrap
import zlib
from collections import namedtuple
from pathlib import Path

import yaml

HERE = Path(__file__).resolve().parent
MODULES = yaml.safe_load((HERE / "modules.yml").read_text(encoding="utf-8"))
FIRST = 10
# Half of the cases have a directory with a plain name.
NAMES = ["", "", "", "", "", "", " a b", "é", "'q", '"q', "$x", ";#x", "*", "%s", "{a,b}", "=x", "&y", " -z"]

Case = namedtuple("Case", "number task prepare results directory arguments")


def cases(module, count, seed):
    """Returns random tasks, the same ones for the same seed."""
    source = random.Random(zlib.crc32(module.encode()) + seed)
    found = []
    for number in range(FIRST, FIRST + count):
        directory = f"/srv/gen/{number}" + ("" if MODULES[module].get("plain") else source.choice(NAMES))
        found.append(case(module, number, directory, source))
    return found


def case(module, number, directory, source):
    arguments, keywords = {}, {}
    for choice in MODULES[module]["arguments"]:
        if isinstance(choice, dict):
            choice = [{key: value} for key, values in choice.items() for value in values]
        for key, value in source.choice(choice).items():
            if value is not None:
                (keywords if key in ("loop", "vars", "when", "args") else arguments).setdefault(key, value)
    free = arguments.pop("free", None)
    task = {"name": str(number), "register": f"r{number}", module: arguments if free is None else free, **keywords}
    prepare = f"here {shlex.quote(directory)}\n" + source.choice(MODULES[module].get("prepare", [""])) + "\n"
    results = [re.sub(r"\br\b", f"r{number}", each).replace("NN", str(number)) for each in MODULES[module].get("result", [])]
    return Case(number, place(task, number, directory), prepare.replace("NN", str(number)), results, directory,
                ({"free": free} if free is not None else arguments) | keywords)


def place(value, number, directory):
    """Replaces HERE by the directory of the case, and NN by its number."""
    if isinstance(value, dict):
        return {place(key, number, directory): place(each, number, directory) for key, each in value.items()}
    if isinstance(value, list):
        return [place(each, number, directory) for each in value]
    return value.replace("HERE", directory).replace("NN", str(number)) if isinstance(value, str) else value


def playbook(module, found):
    """Returns a play with the tasks and a last one that writes what they returned, and {line: number of a case}."""
    text, lines = "- hosts: all\n  gather_facts: false\n  ignore_errors: true\n  tasks:\n", {}
    for each in found:
        lines[text.count("\n") + 1] = each.number
        text += textwrap.indent(yaml.safe_dump([each.task], allow_unicode=True, sort_keys=False, width=10000).replace(" RAW ", " "), "  ")
    results = "".join(f"        {each.number} returns {key} {{{{ ({key}) | default('-') | to_json }}}}\n" for each in found for key in each.results)
    return text + (f"  - copy:\n      dest: /srv/gen/results\n      content: |\n        .\n{results}" if results else ""), lines


def preparation(module, found):
    text = (HERE / "prepare").read_text(encoding="utf-8") + MODULES[module].get("before", "") + "\n"
    return text + "".join(each.prepare for each in found) + 'cd "$top"\n'
