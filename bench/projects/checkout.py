"""The list of projects, and the changes that the suite makes to a copy of one."""

import re
import shutil
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import tomllib
import yaml  # type: ignore

from lab import ROOT  # type: ignore


class BadList(Exception):
    """The list is invalid, or does not fit a checkout."""


@dataclass(frozen=True)
class Project:
    """An entry of a list. lives.md explains the fields."""

    name: str
    playbook: str
    commit: str = "HEAD"
    directory: str = ""
    under: str = "."
    inventory: str = "."
    groups: list[str] = field(default_factory=list)
    others: dict[str, str] = field(default_factory=dict)
    variables: dict[str, Any] = field(default_factory=dict)
    settings: dict[str, Any] = field(default_factory=dict)
    without: list[str] = field(default_factory=list)
    replace: dict[str, str] = field(default_factory=dict)
    files: dict[str, str] = field(default_factory=dict)
    prepare: str = ""
    varies: list[str] = field(default_factory=list)

    @property
    def slug(self) -> str:
        return self.name.replace("/", ".")

    def export(self, checkouts: Path, target: Path) -> None:
        """Writes the project as it runs on the lab."""
        if self.directory:
            shutil.copytree(ROOT / self.directory, target, ignore=shutil.ignore_patterns(".plumb", "target"))
        else:
            archive = subprocess.run(["git", "-C", checkouts / self.slug, "archive", self.commit], capture_output=True, check=False)
            if archive.returncode:
                raise BadList(f"{checkouts / self.slug} must be a clone of {self.name} with the commit {self.commit}: {archive.stderr.decode().strip()}")
            (target / self.under).mkdir(parents=True)
            subprocess.run(["tar", "-x", "--no-same-permissions", "-C", target / self.under], input=archive.stdout, check=True)
        used = {word for file in texts(target) for word in self._adapt(file)}
        # A misspelled name would let a task run that must not run on the lab.
        if unused := {*self.without, *self.replace} - used:
            raise BadList(f"{self.name} has nothing that matches {sorted(unused)}. Correct `without` or `replace`.")
        for name, text in self.files.items():
            (target / name).write_text(text + "\n")

    def _adapt(self, file: Path) -> set[str]:
        text = file.read_text()
        try:
            root = yaml.compose(text) if file.suffix in (".yml", ".yaml") else None
        except yaml.YAMLError:
            root = None  # A template or a manifest, but no playbook.
        if used := _remove(root, set(self.without)):
            text = yaml.serialize(root, allow_unicode=True, width=1000)
        for old, new in self.replace.items():
            if old in text:
                used.add(old)
                text = text.replace(old, new)
        if used:
            file.write_text(text)
        return used


def _names(item: Any) -> set[str]:
    if not isinstance(item, yaml.MappingNode):
        return {str(item.value)}
    entries = {str(key.value).rpartition(".")[2]: value for key, value in item.value}
    return {*entries, *(str(entries[key].value) for key in ("name", "role", "import_playbook") if key in entries)}


def _remove(node: Any, names: set[str]) -> set[str]:
    """Removes the named items from all lists below a node, and returns the names that it has found."""
    if isinstance(node, yaml.MappingNode):
        return {name for _, value in node.value for name in _remove(value, names)}
    if not isinstance(node, yaml.SequenceNode):
        return set()
    found = {name for item in node.value for name in _names(item) & names | _remove(item, names)}
    node.value = [item for item in node.value if not _names(item) & names]
    return found


def read_list(file: Path) -> list[Project]:
    try:
        return [Project(name, **entry) for name, entry in tomllib.loads(file.read_text()).items()]
    except (OSError, TypeError, tomllib.TOMLDecodeError) as error:
        raise BadList(f"{file} is no list of projects (see lives.md): {error}") from error


def texts(top: Path) -> dict[Path, str]:
    """Returns the text files of a project, without hidden ones, links and vaults."""
    found = {}
    for file in sorted(top.rglob("*")):
        if file.is_file() and not file.is_symlink() and not any(part.startswith(".") for part in file.relative_to(top).parts):
            text = file.read_bytes().decode(errors="replace")
            if not re.search("[\0\ufffd]|^[$]ANSIBLE_VAULT", text):
                found[file] = text
    return found


def sources(top: Path) -> dict[Path, str]:
    """Returns the templates and files that tasks may send to a host."""
    return {file: text for file, text in texts(top).items() if {"templates", "files"} & set(file.relative_to(top).parts)}


def edit(top: Path) -> None:
    """Adds empty lines to each source and to each block of `content`. They change a file, and not its meaning."""
    for file, text in sources(top).items():
        file.write_text(text + "\n\n")
    for file, text in texts(top).items():
        if file.parent.name == "tasks":
            file.write_text(re.sub(r"(?m)^( +content: \|)\n(?! *#!)", r"\1\n\n", text))


def mistype(top: Path, content: str) -> bool:
    """Adds an invalid line to the source that is most like a file of the host. Returns whether there is one."""
    words = set(content.split())
    shared, file = max(((len(words & set(text.split())) / (len(words | set(text.split())) + 1), file) for file, text in sources(top).items()), default=(0, top))
    if shared:
        file.write_text(file.read_text() + "a mistyped line {\n")
    return shared > 0


def close_ssh(top: Path) -> bool:
    """Mistypes the port of SSH in rules that the project keeps as text. Returns whether it has any."""
    rule = re.compile(r"dport (22\b|ssh\b|\{\{[^}]*ssh[^}]*\}\})")
    files = {file: text for file, text in texts(top).items() if rule.search(text)}
    for file, text in files.items():
        file.write_text(rule.sub("dport 222", text))
    return bool(files)
