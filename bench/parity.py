"""Compares the arguments and returned keys of plumb's modules with those of an installed Ansible. See README.md."""

import collections
import dataclasses
import json
import os
import pathlib
import re
import subprocess
from collections.abc import Iterator
from typing import Any

PAGES = pathlib.Path(__file__).resolve().parent.parent / "docs" / "modules"
MOST_USED = (
    "file", "command", "set_fact", "template", "copy", "shell", "service", "fail", "package", "lineinfile", "debug", "stat", "systemd", "apt", "assert",
    "wait_for", "user", "get_url", "uri", "include_vars", "git", "replace", "pip", "cron", "group", "pause", "find", "add_host", "dnf", "slurp",
    "apt_repository", "fetch", "setup", "mount", "sysctl", "unarchive", "seboolean", "blockinfile", "set_stats", "dpkg_divert", "firewalld", "ini_file",
    "package_facts", "iptables", "apt_key", "authorized_key",
)
# Of these, all modules count.
FAMILIES = ("docker_", "mysql_", "postgresql_")
COLLECTIONS = ("ansible.builtin", "ansible.posix", "community.crypto", "community.docker", "community.general", "community.mysql", "community.postgresql")
# What the engine adds to each result.
COMMON_KEYS = {"changed", "failed", "msg", "diff", "skipped"}
# Names under which Ansible documents the plain string of a task, or keys of the user's choice.
NO_ARGUMENTS = {"free_form", "free-form", "key_value"}
KINDS = ("argument", "alias", "choice", "type", "returned key")


@dataclasses.dataclass
class Page:
    """What the generated page of a module states."""

    takes: dict[str, str] = dataclasses.field(default_factory=dict)
    ignored: set[str] = dataclasses.field(default_factory=set)
    returns: set[str] = dataclasses.field(default_factory=set)
    reasons: dict[str, str] = dataclasses.field(default_factory=dict)

    @staticmethod
    def read(module: str) -> "Page":
        page, section = Page(), ""
        for line in (PAGES / f"{module}.md").read_text().splitlines():
            if line.startswith("## "):
                section = line[3:]
            elif line.startswith("| `"):
                cells = line.split(" | ")
                if section == "Returned keys":
                    page.returns.update(name.split(".")[0] for name in quoted(cells[0]))
                elif not section:
                    page.takes.update(dict.fromkeys(quoted(cells[0]), cells[1]))
                    if "; ignored" in line:
                        page.ignored.update(quoted(cells[0]))
            elif refusal := re.fullmatch(r"- Not supported: ((?:`[^`]+`(?:, )?)+)\. (.*)", line):
                page.reasons.update(dict.fromkeys(quoted(refusal[1]), refusal[2]))
        return page


def quoted(text: str) -> list[str]:
    return re.findall("`([^`]+)`", text)


def compare(pages: dict[str, str], modules: list[str], cache: pathlib.Path | None) -> None:
    """Prints what plumb lacks, and the shares. `pages` has the name of the page for each name of a module."""
    documents = ansible_documents(sorted(pages), cache)
    chosen = modules or [*MOST_USED, *(name for name in pages if name.startswith(FAMILIES))]
    counts: dict[str, collections.Counter[str]] = {kind: collections.Counter() for kind in KINDS}
    ignored: list[str] = []
    for module in chosen:
        if module not in documents or module not in pages:
            print(f"{module}: not a module of both")
            continue
        page = Page.read(pages[module])
        lacking = collections.defaultdict(list)
        for kind, name, has in items(documents[module], page):
            reason = page.reasons.get(name, "")
            counts[kind]["has" if has else "refused" if reason else "missing"] += 1
            if kind == "argument" and name in page.ignored:
                ignored.append(f"{module}.{name}")
            if not has:
                lacking[kind, reason].append(name)
        for (kind, reason), names in lacking.items():
            print(f"{module}, {kind}: {', '.join(names)}. {reason or 'NO REASON'}")
    print(f"\n{len(ignored)} arguments count although plumb ignores them: {', '.join(ignored)}")
    print(f"\n{'':14}Ansible  plumb   share  refused with a reason  without a reason")
    for kind, count in counts.items():
        if total := count.total():
            print(f"{kind:14}{total:7}{count['has']:7}{count['has'] / total:8.1%}{count['refused']:23}{count['missing']:18}")


def items(document: dict[str, Any], page: Page) -> Iterator[tuple[str, str, bool]]:
    """Yields kind and name of everything that Ansible documents, and whether plumb has it."""
    for name, option in (document["doc"].get("options") or {}).items():
        if name in NO_ARGUMENTS:
            continue
        takes = page.takes.get(name)
        yield "argument", name, takes is not None
        if takes is None:
            continue
        for alias in option.get("aliases", []):
            yield "alias", alias, alias in page.takes
        for choice in option.get("choices") or []:
            yield "choice", f"{name}: {choice}", has_choice(takes, str(choice))
        yield "type", f"{name}: {option.get('type', 'str')}", has_type(takes, option.get("type", "str"))
    for key in document.get("return") or {}:
        yield "returned key", key, key in page.returns or key in COMMON_KEYS


def has_choice(takes: str, choice: str) -> bool:
    """An argument without a list of choices passes any value to the host."""
    _, listed, choices = takes.partition("one of ")
    return not listed or not choice or choice.lower().replace("-", "_") in choices.replace("-", "_").split(", ")


def has_type(takes: str, ansible_type: str) -> bool:
    """Any argument of plumb reads a scalar, so only lists and mappings can be refused for their type."""
    word = {"list": "list", "dict": "mapping"}.get(ansible_type, "")
    return word in takes or takes == "any value"


def ansible_documents(names: list[str], cache: pathlib.Path | None) -> dict[str, Any]:
    if cache and cache.exists():
        return dict(json.loads(cache.read_text()))
    listed = [line.partition(" ")[0] for collection in COLLECTIONS for line in ansible_doc("--list_files", collection).splitlines()]
    documents = json.loads(ansible_doc("--json", *(name for name in listed if name.rpartition(".")[2] in names)))
    by_name = {name.rpartition(".")[2]: document for name, document in documents.items()}
    if cache:
        cache.write_text(json.dumps(by_name))
    return by_name


def ansible_doc(*arguments: str) -> str:
    command = [os.environ.get("ANSIBLE_DOC", "ansible-doc"), "--type", "module", *arguments]
    return subprocess.run(command, check=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True).stdout
