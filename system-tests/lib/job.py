"""A user's job in the notebook: it writes to SQLite and makes git commits. It prints the time and the id of each commit."""
import itertools
import os
import sqlite3
import subprocess
import time
from pathlib import Path


def git(*words: str) -> str:
    return subprocess.check_output(["git", "-c", "user.name=user", "-c", "user.email=user@example.com", *words], text=True).strip()


os.makedirs("job", exist_ok=True)
os.chdir("job")
git("-c", "init.defaultBranch=main", "init", "-q")
database = sqlite3.connect("results.db")
database.execute("create table if not exists result (value)")
database.executemany("insert into result values (randomblob(1000))", [()] * 2000)
for number in itertools.count(1):
    database.execute("insert into result values (randomblob(1000))")
    database.commit()
    if os.path.exists("/tmp/stop"):
        break
    if number % 10 == 0:
        Path("progress").write_text(str(time.time()))
        git("add", "progress")
        git("commit", "-q", "-m", str(number))
        print(int(time.time()), git("rev-parse", "HEAD"), flush=True)
    if number % 70 == 0:
        git("gc", "-q")
    time.sleep(0.2)
