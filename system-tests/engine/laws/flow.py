"""Generates projects that nest control flow around tasks that only print, set variables and fail."""

import random
from typing import Any

from project import HOSTS, Project, Task, Text, optional, template

NAMES = ["x", "y", "z"]


def mappings(data: Any) -> list[Task]:
    if isinstance(data, dict):
        return [data, *mappings(list(data.values()))]
    return [each for part in data for each in mappings(part)] if isinstance(data, list) else []


class Flow:
    """Each value names the place that sets it. What differs from Ansible on purpose is left out where a comment says so."""

    FAILING = 0.13
    PLAYS: tuple[int, ...] = (1, 1, 2)
    # No more is nested once a project has so many names.
    SIZE = 50
    AGAINST_ANSIBLE = True

    def __init__(self, seed: int) -> None:
        self.seed, self.chance, self.names = seed, random.Random(seed), 0
        self.jinja = seed % 2 == 0
        # Whether to leave out what follows Ansible only in Ansible content.
        self.own_rules = self.AGAINST_ANSIBLE and not self.jinja
        self.files: dict[str, Any] = {}
        self.around: list[str] = []
        self.topics: list[str] = []

    def project(self) -> Project:
        self.around = ["dependency"]
        self.files["roles/base/tasks/main.yml"] = [self.show()]
        self.around = []
        self.files["site.yml"] = [self.play() for _ in range(self.pick(*self.PLAYS))]
        for play in self.files["site.yml"]:
            if self.AGAINST_ANSIBLE and "any_errors_fatal" in play:
                play.pop("max_fail_percentage", None)  # Ansible counts a fatal error even if it is rescued.
        options = self.pick([], [], [], [], [], ["--skip-tags", "red"], ["--tags", "red,untagged"])
        if not self.own_rules:
            self.files |= {f"roles/base/{part}/main.yml": self.variables(part) for part in ("defaults", "vars")}
            for task in mappings(self.files):
                if task.get("meta") in ("end_play", "end_batch"):
                    task |= self.some(when=(0.6, self.on_some_hosts))
        return Project(self.seed, self.jinja, self.files, options)

    def pick(self, *values: Any) -> Any:
        return self.chance.choice(values)

    def happens(self, probability: float) -> bool:
        return self.chance.random() < probability

    def some(self, **keywords: tuple[Any, ...]) -> Task:
        """Each keyword is given as (probability, value, ...). A function is called for its value."""
        chosen = {name: self.pick(*values) for name, (probability, *values) in keywords.items() if self.happens(probability)}
        return {name: value() if callable(value) else value for name, value in chosen.items()}

    def name(self, prefix: str = "t") -> str:
        self.names += 1
        return f"{prefix}{self.names - 1}"

    def variables(self, place: str) -> Task:
        return {name: self.name(place) for name in NAMES if self.happens(0.25)}

    def on_some_hosts(self) -> str:
        return f"rank {self.pick('==', '!=')} {self.chance.randrange(len(HOSTS))}"

    def condition(self) -> Text | str:
        name = self.pick(*NAMES)
        return self.on_some_hosts() if self.happens(0.7) else self.pick(Text(f"{name} is defined", f"{name}??"), Text(f"{name} is undefined", f"!{name}??"))

    def show(self) -> Task:
        name = self.name()
        # Which variables of other roles a dependency or a handler sees differs on purpose.
        shown = [] if {"dependency", "handler"} & set(self.around) else [*NAMES, "item", "outer0", "outer1"]
        return {"name": name, "debug": {"msg": template(f"<{name}{' %s' * len(shown)}>", *map(optional, shown))}}

    def failure(self) -> Task:
        name = self.name()
        return self.failing({"name": name, "fail": {"msg": f"<{name}>"}} | self.some(when=(0.9, self.on_some_hosts), ignore_errors=(0.1, True), run_once=(0.05, True)))

    def failing(self, task: Task) -> Task:
        if self.AGAINST_ANSIBLE and {"block", "rescue", "always", "handler"} & set(self.around):
            task.pop("run_once", None)  # Ansible fails the other hosts twice, so that they miss a rescue or an always.
        if self.own_rules:
            task.pop("notify", None)  # Each attempt notifies.
        return task

    def keywords(self) -> Task:
        return self.some(when=(0.2, self.condition), run_once=(0.12, True), tags=(0.15, "red", "blue", "always", "never"), notify=(0.35, *self.topics))

    def actions(self) -> list[Task]:
        if self.happens(0.2):
            return [{"set_fact": {self.pick(*NAMES): self.name("fact")}} | self.some(when=(0.3, self.condition), run_once=(0.15, True))]
        task = self.show() | {"changed_when": True} | self.keywords() | self.some(vars=(0.3, self.variables("task")), loop=(0.12, ["i", "j"]), delegate_to=(0.1, *HOSTS, "localhost"))
        return [self.failing(task | {"register": "tried", "until": self.on_some_hosts(), "retries": 1, "delay": 0}) if self.happens(0.04) else task]

    def inside(self, kind: str) -> list[Task]:
        self.around.append(kind)
        tasks = self.tasks()
        self.around.pop()
        return tasks

    def block(self) -> Task:
        return {"block": self.inside("block")} | self.some(rescue=(0.6, lambda: self.inside("rescue")), always=(0.35, lambda: self.inside("always")), when=(0.15, self.condition),
                                                           vars=(0.3, self.variables("block")), tags=(0.1, "red", "blue"))

    def role(self, kind: str) -> str:
        name, topics = self.name("role"), self.topics
        self.files |= {f"roles/{name}/{part}/main.yml": self.variables(part) for part in ("defaults", "vars")}
        if self.happens(0.3):
            # Below a loop, a role keeps its own handler on purpose: applications.py has that.
            topic = "shared" if self.seed % 3 == 0 and not self.around else f"{name}h"
            self.files[f"roles/{name}/handlers/main.yml"] = [self.handler(topic, [])]
            self.topics = [*topics, topic]
        # In plumb's language, an include runs its dependencies again.
        if (self.jinja or kind == "roles") and self.happens(0.5):
            self.files[f"roles/{name}/meta/main.yml"] = {"dependencies": ["base"]}
        self.files[f"roles/{name}/tasks/main.yml"] = self.inside(kind)
        self.topics = topics
        return name

    def include(self) -> Task:
        kind = self.pick("include_tasks", "include_tasks", "import_tasks", "include_role", "import_role")
        if kind == "import_role" and any(each.startswith("include") for each in self.around):
            kind = "include_role"  # When the play begins to see the variables of such a role differs on purpose.
        if kind == "import_role" and self.own_rules and "roles" in self.around:
            kind = "include_role"  # Its variables do not override those of later entries.
        task: Task = {kind: {"name": self.role(kind)} if kind.endswith("role") else self.file(self.inside(kind))}
        if kind.startswith("include") and self.happens(0.3):
            task |= {"loop": ["p", "q"], "loop_control": {"loop_var": f"outer{len(self.around)}"}}
        # In plumb's language, an include passes its tags on, and the play sees the variables of an import_role.
        # A handler runs for each use of its role with other variables.
        has_handlers = "loop" in task and kind == "include_role" and f"roles/{task[kind]['name']}/handlers/main.yml" in self.files
        return task | self.some(when=(0.4, self.condition), vars=(0 if has_handlers or (kind == "import_role" and not self.jinja) else 0.5, self.variables(kind)), tags=(0.15 * (self.jinja or kind.startswith("import")), "red", "blue"))

    def file(self, tasks: list[Task]) -> str:
        name = self.name("part") + ".yml"
        self.files[name] = tasks
        return name

    def entries(self) -> list[Task]:
        if self.names < self.SIZE and len(self.around) < 3 and self.happens(0.5 - 0.13 * len(self.around)):
            return [self.block() if self.happens(0.45) else self.include()]
        if self.happens(0.08):
            # An inherited condition ends the play if it holds on any host.
            ends = ("noop", "noop") if self.own_rules and self.around else ("end_play", "end_batch")
            return [self.pick(*[{"meta": "flush_handlers"}] * 5, {"meta": "end_host", "when": self.condition()}, {"meta": self.pick(*ends)})]
        return [self.failure()] if self.happens(self.FAILING * (2 if self.around[-1:] == ["block"] else 0.7)) else self.actions()

    def tasks(self) -> list[Task]:
        return [task for _ in range(self.chance.randint(1, 2) + (not self.around)) for task in self.entries()]

    def reaction(self) -> Task:
        return self.show() | {"changed_when": True}

    def handler(self, name: str, later: list[str]) -> Task:
        self.around.append("handler")
        if self.happens(0.3):
            # Ansible ignores rescue and always in handlers, so nothing fails in this block.
            task: Task = {"include_tasks": self.file([{"block": [self.reaction()]} | self.some(rescue=(0.7, [self.reaction()])), self.reaction()])} | self.some(when=(0.3, self.on_some_hosts))
        else:
            task = self.failure() if self.happens(self.FAILING) else self.reaction() | self.some(notify=(0.4 * bool(later), later), listen=(0.1, "both"))
        self.around.pop()
        return task | {"name": name}

    def play(self) -> Task:
        first, second = self.topics = [self.name("h"), self.name("h")]
        handlers = [self.handler(first, [second]), self.handler(second, [])]
        self.topics += ["both"] * any("listen" in each for each in handlers)
        return ({"hosts": self.pick("all", "all", "all", "all", "a", "a,b", "b,c"), "gather_facts": False, "vars": self.variables("play")}
                | self.some(serial=(0.25, 1, 2, [1, 2]), max_fail_percentage=(0.1, 0, 40), any_errors_fatal=(0.15 * self.jinja, True), force_handlers=(0.1, True), pre_tasks=(0.15, self.actions),
                            roles=(0.2, lambda: [{"role": self.role("roles")} | self.some(when=(0.6, self.on_some_hosts)) for _ in range(2)]))
                | {"tasks": self.tasks(), "handlers": handlers} | self.some(post_tasks=(0.15, self.actions)))
