"""Requests that say something else than the node understands are refused, and the error names the field; a request id
stands for one request. Texts of other systems cannot write to a terminal."""

import base64
import http.client
import json
import os
import pathlib
import pty
import re
import secrets
import ssl
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles

PERSON, PATIENT = "999999198001010018", "999999198001010011"
DOCTOR, OFFICER, COMPLIANCE = "hospital-a-doctor", "bureau-officer", "bureau-compliance"


def send(net, profile, method, target, body):
    file = net.root / f"{secrets.token_hex(8)}.json"
    file.write_text(body if isinstance(body, str) else json.dumps(body), encoding="utf-8")
    done = net.run(net.programs.load, "--network", net.directory, "--post", file, "--method", method,
                   "--target", target, "--profile", net.profile(profile))
    answer = json.loads(done.stdout)
    return answer["status"], json.loads(answer["body"])


def refuse(net, profile, method, target, body, status, *words):
    told, answer = send(net, profile, method, target, body)
    shown = f"{method} {target} {body}: {told} {answer}"
    network.check(told == status and set(answer) - {"details"} == {"code", "message", "what_to_do", "request_id"}, shown)
    network.check(answer["message"] and answer["what_to_do"] and all(word in answer["message"] for word in words), shown)
    return answer


def name_wrong_fields(net, record):
    before = net.idle_roots()
    read, log = f"/v1/records/{record}/read", f"/v1/audit/log?kind=reads_by_institution&id={net.institution('hospital-a')}"
    consent = {"person": {"value": PERSON}, "grantee": net.institution("hospital-b"), "purposes": ["TREAT"], "classes": ["bill"]}
    for body, *words in (
            ({"Purpose": "TREAT"}, "'Purpose'", "allowed are emergency, person, purpose"),
            ({"purpose": 5}, "'purpose' must be a text"),
            ({"purpose": "treat"}, "'purpose' must be one of", "TREAT"),
            ('{"purpose":"TREAT","purpose":"HPAYMT"}', "'purpose' appears twice"),
            ({"purpose": "TREAT", "request_id": "12"}, "'request_id'")):
        refuse(net, DOCTOR, "POST", read, body, 400, *words)
    refuse(net, OFFICER, "POST", "/v1/consents", {**consent, "To": "2027-01-01"}, 400, "'To'")
    refuse(net, OFFICER, "POST", "/v1/consents", {**consent, "encounter_number": "1"}, 400, "'encounter_number'")
    refuse(net, OFFICER, "POST", "/v1/consents", {**consent, "classes": ["bil"]}, 400, "'classes'", "clinical_summary")
    refuse(net, OFFICER, "POST", "/v1/consents/query", {}, 400, "'person'", "missing")
    wrapped = {"person": {"value": PERSON}, "content_base64": "dGV4\ndA=="}
    refuse(net, DOCTOR, "POST", "/v1/records", wrapped, 400, "'content_base64'", "line breaks")
    refuse(net, COMPLIANCE, "GET", log + "&form_ms=1", "", 400, "'form_ms'", "from_ms")
    refuse(net, COMPLIANCE, "GET", log + "&limit=0", "", 400, "'limit'")
    details = refuse(net, OFFICER, "GET", "/v1/tasks?limit=1001", "", 400)["details"]
    network.check(details == {"field": "limit", "limit": 1000}, f"the details have types: {details}")
    refuse(net, COMPLIANCE, "GET", log + "&from_ms=2&to_ms=1", "", 400, "'to_ms'")
    for target in ("/v1/claims?filed_from_ms=2&filed_to_ms=1", "/v1/payments?from_ms=2&to_ms=1"):
        refuse(net, "insurer-a-adjuster", "GET", target, "", 400, "the period ends before it begins")
    reversed_period = {"person": {"value": PERSON}, "from_ms": 2, "to_ms": 1}
    refuse(net, COMPLIANCE, "POST", "/v1/audit/person", reversed_period, 400, "the period ends before it begins")
    refused = net.cli("insurer-a-adjuster", "claim", "list", "--from", "2026-01-05", "--to", "2026-01-04", fine=(2,))
    network.check("the period ends before it begins" in refused["message"], refused)
    refuse(net, COMPLIANCE, "GET", "/v1/claims?state=opend", "", 400, "'state'", "opened")
    refuse(net, DOCTOR, "POST", "/v1/discharges?request_id=1", "{}", 400, "'request_id'")
    refuse(net, DOCTOR, "GET", "/v1/claims/" + "0" * 64, "", 404)
    refuse(net, DOCTOR, "GET", "/v1/clams", "", 404)
    refuse(net, DOCTOR, "GET", "/v1/operations", "", 405)
    refuse(net, DOCTOR, "POST", "/v1/status", {}, 405)
    network.check(net.equal_roots()[1] == before[1], "a refused request changed the state")
    spelled = net.cli(COMPLIANCE, "claim", "list", "--state", "opend", fine=(1,))
    network.check("opened" in spelled["message"], f"the command line passes the names on: {spelled}")


def list_members_in_pages(net):
    """An institution can enrol any number of members, so an answer has a limit for each one."""
    target = "/v1/audit/members?"
    whole = send(net, COMPLIANCE, "GET", target + "from_ms=0", "")[1]["institutions"]
    first = send(net, COMPLIANCE, "GET", target + "limit=2", "")[1]["institutions"]
    for expected, page in zip(whole, first, strict=True):
        network.check(expected["next"] is None and len(page["members"]) == 2, f"each institution has a page: {page}")
        members = page["members"]
        while page["next"]:
            further = f"{target}limit=2&institution={page['institution']}&after={page['next']}"
            (page,) = send(net, COMPLIANCE, "GET", further, "")[1]["institutions"]
            members += page["members"]
        network.check(members == expected["members"], f"the pages give each member once: {members}")
    refuse(net, COMPLIANCE, "GET", f"{target}after={first[0]['next']}", "", 400, "'institution'")


def answer_strangers(net):
    """What a program sees that does not sign."""
    config = (net.directory / "nodes" / "hospital-a" / "node.toml").read_text(encoding="utf-8")
    host, port = re.search(r'api_listen = "(.+):(\d+)"', config).groups()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False  # the certificate is the node's own: clients know its fingerprint
    context.verify_mode = ssl.CERT_NONE
    for method, target, headers, status, header in (
            ("GET", "/v1/status", {}, 401, "WWW-Authenticate"),
            ("POST", "/v1/records", {}, 401, "WWW-Authenticate"),
            ("POST", "/v1/records", {"Authorization": "Bearer 1"}, 401, "WWW-Authenticate"),
            ("POST", "/version", {}, 405, "Allow"),
            ("GET", f"https://{host}:{port}/version", {}, 200, "Date"),
            ("GET", "/version?a=1&a=2", {}, 400, "Date")):
        connection = http.client.HTTPSConnection(host, int(port), context=context, timeout=10)
        connection.request(method, target, body="x" * 100 if method == "POST" else None, headers=headers)
        answer = connection.getresponse()
        body = json.loads(answer.read())
        network.check(answer.status == status and answer.getheader(header), f"{method} {target}: {answer.status} {body}")
        network.check(status == 200 or len(body) == 4, f"{method} {target}: {body}")
        connection.close()


def consents(net):
    listed = net.cli(OFFICER, "consent", "list", "--person", PERSON)["consents"]
    return {one["consent"]: one["state"] for one in listed}


def bind_request_ids(net):
    """A revocation that is confirmed is done."""
    give = ["consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-b"), "--purpose", "TREAT",
            "--class", "document", "--form", "1"]
    first, second = (net.cli(OFFICER, *give)["consent"] for _ in range(2))
    request = secrets.token_hex(16)
    revoke = ("--request-id", request, "consent", "revoke", "--form", "R-92")
    done = net.cli(OFFICER, *revoke, first)
    refused = net.cli(OFFICER, *revoke, second, fine=(3,))
    network.check("request_conflict" in refused["message"], f"another consent under the same id: {refused}")
    again = net.cli(OFFICER, *revoke, first)
    network.check(again["repeated"] and again["height"] == done["height"], f"the same again: {again}")
    network.check((consents(net)[first], consents(net)[second]) == ("revoked", "effective"), f"states: {consents(net)}")
    # A request that was refused leaves its id free.
    body = {"request_id": secrets.token_hex(16), "consent": second, "form": "x" * 200}
    refuse(net, OFFICER, "POST", f"/v1/consents/{second}/revoke", body, 400, "'form'")
    status, answer = send(net, OFFICER, "POST", f"/v1/consents/{second}/revoke", {**body, "form": "3"})
    network.check(status == 200 and "repeated" not in answer, f"corrected: {status} {answer}")


def bind_signed_requests(net):
    """The same with a person's own key, whose command sends two requests under one id."""
    passphrase = net.root / "own.passphrase"
    passphrase.write_text("of a person\n")
    key = ["--person-key", str(net.root / "own.key"), "--key-passphrase-file", str(passphrase)]
    net.cli(DOCTOR, "consent", "new-key", key[1], *key[2:])
    register = ("--request-id", secrets.token_hex(16), "consent", "register-key", "--person", PERSON, "--form", "1", *key)
    done = net.cli("hospital-a-registrar", *register)
    again = net.cli("hospital-a-registrar", *register)
    network.check(again["repeated"] and again["height"] == done["height"], f"a key registered again: {again}")
    request = ("--request-id", secrets.token_hex(16))
    give = ["consent", "give", "--person", PERSON, "--purpose", "TREAT", "--class", "document", *key]
    given = net.cli("hospital-b-doctor", *request, *give, "--grantee", net.institution("hospital-b"))
    again = net.cli("hospital-b-doctor", *request, *give, "--grantee", net.institution("hospital-b"))
    network.check(again["repeated"] and again["consent"] == given["consent"], f"given again: {again}")
    refused = net.cli("hospital-b-doctor", *request, *give, "--grantee", net.institution("hospital-a"), fine=(3,))
    network.check("request_conflict" in refused["message"], f"another grantee: {refused}")


def keep_terminals_clean(net):
    """The number of a stay comes from the hospital's system. On a terminal it stays on its line; a file gets every byte."""
    stay = bundles.as_of_today(bundles.stay(8, PATIENT, [("surgery", 900.0, "A")]))
    bundles.resources(stay, "Encounter")[0]["identifier"][0]["value"] = "=1\rred\nclaim 0000 paid"
    file = net.root / "escape.json"
    file.write_text(json.dumps(stay), encoding="utf-8")
    leader, follower = pty.openpty()
    process = subprocess.Popen([str(net.programs.cli), "--profile", str(net.profile("hospital-a-registrar")), "discharge",
                                str(file)], stdout=follower, stderr=follower)
    os.close(follower)
    shown = b""
    while True:
        try:
            piece = os.read(leader, 4096)
        except OSError:  # how Linux says that nobody has the other end open
            break
        if not piece:
            break
        shown += piece
    os.close(leader)
    process.wait(timeout=60)
    network.check(b"red" in shown and b"\rred" not in shown, f"a control character reached the terminal: {shown}")
    network.check(not any(line.startswith(b"claim 0000") for line in shown.splitlines()), f"a line of its own: {shown}")

    content = bytes(range(256)) * 40
    binary = net.root / "binary"
    binary.write_bytes(content)
    record = net.cli(DOCTOR, "record", "put", "--person", PERSON, binary)["record"]
    read = [str(net.programs.cli), "--profile", str(net.profile(DOCTOR)), "record", "read", record]
    piped = subprocess.run(read, capture_output=True, check=False).stdout
    network.check(piped == content, f"a pipe gets {len(piped)} bytes of {len(content)}")
    out = net.root / "out"
    subprocess.run([*read, "--output", str(out)], capture_output=True, check=True)
    network.check(out.read_bytes() == content, "a file gets other bytes")


def test(make, _options):
    net = make()
    net.start()
    document = {"person": {"value": PERSON}, "content_base64": base64.b64encode(b"text").decode()}
    status, put = net.post(DOCTOR, "/v1/records", document)
    network.check(status == 200, f"a record: {put}")
    name_wrong_fields(net, put["record"])
    list_members_in_pages(net)
    answer_strangers(net)
    bind_request_ids(net)
    bind_signed_requests(net)
    keep_terminals_clean(net)
    net.equal_roots()


network.main(test)
