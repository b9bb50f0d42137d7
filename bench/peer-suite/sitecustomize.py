"""Keeps the bytecode of Ansible's modules on a test host. Compiling them again is most of the CPU time of a task."""

import hashlib
import marshal
import os
import types
import zipimport

compile_source = vars(zipimport)["_compile_source"]


def cached(name: str, source: bytes) -> types.CodeType:
    path = f"/dev/shm/bytecode-{os.geteuid()}-{hashlib.sha256(source + os.path.basename(name).encode()).hexdigest()}"
    code: types.CodeType
    try:
        with open(path, "rb") as file:
            code = marshal.loads(file.read())
    except (OSError, EOFError):
        code = compile_source(name, source)
        with open(path, "wb") as file:
            marshal.dump(code, file)
    return code


vars(zipimport)["_compile_source"] = cached
