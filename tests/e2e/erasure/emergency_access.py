"""Emergency access: whose records a doctor finds and opens, what the list admits to lack, and the notices, flags and counts afterwards."""

import base64
import json
import pathlib
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, evaluators, insured_stays, network, shifted_clock
from support.network import bundles, check, wait_for
from traffic import made_up_person

PATIENT, OTHER, UNINSURED, LATE, STRANGER, UNLUCKY = (made_up_person(9_000_000 + number) for number in range(6))
REASON = "昏迷，疑似药物中毒"
DOCTOR, OFFICER = "hospital-b-doctor", "hospital-b-compliance"
ITEMS = [("华法林钠片", 4321.0, "A")]
LIMIT = 100


def stated(person, reason=REASON):
    return "--person", person, "--emergency", reason


def find(net, person, doctor=DOCTOR):
    return net.cli(doctor, "record", "find", *stated(person), fine=None)


def ids(found):
    return {one["record"] for one in found["records"]}


def open_record(net, record, person, *more, how="request", profile=DOCTOR):
    return net.cli(profile, "record", how, record, *stated(person), *more, fine=None)


def put(net, person, level=3, profile="hospital-a-doctor", content="青霉素过敏".encode()):
    file = net.root / "record"
    file.write_bytes(content)
    return net.cli(profile, "record", "put", file, "--person", person, "--level", level)["record"]


def notices(net, node, person):
    return adapters.notices(net, node, "emergency_access", person)


def flags(net, of_searches=False):
    found = [net.cli(OFFICER, "risk", "show", one["flag"]) for one in net.cli(OFFICER, "risk", "list")["flags"] if one["topic"] == "emergency"]
    return [one for one in found if (one["count"] == 0) == of_searches]


def wait_for_counts(net, *counts):
    wait_for(f"open flags with {counts} accesses", 20, lambda: sorted(one["count"] for one in flags(net)) == list(counts), every=0.4)


def make_records(net):
    net.enrol([PATIENT], product=insured_stays.publish(net, "full-indemnity"))
    paid, mistaken = (insured_stays.report(net, number, PATIENT, items, ("I48.900", "心房颤动"))
                      for number, items in ((1, ITEMS), (2, [("胰岛素", 77.0, "A")])))
    evaluators.wait_until_paid(net, paid)
    reversal = net.root / "reversal.json"
    reversal.write_text(json.dumps(bundles.stay(2, PATIENT, [("胰岛素", 77.0, "A")], ("I48.900", "心房颤动"), cancelled=True)), encoding="utf-8")
    net.cli("hospital-a-registrar", "discharge", reversal)
    return {"bill": paid["record"], "reversed": mistaken["record"], "unfiled": insured_stays.report(net, 3, UNINSURED, ITEMS)["record"],
            "note": put(net, PATIENT), "secret": put(net, PATIENT, level=4), "own": put(net, PATIENT, profile=DOCTOR),
            "bureau's": put(net, PATIENT, profile="bureau-officer"), "other's": put(net, OTHER), "late": put(net, LATE)}


def check_lists(net, records):
    found = find(net, PATIENT)
    check([one["emergency_reason"] for one in flags(net, of_searches=True)] == [REASON], "a search alone is reviewed too")
    listed = {one["record"]: one["opens"] for one in found["records"] if not one["is_source"]}
    check(listed == {records[name]: name != "secret" for name in ("bill", "note", "secret", "own")}, f"the patient's records: {found}")
    check(len(found["records"]) == 5 and found["corrected"] >= 2 and found["at_others"] == 1, f"what is left out is counted: {found}")
    check(ids(net.cli(DOCTOR, "record", "find", "--person", PATIENT)) == {records["own"]}, "without an emergency only own records")
    text = net.run(net.programs.cli, "--profile", net.profile(DOCTOR), "record", "find", *stated(UNINSURED)).stdout
    check("No record" in text and "A bill without a claim" in text, f"an empty list says what it cannot have: {text}")
    check(ids(find(net, UNINSURED, "hospital-a-doctor")) == {records["unfiled"]}, "its own hospital finds a bill without a claim")
    for reason in ("", " 　", "昏" * 65, "a\nb"):
        status, answer = net.post(DOCTOR, "/v1/records/find", {"person": {"value": PATIENT}, "emergency": reason})
        check(status == 400, f"the reason {reason!r}: {answer}")
    check(net.post(DOCTOR, f"/v1/records/{records['note']}/request", {"emergency": REASON})[0] == 400, "a request without the number")
    return next(one["record"] for one in found["records"] if one["is_source"])


def check_consented_list(net):
    person, clerk = made_up_person(9_000_010), "hospital-a-registrar"
    note, _ = put(net, person), put(net, person, level=5)

    def listed():
        found = net.cli(DOCTOR, "record", "find", "--person", person, "--consented")
        return ids(found), found["lacks_consent"], found["other_classes"]

    def give(purpose, record_class):
        status, given = net.post(clerk, "/v1/consents", {"person": {"value": person}, "grantee": net.institution("hospital-b"),
                                                         "purposes": [purpose], "classes": [record_class], "attest": True, "form": "1"})
        check(status == 200, f"the consent: {given}")
        net.written = given["height"]
        return given["consent"]

    give("HOPERAT", "document")
    check(listed() == (set(), True, 0), "a consent for another purpose lists nothing")
    give("TREAT", "image")
    check(listed() == (set(), False, 1), "one for another class counts the record within its level")
    consent = give("TREAT", "document")
    check(listed() == ({note}, False, 0), "only the person's record within the consent's level is listed")
    _, got = net.post(DOCTOR, f"/v1/records/{note}/request", {"purpose": "TREAT", "treatment_of": person})
    check(got.get("content_base64"), f"the listed record opens: {got}")
    status, revoked = net.post(clerk, f"/v1/consents/{consent}/revoke", {"consent": consent, "form": "2"})
    net.written = revoked["height"]
    check(status == 200 and listed() == (set(), False, 1), f"a revoked consent lists nothing: {revoked}")


def check_refusals(net, records):
    for name, person, how in (("other's", PATIENT, "request"), ("reversed", PATIENT, "request"), ("own", OTHER, "read")):
        answer = open_record(net, records[name], person, how=how)
        check(answer.get("code") == "not_authorized", f"the node refuses the {name} record: {answer}")
    for code, answer in (("not_for_emergencies", open_record(net, records["secret"], PATIENT)),
                         ("not_for_emergencies", open_record(net, records["bureau's"], PATIENT)),
                         ("record_without_person", open_record(net, records["unfiled"], UNINSURED)),
                         ("purpose_not_allowed", open_record(net, records["note"], PATIENT, "--purpose", "TREAT")),
                         ("originator_role", open_record(net, records["note"], PATIENT, profile="hospital-b-registrar")),
                         ("institution_kind_not_allowed",
                          open_record(net, records["note"], PATIENT, "--purpose", "HPAYMT", profile="insurer-a-adjuster"))):
        check((answer.get("outcome"), answer["code"]) == ("denied", code), f"a recorded denial {code}: {answer}")


def check_opening(net, records, source):
    bill = open_record(net, records["bill"], PATIENT)
    treatment = bill["treatment"]
    check(treatment["diagnoses"][0]["code"] == "I48.900" and treatment["items"][0]["name"] == ITEMS[0][0], f"the bill: {bill}")
    check("4321" not in json.dumps(treatment) and not {"bill", "content_base64"} & bill.keys(), "it has no amounts")
    check("content_base64" in open_record(net, source, PATIENT), "its source document opens")
    check("content_base64" in open_record(net, records["own"], PATIENT, how="read"), "an own record opens, and counts as care")
    logged = [(one["action"], one["about"], one["evidence"]) for one in net.cli(OFFICER, "audit", "staff")["entries"]]
    check(("record read --emergency", records["own"], REASON) in logged, f"the staff log has its reason: {logged}")
    seen = json.dumps(net.cli("hospital-b-registrar", "audit", "staff"), ensure_ascii=False)
    check(PATIENT in seen and REASON not in seen, f"a clerk reads no medical reason: {seen}")
    asked = net.cli("bureau-auditor", "audit", "person", "--number", PATIENT, "--reason", REASON)
    looks = [one for one in asked["questions"] if one["topic"] == "staff_log"]
    check(len({one["member"] for one in looks}) == len(looks) == 2, f"the person's audit names both readers of the log, once: {looks}")
    files = net.profile("bureau-clerk").with_suffix("")
    net.cli("bureau-security", "member", "new", files, "--role", "data_officer")
    net.cli("bureau-security", "member", "enrol", f"{files}.request.json")
    opening = "audit", "question", "--height", asked["recorded"]["height"], "--leaf", asked["recorded"]["leaf"]
    check(net.cli("bureau-clerk", *opening, fine=(1, 3))["code"] == "not_authorized", "nor an auditor's")
    check(net.cli("bureau-compliance", *opening)["reason"] == REASON, "a supervisor opens the question")
    text = net.run(net.programs.cli, "--profile", net.profile(DOCTOR), "record", "read", records["bill"], *stated(PATIENT, "复核用药")).stdout
    check(ITEMS[0][0] in text and "321.00" not in text, f"the copy as text: {text}")
    check(net.cli(DOCTOR, "record", "read", records["bill"], fine=None)["outcome"] == "denied", "the copy needs an emergency each time")
    wrong = open_record(net, records["bill"], OTHER, how="read")
    check(wrong["code"] == "not_authorized" and "sign as" not in str(wrong), f"and the right number: {wrong}")
    wait_for_counts(net, 3)
    flag = flags(net)[0]
    check(flag["emergency_reason"] == f"{REASON} / 复核用药" and set(flag["records"]) == {records["bill"], source}, f"the flag: {flag}")
    text = net.run(net.programs.cli, "--profile", net.profile(OFFICER), "risk", "show", flag["flag"]).stdout
    check(all(one[:8] in text for one in flag["records"]), f"the text names the records: {text}")
    net.cli(OFFICER, "risk", "close", flag["flag"], "--result", "unfounded", "--reason", "抢救记录属实")
    open_record(net, records["bill"], PATIENT, how="read")
    wait_for_counts(net, 1)  # the review did not cover this access
    check(records["bill"] in evaluators.accessed_records(net, PATIENT), "the person's list has the access")
    others = {one["member"] for one in net.cli("bureau-auditor", "audit", "person", "--number", PATIENT)["questions"] if one["topic"] == "other"}
    check({json.loads(net.profile(one).read_text())["member"] for one in (OFFICER, "bureau-compliance")} <= others,
          f"and who saw the number in the flag, or in an opened question: {others}")


def check_misfiled_bill(net, records):
    content = base64.b64decode(net.cli("hospital-a-doctor", "record", "read", records["bill"])["content_base64"])
    answer = open_record(net, put(net, OTHER, profile=DOCTOR, content=content), OTHER, how="read")
    check("names another person" in answer.get("message", ""), f"a bill that a clerk stored for the wrong person: {answer}")


def use_up_questions(net):
    for number in range(LIMIT):
        _, error = net.questions.ask(net.profile(DOCTOR), "/v1/records/find", {"person": {"value": made_up_person(number)}})
        if error:
            break
    check(number > LIMIT - 11 and "kept for emergencies" in (error or ""), f"search {number}: {error}")


def check_outages(net, records):
    """The day's last question, with one evaluator away. The reader's node ends at once."""
    net.kill("bureau")
    start = time.monotonic()
    check(ids(find(net, LATE)) == {records["late"]} and "content_base64" in open_record(net, records["late"], LATE), "the reserve serves")
    net.kill("hospital-b")
    print(f"from the number to the open record, with one evaluator away: {time.monotonic() - start:.2f} s")
    wait_for("the custodian's notice", 20, lambda: notices(net, "hospital-a", LATE))
    net.start("hospital-b")
    wait_for("the reader's notice", 30, lambda: notices(net, "hospital-b", LATE))
    wait_for_counts(net, 1, 1)
    net.kill("insurer-b")
    check(records["bill"] in ids(find(net, PATIENT)), "with two evaluators away, a known patient is found")
    failed = find(net, STRANGER)
    check("records" not in failed and "may have records" in failed["message"], f"a failed search is no empty list: {failed}")
    net.start("bureau", "insurer-b")


def check_traces(net):
    counted = net.cli("bureau-auditor", "audit", "emergencies")
    rows = [(one["hospital"], member["accesses"], member["records"]) for one in counted["hospitals"] for member in one["members"]]
    check(counted["complete"] and rows == [(net.institution("hospital-b"), 5, 3), (net.institution("hospital-a"), 1, 1)], f"the month: {counted}")
    check(net.cli(OFFICER, "audit", "emergencies")["hospitals"] == counted["hospitals"][:1], "a hospital counts only its own")
    check(not net.cli("bureau-auditor", "audit", "emergencies", "--month", "2020-01")["hospitals"], "another month")
    check(net.cli("insurer-a-compliance", "audit", "emergencies", fine=None)["code"] == "not_authorized", "an insurer gets no counts")
    for node in ("hospital-a", "hospital-b"):
        told = [notices(net, node, person) for person in (PATIENT, LATE, OTHER, UNINSURED)]
        check([len(texts) for texts in told] == [1, 1, 0, 0], f"{node} tells each person once a day: {told}")
        check("甬江" not in told[0][0] and "明州" not in told[0][0], f"the notice names no hospital: {told[0]}")


def request_lost_record(net):
    """Its custodian releases nothing. The request waits for 30 s, so it runs beside the other checks."""
    record = put(net, UNLUCKY, profile=DOCTOR)
    for file in list(net.data("hospital-b").glob(f"vault/**/{record}*")):
        file.unlink()
    net.follow("hospital-a")
    return ThreadPoolExecutor(1).submit(open_record, net, record, UNLUCKY, profile="hospital-a-doctor")


def check_nothing_leaked(net):
    for path in [*net.root.glob("*.out"), *net.directory.glob("nodes/*/data/**/*")]:
        if path.is_file():
            content = path.read_bytes()
            check(REASON.encode() not in content and PATIENT.encode() not in content, f"reason or number in {path}")


def test(make, options):
    with tempfile.TemporaryDirectory() as folder:
        clock = shifted_clock.install(options, pathlib.Path(folder))
        evaluators.go_to(clock, bundles.today())
        net = make(parameters=[f"pseudonyms_a_day={LIMIT}"], options=["--evaluators", "bureau,hospital-a,insurer-b"])
        adapters.send_notices(net, "hospital-a", "hospital-b")
        net.start()
        waiting = request_lost_record(net)
        records = make_records(net)
        source = check_lists(net, records)
        check_consented_list(net)
        check_refusals(net, records)
        check_opening(net, records, source)
        check_misfiled_bill(net, records)
        use_up_questions(net)
        check_outages(net, records)
        check_traces(net)
        answer = waiting.result()
        check("Telephone 明州中心医院" in answer.get("message", ""), f"the answer names the silent hospital: {answer}")
        check(not evaluators.warns(net, "hospital-b", "risk list"), "no review is overdue yet")
        clock.move(8 * 86_400)
        wait_for("the warning of an overdue review", 20, lambda: evaluators.warns(net, "hospital-b", "risk list"))
        net.stop()
        check_nothing_leaked(net)


network.main(test)
