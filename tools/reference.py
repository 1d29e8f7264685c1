#!/usr/bin/env python3
"""Writes docs/reference/ and docs/openapi.json from the built programs and the declarations in the source."""

from __future__ import annotations

import argparse
import json
import math
import pathlib
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.dont_write_bytecode = True
sys.path.insert(0, str(ROOT / "packaging"))
import manuals

Json = dict[str, Any]
LITERALS = r'((?:\s*"(?:[^"\\]|\\.)*")+)'  # adjacent string literals of C++
UNITS_MS = {"day": 86_400_000, "hour": 3_600_000, "minute": 60_000, "second": 1000}


def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def require(holds: object, problem: str) -> None:
    if not holds:
        sys.exit(f"reference: {problem}")


def declarations(text: str, start: str, rest: str) -> list[Any]:
    """The groups of `start + rest`. A declaration in another form is an error, so that no page silently lacks it."""
    found = re.findall(start + rest, text, re.M)
    require(found and len(found) == len(re.findall(start, text, re.M)), f"cannot read every declaration that begins with {start}")
    return found


def string_of(literals: str) -> str:
    return "".join(json.loads(one) for one in re.findall(r'"(?:[^"\\]|\\.)*"', literals))


def number_of(product: str) -> int:
    """The value of a C++ expression such as `30 * kDay`."""
    names = {f"k{unit.title()}": ms for unit, ms in UNITS_MS.items()}
    return math.prod(names.get(one) or int(one.replace("'", "").removesuffix("ULL")) for one in product.split(" * "))


def span_of(ms: int) -> tuple[int, str]:
    return next((ms // size, unit) for unit, size in UNITS_MS.items() if ms % size == 0)


def comment_text(lines: str) -> str:
    return " ".join(line.lstrip(" /#") for line in lines.strip().splitlines())


def table(heading: str, rows: Iterable[Sequence[str]]) -> str:
    lines = ["| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |\n" for row in rows]
    return f"| {heading} |\n{'|---' * (heading.count('|') + 1)}|\n{''.join(lines)}\n" if lines else ""


def anchor(heading: str) -> str:
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def link(heading: str) -> str:
    return f"[{heading}](#{anchor(heading)})"


# Commands -----------------------------------------------------------------------------------------

COMMANDS = """`--profile FILE` or the variable `BAOLIAN_PROFILE` names the member and the node. The member needs one of the roles that a command lists.
If a write ends without an answer, repeat it with the `--request-id` from the error message: the node does nothing twice.
Exit code 1 also means done in part, for example if some stays of a file were not reported.

Commands that ask a node take and print the first eight digits of an id. If several ids of your institution begin alike, commands print more digits,
and answer too few digits with a list of the candidates. A claim between other institutions needs its whole id.
An institution or a product can also be given by its name; if several have that name, the error lists their ids.
`--json` and `--whole-ids` print whole ids. Chain ids, fingerprints, keys, hashes and request ids are never shortened.

"""
ABOUT_ITSELF = ("help", "completion")  # no role applies


def roles_of_commands(program: manuals.Command) -> dict[str, str]:
    file = "tools/cli/roles.txt"
    known = {" ".join(one.path[1:]): one for one in program.all()}
    rows: dict[str, str] = {}
    for names, roles in declarations(read(file), r"^(?=\w)", r"(.+)\n  (.+)"):
        for name in names.split(", "):
            require(name in known and name not in rows, f"{file}: '{name}' is no command, or is listed twice")
            rows[name] = roles
    out = {}
    for name, command in known.items():
        if not command.inner and command.path[1] not in ABOUT_ITSELF:
            roles = rows.get(name) or rows.get(command.path[1], "")
            require(roles, f"{file} lacks '{name}'")
            out[f"baolian {name}"] = roles
    return out


def commands_page(programs: pathlib.Path) -> str:
    client, node = (manuals.read_command(programs / name, []) for name in ("baolian", "baoliand"))
    roles = roles_of_commands(client)
    inherited = {tuple(inner.path): outer.footer for outer in client.all() for inner in outer.inner}
    out = COMMANDS
    for command in [*client.all(), node]:
        name = " ".join(command.path)
        out += f"{'#' * max(2, len(command.path))} {name}\n\n{command.about.removesuffix('.')}.\n\n"
        if name in roles:
            out += f"Roles: {roles[name]}.\n\n"
        out += table("command | purpose", ((link(" ".join(one.path)), one.about) for one in command.inner))
        if not command.inner:
            out += f"Usage: `{command.usage}`\n\n"
        arguments = command.parts.get("Positionals", []) + command.parts.get("Options", [])
        out += table("argument | meaning", ((f"`{one.name}`", one.text.replace("<", "\\<")) for one in arguments if "--help" not in one.flags()))
        if command.footer and command.footer != inherited.get(tuple(command.path)):
            out += f"```text\n{command.footer}\n```\n\n"
    return out


# Routes -------------------------------------------------------------------------------------------

API = """[Using the API](../integrate/api.md) explains signatures, errors and retries, and the [specification](../spec/api.md) has the limits.
[openapi.json](../openapi.json) has the same routes for code generators.

- The caller needs one of the listed roles. Some routes also need a certain kind of institution.
- `?` marks a field that the schema does not require. `a.b` is the field `b` of the object `a`, or of each object in the list `a`.
- Every GET below `/v1` also takes `min_height`. Every route with a line "Retry" also takes `request_id`.

"""
RETRIES = {
    "kept_answer": "the same request id returns the stored first answer",
    "by_operation": "the same request id returns the outcome of the first operation on the chain",
    "runs_again": "the node runs the request again",
}


def declared_routes() -> dict[str, tuple[str, str]]:
    """What the OpenAPI document lacks: the `///` comment above a route's summary, and its kind of retry."""
    form = re.compile(r'^[ {\w]*\.method = "(\w+)",\s*\.path = "(\S+)",\n((?: *///.*\n)*)(?s:.*?)\.retry = Retry::(\w+)', re.M)
    files = sorted(file for file in (ROOT / "src/node").rglob("*") if file.suffix in (".h", ".cpp"))
    return {f"{method} {path}": (comment_text(note), RETRIES[retry])
            for file in files for method, path, note, retry in form.findall(file.read_text(encoding="utf-8"))}


def type_of(schema: Json) -> str:
    if "$ref" in schema:
        return link(schema["$ref"].rpartition("/")[2])
    if "anyOf" in schema:
        return " or ".join(map(type_of, schema["anyOf"]))
    if "enum" in schema:
        return ", ".join(f"`{value}`" for value in schema["enum"])
    if "items" in schema:
        return f"list of {type_of(schema['items'])}"
    if isinstance(schema.get("additionalProperties"), dict):
        return f"map of {type_of(schema['additionalProperties'])}"
    return schema.get("type", "any") + (f" up to {schema['maximum']:,}" if "maximum" in schema else "")


def field_rows(schema: Json, prefix: str = "") -> Iterator[tuple[str, str, str]]:
    for inner in [*schema.get("anyOf", []), schema.get("items")]:
        if inner:
            yield from field_rows(inner, prefix)
    for name, field in schema.get("properties", {}).items():
        yield f"`{prefix}{name}`{'' if name in schema.get('required', []) else '?'}", type_of(field), field.get("description", "")
        yield from field_rows(field, f"{prefix}{name}.")


def fields_table(what: str, rows: list[tuple[str, str, str]]) -> str:
    if any(meaning for _, _, meaning in rows):
        return table(f"{what} | type | meaning", rows)
    return table(f"{what} | type", (row[:2] for row in rows))


def callers_of(operation: Json) -> str:
    if not operation["security"]:
        return "none; the request needs no signature"
    if {"person": []} in operation["security"]:
        return "none; an insured person signs"
    return ", ".join(operation.get("x-roles", ["any"]))


def route_section(name: str, operation: Json, declared: dict[str, tuple[str, str]]) -> str:
    note, retry = declared.get(re.sub(r"\{\w+\}", "*", name), ("", ""))
    bodies = operation.get("requestBody", {}).get("content", {})
    body = list(field_rows(bodies.get("application/json", {}).get("schema", {})))
    out = f"### {name}\n\n" + f"{operation['summary']}\n{note}".strip() + f"\n\n- Roles: {callers_of(operation)}.\n"
    if {"token": []} in operation["security"]:
        out += "- A token can replace the signature.\n"
    if "x-in-upgrade-mode" in operation:
        out += "- Works in upgrade mode.\n"
    if "description" in operation:
        out += f"- {operation['description']}\n"
    if body:
        require(retry, f"cannot read the declaration of {name}")
        out += f"- Retry: {retry}.\n"
    elif bodies:
        out += f"- The body is a file: {', '.join(bodies)}.\n"
    parameters = [(f"`{{{one['name']}}}`" if one["in"] == "path" else f"`{one['name']}`?", type_of(one["schema"]), one.get("description", ""))
                  for one in operation.get("parameters", []) if one.get("in") == "query" or "description" in one]
    out += "\n" + fields_table("parameter", parameters) + fields_table("body", [row for row in body if row[0] != "`request_id`?"])
    for media, answer in operation["responses"]["200"]["content"].items():
        schema = answer.get("schema", {"type": "bytes"})
        out += fields_table("answer", list(field_rows(schema))) or f"Answer: {type_of(schema)}, as {media}.\n\n"
    return out


def api_page(document: Json) -> str:
    declared = declared_routes()
    groups: dict[str, str] = {}
    for path, methods in document["paths"].items():
        for method, operation in methods.items():
            group = f"/v1/{operation['tags'][0]}" if "tags" in operation else "Health and version"
            groups[group] = groups.get(group, "") + route_section(f"{method.upper()} {path}", operation, declared)
    groups["Types"] = "".join(f"### {name}\n\n" + (fields_table("field", list(field_rows(schema))) or f"{type_of(schema)}\n\n")
                              for name, schema in document["components"]["schemas"].items())
    return API + " ·\n".join(map(link, groups)) + "\n\n" + "".join(f"## {group}\n\n{text}" for group, text in groups.items())


# Options ------------------------------------------------------------------------------------------

OPTIONS = """Each node has one TOML file, without secrets. The node refuses unknown options and values out of range, and names them.
Relative paths start at the file's folder. Restart the node after changing any option but `log_level`.
A duration is a number with `s`, `m`, `h` or `d`, in quotes. A command is a list of texts: the absolute path of an
[adapter](../integrate/adapters.md), then its arguments.

"""
VALUES = {
    "portal_of_phones": "a member and an address", "telephone": "text",
    "text": "text", "level": "text", "path": "path", "institution_id": "64 hexadecimal digits", "address": "IP address:port",
    "loopback_address": "loopback address:port", "span": "duration", "retention": 'duration or `"forever"`', "command": "command",
    "syslog_listener": "list of two texts", "log_programs": "list of texts", "provider_codes": "list of texts",
    "addresses": "table", "facts_of_hospital": "table",
    "hundredths": "0 to 1,000, with up to two decimals", "true_or_false": "`true` or `false`",
}


def option_facts() -> dict[str, tuple[str, str]]:
    """The values that the parser takes, and the default."""
    parser = read("src/node/runtime/base/config.cpp")
    initial = dict(re.findall(r"(\w+) = (.+?);", read("src/node/runtime/base/config.h") + read("src/ledger/files/archive.h")))
    out = {}
    for name, kind, arguments in declarations(parser, r'^ +\{"', r'(\w+)", (\w+)\((.*)\)\},'):
        member, *bounds = arguments.removeprefix("config.").replace("ledger::", "").split(", ")
        values = " to ".join(f"{number_of(initial.get(one, one)):,}" for one in bounds) if kind == "number" else VALUES[kind]
        if member not in initial:
            default = "required" if f'bad("{name}", "is missing")' in parser else "empty"
        elif kind == "hundredths":
            default = f"`{number_of(initial[member]) / 100:g}`"
        elif kind in ("span", "retention"):
            count, unit = span_of(number_of(initial[member]))
            default = f'`"{count}{unit[0]}"`'
        else:
            default = f"`{number_of(initial[member]) if kind == 'number' else initial[member]}`"
        out[name] = values, default
    return out


def options_page() -> str:
    facts, out = option_facts(), OPTIONS
    for section in re.split(r"# -{10,} ", read("packaging/node.toml"))[1:]:
        title, _, text = section.partition("\n")
        options = re.findall(r"(?m)((?:^# .*\n)+)#?\[?(\w+)(?: = |\])", text.replace("# Example:\n", ""))
        out += f"## {title.capitalize()}\n\n"
        out += table("option | values | default | meaning", ((f"`{name}`", *facts.pop(name), comment_text(meaning)) for meaning, name in options))
    require(not facts, f"packaging/node.toml does not describe {', '.join(facts)}")
    return out


# Errors, parameters and metrics -------------------------------------------------------------------


def code_texts(*literals: str) -> list[str]:
    """Links in the .def files start at docs/."""
    return [re.sub(r"\]\((?!#)", "](../", string_of(one)) for one in literals]


def errors_page() -> str:
    numbered = rf"(\w+),\s*(\d+),{LITERALS},{LITERALS}"
    own = declarations(read("src/core/errc.def"), r"^ERRC\(", numbered)
    api = declarations(read("src/node/runtime/base/api_codes.def"), r"^API_CODE\(", rf"(\w+),{LITERALS},{LITERALS}")
    receipts = declarations(read("src/contracts/codes.def"), r"^CODE\(", numbered)
    own_table, receipt_table = (table("number | name | cause | what to do", ((number, f"`{name}`", *code_texts(*texts)) for name, number, *texts in codes))
                                for codes in (own, receipts))
    api_table = table("name | cause | what to do", ((f"`{name}`", *code_texts(*texts)) for name, *texts in api))
    return f"""A code's number and name never change their meaning.

## Codes of the programs

The node and the command line return these codes for errors that do not come from the chain.

{own_table}## Codes of the API

The node itself refuses requests with these codes. The HTTP status is 409; for `upgrade_required` it is 503.

{api_table}## Receipt codes

The chain returns these codes when it rejects an operation or denies a request. Codes 1 to 8 reject the whole transaction.
The chain stores the code in the operation's receipt and in the events `denied` and `not_filed`, so the code can be proved.
[Formats](../spec/formats.md) lists the codes that evidence files show by name.

{receipt_table}"""


def parameters_page() -> str:
    members = read("src/contracts/parameters.h").partition("enum class ParameterId")[2].partition("};")[0]
    meanings = {name: comment_text(text) for text, name in re.findall(r"((?: */// .*\n)+) *(\w+) = ", members)}
    # The defaults of later protocol versions stand later in the file, so they win.
    defaults = dict(declarations(read("src/contracts/parameters.cpp"), r"setting\(ParameterId::", r"(\w+), (.+)\),"))
    require(meanings.keys() == defaults.keys(), f"parameters without a comment or a default: {meanings.keys() ^ defaults.keys()}")
    deadlines, limits = [], []
    for name, meaning in meanings.items():
        value = number_of(defaults[name])
        if name.endswith("_ms"):
            count, unit = span_of(value)
            deadlines.append((f"`{name}`", f"{count} {unit}{'s' * (count != 1)}", meaning))
        else:
            limits.append((f"`{name}`", f"{value:,}", meaning))
    return f"""All nodes of a network share these values. `baolian gov parameters` shows the present ones.
`--parameter NAME=VALUE` sets a value: with `baolian network init` for a new network, with `baolian gov propose` for a vote.

## Deadlines

Values are milliseconds, measured by the times of blocks. The name in brackets is the deadline's name in claims and audit answers.
Nothing happens on the chain at the moment when a deadline passes. The next operation that depends on the deadline checks it,
and the operation `system.sweep` records who missed it.

{table("parameter | default | meaning", deadlines)}## Limits

{table("parameter | default | meaning", limits)}"""


def metrics_page() -> str:
    rows = []
    for text in re.split(r'\bpage\.(?:begin\(\s*"|(?=gauge|counter))', read("src/node/runtime/monitoring/metrics.cpp"))[1:]:
        [(kind, name, meaning)] = declarations(text, r"\A", rf'(\w+)[(",\s]+(\w+)",{LITERALS}')
        labels = ["peer", "address"] if "of_peer(" in text else sorted(set(re.findall(r'\.value\("(\w+)"', text)))
        rows.append((f"`{name}`", kind, ", ".join(labels), string_of(meaning)))
    return ("A node serves these metrics for Prometheus at `metrics_listen`. [Monitoring](../operate/monitor.md) has the alerts.\n\n"
            + table("metric | type | labels | meaning", rows))


# --------------------------------------------------------------------------------------------------


def written_pages(generated: dict[str, str]) -> str:
    """A list of the folder's other pages, by their titles."""
    pages = sorted(page for page in (ROOT / "docs/reference").glob("*.md") if page.stem != "README" and f"docs/reference/{page.name}" not in generated)
    return "".join(f"- [{page.read_text(encoding='utf-8').splitlines()[0].removeprefix('# ')}]({page.name})\n" for page in pages)


def generated_files(programs: pathlib.Path) -> dict[str, str]:
    openapi = subprocess.run([programs / "baoliand", "--openapi"], stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout
    pages = [
        ("commands", "Commands", "`--help` and `tools/cli/roles.txt`", commands_page(programs)),
        ("api", "API routes", "the route declarations in `src/node/`, with the `///` comment above each summary", api_page(json.loads(openapi))),
        ("options", "Options of node.toml", "`packaging/node.toml`; values and defaults from `config.cpp` and `config.h`", options_page()),
        ("errors", "Error codes", "`errc.def`, `api_codes.def` and `codes.def`", errors_page()),
        ("parameters", "Chain parameters and deadlines", "`src/contracts/parameters.h`; defaults from `parameters.cpp`", parameters_page()),
        ("metrics", "Metrics", "`src/node/runtime/monitoring/metrics.cpp`", metrics_page()),
    ]
    out = {f"docs/reference/{name}.md": f"# {title}\n\n{text}This page is [generated from the source](README.md).\n" for name, title, _, text in pages}
    index = table("page | source", ((f"[{title}]({name}.md)", source) for name, title, source, _ in pages))
    out["docs/reference/README.md"] = (f"# Reference\n\n{index}These pages and [openapi.json](../openapi.json) are generated. To change a text, edit its source, "
                                       "build,\nand run `tools/reference.py FOLDER` with the folder of the built programs.\n\n"
                                       f"## Further pages\n\n{written_pages(out)}")
    return {**out, "docs/openapi.json": openapi}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder with baolian and baoliand")
    parser.add_argument("--check", action="store_true", help="write nothing; fail if a file is out of date")
    options = parser.parse_args()
    programs = options.programs.resolve()
    require(all((programs / name).is_file() for name in ("baolian", "baoliand")), f"{programs} lacks baolian or baoliand; build them first")
    stale = {path: text for path, text in generated_files(programs).items() if not (ROOT / path).exists() or read(path) != text}
    require(not (options.check and stale), f"out of date: {', '.join(stale)}\nrun: tools/reference.py {programs}")
    for path, text in stale.items():
        (ROOT / path).parent.mkdir(exist_ok=True)
        (ROOT / path).write_text(text, encoding="utf-8")
        print(f"wrote {path}")


if __name__ == "__main__":
    main()
