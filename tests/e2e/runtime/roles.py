"""Every route as every role: a member with one role gets past the check of roles exactly where docs/api.md allows it. The
manual names the role of every command."""

import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import command_options
from support import network
from support import operator_view

ROOT = pathlib.Path(__file__).resolve().parents[3]
PROGRAMS = {"gateway", "agent", "attestor", "vault", "escrow_reader"}
AUDIT = {"auditor", "compliance", "audit_admin", "data_officer", "lawful_access"}
ADMINISTRATORS = {"system_admin", "security_admin", "audit_admin"}
ROLES = sorted(PROGRAMS | AUDIT | ADMINISTRATORS | {"clinician", "claims_adjuster"})
REFUSAL = "your roles on the chain do not allow this"


def roles_in(text, before):
    """The roles that a cell of docs/api.md allows."""
    if text.startswith("any"):
        return set(ROLES)
    if text == "the same":
        return before
    found = {role for role in ROLES if re.search(rf"\b{role}\b", text)}
    return found | (AUDIT if "audit roles" in text else set()) | (ADMINISTRATORS if "administrators" in text else set())


def documented():
    """The roles of each route, by method and path."""
    out, before = {}, set()
    for line in (ROOT / "docs" / "api.md").read_text(encoding="utf-8").splitlines():
        row = re.match(r"\| (GET|POST) (/v1/[^ ?,]*)[^|]*\| ([^|]*) \|", line)
        if not row:
            continue
        path = re.sub(r"\{[^}]*\}", "*", row[2])
        before = roles_in(row[3].strip(), before)
        out.setdefault((row[1], path), set()).update(before)
    return out


def check_commands(program):
    """docs/operations.md has the role of each command, and no others."""
    known = [name.partition(" ")[2] for name in command_options.commands(program)]
    text = (ROOT / "docs" / "operations.md").read_text(encoding="utf-8")
    table = re.search(r"^\| commands \| role of the member \|\n((?:\|.*\n)+)", text, re.M)[1]
    rows = re.findall(r"`([^`]+)`", table)
    last = [name for name in known if name and not any(other.startswith(f"{name} ") for other in known)]
    missing = [name for name in last if not any(f"{name} ".startswith(f"{row} ") for row in rows)]
    wrong = [row for row in rows if row not in known or rows.count(row) > 1]
    network.check(not missing and not wrong, f"docs/operations.md, Command line: without role {missing}, wrong {wrong}")


def enrol(net, role):
    """A member of hospital-a with this role alone."""
    files = net.root / f"only-{role}"
    kind = ["--program", "test 1", "--responsible", json.loads(net.profile("hospital-a-doctor").read_text())["member"]] if role in PROGRAMS else []
    net.run(net.programs.cli, "--profile", net.profile("hospital-a-security"), "member", "new", files, "--role", role, *kind)
    net.cli("hospital-a-security", "member", "enrol", f"{files}.request.json")
    return f"{files}.json"


def call_all(net, profile, routes):
    """The answers to calls without content. Only the check of roles matters."""
    file = net.root / "calls.json"
    file.write_text(json.dumps([{"method": method, "target": path.replace("*", "0" * 64), "body": "{}" if method == "POST" else ""}
                                for method, path in routes]), encoding="utf-8")
    done = net.run(net.programs.load, "--network", net.directory, "--calls", file, "--profile", profile)
    return json.loads(done.stdout)


def check_unsigned(net, table):
    """Without a signature only health, version and signed transactions are answered."""
    network.wait_for("the node is ready", 30, lambda: net.status("hospital-a")["ready"])
    for path in ("/healthz", "/readyz", "/version"):
        status, answer = operator_view.ask(net, "hospital-a", path)
        network.check(status == 200, f"{path}: {status} {answer}")
    status, answer = operator_view.ask(net, "hospital-a", "/v1/transactions", "POST", b"no transactions")
    network.check(status == 400, f"/v1/transactions judges its content: {status} {answer}")
    for method, path in sorted(table):
        status, answer = operator_view.ask(net, "hospital-a", path.replace("*", "0" * 64), method)
        network.check(status == 401 and answer["code"] == "not_authorized", f"unsigned {method} {path}: {status} {answer}")


def test(make, _options):
    net = make()
    check_commands(net.programs.cli)
    net.start()
    table = documented()
    anybody = enrol(net, "clinician")
    routes = json.loads(call_all(net, anybody, [("GET", "/v1/routes")])[0]["body"])["routes"]
    listed = {(one["method"], one["path"]): set(one["roles"]) for one in routes}
    network.check(listed == table, f"docs/api.md and the node differ: "
                  f"{[(key, listed.get(key), table.get(key)) for key in listed.keys() | table.keys() if listed.get(key) != table.get(key)]}")
    check_unsigned(net, table)
    wrong = []
    for role in ROLES:
        profile = anybody if role == "clinician" else enrol(net, role)
        for (route, allowed), answer in zip(sorted(table.items()), call_all(net, profile, sorted(table)), strict=True):
            if ((REFUSAL if allowed else "is for a person's key") in answer["body"]) != (role not in allowed):
                wrong.append((role, *route, answer["status"], answer["body"][:200]))
    network.check(not wrong, f"{len(wrong)} calls: {wrong[:10]}")
    print(f"{len(table)} routes as {len(ROLES)} roles", flush=True)


network.main(test)
