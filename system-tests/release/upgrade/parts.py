"""What both programs run. All playbooks but the Ansible project come from the release's checkout."""

import json
import re
import shutil
import subprocess
import textwrap
from collections.abc import Callable

from recording import HERE, LAB, Recording

# The parts that need only node0, with these packages.
PACKAGES = {"scenarios": "acl bzip2 file git openssh-client openssl python3 rsync unzip xz-utils zip"}


def converge(recording: Recording, arguments: str) -> None:
    for command in "check", "apply", "check":
        recording.run(f"{command} {arguments} -D")


def tutorial(recording: Recording) -> None:
    """Writes the page's files and runs its commands, in their order. A lab host replaces the hosts that it names."""
    page = next(recording.release.glob("docs/**/tutorial.md")).read_text()
    inventory = json.dumps({"web": {"hosts": {"web1": LAB.variables("node0") | {"ansible_user": "deploy"}}}})
    # The role of `init` writes below ~, which is the account's real home directory whatever HOME is.
    recording.write("inventory/host_vars/localhost.yml", json.dumps({"hello_directory": str(recording.home / "plumb-hello")}))
    # If the page types a printed command next, that runs once.
    file, command = r"```(?:yaml|ftl)\n# (\S+)\n(.*?)```\n", r"^(?:\$ |    (?=plumb )(?![^\n]*\n\$ ))([^#\n]*)"
    for name, text, line in re.findall(f"{file}|{command}", page, re.DOTALL | re.MULTILINE):
        if name:
            recording.write(name, inventory if name == "inventory/hosts.yml" else text)
        elif line.startswith("plumb test "):
            # It would make a lab of its own.
            recording.run(f"{line.removeprefix('plumb ')} -i LAB --limit node1")
        elif line.startswith("plumb "):
            recording.run(line.removeprefix("plumb "), works="typo" not in line)
        else:
            subprocess.run(["sh", "-c", line], cwd=recording.project, stdout=subprocess.DEVNULL, check=True)
    LAB.output("node0", "systemctl stop nginx; for site in /etc/nginx/sites-enabled/*; do echo >>$site; done")
    converge(recording, "web.yml")
    recording.snapshot("localhost", "node0")


def examples(recording: Recording) -> None:
    shutil.copytree(recording.release / "examples", recording.project / "examples")
    converge(recording, "examples/motd.yml -i localhost, -c local")
    converge(recording, "examples/web.yml -i LAB --limit node0")
    LAB.output("node0", "apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends git nginx postgresql")
    # Its last task reports that npm is missing.
    for command in "check", "apply", "check":
        recording.run(f"{command} examples/modules-yaml/site.yml -i LAB --limit node0 -D", works=False)
    for playbook in "examples/motd.yml", "examples/web.yml", recording.release / "playbooks/cluster.yml":
        recording.run(f"lint --strict {playbook}", works=False)
    recording.snapshot("localhost", "node0")


def scenarios(recording: Recording) -> None:
    LAB.output("node0", "cat >/run/server.py", stdin=(HERE / "server.py").read_text())
    recording.write("tree/sub/a", "a\n")
    recording.write("upload.bin", "\0\1\2x")
    LAB.output("node0", "cat >/srv/upload.bin", stdin=(recording.project / "upload.bin").read_text())
    recording.write("hello.sh", '#!/bin/sh\necho "hello [$LC_ALL]"\n')
    for port, file in enumerate(sorted(recording.release.glob("src/test/resources/scenarios/*.yml")), 8100):
        recording.write(file.name, "- hosts: all\n  gather_facts: false\n  tasks:\n" + textwrap.indent(file.read_text(), "    "))
        if "${url}" in file.read_text():
            url = f"http://127.0.0.1:{port}"
            LAB.output("node0", f"mkdir /srv/{file.stem} && systemd-run --unit server-{port} python3 /run/server.py /srv/{file.stem} {port}"
                f" && curl -s --retry 60 --retry-delay 1 --retry-connrefused {url}/echo")
            recording.run(f"apply {file.name} -i LAB --limit node0 -e dir=/srv/{file.stem} -e url={url}")
        else:
            # These can name one file as a source and as a destination.
            (recording.home / file.stem).mkdir()
            recording.run(f"apply {file.name} -i localhost, -c local -e dir={recording.home / file.stem} -e url=http://127.0.0.1:{port}")
    recording.snapshot("localhost", "node0")


def modules(recording: Recording) -> None:
    """Applies the examples of the modules' pages, as ModuleExamplesLabTest does."""
    shutil.copytree(recording.release / "src/test/resources/module-examples", recording.project, dirs_exist_ok=True)
    shutil.copy(recording.release / "src/test/resources/generated/interruptions-programs.sh", recording.project / "files")
    not_run = {line.split(":")[0] for line in (recording.project / "not-run.txt").read_text().splitlines()}
    network = recording.status["gateway"].rpartition(".")[0]
    for page in recording.release.glob("docs/modules/*.md"):
        if found := re.search(r"## Examples\n\n```yaml\n(.*)```\n", page.read_text(), re.DOTALL):
            tasks = enumerate(re.split(r"\n\n(?=- )", found[1].replace("192.168.199", network)), 1)
            recording.write(f"examples/{page.stem}.yml", "\n".join(task for n, task in tasks if not {page.stem, f"{page.stem}#{n}"} & not_run))
    recording.run("apply site.yml -i LAB")
    recording.snapshot("node0", "node1")


def ansible(recording: Recording) -> None:
    shutil.copytree(HERE / "ansible", recording.project, dirs_exist_ok=True)
    converge(recording, "--ansible site.yml -i LAB")
    recording.snapshot("node0")


def takeover(recording: Recording) -> None:
    """Continues with the hosts, the records and the plan that the release has left."""
    shutil.copytree(HERE / "ansible", recording.project, dirs_exist_ok=True)
    shutil.copytree(recording.release / "examples", recording.project / "examples")
    site = "--ansible site.yml -i LAB"
    for arguments in site, "examples/web.yml -i LAB --limit node0":
        recording.run(f"apply {arguments}", released=True)
        recording.run(f"check {arguments} --drift-only")
    recording.run(f"plan {site} -e app_release=2 -o next.plan", released=True)
    recording.run("apply --plan next.plan --allow-unknown")
    LAB.output("node0", "chmod 600 /etc/app.conf; gpasswd -d bob staff")
    recording.run(f"check {site} -e app_release=2")
    recording.snapshot("node0")


def prunes(recording: Recording) -> None:
    """Drops tasks from a project whose other tasks differ in every run. The first prune follows an apply of the release."""
    shutil.copytree(HERE / "varying", recording.project, dirs_exist_ok=True)
    site = "--ansible site.yml -i LAB"
    recording.run(f"apply {site} -e sites=a,b,c", released=True)
    for sites, released in ("a,b", True), ("a", False):
        recording.run(f"apply {site} -e sites={sites}", released=released)
        for command, status in ("prune -C", 2), ("prune --yes", 0):
            recording.run(f"{command} {site} -e sites={sites}", works=False, expects=status)
    recording.snapshot("node0")


PARTS: dict[str, Callable[[Recording], None]] = {part.__name__: part for part in (tutorial, examples, scenarios, modules, ansible, takeover, prunes)}
