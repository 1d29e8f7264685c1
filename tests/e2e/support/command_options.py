"""Commands and options of programs, compared with those of released commits: command_options.py PROGRAM..."""

import json
import os
import pathlib
import re
import subprocess
import sys

RECORDS = pathlib.Path(__file__).resolve().parents[2] / "golden" / "interface"
REMOVED_NAMES = pathlib.Path(__file__).resolve().parents[3] / "tools" / "cli" / "removed_names.txt"


def removed_names():
    """Rows of command, option and advice."""
    return [line.split(" | ") for line in REMOVED_NAMES.read_text(encoding="utf-8").splitlines() if not line.startswith("#")]


def section(text, name):
    """The entries below all titles that match `name`."""
    found = re.findall(rf"^{name}:\n((?:  .*\n)+)", text, re.M)
    return [line[2:] for line in "".join(found).splitlines() if line[2] != " "]


def option_of(line):
    """Name and kind of one line of --help, such as `--from TEXT REQUIRED  first day`."""
    words = re.split(r"  | Needs:| Excludes:", line)[0]
    name = re.search(r"--[a-z0-9-]+", words) or re.match(r"\S+", words)
    kind = re.search(r"\b(TEXT|UINT|INT|FLOAT)\b", words)
    return name.group(0), {"value": bool(kind), "required": "REQUIRED" in words}


def commands(program, *path):
    """All commands of a program with their options and positional arguments."""
    done = subprocess.run([str(program), *path, "--help"], capture_output=True, text=True, check=False, env={**os.environ, "LC_ALL": "C"})
    if done.returncode != 0:
        sys.exit(f"{program} {path} --help: exit {done.returncode}")
    lines = section(done.stdout, "Positionals") + section(done.stdout, "Options")
    out = {" ".join((pathlib.Path(program).name, *path)): dict(option_of(line) for line in lines)}
    for line in section(done.stdout, r"(?:Sub|\w+ )commands"):
        out |= commands(program, *path, line.split()[0])
    return out


def missing_options(then, now):
    for command, options in then.items():
        if command not in now:
            yield f"the command '{command}'"
            continue
        old, new = ([name for name in one if not name.startswith("-")] for one in (options, now[command]))
        if len(old) == len(new) == 1:  # no caller types the name of a positional argument
            options = {new[0] if name == old[0] else name: option for name, option in options.items()}
        for name, option in options.items():
            if name not in now[command] or now[command][name]["value"] != option["value"]:
                yield f"{name} of '{command}'"
        for name, option in now[command].items():
            if option["required"] and not options.get(name, {"required": False})["required"]:
                yield f"'{command}' without {name}"


def lost_in(programs):
    """What these programs accepted at a released commit and do not accept now, apart from the removed names."""
    names = {pathlib.Path(program).name for program in programs}
    now = {}
    for program in programs:
        now |= commands(program)
    rows = [(command if command.startswith("baolian-") else f"baolian {command}", option) for command, option, _ in removed_names()]
    removed = {f"'{command}' {option}" if option.startswith("without") else f"{option} of '{command}'" for command, option in rows}
    lost = []
    for record in sorted(RECORDS.glob("*.json")):
        then = json.loads(record.read_text(encoding="utf-8"))["commands"]
        then = {command: options for command, options in then.items() if command.split()[0] in names}
        lost += [f"{one} ({record.stem})" for one in missing_options(then, now) if one not in removed]
    return lost


if __name__ == "__main__":
    lost = lost_in(sys.argv[1:])
    sys.exit(f"programs that use released commands break without: {lost}" if lost else 0)
