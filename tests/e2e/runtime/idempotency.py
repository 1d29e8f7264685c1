"""Request ids used twice: one operation, one opening, one change of the node's own data; and the form behind a consent's commitment."""

import json
import pathlib
import re
import secrets
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

PERSON = "999999198001010018"
ADJUSTER, REVIEWS = "insurer-a-adjuster", "/v1/manual-reviews"
MANUAL = pathlib.Path(__file__).resolve().parents[3] / "docs" / "spec" / "api.md"
QUESTIONS = re.compile(r"^/v1/(audit/(?!orders)|fhir/|my/(?!operations)|proposals/)|"
                       r"/(check|cover|details|find|lines|options|original|payers|proposal|query|recompute|reconcile|registration|search|simulate)$")


def put(net, text):
    file = pathlib.Path(net.root) / "record.txt"
    file.write_text(text, encoding="utf-8")
    return net.cli("hospital-a-doctor", "record", "put", "--person", PERSON, file)["record"]


def readings_are_opened_once(net):
    first, second = put(net, "one"), put(net, "two")
    request = secrets.token_hex(16)
    body = {"purpose": "TREAT", "request_id": request, "registration": "R-1"}
    status, answer = net.post("hospital-a-doctor", f"/v1/records/{first}/read", body)
    network.check(status == 200 and "content_base64" in answer, f"the first reading: {answer}")
    status, again = net.post("hospital-a-doctor", f"/v1/records/{first}/read", dict(reversed(body.items())))
    network.check(status == 200 and again.get("repeated") is True, f"asked again: {again}")
    network.check("content_base64" not in again, "opened a second time without an entry")
    network.check(again["record"] == first and again["tx_id"] == answer["tx_id"], f"another operation: {again}")
    status, other = net.post("hospital-a-registrar", f"/v1/records/{first}/read", body)
    network.check((status, other["code"]) == (409, "request_conflict"), f"the entry names the first member only: {other}")
    for record, changed in ((second, body), (first, {**body, "purpose": "HPAYMT"})):
        status, other = net.post("hospital-a-doctor", f"/v1/records/{record}/read", changed)
        network.check((status, other["code"]) == (409, "request_conflict"), f"another reading: {status} {other}")
        network.check(other["request_id"] == request and other["what_to_do"], f"what to do is missing: {other}")
    for record, entries in ((first, 1), (second, 0)):
        log = net.cli("hospital-a-compliance", "record", "log", record)
        reads = [e for e in log["entries"] if e["operation"] == "records.read"]
        network.check(len(reads) == entries, f"{entries} readings expected: {log}")
    status, other = net.post("hospital-a-doctor", "/v1/records",
                             {"request_id": request, "person": {"value": PERSON}, "content_base64": ""})
    network.check((status, other["code"]) == (409, "request_conflict"), f"another kind: {status} {other}")


def forms_open_their_commitment(net):
    grantee = net.institution("insurer-a")
    body = {"person": {"value": PERSON}, "grantee": grantee, "purposes": ["HPAYMT"], "classes": ["bill"],
            "form": "纸质-2026-001", "request_id": secrets.token_hex(16)}
    status, given = net.post("bureau-officer", "/v1/consents", body)
    network.check(status == 200, f"consent: {given}")
    status, again = net.post("bureau-officer", "/v1/consents", body)
    network.check(again["consent"] == given["consent"] and again["repeated"], f"given twice: {again}")
    form = net.cli("bureau-officer", "consent", "form", given["consent"])
    network.check(form["person"] == PERSON and form["form"] == "纸质-2026-001", f"form: {form}")
    canonical = bytes.fromhex(form["canonical"])
    commitment = network.digest(b"salted" + bytes.fromhex(form["salt"]) + canonical).hex()
    network.check(commitment == form["commitment"], "the form does not open its commitment")
    network.check(PERSON.encode() in canonical, "the form names nobody")
    return body


def held(net):
    return [one["policy"] for one in net.cli(ADJUSTER, "policy", "manual-review")["policies"]]


def local_writes_happen_once(net):
    """Returns a request whose change was undone since."""
    net.enrol([PERSON])
    policy = net.cli(ADJUSTER, "policy", "list", "--person", PERSON)["policies"][0]["policy"]
    body = {"policies": [policy], "reason": "核查", "request_id": secrets.token_hex(16)}
    status, refused = net.post(ADJUSTER, REVIEWS, body | {"reason": ""})
    network.check(status == 400, f"a refusal leaves the id free: {refused}")
    answers = [net.answer_of(call) for call in [net.begin_post(ADJUSTER, REVIEWS, body) for _ in range(4)]]
    network.check(sorted((status, one.get("repeated", False)) for status, one in answers) == [(200, False)] + [(200, True)] * 3,
                  f"at the same moment: {answers}")
    network.check(held(net) == [policy], "it was carried out")
    net.post(ADJUSTER, REVIEWS, {"policies": [policy], "end": True})
    status, other = net.post("insurer-a-compliance", REVIEWS, body)
    network.check((status, other["code"]) == (409, "request_conflict"), f"another member: {other}")
    return body


def all_writes_know_the_id(net, options, used):
    """Each route refuses the id of another request, or is a question, or the manual names it as an exception."""
    section = MANUAL.read_text(encoding="utf-8").split("## Request ids")[1].split("\n## ")[0]
    exceptions = set(re.findall(r"^\| `POST (\S+)`", section, re.MULTILINE))
    ignoring = set()
    for path, methods in json.loads(net.run(options.node, "--openapi").stdout)["paths"].items():
        post = methods.get("post", {})
        schema = post.get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema", {})
        if "request_id" not in schema.get("properties", {}) or QUESTIONS.search(path) or {"person": []} in post["security"]:
            continue
        _, answer = net.post(ADJUSTER, re.sub(r"\{\w+\}", "0" * 64, path), {"request_id": used})
        if answer.get("code") != "request_conflict":
            ignoring.add(path)
    network.check(ignoring == exceptions, f"routes and the exceptions of docs/spec/api.md differ in {ignoring ^ exceptions}")


def ids_are_forgotten(net, body):
    net.kill("insurer-a")
    net.configure("insurer-a", request_ids_kept='"1s"')
    net.start("insurer-a")
    network.wait_for("the node has its blocks", 30, lambda: net.status("insurer-a")["ready"])
    net.cli(ADJUSTER, "product", "register", *network.bundles.cover())  # an id is forgotten only when a block is late enough
    net.post(ADJUSTER, "/v1/payments/send", {"request_id": secrets.token_hex(16)})
    status, again = net.post(ADJUSTER, REVIEWS, body)
    network.check(status == 200 and "repeated" not in again and held(net) == body["policies"], f"after request_ids_kept: {again}")


def test(make, options):
    net = make()
    net.start()
    readings_are_opened_once(net)
    given = forms_open_their_commitment(net)
    status, other = net.post("bureau-officer", "/v1/phones/remove", {"person": {"value": PERSON}, "form": "1", "request_id": given["request_id"]})
    network.check((status, other["code"]) == (409, "request_conflict"), f"the id of an operation: {status} {other}")
    undone = local_writes_happen_once(net)
    all_writes_know_the_id(net, options, undone["request_id"])
    # Still so after a restart: request ids are found in the outbox, their operations on the chain.
    net.stop()
    net.start()
    status, again = net.post("bureau-officer", "/v1/consents", given)
    network.check(status == 200 and again["repeated"], f"after a restart: {status} {again}")
    status, other = net.post("bureau-officer", "/v1/consents", {**given, "classes": ["document"]})
    network.check((status, other["code"]) == (409, "request_conflict"), f"another one after a restart: {status} {other}")
    status, again = net.post(ADJUSTER, REVIEWS, undone)
    network.check(again == {"policies": 1, "manual_review": True, "repeated": True} and not held(net), f"a late repeat: {again}")
    ids_are_forgotten(net, undone)
    net.equal_roots()


network.main(test)
