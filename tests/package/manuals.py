"""The manual pages, the completion and the example configuration of a package name everything that
the programs accept: manuals.py FOLDER, with the package in it."""

import gzip
import pathlib
import re
import subprocess
import sys
import tempfile

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tests" / "e2e"))
from support import command_options  # noqa: E402  reads --help with code of its own

ASK = """
source "$1"
shift
COMP_WORDS=("$@")
COMP_CWORD=$(($# - 1))
"_$1"
printf '%s\\n' "${COMPREPLY[@]}"
"""


def manual_problems(root, name, section, commands):
    """Options of the manual are compared by command, in the order of the page."""
    page = gzip.decompress(
        (root / f"usr/share/man/man{section}/{name}.{section}.gz").read_bytes()
    ).decode()
    shown = subprocess.run(
        ["groff", "-man", "-Tutf8", "-wall", "-z", "-K", "utf8"],
        input=page,
        capture_output=True,
        text=True,
        check=False,
    )
    if shown.returncode != 0 or shown.stderr:
        yield f"the manual of {name} is not well formed: {shown.stderr}"
    text = page.replace(r"\-", "-")
    for command, options in commands.items():
        if command == name:
            part = text.partition("\n.SH COMMANDS\n")[0]
        elif any(other.startswith(f"{command} ") for other in commands):
            continue  # a group of commands
        else:
            found = re.search(rf"\n\.SS {command}(?= |\n).*?(?=\n\.S[HS] |\Z)", text, re.S)
            part = found[0] if found else ""
            if not found:
                yield f"the manual lacks the command '{command}'"
        for option in options:
            if not re.search(rf"(?m)^\.B (.*,)?{re.escape(option)}\b", part) and (
                option != "--help" or command == name
            ):
                yield f"the manual lacks {option} of '{command}'"


def completion_problems(root, name, commands):
    script = root / "usr/share/bash-completion/completions" / name

    def offered(*words):
        done = subprocess.run(
            ["bash", "-c", ASK, "ask", str(script), *words],
            capture_output=True,
            text=True,
            check=True,
        )
        return set(done.stdout.split())

    for command, options in commands.items():
        inner = {
            other.removeprefix(f"{command} ").split()[0]
            for other in commands
            if other.startswith(f"{command} ")
        }
        if command != "baolian help" and offered(*command.split(), "") != inner:
            yield f"after '{command}' the completion does not offer {inner}"
        wanted = {option for option in options if option.startswith("--")} | {"--help", "--version"}
        missing = wanted - offered(*command.split(), "--")
        if missing:
            yield f"the completion of '{command}' lacks {missing}"
    if name == "baolian":
        for_zsh = subprocess.check_output([root / "usr/bin/baolian", "completion", "zsh"])
        if (root / "usr/share/zsh/vendor-completions/_baolian").read_bytes() != for_zsh:
            yield "the package has another completion for zsh than the program prints"


def configuration_problems(root):
    """An option that the node does not know is found by the test of the installation."""
    example = (root / "usr/share/doc/baolian/examples/node.toml").read_text(encoding="utf-8")
    named = set(re.findall(r"(?m)^#?\[?(\w+)(?: = |\]$)", example))
    known = set(
        re.findall(
            r'(?m)^ +\{"(\w+)", \w+\(',
            (SOURCE / "src/node/runtime/base/config.cpp").read_text(encoding="utf-8"),
        )
    )
    if len(known) < 20:
        yield f"src/node/runtime/base/config.cpp names {len(known)} options only: has their form changed?"
    if known != named:
        yield f"packaging/node.toml lacks {known - named}; the node lacks {named - known}"


def link_problems(root):
    for page in (root / "usr/share/doc/baolian").rglob("*.md"):
        for target in re.findall(r"]\(([^)#:\s]+)[#)]", page.read_text(encoding="utf-8")):
            if not (page.parent / target).exists():
                yield f"{page.name} has a link to {target}, which the package lacks"


def main():
    package = max(pathlib.Path(sys.argv[1]).glob("*.deb"), key=lambda file: file.stat().st_mtime)
    problems = []
    with tempfile.TemporaryDirectory(prefix="baolian-manuals-") as folder:
        root = pathlib.Path(folder)
        subprocess.run(["dpkg-deb", "-x", package, root], check=True)
        for name, section in (("baolian", 1), ("baoliand", 8)):
            commands = command_options.commands(root / "usr/bin" / name)
            problems += [
                *manual_problems(root, name, section, commands),
                *completion_problems(root, name, commands),
            ]
            print(f"{name}: {len(commands)} commands compared")
        problems += [*configuration_problems(root), *link_problems(root)]
    print("\n".join(problems))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
