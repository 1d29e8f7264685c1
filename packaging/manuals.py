#!/usr/bin/env python3
"""Makes manual pages and completions from what the programs print."""

from __future__ import annotations

import argparse
import dataclasses
import gzip
import os
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterator

COLUMN = 30  # of the descriptions, unless a name is longer
SECTIONS = {"Positionals": "Positionals", "Options": "Options", "Subcommands": r"(?:Sub|\w+ )commands"}  # with their titles
ABOUT = {
    "baolian": (
        1,
        """.SH FILES
.TP
.I /etc/baolian
configuration and keys of the node on this machine
.SH SEE ALSO
.BR baoliand (8),
.I @DOCUMENTS@
""",
    ),
    "baoliand": (
        8,
        """.SH SIGNALS
.TP
.BR SIGTERM ", " SIGINT
End open requests, write the chain to the disk, and exit.
.TP
.B SIGHUP
Read the log level and the certificate of the public address again.
.SH FILES
.TP
.I /etc/baolian/node.toml
configuration of the service; all options are in
.I @DOCUMENTS@/examples/node.toml
.TP
.I /etc/baolian/passphrase
opens the keystore; the service gets it as a systemd credential
.TP
.I /var/lib/baolian
data; its folder log/ must never be restored from a backup
.SH SEE ALSO
.BR baolian (1),
.BR systemctl (1),
.I @DOCUMENTS@/docs/operate/monitor.md
""",
    ),
}


@dataclasses.dataclass
class Entry:
    """A positional, an option or a subcommand, as `--from TEXT REQUIRED`, with its description."""

    name: str
    text: str

    def flags(self) -> list[str]:
        return re.findall(r"(?<!\S)(--?[A-Za-z][\w-]*)", self.name.replace(",", " "))


@dataclasses.dataclass
class Command:
    path: list[str]  # begins with the program
    about: str
    usage: str
    parts: dict[str, list[Entry]]
    footer: str
    inner: list[Command]

    def all(self) -> Iterator[Command]:
        yield self
        for command in self.inner:
            yield from command.all()


def entry_of(line: str, follower: str) -> Entry:
    name, _, text = line[2:].partition("  ")
    if not text and not follower.startswith(" " * COLUMN) and len(line) > COLUMN:
        name, text = line[2:COLUMN], line[COLUMN:]
    return Entry(name.strip(), text.strip())


def entries(lines: list[str]) -> list[Entry]:
    out: list[Entry] = []
    for line, follower in zip(lines, [*lines[1:], ""]):
        if line.startswith(" " * COLUMN):
            out[-1].text = f"{out[-1].text} {line.strip()}".strip()
        else:
            out.append(entry_of(line, follower))
    return out


def printed(program: pathlib.Path, *arguments: str) -> str:
    """In English, whatever language the caller has."""
    return subprocess.run([program, *arguments], capture_output=True, encoding="utf-8", check=True, env={**os.environ, "LC_ALL": "C"}).stdout


def read_command(program: pathlib.Path, path: list[str]) -> Command:
    """Asks a program for the help of a command and of all commands below it."""
    head, _, rest = printed(program, *path, "--help").partition("Usage: ")
    usage, _, rest = rest.partition("\n")
    parts: dict[str, list[Entry]] = {}
    for name, title in SECTIONS.items():
        while found := re.search(rf"^{title}:\n((?:  .*\n)+)", rest, re.M):
            parts[name] = parts.get(name, []) + entries(found[1].splitlines())
            rest = rest[: found.start()] + rest[found.end() :]
    inner = [read_command(program, [*path, entry.name]) for entry in parts.get("Subcommands", [])]
    return Command([program.name, *path], head.strip(), usage, parts, rest.strip(), inner)


# Manual pages -------------------------------------------------------------------------------------


def roff(text: str) -> str:
    escaped = text.replace("\\", r"\e").replace("-", r"\-")
    return re.sub(r"(?m)^([.'])", r"\\&\1", escaped)


def footer_of(command: Command) -> str:
    """Paragraphs of text, and examples as they are."""
    out = ""
    for paragraph in re.split(r"\n\n+", command.footer):
        if paragraph.startswith("Examples:"):
            _, _, examples = paragraph.partition("\n")
            out += f".PP\nExamples:\n.PP\n.EX\n{roff(examples)}\n.EE\n"
        elif paragraph:
            out += f".PP\n{roff(paragraph)}\n"
    return out


def options_of(command: Command) -> str:
    listed = [*command.parts.get("Positionals", []), *command.parts.get("Options", [])]
    shown = [entry for entry in listed if len(command.path) == 1 or "--help" not in entry.flags()]
    return "".join(f".TP\n.B {roff(entry.name)}\n{roff(entry.text)}\n" for entry in shown)


def manual_of(program: Command, version: str, documents: str) -> str:
    name = program.path[0]
    section, files = ABOUT[name]
    about = program.about.removeprefix(f"{name}: ")
    out = f'.TH {name.upper()} {section} "" "{version}"\n'
    out += f".SH NAME\n{name} \\- {roff(about)}\n"
    out += f".SH SYNOPSIS\n.B {roff(program.usage)}\n.SH OPTIONS\n{options_of(program)}"
    out += footer_of(program)
    if program.inner:
        out += ".SH COMMANDS\n"
    for command in list(program.all())[1:]:
        if not command.inner:
            out += f".SS {roff(command.usage.replace(' [OPTIONS]', ''))}\n{roff(command.about)}\n"
            out += options_of(command) + footer_of(command)
    return out + files.replace("@DOCUMENTS@", roff(documents))


# Completion ---------------------------------------------------------------------------------------


def completions_of(program: pathlib.Path, command: Command) -> dict[str, str]:
    """Scripts by the names of their files. A program with commands prints its own."""
    name = program.name
    if command.inner:
        return {name: printed(program, "completion", "bash"), f"_{name}": printed(program, "completion", "zsh")}
    flags = " ".join(flag for entry in command.parts["Options"] for flag in entry.flags())
    return {name: f"""_{name}() {{
  local current=${{COMP_WORDS[COMP_CWORD]}}
  COMPREPLY=()
  if [[ $current == -* ]]; then COMPREPLY=($(compgen -W '{flags}' -- "$current")); fi
}}
complete -o bashdefault -o default -F _{name} {name}
"""}


# --------------------------------------------------------------------------------------------------


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--output", type=pathlib.Path, required=True, help="folder for the files")
    parser.add_argument("--documents", default="/usr/share/doc/baolian", help="as installed")
    parser.add_argument("programs", type=pathlib.Path, nargs="+")
    options = parser.parse_args()
    options.output.mkdir(parents=True, exist_ok=True)
    for program in options.programs:
        command = read_command(program, [])
        manual = manual_of(command, printed(program, "--version").strip(), options.documents)
        section = ABOUT[program.name][0]
        file = options.output / f"{program.name}.{section}.gz"
        file.write_bytes(gzip.compress(manual.encode(), mtime=0))
        for name, script in completions_of(program, command).items():
            (options.output / name).write_text(script, encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
