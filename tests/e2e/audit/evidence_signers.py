"""Evidence says who signed and who acted: "agreed" needs two institutions, a registration is not checked, and the file names
the members that the list names. Both verifiers accept each file. No other file is overwritten."""

import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import check

PERSON = "999999198806150011"
AUDITOR, ADJUSTER, CLERK = "bureau-auditor", "insurer-a-adjuster", "hospital-a-registrar"
INSTITUTIONS = ["hospital-a:First Hospital:hospital:vote", "hospital-b:Second Hospital:hospital:vote",
                "insurer-a:Harbour Life:insurer:vote", "insurer-b:Care Group:insurer:vote",
                "bureau:Bureau:medical_insurance+regulator:observe"]
ITEMS = [("surgery", 4200.0, "A")]


def verified(net, file):
    """What `verify --facts` prints, after the second verifier has accepted the file too."""
    if shutil.which("node"):
        net.run("node", insured_stays.ROOT / "tests/verifier/verify.mjs", file, net.genesis)
    return net.run(net.programs.cli, "verify", file, "--genesis", net.genesis, "--facts", "--language", "en").stdout


def proved(net, name, *question):
    file = net.root / f"{name}.json"
    net.cli(AUDITOR, "audit", *question, "--prove", file)
    return verified(net, file)


def operation(net, name, done, *options):
    return proved(net, name, "operation", "--height", done["height"], "--leaf", done["leaf"], *options)


def screen(net, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(AUDITOR), *arguments).stdout


def shows(text, *parts):
    for part in parts:
        check(part in text, f"{part!r} is missing in:\n{text}")


def member_of(net, profile):
    return json.loads(net.profile(profile).read_text())["member"][:12]


def enrol(net, node, name, *options):
    """A member whom the genesis does not have; the name of the profile."""
    files = net.profile(f"{node}-{name}").with_suffix("")
    net.cli(f"{node}-security", "member", "new", files, *options)
    net.cli(f"{node}-security", "member", "enrol", f"{files}.request.json")
    return f"{node}-{name}"


def wait(net, claim, *states):
    network.wait_for(f"the claim is {states}", 90, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in states)


def one_hospital_agrees_with_nobody(net):
    given = net.cli(CLERK, "consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-b"), "--purpose", "TREAT",
                    "--class", "document", "--form", "F-1")
    revoked = net.cli(CLERK, "consent", "revoke", given["consent"], "--form", "F-2")
    shows(operation(net, "given", given), "given by: the person [stated by First Hospital, unchecked]")
    for version in (4, 3):
        text = operation(net, f"revoked-{version}", revoked, "--evidence-version", version)
        shows(text, "the person wants it: yes [stated by First Hospital, unchecked]",
              f"employee who acted for the person: data officer ({member_of(net, CLERK)})")
        file = json.loads((net.root / f"revoked-{version}.json").read_text(encoding="utf-8"))
        labels = {fact["label"] for fact in file["facts"][0]["facts"]}
        check(file["version"] == version and ("agreed" in labels) == (version == 3), f"version {version} has {labels}")


def registration_is_not_checked(net):
    doctor = enrol(net, "hospital-a", "later", "--role", "clinician")
    file = net.root / "record.txt"
    file.write_text("a made-up record", encoding="utf-8")
    record = net.cli(doctor, "record", "put", "--person", PERSON, file)["record"]
    net.cli(doctor, "record", "read", record, "--registration", "NO-SUCH-STAY")
    net.cli(CLERK, "record", "read", record, "--purpose", "HRESCH")
    rows = net.cli(AUDITOR, "audit", "record", record)["accesses"]
    check([row["registration"] for row in rows] == ["not_checked", "none"], f"the rows: {rows}")
    text = proved(net, "registration", "record", record)
    for shown in (text, screen(net, "audit", "record", record)):
        shows(shown, "own record, registration not checked", "own record, no registration named")
        check("care of" not in shown, shown)
    shows(text, f"First Hospital, clinician {member_of(net, doctor)}, a person")
    return record


def adjuster_decides(net):
    """Returns two paid claims."""
    adjuster = enrol(net, "insurer-a", "later", "--role", "claims_adjuster")
    net.cli("bureau-officer", "catalog", "publish", insured_stays.ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    product = insured_stays.publish(net, "full-indemnity")
    persons = [PERSON, "999999197003030038"]
    net.enrol(persons, product=product)
    claims = [insured_stays.report(net, number, person, ITEMS, diagnosis)["claims"][0]["claim"]
              for number, person, diagnosis in ((1, persons[0], ("K80.200", "gallstones")), (2, persons[1], None))]
    wait(net, claims[0], "in_review")
    net.cli(adjuster, "claim", "review", claims[0], "--verdict", "accept", "--reason", "the code is clear")
    for claim in claims:
        wait(net, claim, "paid", "closed")
    shows(proved(net, "adjuster", "claim", claims[0]), "[agreed: Harbour Life and First Hospital]",
          f"adjuster who decided: Harbour Life, claims adjuster {member_of(net, adjuster)} [enforced]")
    return claims


def program_reads_for_an_auditor(net, claims):
    """One question opens both bills. The file of each names the auditor, and has nothing of the other bill."""
    auditor = enrol(net, "insurer-a", "auditor-2", "--role", "auditor")
    net.cli(auditor, "audit", "payouts", "--insurer", "insurer-a")
    records = [net.cli(ADJUSTER, "claim", "show", claim)["record"] for claim in claims]
    for number, record in enumerate(records):
        file = net.root / f"asked-{number}.json"
        listed = screen(net, "audit", "record", record, "--prove", file)
        check(member_of(net, auditor)[:8] in listed and "for whom a program read" not in listed, listed)
        shows(verified(net, file), f"a program for auditor ({member_of(net, auditor)})")
        check(records[1 - number] not in file.read_text(encoding="utf-8"), "the file has the other person's bill")
    shows(screen(net, "audit", "record", records[0], "--prove", net.root / "asked-old.json", "--evidence-version", 3),
          "NOT IN THE EVIDENCE: the names of the persons for whom a program read")


def program_is_no_employee(net, claim):
    responsible = json.loads(net.profile(CLERK).read_text())["member"]
    program = enrol(net, "hospital-a", "desk-program", "--role", "data_officer", "--program", "desk 1", "--responsible", responsible)
    done = net.cli(program, "claim", "request-review", claim, "--reference", "R-1")
    shows(operation(net, "program", done), f"\nprogram that sent the request: data officer ({member_of(net, program)})")
    shows(operation(net, "program-old", done, "--evidence-version", 3), "person or program that sent the request")


def accesses_of_an_employee(net, record):
    doctor = "hospital-a-later"
    member, keys = member_of(net, doctor), net.root / "doctor.keys.json"
    new_keys = [net.programs.cli, "--profile", net.profile(doctor), "member", "new-keys"]
    net.run(*new_keys, "--request", keys)
    net.cli("hospital-a-security", "member", "rotate-key", keys)
    net.run(*new_keys, "--finish")
    net.cli(doctor, "record", "read", record)
    net.cli("hospital-b-doctor", "record", "read", record, "--request", "--purpose", "TREAT", fine=(3,))
    answer = net.cli(AUDITOR, "audit", "employee", member, "--prove", net.root / "employee.json")
    check([(row["record"], row["outcome"]) for row in answer["accesses"]] == [(record, "read")] * 2, f"both keys, not the clerk: {answer}")
    for skipped, row in enumerate(answer["accesses"]):
        page = net.post(AUDITOR, "/v1/audit/employee", {"employee": member, "after": row["time_ms"]})[1]
        check(page["accesses"] == answer["accesses"][skipped:] and page["next"] is None, f"a later page: {page}")
    shows("".join(verified(net, file) for file in answer["evidence"]), f"clinician {member}")
    shows(screen(net, "audit", "employee", member_of(net, "hospital-b-doctor")), "1 access refused", "NOT INCLUDED: the staff log")
    check(not net.cli(AUDITOR, "audit", "employee", member, "--to", "2020-01-01")["accesses"], "a period")
    rows = net.cli("insurer-a-compliance", "audit", "employee", member_of(net, "insurer-a-auditor-2"))["accesses"]
    check([row["read_by"] for row in rows] == ["program"] * 2, f"the bills that the program opened for the auditor: {rows}")
    for code, profile, *question in (("not_found", "insurer-a-compliance", "employee", member), ("not_found", AUDITOR, "employee", "nobody"),
                                     ("not_authorized", "insurer-a-compliance", "employee", member, "--institution", "hospital-a"),
                                     ("not_authorized", AUDITOR, "attested", member), ("not_found", CLERK, "staff", "--employee", "0" * 8)):
        refused = net.cli(profile, "audit", *question, fine=None)
        check(refused.get("code") == code, f"{question}: {refused}")


def consents_of_an_employee(net):
    clerk = member_of(net, CLERK)
    answer = net.cli(CLERK, "audit", "attested", clerk, "--prove", net.root / "attested.json")
    act, = answer["acts"]
    check(act["grantee_name"] == "Second Hospital" and act["revoked_ms"] and act["employees"][0]["by"] == "form", act)
    shows(verified(net, answer["evidence"][0]), "given by: the person [stated by First Hospital, unchecked]")
    check(not net.cli(CLERK, "audit", "attested", member_of(net, "hospital-a-doctor"))["acts"], "the doctor attested nothing")
    consent = act["about"][:8]
    answer = net.cli(AUDITOR, "audit", "who-acted", consent, "--prove", net.root / "acted.json")
    found = [(one["operation"], [who["member"][:12] for who in one["employees"]]) for one in answer["acts"]]
    check(found == [("consent.give", []), ("consent.revoke", [clerk])], f"the bureau knows what the chain names: {answer}")
    shows(verified(net, answer["evidence"][-1]), f"data officer ({clerk})")
    shows(screen(net, "audit", "who-acted", consent), "not known here", clerk[:8])
    net.cli("insurer-b-compliance", "audit", "who-acted", consent, fine=(3,))
    for wanted, *filters in ((["form F-1", "form F-2"], "--about", consent), (["form F-2"], "--employee", clerk, "--action", "consent rev"),
                             ([], "--about", consent, "--refused"), ([], "--about", consent, "--employee", member_of(net, "hospital-a-doctor"))):
        entries = net.cli(CLERK, "audit", "staff", *filters)["entries"]
        check([one["evidence"] for one in entries] == wanted, f"{filters}: {entries}")


def amounts_are_proved(net, claim):
    text = proved(net, "court", "claim", claim, "--show-amounts")
    check("4,200.00" in text and "Not proved: amounts" not in text and "Amounts are sealed" not in text, text)


def other_files_stay(net, record):
    notes, evidence = net.root / "notes.json", net.root / "registration.json"
    content = '{"about": "baolian-evidence"}'
    notes.write_text(content)
    read = net.cli(AUDITOR, "audit", "record", record)["accesses"][0]
    for command in (["audit", "record", record, "--prove"], ["record", "log", record, "--prove"],
                    ["audit", "operation", "--height", read["height"], "--leaf", read["leaf"], "--prove"],
                    ["verify", evidence, "--genesis", net.genesis, "--output"]):
        refused = net.cli(AUDITOR, *command, notes, fine=(2,))
        check("name another file" in refused["message"] and notes.read_text() == content, f"{command}: {refused}")
    shutil.copy(net.root / "court.json", notes)
    for _ in range(2):
        net.cli(AUDITOR, "audit", "record", record, "--prove", notes)


def explorer_shows_what_evidence_shows(net, claim, record):
    def search(text, profile=AUDITOR):
        found = net.cli(profile, "chain", "search", text)
        while found["next_from"] is not None and not found["operations"]:
            found = net.cli(profile, "chain", "search", text, "--from", found["next_from"])
        return found

    step = next(one for one in search(claim)["operations"] if one["kind"] == "claims.decide")
    height, leaf = step["height"], step["leaf"]
    block = net.cli(AUDITOR, "chain", "block", height)
    check(step["sender_name"] == "Harbour Life" and step in block["operations"] and block["withheld"] == 0, f"{step} in {block}")
    voters = {one.split(":")[1] for one in INSTITUTIONS if one.endswith(":vote")}
    check(len(block["signers"]) >= 3 and set(block["signers"]) <= voters, f"signers: {block}")
    check(net.cli(AUDITOR, "chain", "blocks", "--from", height)["blocks"][1]["hash"] == block["parent_hash"], "the newest first")
    check(search(block["hash"])["block"] == height and step in search(step["transaction"])["operations"], "search by hash")
    check(search(record)["operations"][0]["kind"] == "records.register", "a record begins with its registration")
    said = net.cli(AUDITOR, "chain", "operation", height, leaf)
    check(said["facts"] and "Harbour Life" in str(said["summary"]) and not said["title"]["zh"].isascii(), f"in words: {said}")
    check(claim in said["ids"], f"the ids to link: {said}")
    other = "insurer-b-compliance"
    theirs = net.cli(other, "chain", "block", height)
    check(theirs["withheld"] > 0 and step not in theirs["operations"], f"another insurer: {theirs}")
    check(not search(claim, other)["operations"] and step not in search(step["transaction"], other)["operations"], "nor by search")
    for code, profile, *command in (("not_authorized", other, "operation", height, leaf), ("not_found", AUDITOR, "block", 10**9),
                                    ("bad_argument", AUDITOR, "search", "xyz")):
        refused = net.cli(profile, "chain", *command, fine=None)
        check(code in json.dumps(refused) and "message" in refused, f"{command}: {refused}")


def test(make, _):
    net = make(institutions=INSTITUTIONS)
    net.start()
    one_hospital_agrees_with_nobody(net)
    record = registration_is_not_checked(net)
    claims = adjuster_decides(net)
    program_reads_for_an_auditor(net, claims)
    accesses_of_an_employee(net, record)
    consents_of_an_employee(net)
    amounts_are_proved(net, claims[0])
    program_is_no_employee(net, claims[1])
    other_files_stay(net, record)
    explorer_shows_what_evidence_shows(net, claims[0], record)
    golden = insured_stays.ROOT / "tests/golden/v4/network"
    for file in sorted(set(golden.glob("*.json")) - {golden / "genesis.json"}):
        net.run(net.programs.cli, "verify", file, "--genesis", golden / "genesis.json")


network.main(test)
