"""What the staff of one institution cannot do for a person or a claim, and what auditors learn of keys, invoices and logs."""

import http.client
import itertools
import json
import pathlib
import secrets
import shutil
import ssl
import struct
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, insured_stays
from support import network
from support import operator_view
from support.log_senders import person, report, send, systems, write, yesterday
from support.network import bundles, check, wait_for
from support.phone import CARE, Ed25519Key, Phone

PERSON, OTHER = "999999198504040046", "999999198806150011"
A, B, BUREAU, AUDITOR = "hospital-a-registrar", "hospital-b-registrar", "bureau-officer", "bureau-compliance"
DOCTOR = "hospital-b-doctor"
REVOKE, REGISTER_KEY, ERASE, ERASE_RECEIPT, SUPPLEMENT, WITHDRAW = 103, 104, 211, 212, 404, 406
END_POLICY, PAY, AMEND, SETTLE_ACCOUNT = 312, 405, 417, 501
NONCES = itertools.count(100)


def said(net, profile, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(profile), *arguments).stdout


def member_of(net, profile):
    return json.loads(net.profile(profile).read_text())["member"]


def notices(net, node, kind):
    return len(adapters.notices(net, node, kind))


def key_file(net, name):
    key = ["--person-key", net.root / f"{name}.key", "--key-passphrase-file", write(net, "words", "eight or more\n")]
    return key, net.cli(A, "consent", "new-key", *key[1:])["key"]


def with_length(content):
    return struct.pack("<I", len(content)) + content


def is_passed_on(net, profile, kind, content, cosignatures=()):
    """Whether the node takes a transaction that this member signs."""
    file = net.root / f"{profile}.key"
    if not file.exists():
        python = next(one for one in (sys.executable, "/usr/bin/python3") if net.run(one, "-c", "import nacl", fine=None).returncode == 0)
        net.run(python, "-B", bundles.EXAMPLES / "clients" / "baolian_client.py", net.profile(profile), "--export", file)
    exported = dict(line.split("=", 1) for line in file.read_text().splitlines())
    signer = Phone(net, profile)
    signer.keys[CARE] = Ed25519Key(bytes.fromhex(exported["seed"]))
    operation = struct.pack("<H", kind) + secrets.token_bytes(16) + with_length(content)
    operation += struct.pack("<I", len(cosignatures)) + bytes.fromhex("".join(cosignatures))
    body = b"\1" + bytes.fromhex(exported["chain_id"] + exported["key"])
    body += struct.pack("<QQI", next(NONCES), int(time.time() * 1000) + 60_000, 1) + operation
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    connection = http.client.HTTPSConnection(exported["api"].removeprefix("https://"), context=tls, timeout=70)
    connection.request("POST", "/v1/transactions", b"\1" + struct.pack("<I", 1) + with_length(body + signer.signature(CARE, 1, body)))
    fate, error, height = struct.unpack_from("<BHQ", connection.getresponse().read(), 5)
    check((fate, error) in ((1, 0), (2, 702)), f"certified or not_authorized: {fate} {error}")
    net.written = max(net.written, height)
    return height


def only_officers_register(net):
    phone = Phone(net, B)
    asked = {"person": {"value": OTHER}, "key": phone.key(), "form": "1"}
    for route in ("/v1/phones", "/v1/person-keys"):
        check(net.post(DOCTOR, route, asked)[0] == 403, f"a doctor at {route}")
    prepared = net.post(B, "/v1/person-keys", asked)[1]["to_sign"]
    signed = phone.signed(prepared | {"audience": CARE})
    check(net.post(DOCTOR, "/v1/operations", signed)[0] == 403, "a doctor sends what an officer prepared")
    raw = (REGISTER_KEY, bytes.fromhex(signed["content"]), signed["cosignatures"])
    check(not is_passed_on(net, DOCTOR, *raw) and is_passed_on(net, B, *raw), "the same in an own transaction")
    wait_for("the notice of the key", 30, lambda: notices(net, "hospital-b", "key_registered") == 1)


def programs_end_nothing(net, claim):
    admin, program = "hospital-a-security", "hospital-a-ward"
    net.cli(admin, "member", "new", net.directory / "profiles" / program, "--role", "agent", "--program", "Ward 1",
            "--responsible", member_of(net, admin))
    net.cli(admin, "member", "enrol", net.directory / "profiles" / f"{program}.request.json")
    content = b"\1" + bytes.fromhex(claim) + bytes(32)
    check(is_passed_on(net, program, 202, content), "the node passes on this program's accesses")
    for kind in REVOKE, WITHDRAW, ERASE, ERASE_RECEIPT, END_POLICY, PAY, AMEND, SETTLE_ACCOUNT:
        check(not is_passed_on(net, program, kind, content), f"operation {kind} of a program")


def questions_of_officers(net):
    net.cli(A, "audit", "person", "--number", PERSON, "--reason", "F-7 " + "申请" * 60)
    net.cli(A, "consent", "list", "--person", PERSON)
    answer = net.cli("hospital-a-compliance", "audit", "staff", "--about", PERSON, "--employee", member_of(net, A))
    found = {one["action"]: one["evidence"] for one in answer["entries"]}
    check(found["audit person"].startswith("reason: F-7 申请") and "consent list" in found and not answer["left_out"], answer)
    height = net.cli("hospital-a-compliance", "consent", "list", "--person", OTHER)["access_height"]
    check("an auditor" in net.cli(A, "audit", "question", "--height", height, "--leaf", 0, fine=(3,))["message"], "a clerk opens the question")
    asked = "audit", "staff", "--action", "consent list", "--employee", member_of(net, "hospital-a-compliance")
    check([one["about"] for one in net.cli(A, *asked)["entries"]] == ["(for auditors)"], "a clerk does not see whom an auditor asked about")
    check(not net.cli(A, *asked, "--about", OTHER)["entries"], "nor does a filter show it")
    stranger = person(7)
    net.cli("hospital-a-doctor", "record", "put", write(net, "note.txt", "a note"), "--person", stranger)
    net.cli(B, "counter", "drafts", stranger)
    net.cli(B, "audit", "person", "--number", stranger, fine=(1, 2, 3))
    net.cli("hospital-b-compliance", "audit", "staff", "--about", stranger)
    questions = net.cli("bureau-compliance", "audit", "person", "--number", stranger)["questions"]
    check(sum(one["institution"] == net.status("hospital-b")["institution"] for one in questions) == 3, f"questions that found nothing: {questions}")


def strangers_write_nothing(net, claim):
    for profile in ("insurer-b-adjuster", B):
        status, answer = net.post(profile, f"/v1/claims/{claim}/supplement", {"content_base64": "eA=="})
        check(status == 404, f"{profile} brings a paper: {answer}")
    paper = b"\1" + bytes.fromhex(claim) + struct.pack("<I", 1) + bytes(32) + struct.pack("<I", 1) + bytes(32)
    for raw in ((SUPPLEMENT, paper), (WITHDRAW, b"\1" + bytes.fromhex(claim) + bytes(32))):
        height = is_passed_on(net, A, *raw)
        check(height and not is_passed_on(net, B, *raw), f"operation {raw[0]} in an own transaction")
    for profile, wanted in (("hospital-a-compliance", None), ("insurer-b-compliance", "not_authorized")):
        seen = net.cli(profile, "audit", "operation", "--height", height, "--leaf", 0, "--prove", net.root / f"{profile}.json", fine=None)
        check(seen.get("code") == wanted, f"{profile} asks for a rejected operation: {seen}")
    code = net.cli(B, "consent", "authorize", "--person", PERSON, "--grantee", net.institution("insurer-a"), "--for", "withdraw")["code"]
    refused = net.cli(B, "claim", "withdraw", claim, "--code-file", write(net, "code", code), fine=(3,))
    check("hospital that reported" in refused["message"], f"another hospital's code: {refused}")


def key_of_another_hospital(net, claim):
    own = Phone(net, BUREAU).admit(PERSON).register()
    key, _ = key_file(net, "b")
    register = ["consent", "register-key", "--person", PERSON, "--form", "1", *key]
    check("it stays valid" in net.cli(B, *register, fine=(1, 3))["message"], "a hospital replaces the bureau's key")
    check(len(own.rows("claims")) == 1, "the person's phone works on")
    net.cli(B, "phone", "remove", "--person", PERSON, "--form", "2")
    wait_for("the bureau's notice of the removal", 30, lambda: notices(net, "bureau", "key_removed") == 1)
    net.cli(B, *register)
    asked = net.cli(AUDITOR, "audit", "log", "--id", net.institution("hospital-b"))["count"]
    check(net.cli(B, "my", "claims", *key) == {"claims": [], "all_hospitals": False}, "claims of another hospital")
    check(not net.cli(B, "my", "accesses", *key)["accesses"], "accesses to another hospital's records")
    wait_for("one entry for both looks", 30, lambda: net.cli(AUDITOR, "audit", "log", "--id", net.institution("hospital-b"))["count"] == asked + 1)
    check("my lists" in said(net, "hospital-b-compliance", "audit", "staff"), "the staff log has the look")
    # The bureau knows neither the key nor the claim's person.
    for counter, reason in ((B, "only for the claims of that hospital"), (A, "only for the claims of that hospital"), (BUREAU, "does not sign")):
        refused = net.cli(counter, "claim", "withdraw", claim, *key, fine=(3,))
        check(reason in refused["message"], f"at {counter}: {refused}")
    net.cli(B, "phone", "remove", "--person", PERSON, "--form", "3")
    net.cli(B, "consent", "register-key", "--person", PERSON, "--form", "4", "--audience", net.institution("insurer-a"), *key_file(net, "b2")[0])
    refused = net.cli(B, "claim", "withdraw", claim, "--person-key", net.root / "b2.key", *key[2:], fine=(3,))
    check("only for the claims of that hospital" in refused["message"], f"a key for the insurer: {refused}")
    rows = [(one["change"], one["institution"]) for one in net.cli(AUDITOR, "audit", "person", "--number", PERSON)["keys"]]
    b = net.institution("hospital-b")
    check(rows == [("registered", net.institution("bureau")), *[("removed", b), ("registered", b)] * 2], rows)
    net.cli("hospital-b-security", "member", "name", member_of(net, B), "Desk 2")
    refused = net.cli(B, "audit", "person", "--number", PERSON, "--reason", "form 17", fine=(1,))
    check("no record of this person" in refused["message"], "the person is no patient of B")
    pseudonym = net.cli(AUDITOR, "audit", "person", "--number", PERSON)["lists"][0]["id"]
    net.cli(B, "audit", "log", "--kind", "reads_of_subject", "--id", pseudonym, fine=(3,))
    net.cli("bureau-officer", "consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-a"), "--purpose", "TREAT", "--form", "T-1")
    blank = net.cli(A, "consent", "give", "--person", OTHER, "--grantee", net.institution("insurer-b"), "--form", " ", fine=None)
    check("no signed form" in str(blank), f"blanks name no form: {blank}")
    for profile, more in ("hospital-b-doctor", {}), (B, {"grantee": net.institution("hospital-a")}):
        listed = net.post(profile, "/v1/consents/query", {"person": {"value": PERSON}} | more)[1]
        check(not listed["consents"] and listed["only_own_part"], f"{profile} sees no stranger's consent: {listed}")
    at_a = net.cli(A, "consent", "give", "--person", PERSON, "--grantee", net.institution("insurer-b"), "--form", "T-2",
                   "--encounter", "ZY-T2")["consent"]
    check(at_a not in str(net.cli(B, "consent", "list", "--person", PERSON)), "a consent for one stay concerns only its hospital")
    check("Ask the bureau" in net.cli(B, "consent", "form", at_a, fine=(1,))["message"], "the keeper of a form is the person's hospital")
    net.cli("hospital-b-doctor", "record", "put", "--person", PERSON, __file__)
    text = said(net, B, "audit", "person", "--number", PERSON)
    check("KEY registered" in text and "Desk 2" in text and "Desk 2" in said(net, B, "audit", "staff"), text)


def keys_of_an_officer_who_left(net, claim):
    admin = "hospital-a-security"
    net.cli(admin, "member", "new", net.directory / "profiles" / "hospital-a-desk", "--role", "data_officer", "--program", "Desk 1",
            "--responsible", member_of(net, admin))
    net.cli(admin, "member", "enrol", net.directory / "profiles" / "hospital-a-desk.request.json")
    asked = net.cli("hospital-a-desk", "audit", "person", "--number", PERSON, fine=(3,))
    check("a program cannot ask" in asked["message"], asked)
    key, public = key_file(net, "a")
    net.cli("hospital-a-desk", "consent", "register-key", "--person", PERSON, "--form", "5", *key)
    check(len(net.cli(A, "my", "claims", *key)["claims"]) == 1, "a program with the role registers keys")
    desk = member_of(net, "hospital-a-desk")
    # The chain rejects this signature. The node passes it on only if it knows that the key works.
    raw = (WITHDRAW, b"\1" + bytes.fromhex(claim) + bytes(32), ["04" + public + struct.pack("<QQ", 0, int(time.time() * 1000) + 300_000).hex() + "00" * 64])
    check(is_passed_on(net, A, *raw) and not is_passed_on(net, BUREAU, *raw), "an own transaction, at the registrar and elsewhere")
    net.cli(admin, "member", "suspend", desk)
    wait_for("the stop", 30, lambda: net.cli(A, "consent", "keys")["keys"])
    check(not is_passed_on(net, A, *raw), "an own transaction with a stopped key")
    for command in (("my", "claims"), ("claim", "withdraw", claim)):
        check("is stopped" in net.cli(A, *command, *key, fine=(3,))["message"], command)
    elsewhere = (("bureau-officer", "claim", "withdraw", claim), ("insurer-a-registrar", "claim", "withdraw", claim),
                 ("hospital-b-doctor", "consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-b"), "--purpose", "TREAT"))
    for command in elsewhere:
        refused = net.cli(*command, *key, fine=(3,))
        check("is stopped" in refused["message"], f"other counters ask this node: {command} {refused}")
    check([(one["key"], one["stopped"]["member"]) for one in net.cli(A, "consent", "keys")["keys"]] == [(public, desk)], "listed")
    net.cli(A, "consent", "take-over-keys", desk[:8])
    done = net.cli("hospital-a-doctor", "claim", "withdraw", claim, *key)
    net.cli(AUDITOR, "audit", "operation", "--height", done["height"], "--leaf", done["leaf"], "--prove", net.root / "withdrawn.json")
    facts = json.loads(net.run(net.programs.cli, "verify", net.root / "withdrawn.json", "--genesis", net.genesis, "--json").stdout)["facts"]
    employees = [fact["value"] for group in facts for fact in group if fact["name"] == "employee"]
    check(employees == [member_of(net, "hospital-a-doctor")], f"the employee at the counter acted: {employees}")


def codes_of_an_officer_who_left(net):
    admin, insurer = "hospital-a-security", net.institution("insurer-a")
    net.cli(admin, "member", "new", net.directory / "profiles" / "hospital-a-clerk", "--role", "data_officer")
    net.cli(admin, "member", "enrol", net.directory / "profiles" / "hospital-a-clerk.request.json")

    def registration(name):
        key, public = key_file(net, name)
        code = net.cli("hospital-a-clerk", "consent", "authorize", "--person", OTHER, "--grantee", insurer, "--to", "2099-12-31",
                       "--register-key", "--key", public)["code"]
        return key, public, ("insurer-a-registrar", "consent", "register-key", "--person", OTHER, "--audience", insurer,
                             "--code-file", write(net, f"{name}.code", code), *key)

    (key, public, used), (_, _, unused) = registration("c1"), registration("c2")
    net.cli(*used)
    policy = net.cli("insurer-a-registrar", "policy", "list", "--person", OTHER)["policies"][0]["policy"]
    ended = net.cli("insurer-a-registrar", "policy", "end", policy, "--reason", "request", "--last-day", bundles.today(), *key, fine=(3,))
    check("ends no policy" in ended["message"], f"a hospital's key: {ended}")
    net.cli(A, "consent", "authorize", "--person", OTHER, "--grantee", insurer, "--for", "end", fine=(3,))
    consent = net.cli("insurer-a-registrar", "consent", "give", "--person", OTHER, "--grantee", insurer, *key)["consent"]
    code = net.cli("hospital-a-clerk", "consent", "authorize", "--person", OTHER, "--grantee", insurer, "--for", "revoke")["code"]
    revoke = ("insurer-a-registrar", "consent", "revoke", consent)
    by_code = (*revoke, "--code-file", write(net, "revoke.code", code))
    clerk = member_of(net, "hospital-a-clerk")
    net.cli(admin, "member", "suspend", clerk)
    for command in (unused, by_code):
        check("has left" in net.cli(*command, fine=(3,))["message"], f"a code ends with its issuer: {command}")
    listed = [(one["key"], one["stopped"]["member"]) for one in net.cli(A, "consent", "keys")["keys"]]
    check(listed == [(public, clerk)], f"the key of a used code is listed: {listed}")
    for command in (revoke, ("insurer-a-registrar", "consent", "give", "--person", OTHER, "--grantee", insurer)):
        check("is stopped" in net.cli(*command, *key, fine=(3,))["message"], f"and does not sign: {command}")
    net.cli(A, "consent", "take-over-keys", clerk)
    net.cli(*by_code)


def consent_for_one_stay(net):
    given = net.cli(A, "consent", "give", "--person", OTHER, "--grantee", net.institution("insurer-a"), "--form", "6", "--encounter", "ZY-9")
    listed = {one["consent"]: "encounter" in one for one in net.cli(A, "consent", "list", "--person", OTHER)["consents"]}
    check(listed.pop(given["consent"]) and not any(listed.values()), "only that one is for one stay")


def invoice_after_a_correction(net):
    def discharge(who, stay, invoice, *more, fine=(0,)):
        bundle = bundles.stay(stay, who, [("surgery", 900.0, "A")])
        identifiers = {one["system"].rsplit("-", 1)[-1]: one for one in bundles.resources(bundle, "Claim")[0]["identifier"]}
        identifiers["number"]["value"] = invoice
        net.cli(A, "discharge", write(net, "stay.json", json.dumps(bundle)), *more, fine=fine)
        return identifiers["code"]["value"]

    def ask(invoice):
        (one,) = net.cli(AUDITOR, "audit", "invoice", "--code", code, "--number", invoice)["invoices"]
        return one["stands"], len(one["taken_back"]), [attempt["code"] for attempt in one["refused"]], one["submitted_twice"]

    code = discharge("999999197001010017", 20, "77000001")
    discharge("999999197001010025", 21, "77000001", fine=(3,))
    check(ask("77000001") == (True, 0, ["invoice_already_reported"], True), ask("77000001"))
    discharge("999999197001010033", 20, "77000001", network.ACCEPT)
    check(ask("77000001") == (True, 1, ["invoice_already_reported"], True), f"for another person: {ask('77000001')}")
    discharge("999999197001010033", 20, "77000002", network.ACCEPT)
    check(ask("77000001") == (False, 2, ["invoice_already_reported"], True), f"with another invoice: {ask('77000001')}")
    check(ask("77000002") == (True, 0, [], False), ask("77000002"))
    text = said(net, AUDITOR, "audit", "invoice", "--code", code, "--number", "77000001")
    check("SUBMITTED AGAIN" in text and text.count("later taken back") == 2 and "accepted, 0" not in text, text)


def log(*lines, who=person(1)):
    return "time,reader,person,action\n" + "".join(f"{when},D1,{who},{action}\n" for when, action in lines)


def unreadable_lines(net):
    first, last, bad = (yesterday(8), "R"), (yesterday(10), "R"), ("half past nine", "导出")

    def missing(*lines):
        send(net, log(*lines), fine=(1,) if bad in lines else (0,))
        return report(net)["missing"]

    check([missing(first, bad, last), missing(first, bad, last), missing(first, last)] == [1, 1, 1], "counted once, also if deleted")
    check("at least 1 line missing" in said(net, AUDITOR, "audit", "person", "--number", person(1)), "the list says so")
    check(missing(first, (yesterday(9.5), "导出"), last) == 0, "the corrected file")
    text = said(net, AUDITOR, "audit", "person", "--number", person(1))
    check("REPORTED: copied" in text and "not known whether lines are missing" in text and "complete" not in text, text)
    check(missing((yesterday(11), "R"), bad) == 1, "the last line of a file")
    export = write(net, "export.csv", log((yesterday(11), "R"), (yesterday(12), "导出")))
    net.cli(A, "access", "check", export, "--system", "his", "--send")
    check(report(net)["missing"] == 0, "an export has it")
    check("is empty" in send(net, "", system="lis", fine=(1, 2))["message"] and "lis" not in systems(net), "an empty file")
    later = net.cli(AUDITOR, "audit", "person", "--number", person(1), "--from", yesterday(20))
    check(later["reported"] == [], "a person who is known only from another period")
    files = net.cli(AUDITOR, "audit", "person", "--number", person(1), "--prove", net.root / "rows.json")
    net.run(net.programs.cli, "verify", files["evidence"][0], "--genesis", net.genesis, "--output", net.root / "page.html")
    check(files["reported"][0]["pseudonym"] in (net.root / "page.html").read_text(encoding="utf-8"), "the page has the row")


def unreadable_file(net):
    send(net, log((yesterday(8), "R")), system="ris")
    text = said(net, A, "audit", "person", "--number", person(1), "--from", yesterday(20))
    check("none found in what" in text and "no access" not in text, f"a list with gaps denies no access: {text}")
    check(" ris a" in text and "his after" in text, f"it names the logs that end before its period: {text}")
    for _ in range(2):
        refused = send(net, log(("half past nine", "R"), ("a quarter to ten", "R")), system="ris", fine=(1, 2))
        check("line 2" in refused["message"], f"a file without a readable access is refused: {refused}")
    check(systems(net)["ris"]["at_node"]["missing"] == 2, "its lines count as missing, once")
    report(net, "ris")
    check("at least 2 lines missing" in said(net, AUDITOR, "audit", "person", "--number", PERSON), "also a list without rows says so")
    send(net, log(("half past nine", "R")), system="new", fine=(1, 2))
    check("new" not in systems(net), "it begins no system")


def lines_after_a_restore(net):
    config = net.directory / "nodes" / "hospital-a" / "node.toml"
    backup = json.loads(net.run(net.programs.cli, "--json", "backup", "--config", config, "--to", net.root / "backups").stdout)["backup"]
    lines = [(yesterday(hour), "R") for hour in (14, 14.25, 15, 15.5, 16)]
    for line in lines[:3]:
        send(net, log(line, who=person(2)), "--now")
    uninsured = "999999197501200028"
    net.cli("hospital-a-doctor", "record", "read", insured_stays.report(net, 30, uninsured, [("drug", 70.0, "A")])["record"])
    net.kill("hospital-a")
    shutil.rmtree(net.data("hospital-a") / "local")
    net.run(net.programs.cli, "restore", backup, "--missing", "--config", config)
    net.start("hospital-a")
    wait_for("the node is ready", 60, lambda: operator_view.ask(net, "hospital-a", "/readyz")[0] == 200)
    for profile in A, AUDITOR:
        wait_for("a lost bill is no proof that nobody read it", 30,
                 lambda at=profile: "after a restore" in net.cli(at, "audit", "person", "--number", uninsured, fine=None)["message"])
    send(net, log(*lines, who=person(2)))
    report(net)
    rows = net.cli(AUDITOR, "audit", "person", "--number", person(2))["reported"]
    check(sum(row["count"] for row in rows) == len(lines), f"each access once: {rows}")


def test(make, _options):
    net = make()
    adapters.send_notices(net, "bureau", "hospital-b")
    net.start()
    net.enrol([PERSON, OTHER], product=insured_stays.publish(net, "tyynb-demo-2026"))
    claim = insured_stays.report(net, 1, PERSON, [("drug", 500.0, None)])["claims"][0]["claim"]
    wait_for("the claim waits for a paper", 60, lambda: net.cli(A, "claim", "show", claim)["state"] == "waiting_paper")
    only_officers_register(net)
    strangers_write_nothing(net, claim)
    programs_end_nothing(net, claim)
    questions_of_officers(net)
    key_of_another_hospital(net, claim)
    keys_of_an_officer_who_left(net, claim)
    codes_of_an_officer_who_left(net)
    consent_for_one_stay(net)
    invoice_after_a_correction(net)
    unreadable_lines(net)
    unreadable_file(net)
    lines_after_a_restore(net)


network.main(test)
