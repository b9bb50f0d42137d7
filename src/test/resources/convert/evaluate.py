"""Evaluates expressions and templates with Ansible's own templar: JSON in, JSON out."""
import json
import sys

import passlib  # pylint: disable=unused-import # Without it, Ansible makes other hashes than the recorded ones.
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

request = json.load(sys.stdin)
templar = Templar(loader=DataLoader(), variables=request["variables"])
answers = []
for template in request["templates"]:
    try:
        options = {"convert_data": False, "preserve_trailing_newlines": True, "escape_backslashes": False}
        answers.append({"text": templar.template(template, **options)})
    except Exception as error:  # pylint: disable=broad-except # whatever Ansible refuses
        answers.append({"error": str(error)})
json.dump(answers, sys.stdout)
