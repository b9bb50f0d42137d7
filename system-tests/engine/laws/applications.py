"""Generates a first play in which roles with equal handler names serve several applications."""

from effects import Effects
from project import HOSTS, WORK, Project, Task, Text, template

# Each application is a directory of /srv. The hosts begin with this one, so it must not be restarted.
IN_SYNC = "d"
NEW = ["shop", "blog"]


class Applications(Effects):
    """The play is drawn last, so the rest of a seed's project is the same as without it."""

    def project(self) -> Project:
        project = super().project()
        if self.happens(0.5):
            self.files["site.yml"].insert(0, {"hosts": "all", "gather_facts": False} | self.uses(self.chance.sample([IN_SYNC, *NEW], 3)))
        return project

    def application(self, role: str, app: Text | str) -> str:
        # Tuples do not shrink: without its notification, a project would be wrong for another reason.
        path = template("/srv/%s", app)
        self.files[f"roles/{role}/tasks/main.yml"] = ({"name": "application", "file": {"path": path, "state": "directory"}, "notify": ["reload units", "restart"]},)
        self.files[f"roles/{role}/handlers/main.yml"] = ({"name": "reload units", "command": "true"}, {"name": "restart", "shell": template("echo %s >>/srv/restarts", app)})
        return role

    def uses(self, apps: list[str]) -> Task:
        shared, item = {"name": self.application("application", "app")}, template("%s", "item")
        own = [self.application(f"only_{app}", repr(app)) for app in apps]
        return dict(self.pick({"tasks": [{"include_role": {"name": role}} for role in own]},
                              {"tasks": ({"include_role": {"name": item}, "loop": own},)},
                              {"tasks": ({"include_role": shared, "vars": {"app": item}, "loop": apps},)},
                              {"tasks": tuple({self.pick("include_role", "import_role"): shared, "vars": {"app": app}} for app in apps)},
                              {"roles": tuple(shared | self.pick({"app": app}, {"vars": {"app": app}}) for app in apps)}))


def wrong_restarts() -> list[str]:
    """Compares the applications that an apply has made with those that it has restarted."""
    wrong = []
    for host in HOSTS:
        srv = WORK / host / "root/srv"
        changed = sorted(app for app in NEW if (srv / app).exists())
        restarted = sorted((srv / "restarts").read_text().split()) if (srv / "restarts").exists() else []
        if changed != restarted:
            wrong.append(f"{host} has changed {changed}, and restarted {restarted}")
    return wrong
