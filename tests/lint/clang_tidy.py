#!/usr/bin/env python3
"""clang-tidy on every C++ file that was added after the commit BASE, tests included. Any finding fails.

    clang_tidy.py BUILD_FOLDER

Nearly all of clang-tidy's time goes into headers, so the files are checked together in as few units as compile.
A file that has passed is checked again when it, one of its headers in this tree, or the checks change (~/.cache/baolian/clang-tidy)."""
from __future__ import annotations

import concurrent.futures
import functools
import hashlib
import json
import pathlib
import re
import shlex
import shutil
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
BASE = "b37aa018"  # the last commit before this check
SKIPPED = 77
# A unit includes source files on purpose.
# The rules for names exclude reserved ones already, and that check is slow.
CHECKS = "-bugprone-suspicious-include,-bugprone-reserved-identifier"
PASSED = pathlib.Path.home() / ".cache" / "baolian" / "clang-tidy"
# Gives the entry point of each fuzz target its own name, so that they fit into one unit.
FUZZ_NAMES = ["-DFUZZ_JOINED(n)=fuzz_entry_##n", "-DFUZZ_ENTRY(n)=FUZZ_JOINED(n)", "-DLLVMFuzzerTestOneInput=FUZZ_ENTRY(__COUNTER__)"]


def run(*command: object) -> subprocess.CompletedProcess[str]:
    return subprocess.run([str(part) for part in command], cwd=ROOT, capture_output=True, text=True, check=False)


def git(*arguments: str) -> list[str]:
    done = run("git", "-c", "diff.renameLimit=0", *arguments)
    done.check_returncode()
    return done.stdout.splitlines()


def new_files() -> list[str]:
    """Follows the commits one by one: a moved file stays old, however much it changes later."""
    changes = git("log", "--reverse", "--topo-order", "--format=", "--name-status", "-M", f"{BASE}..HEAD")
    changes += git("diff", "--name-status", "-M", "HEAD")
    new = set(git("ls-files", "--others", "--exclude-standard"))
    for kind, *paths in (line.split("\t") for line in changes if line):
        if kind == "A" or (kind.startswith("R") and paths[0] in new):
            new.add(paths[-1])
    return sorted(path for path in new if path.endswith((".h", ".cpp")) and (ROOT / path).exists())


def compiler_options(build: pathlib.Path) -> list[str]:
    """The folders and definitions of all targets together."""
    entries = json.loads((build / "compile_commands.json").read_text(encoding="utf-8"))
    words = {word for entry in entries for word in shlex.split(entry["command"])}
    gcc = pathlib.Path(run("g++", "-print-libgcc-file-name").stdout.strip()).resolve().parent
    return ["-std=c++23", f"--gcc-install-dir={gcc}", "-w", *FUZZ_NAMES, *sorted(word for word in words if word.startswith(("-I", "-D")))]


def includes(files: list[str]) -> list[str]:
    return [part for file in files for part in ("-include", str(ROOT / file))]


@functools.cache
def fingerprint(file: pathlib.Path, folders: tuple[pathlib.Path, ...]) -> str:
    """Of the file and of all that it includes from these folders."""
    text = file.read_text(encoding="utf-8")
    headers = (folder / name for name in re.findall(r'^#include "(.+)"', text, re.MULTILINE) for folder in (file.parent, *folders))
    return hashlib.sha256("".join([text, *(fingerprint(one, folders) for one in headers if one.is_file())]).encode()).hexdigest()


def stamp(file: str, options: list[str]) -> pathlib.Path:
    folders = tuple(sorted(pathlib.Path(word[2:]) for word in options if word.startswith(f"-I{ROOT}")))
    inputs = (ROOT / file, ROOT / ".clang-tidy", pathlib.Path(__file__))
    return PASSED / hashlib.sha256("".join(fingerprint(one, folders) for one in inputs).encode()).hexdigest()


def findings(files: list[str], options: list[str], empty: pathlib.Path) -> list[str]:
    """Two files may give the same name to their helpers. The files with errors then get a unit of their own."""
    compiled = run("clang++-22", "-fsyntax-only", "-ferror-limit=0", *options, *includes(files), empty)
    if len(files) > 1 and compiled.returncode != 0:
        apart = [file for file in files[1:] if re.search(rf"{re.escape(file)}:\d+:\d+: error", compiled.stderr)] or files[len(files) // 2:]
        return findings([file for file in files if file not in apart], options, empty) + findings(apart, options, empty)
    own = "|".join(re.escape(file) for file in files)
    done = run("clang-tidy-22", "--quiet", f"--config-file={ROOT}/.clang-tidy", f"--checks={CHECKS}", "--warnings-as-errors=*",
               f"--header-filter=/({own})$", empty, "--", *options, *includes(files))
    print(f"checked a unit of {len(files)} files", flush=True)
    faulty = [file for file in files if file in done.stdout]
    if compiled.returncode == 0 and (done.returncode == 0 or (done.returncode == 1 and faulty)):
        PASSED.mkdir(parents=True, exist_ok=True)
        for file in set(files) - set(faulty):
            stamp(file, options).touch()
    return [done.stdout or done.stderr] if done.returncode != 0 else []


def main() -> int:
    if not shutil.which("clang-tidy-22"):
        print("skipped: clang-tidy-22 is not installed")
        return SKIPPED
    if run("git", "cat-file", "-e", BASE).returncode != 0:
        print(f"skipped: this copy lacks the history since {BASE}")
        return SKIPPED
    build = pathlib.Path(sys.argv[1]).resolve()
    empty = build / "clang_tidy_unit.cpp"
    empty.write_text("")
    files, options = new_files(), compiler_options(build)
    changed = [file for file in files if not stamp(file, options).exists()]
    groups = [[file for file in changed if file.startswith("src/node/") == is_node] for is_node in (True, False)]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        found = [text for texts in pool.map(lambda group: findings(group, options, empty), filter(None, groups)) for text in texts]
    print(*found, f"clang-tidy: {len(files)} new files, {len(changed)} of them checked now, {'with findings' if found else 'no finding'}", sep="\n")
    return int(bool(found))


if __name__ == "__main__":
    sys.exit(main())
