"""Bills that were reported wrong: a mistyped total stops at the insurer's staff, is corrected, and pays the right amount.
The same bill again changes nothing, and a correction after the decision becomes a case of the insurer."""

import concurrent.futures
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles

PERSON, RIGHT = "999999198504040046", "999999198806150011"
ADJUSTER, REGISTRAR, DOCTOR = "insurer-a-adjuster", "hospital-a-registrar", "hospital-b-doctor"
PERSON_ABOVE = "5000.00"


def product(net):
    out = bundles.product("full-indemnity")
    out["person_above"] = PERSON_ABOVE
    out["provenance"].append({"path": "person_above", "kind": "assumed", "source": "for this test"})
    return net.publish(out, "insurer-a")


def file_of(net, name, amount, number=1, person=PERSON):
    """A stay whose bill has one item of this amount."""
    path = net.root / f"{name}.json"
    bundle = bundles.stay(number, person, [("surgery", amount, "A")])
    path.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
    return path


def in_another_spelling(net, path):
    """The same content as another export writes it: spaces and small letters in numbers and codes, entries turned round."""
    bundle = json.loads(path.read_text(encoding="utf-8"))
    for encounter in bundles.resources(bundle, "Encounter"):
        encounter["identifier"][0]["value"] = " " + encounter["identifier"][0]["value"].lower() + "  "
    for claim in bundles.resources(bundle, "Claim"):
        claim["identifier"][1]["value"] += " "
        for item in claim["item"]:
            item["productOrService"]["coding"][0]["code"] = item["productOrService"]["coding"][0]["code"].lower()
    bundle["entry"].reverse()
    out = net.root / "again.json"
    out.write_text(json.dumps(bundle, ensure_ascii=False, indent=1), encoding="utf-8-sig")
    return out


def state(net, claim):
    return net.cli(ADJUSTER, "claim", "show", claim)["state"]


def report(net, path, fine=(0,)):
    answer = net.cli(REGISTRAR, "discharge", path, fine=fine)
    return answer["discharges"][0]


def paid(net, claim):
    decisions = net.cli(ADJUSTER, "claim", "explain", claim)["decisions"]
    return [one["payable_fen"] for one in decisions if one["outcome"] == "payable"]


def cases(net):
    return {one["claim"]: one["case"] for one in net.cli(ADJUSTER, "claim", "cases")["cases"]}


def received(net, person):
    """Records about the person that somebody received, as the hospital's own node lists them."""
    rows = net.cli(REGISTRAR, "audit", "person", "--number", person)["accesses"]
    return {row["record"] for row in rows if row["outcome"] == "received"}


def two_wrong_persons(net):
    """Accesses to the records of both earlier reports concern the right person, too."""
    earlier = received(net, PERSON)
    first = insured_stays.report(net, 50, PERSON, [("surgery", 42000.0, "A")])["claims"][0]["claim"]
    network.wait_for("a person decides", 30, lambda: state(net, first) == "in_review")
    net.cli(ADJUSTER, "claim", "ask-paper", first, "--reason", "请提供手术说明")
    network.wait_for("the paper is asked for", 30, lambda: state(net, first) == "waiting_paper")
    paper = net.root / "paper.txt"
    paper.write_text("手术说明", encoding="utf-8")
    net.cli(REGISTRAR, "claim", "supplement", first, "--paper", paper)
    network.wait_for("the insurer has bill and paper", 30, lambda: len(received(net, PERSON) - earlier) == 2)
    records = received(net, PERSON) - earlier
    for person in ("999999197003030038", RIGHT):
        answer = insured_stays.report(net, 50, person, [("surgery", 42000.0, "A")])
        network.check(answer["corrected"], f"the report is replaced: {answer}")
    network.check(set(records) <= received(net, RIGHT), f"the right person's list has them: {received(net, RIGHT)}")
    network.check(received(net, PERSON) == earlier | records, "and the first person's list keeps them")
    return sorted(records)


def consent_of_first_person(net, replaced, others):
    """It opens the replaced report about the same person, and none of those that turned out to be another's."""
    net.cli("bureau-officer", "consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-b"),
            "--purpose", "TREAT", "--class", "bill", "--class", "document", "--form", "2026-0118")
    answer = net.cli(DOCTOR, "record", "request", replaced)
    network.check(answer["outcome"] == "granted" and answer["content_base64"], f"the same person's: {answer}")
    for record in others:
        answer = net.cli(DOCTOR, "record", "request", record, fine=(3,))
        network.check("content_base64" not in answer and "corrected" in answer["advice"], f"another's: {answer}")


def looks_at_a_corrected_report(net):
    """Each attempt is in a list, as what it was and under the name of who made it."""
    uninsured = "999999199001010825"
    stay = insured_stays.report(net, 60, PERSON, [("surgery", 42000.0, "A")])
    claim, bill = stay["claims"][0]["claim"], stay["record"]
    network.wait_for("a person decides", 30, lambda: state(net, claim) == "in_review")
    net.cli("bureau-officer", "letter", "deliver", claim, "--reference", "L-1", fine=(1, 2, 3))
    net.cli("bureau-auditor", "audit", "claim", claim)
    net.cli(DOCTOR, "record", "request", bill)
    net.cli(ADJUSTER, "claim", "ask-paper", claim, "--reason", "请提供手术说明")
    paper = net.cli("insurer-a-registrar", "claim", "supplement", claim, "--paper", net.root / "paper.txt")["record"]
    network.check(net.cli(ADJUSTER, "record", "read", paper, "--purpose", "HPAYMT")["outcome"] == "read", "a paper of an open claim")
    research = net.cli("insurer-a-registrar", "record", "read", paper, "--purpose", "HRESCH", fine=(3,))
    network.check(research["code"] == "purpose_not_allowed", f"an insurer cares for no patient: {research}")
    network.check("claim" in net.cli(DOCTOR, "record", "request", paper, fine=(3,))["advice"], "no consent opens it")
    network.wait_for("a person has the paper", 30, lambda: state(net, claim) == "in_review")
    network.check(insured_stays.report(net, 60, uninsured, [("surgery", 42000.0, "A")])["corrected"], "another person's stay")
    network.wait_for("the claim is void", 30, lambda: state(net, claim) == "void")
    net.equal_roots()

    network.check(net.cli(ADJUSTER, "record", "read", paper, "--purpose", "HPAYMT", fine=(3,))["code"] == "claim_state", "its paper")
    network.check("corrected" in net.cli(DOCTOR, "record", "read", bill, fine=(3,))["advice"], "the doctor learns why")
    net.cli("insurer-a-compliance", "claim", "explain", claim, fine=(1, 2, 3))
    net.equal_roots()

    def member(profile):
        return json.loads(net.profile(profile).read_text())["member"]

    denied = {row.get("asked_by", row["member"]) for row in net.cli("bureau-auditor", "audit", "denials", "--record", bill)["accesses"]}
    network.check(denied == {member(DOCTOR), member("insurer-a-compliance")}, f"who was refused: {denied}")
    of_staff = {row["member"]: row["outcome"] for row in net.cli("bureau-auditor", "audit", "record", bill)["accesses"]
                if row["height"] is None}
    network.check(of_staff == {member("bureau-officer"): "denied", member("bureau-auditor"): "read"}, f"the bureau's staff: {of_staff}")
    left_out = net.cli(REGISTRAR, "audit", "person", "--number", uninsured)["left_out"]
    network.check("letters_and_decisions" in [one["what"] for one in left_out], f"the hospital names the bureau: {left_out}")


def copy_after_late_correction(net):
    """The chain does not say what was corrected, so only the hospital may hand the bill out."""
    first = insured_stays.report(net, 62, PERSON, [("surgery", 42000.0, "A")])
    network.wait_for("a person decides", 30, lambda: state(net, first["claims"][0]["claim"]) == "in_review")
    net.cli(DOCTOR, "record", "request", first["record"])
    stay = insured_stays.report(net, 62, PERSON, [("surgery", 300.0, "A")])
    network.wait_for("it is paid", 30, lambda: state(net, stay["claims"][0]["claim"]) == "closed")
    net.cli(DOCTOR, "record", "request", stay["record"])
    for version in (first, stay):
        net.cli(DOCTOR, "record", "read", version["record"])
    report(net, file_of(net, "too-late", 301.0, number=62), fine=(3,))
    net.equal_roots()
    for version in (first, stay):
        net.cli(DOCTOR, "record", "read", version["record"], fine=(3,))
    network.check(net.cli(DOCTOR, "record", "request", stay["record"])["content_base64"], "it is still this person's")
    refused = report(net, file_of(net, "mistake", 300.0, number=62, person=RIGHT), fine=(3,))
    network.check(refused["code"] == "payable_already_decided", f"another person, too late: {refused}")
    insured_stays.report(net, 62, PERSON, [("surgery", 300.0, "A")])
    network.check(net.cli(DOCTOR, "record", "request", stay["record"])["content_base64"], "the right bill takes that back")


def for_other_auditors(net, replaced):
    """The bureau's node learns from the corrected report's claim whose accesses these are."""
    listed = net.cli("bureau-auditor", "audit", "person", "--number", RIGHT)
    records = {row["record"] for row in listed["accesses"] if row["outcome"] == "received"}
    network.check(set(replaced) <= records, f"the accesses to replaced reports are listed: {listed}")


def insure_without_consent(net, person):
    """At the second insurer, which gets the claim only once the person has agreed."""
    net.cli("insurer-b-adjuster", "policy", "enrol", "--product", insured_stays.publish(net, "full-indemnity", "insurer-b"),
            *bundles.cover(), "--person", person)


def consent_after_correction(net):
    """The second insurer gets the bill that the hospital took back. Its staff decides, not its program."""
    net.cli("bureau-officer", "consent", "give", "--person", PERSON, "--grantee", net.institution("insurer-b"),
            "--purpose", "HPAYMT", "--class", "bill", "--form", "2026-0119")

    def listed():
        return {one["case"] for one in net.cli("insurer-b-adjuster", "claim", "cases")["cases"]}

    network.wait_for("the second insurer has a case", 60, lambda: listed() == {"bill_corrected", "decision"})


def papers_around_a_late_correction(net):
    """The second insurer pays, while the first one collects papers. Returns a request that the hospital must not answer."""
    def bring(clerk):
        network.wait_for("a person decides", 30, lambda: state(net, claim) == "in_review")
        net.cli(ADJUSTER, "claim", "ask-paper", claim, "--reason", "请提供手术说明")
        return net.cli(clerk, "claim", "supplement", claim, "--paper", net.root / "paper.txt")["record"]

    claims = {one["insurer"]: one["claim"] for one in insured_stays.report(net, 63, PERSON, [("surgery", 42000.0, "A")])["claims"]}
    claim, other = (claims[net.institution(name)] for name in ("insurer-a", "insurer-b"))
    network.wait_for("the second insurer pays", 60,
                     lambda: net.cli("insurer-b-adjuster", "claim", "show", other)["state"] in ("paid", "closed"))
    net.cli("bureau-officer", "consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-a"),
            "--purpose", "TREAT", "--class", "bill", "--class", "document", "--form", "2026-0122")
    elsewhere = bring("bureau-officer")
    refused = net.cli("hospital-a-doctor", "record", "request", elsewhere, fine=(3,))
    network.check("only under that claim" in refused["advice"], f"no consent opens a paper that the bureau took: {refused}")
    report(net, file_of(net, "same-person", 42001.0, number=63), fine=(3,))
    net.equal_roots()
    later = bring(REGISTRAR)
    network.check(net.cli(DOCTOR, "record", "request", later)["content_base64"], "the hospital knows that the person is the same")
    report(net, file_of(net, "other-person", 42001.0, number=63, person=RIGHT), fine=(3,))
    last = bring(REGISTRAR)
    return lambda: net.cli(DOCTOR, "record", "request", last, fine=None, timeout=90)


def insured_after_the_bill(net, terms):
    """Enrolled on the day of the stay, after the hospital had reported it: the program must not pay a known bill."""
    person = "999999199005050058"
    network.check(insured_stays.report(net, 300, person, [("surgery", 900.0, "A")])["outcome"] == "unfiled", "not insured yet")
    insured_stays.insure(net, person, terms)
    claims = network.wait_for("the claim is filed", 60, lambda: insured_stays.report(net, 300, person, [("surgery", 900.0, "A")])["claims"])
    network.wait_for("an adjuster has it", 60, lambda: state(net, claims[0]["claim"]) == "in_review")
    corrected = insured_stays.report(net, 300, person, [("surgery", 900.01, "A")])["claims"][0]["claim"]
    network.wait_for("an adjuster has the corrected bill too", 60, lambda: state(net, corrected) == "in_review")


def corrected_before_any_claim(net, terms):
    """The correction comes between enrolment and consent, so no claim of the first report ever exists."""
    person = "999999199006060063"
    insured_stays.report(net, 302, person, [("surgery", 900.0, "A")])
    net.cli(ADJUSTER, "policy", "enrol", "--product", terms, *bundles.cover(), "--person", person)
    network.check(insured_stays.report(net, 302, person, [("surgery", 900.01, "A")])["corrected"], "the report is replaced")
    net.cli("bureau-officer", "consent", "give", "--person", person, "--grantee", net.institution("insurer-a"), "--purpose", "HPAYMT",
            "--class", "bill", "--form", "2026-0120")
    claims = network.wait_for("the claim is filed", 60, lambda: insured_stays.report(net, 302, person, [("surgery", 900.01, "A")])["claims"])
    network.wait_for("an adjuster has it", 60, lambda: state(net, claims[0]["claim"]) == "in_review")


def withdrawn_then_corrected(net):
    """A person withdraws the claim for a stay that was another's. A copy does not open on this person's consent any more."""
    earlier = {one["record"] for one in net.cli(REGISTRAR, "record", "list")["records"]}
    stay = insured_stays.report(net, 61, PERSON, [("surgery", 42000.0, "A")])
    claim, bill = stay["claims"][0]["claim"], stay["record"]
    network.wait_for("a person decides", 30, lambda: state(net, claim) == "in_review")
    records = {one["record"] for one in net.cli(REGISTRAR, "record", "list")["records"]} - earlier
    network.check(len(records) == 2 and bill in records, f"the bill and the file from which it was read: {records}")
    for record in records:
        net.cli(DOCTOR, "record", "request", record)
    known = {one["record"] for one in net.cli(ADJUSTER, "record", "list")["records"]}
    net.cli("insurer-a-registrar", "claim", "supplement", claim, "--paper", net.root / "paper.txt", fine=(1, 2, 3))
    network.check({one["record"] for one in net.cli(ADJUSTER, "record", "list")["records"]} == known, "a refused paper is not kept")
    net.cli("bureau-officer", "claim", "withdraw", claim, "--reference", "W-1")
    network.check(insured_stays.report(net, 61, RIGHT, [("surgery", 42000.0, "A")])["corrected"], "another person's stay")
    net.equal_roots()
    for record in records:
        net.cli(DOCTOR, "record", "read", record, fine=(3,))
    for_other_auditors(net, records)


def corrected_after_an_adjuster_acted(net, number, step, right_person):
    """A new bill does not take the stay away from the adjuster."""
    claim = insured_stays.report(net, number, RIGHT, [("surgery", 42000.0, "A", f"S{number}")])["claims"][0]["claim"]
    network.wait_for("a large bill lies with a person", 60, lambda: state(net, claim) == "in_review")
    net.cli(ADJUSTER, "claim", *step[:1], claim, *step[1:], "--reason", "a doubt")
    corrected = insured_stays.report(net, number, right_person, [("surgery", 420.0, "A", f"S{number}")])["claims"][0]["claim"]
    network.wait_for("an adjuster has the small bill", 60, lambda: state(net, corrected) == "in_review")


def one_number_at_two_hospitals(net):
    """Each numbers its invoices from 1, without a code, and both report at the same moment."""
    bundle = insured_stays.many_stays([RIGHT] * 60, first_number=200)
    for claim in bundles.resources(bundle, "Claim"):
        claim["identifier"] = claim["identifier"][1:]
    path = net.root / "from-one.json"
    path.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda who: net.cli(who, "discharge", path, fine=(0, 3)), (REGISTRAR, "hospital-b-registrar")))
    refused = [one for answer in answers for one in answer["discharges"] if one["outcome"] == "rejected"]
    network.check(not refused, f"a number without a code counts for its stay only: {refused[:2]}")


def one_invoice_in_two_spellings(net):
    """With and without its leading zeros, in one file: as two stays, and as two invoices of one stay."""
    bundle = insured_stays.many_stays([RIGHT, PERSON], first_number=400)
    claims = bundles.resources(bundle, "Claim")
    for claim, number in zip(claims, ("002002", "2002")):
        claim["identifier"][1]["value"] = number
    path = net.root / "zeros.json"
    path.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
    codes = [one.get("code") for one in net.cli(REGISTRAR, "discharge", path, fine=(3,))["discharges"]]
    network.check(codes[1] == "invoice_already_reported" and not codes[0], f"the second is refused: {codes}")
    bundle = bundles.stay(402, RIGHT, [("surgery", 400.0, "A")])
    entry = next(one for one in bundle["entry"] if one["resource"]["resourceType"] == "Claim")
    entry["resource"]["identifier"][1]["value"] = "002007"
    twin = json.loads(json.dumps(entry))
    twin.pop("fullUrl", None)
    twin["resource"]["id"] = "twin"
    twin["resource"]["identifier"][1]["value"] = "2007"
    bundle["entry"].append(twin)
    path.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
    refused = net.run(net.programs.cli, "--profile", net.profile(REGISTRAR), "discharge", path, fine=(1, 2, 3))
    network.check("the same invoice" in refused.stdout + refused.stderr, refused.stdout + refused.stderr)


def letter_after_late_correction(net, claim):
    """No counter hands it over before the insurer knows whose stay it is. The hospital knows of further corrections."""
    def gets_letter(clerk):
        return "letter" in net.cli(clerk, "letter", "deliver", claim, "--reference", "L-2", fine=(0, 1, 2, 3))

    clerks = (ADJUSTER, "bureau-officer", REGISTRAR)
    network.check(not any(map(gets_letter, clerks)), "the letter is held back")
    net.cli(ADJUSTER, "claim", "close-case", claim, "--same-person", "--reason", "the hospital confirms it")
    network.check(all(map(gets_letter, clerks)), "the letter is handed over")
    report(net, file_of(net, "later", 4000.0), fine=(3,))
    network.check(not cases(net), "the same correction again opens no case")
    report(net, file_of(net, "latest", 3900.0), fine=(3,))
    network.wait_for("another correction opens the case again", 10, lambda: claim in cases(net))
    network.check(not any(map(gets_letter, clerks)), "the letter is held back again")
    for flags in (["--same-person"], []):
        net.cli(ADJUSTER, "claim", "close-case", claim, *flags, "--reason", "asked again")
        network.check(gets_letter(ADJUSTER) == bool(flags) and not cases(net), f"the last answer counts: {flags}")
    other = insured_stays.report(net, 2, PERSON, [("surgery", 310.0, "A")])["claims"][0]["claim"]
    network.wait_for("it is paid", 30, lambda: state(net, other) == "closed")
    path = net.root / "other-person.json"
    path.write_text(json.dumps(bundles.stay(2, "999999197003030038", [("surgery", 310.0, "A")]), ensure_ascii=False), encoding="utf-8")
    report(net, path, fine=(3,))
    network.wait_for("the insurer has a case", 10, lambda: other in cases(net))
    net.cli(ADJUSTER, "claim", "close-case", other, "--same-person", "--reason", "by mistake")
    answer = net.cli(REGISTRAR, "letter", "deliver", other, "--reference", "L-3", fine=(1, 2, 3))
    network.check("letter" not in answer, f"the hospital knows better: {answer}")


def test(make, _):
    net = make()
    net.start()
    terms = product(net)
    for person in (PERSON, RIGHT):
        insured_stays.insure(net, person, terms)
    insure_without_consent(net, PERSON)

    first = report(net, file_of(net, "wrong", 42000.0))
    wrong = first["claims"][0]["claim"]
    network.wait_for("ten times too much lies with a person", 30, lambda: state(net, wrong) == "in_review")
    network.check(cases(net) == {wrong: "decision"}, f"the case is listed: {cases(net)}")
    preview = net.cli(ADJUSTER, "claim", "review", wrong, "--reason", "to see", "--preview")
    network.check(preview["persons_needed"] == 2 and preview["bill"]["items"][0]["amount_fen"] == 4200000,
                  f"two adjusters would sign for {PERSON_ABOVE} and more: {preview}")

    right = file_of(net, "right", 4200.0)
    corrected = report(net, right)
    network.check(corrected["corrected"] and corrected["outcome"] == "filed", f"the report is replaced: {corrected}")
    claim = corrected["claims"][0]["claim"]
    network.check(state(net, wrong) == "void" and claim != wrong, "the first claim is void")
    network.wait_for("the corrected bill is paid", 30, lambda: state(net, claim) == "closed")
    network.check(paid(net, claim) == [420000], f"4,200.00 are paid: {paid(net, claim)}")
    network.check(not cases(net), "nothing is left to a person")

    again = report(net, in_another_spelling(net, right))
    network.check(again["repeated"] and not again["corrected"], f"the same content in another spelling: {again}")
    for name in ("claims", "record", "height", "leaf", "outcome"):
        network.check(again[name] == corrected[name], f"the first result is returned: {name} of {again}")

    late = report(net, file_of(net, "late", 4100.0), fine=(3,))
    network.check((late["outcome"], late["code"]) == ("rejected", "payable_already_decided"), f"too late: {late}")
    network.check("insurer" in late["message"], f"the hospital learns who knows of it: {late}")
    network.wait_for("the insurer has a case", 10, lambda: cases(net) == {claim: "bill_corrected"})
    report(net, file_of(net, "later", 4000.0), fine=(3,))
    net.equal_roots()
    net.cli(ADJUSTER, "claim", "close-case", claim, "--reason", "spoke with the hospital")
    network.check(not cases(net) and paid(net, claim) == [420000], "the case is closed, what was paid stays paid")
    letter_after_late_correction(net, claim)
    replaced = two_wrong_persons(net)
    consent_of_first_person(net, first["record"], replaced)
    for_other_auditors(net, replaced)
    looks_at_a_corrected_report(net)
    withdrawn_then_corrected(net)
    copy_after_late_correction(net)
    consent_after_correction(net)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        withheld = pool.submit(papers_around_a_late_correction(net))  # it waits for 30 s
        insured_after_the_bill(net, terms)
        corrected_before_any_claim(net, terms)
        corrected_after_an_adjuster_acted(net, 301, ["review", "--verdict", "accept"], RIGHT)  # the first of two signatures
        corrected_after_an_adjuster_acted(net, 303, ["ask-paper"], "999999199005050058")
    network.check("has not delivered" in withheld.result().get("message", ""), f"another person's paper: {withheld.result()}")
    one_number_at_two_hospitals(net)
    one_invoice_in_two_spellings(net)
    net.equal_roots()
    print("a total ten times too high was corrected and paid once; later corrections are cases of the insurer")


network.main(test)
