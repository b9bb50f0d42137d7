"""A STAND-IN for the commands that create the databases of the bots."""

import sqlite3
import sys

sqlite3.connect(sys.argv[-1].removeprefix("sqlite:///")).execute("CREATE TABLE players (name)")
