"""A team's merges. After each situation, the host must be at main."""

import os
import shutil
from pathlib import Path

from recipes import Repository, Service, load, output, write  # type: ignore

from lab import PLUMB, ROOT, Lab  # type: ignore

HOST = "node1"
VARS = "group_vars/all/main.yml"
# The comment hides the inventory that the job "manual" appends.
VERSION = "version #"
# The service starts before its settings are written. With the mode "risky", it dies once the file "night" exists.
SITE = """- hosts: all
  become: true
  gather_facts: false
  roles: [banner]
  tasks:
    - name: unit
      copy:
        dest: /etc/systemd/system/shop.service
        mode: "0644"
        content: |
          [Service]
          ExecStartPre=/bin/sh -c '! test -e /run/night || ! grep -qs risky /etc/shop.conf'
          ExecStart=/bin/sleep infinity
    - {name: running, service: {name: shop, state: started}}
    - {name: people, user: {name: "{{ item }}"}, loop: "{{ people }}"}
    - name: settings
      copy: {dest: /etc/shop.conf, content: "mode {{ mode }}\\nworkers {{ workers }}\\npassword {{ vault_password }}\\n", mode: "0600"}
      notify: restart
    - {name: notice, copy: {dest: /etc/issue.net, content: "{{ notice }}", mode: "0644"}}
  handlers:
    - {name: restart, service: {name: shop, state: restarted}}
"""


def project(work: Path, lab: Lab) -> Repository:
    top = work / "origin"
    write(work / "banner/meta/main.yml", "galaxy_info: {}\n")
    write(work / "banner/tasks/main.yml", '- {name: banner, copy: {dest: /etc/motd, content: "{{ banner }}", mode: "0644"}}\n')
    output("tar", "czf", "banner.tar.gz", "banner", cwd=work)
    for name, text in {
        "site.yml": SITE, "plumb.yml": "project: shop\nansible: true\ninventory: inventory/staging\n",
        # As in the guide for teams, the default is another stage. A job that used it would find no host that answers.
        "inventory/staging/hosts": "trial1 ansible_host=127.0.0.1 ansible_port=1\n",
        "inventory/production/hosts": f"shop1 ansible_host={lab.address(HOST)} ansible_user=deploy\n",
        "requirements.yml": f"- {{name: banner, src: 'file://{work}/banner.tar.gz'}}\n",
        VARS: "people: [ann]\n\nmode: calm\n\nworkers: 1\n\nnotice: old notice\n\nbanner: old banner\n",
        "group_vars/all/vault.yml": "vault_password: correct-horse\n", "tests/vars.yml": "vault_password: only-on-twins\n",
    }.items():
        write(top / name, text)
    write(work / "password", "open sesame")
    (work / "password").chmod(0o600)
    output(PLUMB, "vault", "encrypt", "group_vars/all/vault.yml", "--vault-password-file", work / "password", cwd=top)
    return Repository(top)


class Story:
    def __init__(self, service: Service) -> None:
        self.service, self.passed = service, True
        service.note_commit([])

    def expect(self, what: str, holds: bool) -> None:
        print(f"{'ok' if holds else 'FAILED':8}{type(self.service).__name__}: {what}", flush=True)
        if not holds:
            print(self.service.log, flush=True)
        self.passed &= holds

    def propose(self, **requests: tuple[str, str]) -> None:
        for name, (old, new) in requests.items():
            self.service.repository.change(name, [[VARS, old, new]])
            self.expect(f"the plan of '{name}' passes", self.service.job("plan", name) == 0)

    def deploys(self, what: str) -> None:
        self.expect(f"{what} is applied without approval", self.service.job("deploy") == 0)

    def needs_approval(self, what: str) -> None:
        before = self.state()
        waits = self.service.job("deploy") == 6 and "Changes not reviewed" in self.service.log
        self.expect(f"{what} waits, and changes nothing", waits and self.state() == before)
        self.expect("it is applied after the approval", self.service.job("approve") == 0)

    def state(self) -> str:
        return self.service.lab.output(HOST, "cat /etc/shop.conf /etc/motd /etc/issue.net /etc/passwd 2>&1; systemctl is-active shop || true")

    def is_at_main(self, *words: str) -> None:
        state = self.state()
        self.expect("the host is at main", self.service.job("drift") == 0 and state.endswith("\nactive\n") and all(word in state for word in words))

    def merges(self) -> None:
        service = self.service
        service.lab.reset(HOST)
        self.needs_approval("the first push")
        self.propose(person=("[ann]", "[ann, bob]"), notice=("old notice", "new notice"), banner=("old banner", "new banner"))
        service.merge("person")
        self.deploys("the first of three open pull requests")
        service.merge("notice")
        service.merge("banner")
        self.deploys("the pair that was merged while a job waited")
        self.is_at_main("bob:", "new notice", "new banner", "correct-horse")

        self.propose(workers=("workers: 1", "workers: 2"), mode=("mode: calm", "mode: busy"))
        service.merge("workers")
        self.deploys("the first of two pull requests for one file")
        service.merge("mode")
        self.needs_approval("the second one")
        self.is_at_main("workers 2", "mode busy")

        service.push([[VARS, "new notice", "urgent notice"]])
        self.needs_approval("a direct push")
        self.is_at_main("urgent notice")

        self.propose(risk=("mode: busy", "mode: risky"))
        service.merge("risk")
        self.deploys("a change whose service dies later")
        service.lab.output(HOST, "touch /run/night; ! systemctl restart shop 2>/dev/null")
        self.expect("the job for drift fails", service.job("drift") != 0)
        self.propose(revert=("mode: risky", "mode: busy"))
        service.merge("revert")
        self.deploys("the revert")
        self.is_at_main("mode busy")

    def manual(self) -> None:
        service, task = self.service, '    - {name: old, copy: {dest: /etc/sudoers.d/old, content: "games ALL=/bin/true\\n", mode: "0440"}}\n'
        service.lab.reset(HOST)
        service.push([["site.yml", "  handlers:", task + "  handlers:"]])
        self.expect("it applies", service.job("manual", command="apply site.yml") == 0)
        service.repository.change("typo", [["site.yml", "ALL=/bin/true", "ALL /bin/true"]])
        self.expect("a validator stops a pull request", service.job("plan", "typo") != 0 and "visudo" in service.log)
        service.push([["site.yml", task + "  handlers:", "  handlers:"]])
        # YAML 1.1 reads the key "on" as true.
        prune, undo = load("docs/ci/github.yml")[True]["workflow_dispatch"]["inputs"]["command"]["options"][2:]
        for command, status in (prune, 1), (undo, 0):
            self.expect(command, service.job("manual", command=command) == 0 and service.lab.run(HOST, "test -e /etc/sudoers.d/old").returncode == status)

    def twins(self) -> None:
        self.service.repository.change("typo", [["site.yml", "/bin/sleep infinity", "/bin/sleep forever"], ["site.yml", "state: started", "state: restarted"]])
        self.expect("the twins stop a broken pull request, without a secret", self.service.job("twins", "typo") == 3 and "went down" in self.service.log)

    def good_twins(self) -> None:
        self.service.repository.change("banner", [[VARS, "old banner", "new banner"]])
        status = self.service.job("twins", "banner")
        self.expect("the twins pass a change for a role of requirements.yml", status == 0 and "Test passed." in self.service.log)

    def build(self) -> None:
        service = self.service
        shutil.copytree(Path.home() / ".m2", service.work / "home/.m2", symlinks=True)
        write(service.work / "home/.mavenrc", f"JAVA_HOME={os.environ['JAVA_HOME']}\n")
        revision = output("git", "rev-parse", "HEAD").strip()
        service.source = {"PLUMB_REPOSITORY": f"file://{ROOT}", "PLUMB_REVISION": revision, "PLUMB_ARCHIVE": "", "PLUMB_SHA256": ""}
        self.expect("a revision is built", service.job("manual", command=VERSION) == 0 and revision[:7] in service.log)
        service.source["PLUMB_REPOSITORY"] = "file:///missing"
        self.expect("the next job takes it from the cache", service.job("manual", command=VERSION) == 0)
