"""Every route as every role: a member with one role gets past the check of roles exactly where the reference allows it."""

import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import operator_view

ROOT = pathlib.Path(__file__).resolve().parents[3]
PROGRAMS = {"gateway", "agent", "attestor", "vault", "escrow_reader"}
AUDIT = {"auditor", "compliance", "audit_admin", "data_officer", "lawful_access"}
ADMINISTRATORS = {"system_admin", "security_admin", "audit_admin"}
ROLES = sorted(PROGRAMS | AUDIT | ADMINISTRATORS | {"clinician", "claims_adjuster"})
REFUSAL = "your roles on the chain do not allow this"


def documented():
    """The roles of each signed route, by method and path."""
    text = (ROOT / "docs" / "reference" / "api.md").read_text(encoding="utf-8")
    groups = {"any": ROLES, "none; an insured person signs": []}
    return {(method, re.sub(r"\{\w+\}", "*", path)): set(groups.get(roles, roles.split(", ")))
            for method, path, roles in re.findall(r"(?ms)^### (GET|POST) (\S+)$.*?^- Roles: (.*?)\.$", text) if "no signature" not in roles}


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
    net.start()
    table = documented()
    anybody = enrol(net, "clinician")
    routes = json.loads(call_all(net, anybody, [("GET", "/v1/routes")])[0]["body"])["routes"]
    listed = {(one["method"], one["path"]): set(one["roles"]) for one in routes}
    network.check(listed == table, f"docs/reference/api.md and the node differ: "
                  f"{[(key, listed.get(key), table.get(key)) for key in listed.keys() | table.keys() if listed.get(key) != table.get(key)]}")
    check_unsigned(net, table)
    # A hospital's task `recovering` is for its data officers, whom the insurers' name of the route does not admit.
    table |= {("POST", "/v1/node/resume"): {"data_officer"}, ("POST", "/v1/payments/resume"): {"nobody"}}
    wrong = []
    for role in ROLES:
        profile = anybody if role == "clinician" else enrol(net, role)
        for (route, allowed), answer in zip(sorted(table.items()), call_all(net, profile, sorted(table)), strict=True):
            if ((REFUSAL if allowed else "is for a person's key") in answer["body"]) != (role not in allowed):
                wrong.append((role, *route, answer["status"], answer["body"][:200]))
    network.check(not wrong, f"{len(wrong)} calls: {wrong[:10]}")
    print(f"{len(table)} routes as {len(ROLES)} roles", flush=True)


network.main(test)
