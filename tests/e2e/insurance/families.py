"""A family's deductible, identity documents and an added number on running nodes (docs/spec/policies.md, docs/spec/payouts.md)."""

import argparse
import concurrent.futures
import json
import pathlib
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from insurance.policy_life import ADJUSTER, CLERK, HOSPITAL, INSURER, NUMBERS, OFFICER, REGISTRAR, TERMS, Scene, product
from support import local_rows, network
from support.network import bundles, check
from support.settlement_network import City, bill, calendar

YEAR = ("--from", "2027-01-01", "--to", "2027-12-20")
SYSTEMS = "https://baolian.example/fhir/NamingSystem/"
CHILD, CERTIFICATE, NEWBORN = "HMPH12345678", "BIRT123456789", "999999202701010011"


def publish(scene: Scene, scope: str, deductible: str, ratio: str) -> str:
    group = {"id": 1, "amount": deductible, "scope": scope, "tiers": [{"above": deductible, "ratio": ratio}]}
    terms = product("full-indemnity", ["cash"], groups=[group], name={"zh": scope, "en": scope})
    return scene.city.publish(INSURER, scene.file(json.dumps(terms)))


def stay(person: str, day: str, total: str, public: str, system: str = "", number: str = "") -> dict:
    invoices = [{"number": "1", "public": public, "items": [{"name": "手术费", "class": "A", "amount": total}]}] if total else []
    out = bill(number or f"ZY-{next(NUMBERS):06}", person, {"from": day, "to": day, "invoices": invoices}, version=1 if total else 2)
    patient = bundles.resources(out, "Patient")[0]
    patient.pop("birthDate", None)
    if system:
        patient["identifier"] = [{"system": SYSTEMS + system, "value": person}]
    return out


def report(scene: Scene, bundle: dict) -> str:
    scene.city.follow(HOSPITAL, INSURER)
    claims = scene.net.cli(CLERK, "discharge", scene.file(json.dumps(bundle)))["discharges"][0]["claims"]
    return claims[0]["claim"] if claims else ""


def year_of(scene: Scene, policy: str) -> dict:
    return scene.city.ask(ADJUSTER, f"/v1/policies/{policy}").get("year", {})


def expect(scene: Scene, policy: str, **wanted: int) -> None:
    seen: dict = {}
    try:
        scene.city.wait("a year", lambda: seen.update(year_of(scene, policy)) or wanted.items() <= seen.items())
    except network.Failed:
        check(False, f"the year has {wanted}: {seen}")


def decided(scene: Scene, claim: str, granted: int) -> None:
    """The standing decision, and not only the replay, has this amount."""
    seen: dict = {}
    try:
        scene.city.wait("a grant", lambda: seen.update(scene.city.try_to_ask(ADJUSTER, f"/v1/claims/{claim}/explanation")[0] or {})
                        or [one.get("granted_fen") for one in seen.get("decisions", [])][-1:] == [granted])
    except network.Failed:
        check(False, f"the claim is granted {granted}: {seen}")


def audit(scene: Scene, *claims: str) -> None:
    """By the insurer, and by the regulator, which has no family numbers."""
    scene.city.follow("bureau", INSURER)
    for claim in claims:
        order = scene.net.root / f"order-{next(NUMBERS)}.json"
        scene.net.cli(OFFICER, "audit", "request-bill", claim, "--order", "order 17", "--output", order)
        scene.net.cli("bureau-compliance", "audit", "approve", order)
    for claim in claims:
        for auditor, *command in ((f"{INSURER}-compliance", "payout", claim, "--open"), (OFFICER, "claim", claim, "--recompute")):
            answer = scene.net.cli(auditor, "audit", *command, fine=None)
            failed = [one for decision in answer.get("decisions", []) for one in decision.get("checks", []) if not one["holds"]]
            check(answer.get("holds"), f"{auditor} recomputes the payout: {failed or answer}")


def enrol_family(scene: Scene, terms: str, mother: str, father: str) -> list[str]:
    """The policies of the parents. The father joins after the list."""
    scene.city.ask(OFFICER, "/v1/agreed-lists", {
        "persons": [mother, father, {"value": CHILD, "guardian": mother}], "grantee": scene.insurer, "to": "2030-12-31",
        "purposes": TERMS["purposes"], "classes": ["bill", "clinical_summary", "document"]})
    lines = scene.policy("import", scene.file(
        "证件类型,证件号码,出生日期,监护人证件号码,家庭号", f"身份证,{mother},,,F-1", f"回乡证,H12345678,2021-04-09,{mother},F-1",
        "台胞证,01234567,,,F-1", ",M12345678,1980-01-01,,F-1"), "--product", terms, *YEAR, fine=(1,))["lines"]
    check([one.get("code") for one in lines if one["result"] == "refused"] == ["no_birth", "wrong_number"], f"two lines are refused: {lines}")
    enrol = ("enrol", "--product", terms, *YEAR, "--family", "f-1", "--person")
    scene.refused("needs the day of birth", *enrol, "TWP01234567")
    scene.policy(*enrol, "TWP01234567", "--birth", "1950-01-01")
    scene.refused("another policyholder", *enrol, father, "--holder", "示例公司")
    scene.refused("no family deductible", "enrol", "--person", mother, "--product", scene.town, *YEAR, "--family", "F-1")
    scene.refused("has another one: 2027-12", *enrol[:3], "--from", "2027-01-26", "--to", "2028-01-25", *enrol[-3:], father)
    scene.policy(*enrol, father)
    scene.policy("enrol", "--person", scene.person(), "--product", scene.town, *YEAR, "--family", "0.00")  # it would refuse a real number
    for word in ("#REF!", "待定", "Err:502"):
        scene.refused("needs a digit", *enrol[:-2], word, "--person", father)
    return [scene.policy("list", "--person", one)["policies"][0]["policy"] for one in (mother, father)]


def family(scene: Scene, mother: str, father: str, policies: list[str]) -> None:
    """100 % above 10,000.00 a year for the whole family."""
    first = report(scene, stay("H12345678", "2027-02-10", "9000", "5000", "hk-macao-permit", "ZY-CHILD"))
    decided(scene, first, 0)
    preview = scene.city.ask(CLERK, "/v1/counter/preview", stay(mother, "2027-05-12", "20000", "11000"))
    check("300000" in json.dumps(preview), f"the preview knows what is left of the deductible: {preview}")
    second = report(scene, stay(mother, "2027-05-12", "20000", "11000"))
    third = report(scene, stay(father, "2027-09-08", "8000", "5500"))
    decided(scene, second, 300000)
    decided(scene, third, 250000)
    scene.paid(mother, 300000)
    scene.paid(father, 250000)
    scene.net.kill(INSURER)
    scene.city.start(INSURER)
    reversal = stay("H12345678", "2027-02-10", "", "", "hk-macao-permit", "ZY-CHILD")
    scene.net.cli(CLERK, "discharge", scene.file(json.dumps(reversal)), network.ACCEPT)
    decided(scene, second, 0)
    decided(scene, third, 150000)
    expect(scene, policies[0], granted_fen=0, overpayment_fen=300000)
    expect(scene, policies[1], granted_fen=150000, overpayment_fen=100000, set_off_fen=0)
    audit(scene, first, second, third)


def same_moment(scene: Scene, relatives: list[str], stranger: str) -> None:
    """The deductible is met once, whichever bill is decided first. A stranger of another family has its own."""
    bills = [stay(one, f"2027-06-0{day}", "7000", "0") for day, one in zip((3, 2, 1), [*relatives, stranger])]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        claims = list(pool.map(lambda one: report(scene, one), bills))
    for claim, granted in zip(claims, (400000, 0, 0)):
        decided(scene, claim, granted)
    audit(scene, *claims[:2])


def added_number(scene: Scene, terms: str, guardian: str, insured: str) -> None:
    """80 % above 5,000.00 a year."""
    old = CERTIFICATE
    scene.city.ask(OFFICER, "/v1/agreed-lists", {
        "persons": [{"value": one, "guardian": guardian} for one in (old, NEWBORN)], "grantee": scene.insurer, "to": "2030-12-31", **TERMS})
    policy, = scene.enrol([old], terms, agreed=False, birth="2027-01-01", guardian=guardian)
    scene.days.go_to(date(2027, 10, 1))
    first = report(scene, stay("T123456789", "2027-02-09", "7000", "3000", "birth-certificate"))
    decided(scene, first, 0)
    check(not report(scene, stay(NEWBORN, "2027-04-22", "9000", "5000")), "the resident number has no policy yet")
    add = ("add-number", "--person-file", scene.file(old), "--new-file")
    for words, number in (("its own policy", insured), ("another age", guardian), ("is the old one", old)):
        scene.refused(words, *add, scene.file(number), "--output", scene.net.root / "refused.json")
    scene.persons += [old, NEWBORN]
    _, seen, sent = scene.by_officer(*add, scene.file(NEWBORN))
    check([(one["person"], one["old_person"]) for one in seen] == [(NEWBORN, old)], f"the officer sees both numbers: {seen}")
    added, = sent["policies"]
    second = scene.city.wait("the claim", lambda: scene.city.ask(ADJUSTER, "/v1/claims/search", {"text": added})["claims"])[0]["claim"]
    decided(scene, second, 240000)
    scene.paid(guardian, 240000)
    expect(scene, added, granted_fen=240000)
    check(year_of(scene, policy)["policies"] == [policy, added], "both policies are one year")
    audit(scene, first, second)
    scene.refused("have this number already", *add, scene.file(NEWBORN), "--output", scene.net.root / "refused.json")
    scene.by_officer("end", policy, "--reason", "death", "--last-day", "2027-09-01", "--form", "S-1")
    scene.expect(added, to="2027-09-01")
    scene.by_officer("end", added, "--reason", "alive", "--form", "S-2")
    for one in (policy, added):
        scene.expect(one, to="2027-12-20")


def lost_rows(scene: Scene, terms: str, relatives: list[str], stranger: str, added: tuple[str, str, str]) -> None:
    """As after a restore: the year is held until the enrolment is repeated."""
    own, guardian, insured = added
    with local_rows.of_node(scene.net, INSURER) as rows:
        for key in rows.keys(155, 255):  # enrolled policies, and the tables 264 to 267
            if key[0] == 155 or key[1] in range(8, 12):
                rows.delete(key)
    scene.city.wait("the insurer", lambda: (scene.net.status(INSURER, quiet=True) or {}).get("ready"))
    claim = report(scene, stay(relatives[1], "2027-07-01", "1000", "0"))
    scene.city.wait("an adjuster's turn", lambda: scene.city.claim(INSURER, claim).get("state") == "in_review")
    scene.policy("enrol", "--person-file", scene.file(*relatives), "--product", terms, *YEAR, "--family", "F-2", "--skip-enrolled")
    decided(scene, report(scene, stay(relatives[1], "2027-07-05", "500", "0")), 50000)
    strangers = scene.policy("add-number", "--person-file", scene.file(relatives[0]), "--new-file", scene.file(stranger), "--output", scene.net.root / "no.json", fine=(1,))
    check("its own policy" in strangers["message"], f"equal terms do not make one person: {strangers}")
    lines = [{"person": {"value": one}, "from": "2027-01-01", "to": "2027-12-20", "birth": "2027-01-01", "guardian": guardian} for one in (CERTIFICATE, NEWBORN)]
    scene.city.ask(REGISTRAR, "/v1/policies", {"product": own, "lines": lines, "skip_enrolled": True, **TERMS})
    other = scene.policy("add-number", "--person-file", scene.file(insured), "--new-file", scene.file(NEWBORN), "--output", scene.net.root / "no.json", fine=(1,))
    check("its own policy" in other["message"], f"the officer has signed another pair: {other}")
    again = scene.policy("add-number", "--person-file", scene.file(CERTIFICATE), "--new-file", scene.file(NEWBORN), "--output", scene.net.root / "no.json")
    check(again == {"restored": 1}, f"the numbers are joined again: {again}")
    expect(scene, scene.policy("list", "--person", NEWBORN)["policies"][0]["policy"], granted_fen=240000)
    copy = report(scene, stay(NEWBORN, "2027-02-09", "7000", "1000"))  # the first bill had the birth certificate
    scene.city.wait("an adjuster gets the copy", lambda: scene.city.claim(INSURER, copy).get("state") == "in_review")


def test(_make: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2026, 12, 22)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        network.NODES[:] = city.nodes
        try:
            city.start()
            scene = Scene(city, days, options.data)
            shared, own = publish(scene, "family", "10000.00", "1"), publish(scene, "policy_year", "5000.00", "0.8")
            mother, father, insured, stranger, *relatives = (scene.person() for _ in range(6))
            policies = enrol_family(scene, shared, mother, father)
            scene.enrol(relatives, shared, family="F-2")
            scene.enrol([stranger], shared, family="F-3")
            scene.enrol([insured], own)
            added_number(scene, own, mother, insured)
            family(scene, mother, father, policies)
            same_moment(scene, relatives, stranger)
            lost_rows(scene, shared, relatives, stranger, (own, mother, insured))
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
