"""Translates a directory with "plumb convert", and knows from which line of the original each task comes."""

import json
import re
import subprocess
import sys

import yaml

TASK_LISTS = {"tasks", "pre_tasks", "post_tasks", "handlers", "block", "rescue", "always"}
MARK = re.compile(r"#@(\d+)$")


def directory(plumb, source, result):
    """Writes the translation of marked files to a new directory. Returns two mappings {"file:line": reason}: tasks that the converter cannot
    translate, and tasks for which plumb lacks a module or an argument."""
    ended = subprocess.run([plumb, "convert", "--format=json", "-o", result, source], capture_output=True, text=True, check=False)
    if ended.returncode not in (0, 2):
        sys.exit(ended.stderr)
    for inventory in result.rglob("inventory*"):
        if inventory.is_file() and not inventory.is_symlink() and inventory.suffix not in (".yml", ".yaml", ".py", ".sh"):
            text = inventory.read_text(encoding="utf-8")
            inventory.write_text(re.sub(r"\{\{ *([\w.]+) *\}\}", r"${\1}", text), encoding="utf-8")
    missing = {note for each in json.loads(ended.stdout) if each["verdict"] == "missing" for note in each["notes"]}
    found = {}
    for path in result.rglob("*.y*ml"):
        if path.is_file() and not path.is_symlink():
            found |= {f"{path.relative_to(result)}:{line}": reason for line, reason in left_out(path)}
    kinds = ({}, {})
    for task, reason in found.items():
        kinds[reason in missing][task] = reason
    return kinds


def mark_all(source):
    for path in source.rglob("*.y*ml"):
        if "files" not in path.parts and path.is_file() and not path.is_symlink():
            mark(path)


def mark(path):
    """Puts the number of its line before each task, as a comment; the translation keeps comments."""
    try:
        text = path.read_text(encoding="utf-8")
        starts = sorted(set(items(yaml.compose(text, Loader=yaml.SafeLoader))), reverse=True)
    except (yaml.YAMLError, UnicodeDecodeError):
        return
    lines = text.split("\n")
    for line, column in starts:
        if re.fullmatch(r" *-\s+", lines[line][:column]):
            indent = len(lines[line]) - len(lines[line].lstrip())
            lines.insert(line, f"{' ' * indent}#@{line + 1}")
    path.write_text("\n".join(lines), encoding="utf-8")


def items(node):
    """Where the entries of task lists start, also inside blocks and plays."""
    if isinstance(node, yaml.SequenceNode):
        for each in node.value:
            if isinstance(each, yaml.MappingNode):
                yield each.start_mark.line, each.start_mark.column
                for key, value in each.value:
                    if key.value in TASK_LISTS:
                        yield from items(value)


def left_out(path):
    """The marks inside comments of the converter, and those directly before one."""
    lines = path.read_text(encoding="utf-8").split("\n")
    reason = ""
    for line, following in zip(lines, [*lines[1:], ""]):
        if re.match(" *# needs you: ", line):
            reason = line.split(": ", maxsplit=1)[1]
        if found := MARK.search(line):
            if following.lstrip().startswith("# needs you: "):
                yield int(found[1]), following.split(": ", maxsplit=1)[1]
            elif re.match(" *# ", line) and re.match(" *# ", following):  # the comment may end with the mark of the next task
                yield int(found[1]), reason


def original_line(path, line):
    """The line of the original in which the task at this line of the translation starts."""
    for text in reversed(path.read_text(encoding="utf-8").split("\n")[: line - 1] if path.is_file() else []):
        if found := MARK.search(text):
            return int(found[1])
    return line


def cut(path, line, reason):
    """Cuts the innermost task that contains a line; returns whether there is one."""
    text = path.read_text(encoding="utf-8")
    found = None
    try:
        waiting = [yaml.compose(text, Loader=yaml.SafeLoader)]
    except yaml.YAMLError:
        return None  # an inventory
    while waiting:
        node = waiting.pop()
        for each in node.value if isinstance(node, yaml.SequenceNode) else []:
            lines = each.start_mark.line + 1, text.count("\n", 0, last(each)) + 1
            if isinstance(each, yaml.MappingNode) and lines[0] <= line <= lines[1]:
                keys = {key.value for key, _ in each.value}
                if not keys & {"hosts", "role", "import_playbook"}:
                    found = each
                waiting += [value for key, value in each.value if key.value in TASK_LISTS]
    if found is None:
        return None
    start, end = found.start_mark.index, last(found)
    instead = "{debug: {msg: %s}, tags: [never]}" % json.dumps("cut: " + re.sub(r"[\s$]+", " ", reason))
    path.write_text(text[:start] + instead + "\n" * text.count("\n", start, end) + text[end:], encoding="utf-8")
    return original_line(path, found.start_mark.line + 1)


def ignore_errors(directory, failed):
    """Lets plumb continue after each task that never failed with Ansible, so that one difference does not hide all tasks after it."""
    for path in directory.rglob("*.y*ml"):
        if not path.is_file() or path.is_symlink():
            continue
        lines = path.read_text(encoding="utf-8", errors="surrogateescape").split("\n")
        for i, (line, task) in enumerate(zip(lines, lines[1:])):
            found = re.fullmatch(r"( *)#@(\d+)", line)
            start = re.match(r"( *)- (name|[a-z_.]+):", task)
            if found and start and f"{path.relative_to(directory)}:{found[2]}" not in failed and is_plain(lines[i + 1 :]):
                lines[i + 1] = f"{start[1]}- ignore_errors: true\n{start[1]}  {task[start.end(1) + 2 :]}"
        path.write_text("\n".join(lines), encoding="utf-8", errors="surrogateescape")


def is_plain(lines):
    """Whether the task at the first line has no such keyword yet, and is no play, block, include or role."""
    indent = len(lines[0]) - len(lines[0].lstrip())
    own = [lines[0].replace("- ", "  ", 1)]
    for line in lines[1:]:
        if line.strip() and len(line) - len(line.lstrip()) <= indent:
            break
        own.append(line)
    keys = {found[1].split(".")[-1] for line in own if (found := re.match(rf" {{{indent + 2}}}([\w.]+):", line))}
    return not any(re.match("ignore_errors|hosts|block|role$|meta|include|import|any_errors_fatal", key) for key in keys)


def last(node):
    """Where a node's text ends; yaml's own mark of a block is the next token."""
    if isinstance(node, yaml.ScalarNode) or not node.value or node.flow_style:
        return node.end_mark.index
    final = node.value[-1]
    return last(final[1] if isinstance(final, tuple) else final)
