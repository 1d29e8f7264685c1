"""Consents have effect only with evidence that does not come from who profits.

First an insurer and a hospital try for themselves to get an attestation for persons who did not agree: with default
options, for every purpose, with a key of their own making, and after a revocation. No consent has effect, no claim is
filed, no bill is read. Then the same with each kind of evidence, and it works.

    python3 tests/e2e/persons/attestation.py --node … --cli … --load …
"""

import datetime
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

PURPOSES = ["TREAT", "HPAYMT", "HOPERAT", "PATRQT", "HRESCH", "PUBHLTH", "HLEGAL", "ETREAT"]
ZONE = datetime.timezone(datetime.timedelta(hours=8))
TODAY = datetime.datetime.now(ZONE).date()
CONSENT_TO = str(TODAY + datetime.timedelta(days=1200))
COVER = ["--from", str(TODAY), "--to", str(TODAY + datetime.timedelta(days=300))]


def person(number, year=1980):
    """A number of nobody: region 999999."""
    digits = f"999999{year}0101{number:03}"
    check = (12 - sum(int(digit) * pow(2, 17 - place, 11) for place, digit in enumerate(digits))) % 11
    return digits + "0123456789X"[check]


class Desk:
    """What the test's institutions do, on one network."""

    def __init__(self, net):
        self.net = net
        self.insurer = net.institution("insurer-a")
        self.hospital = net.institution("hospital-b")
        self.product = self.new_product()
        self.stays = 0

    def new_product(self):
        span = ["--from", str(TODAY - datetime.timedelta(days=60)), "--to", str(TODAY + datetime.timedelta(days=60))]
        return self.net.cli("insurer-a-adjuster", "product", "register", *span)["product"]

    def file(self, text, name="input.txt", encoding="utf-8"):
        path = self.net.root / name
        path.write_bytes(text.encode(encoding))
        return path

    def enrol(self, persons, *more, product=None, fine=(0,)):
        numbers = self.file("\n".join(persons), "persons.txt")
        return self.net.cli("insurer-a-adjuster", "policy", "enrol", "--product", product or self.product, *COVER,
                            "--person-file", numbers, *more, fine=fine)

    def states(self, answer):
        return [line["state"] for line in answer["lines"]]

    def effective(self, number):
        found = self.net.cli("bureau-officer", "consent", "list", "--person", number)["consents"]
        return [consent for consent in found if consent["state"] == "effective"]

    def code(self, number, *more, grantee=None, profile="bureau-officer"):
        return self.net.cli(profile, "consent", "authorize", "--person", number, "--grantee",
                            grantee or self.insurer, "--to", CONSENT_TO, *more)["code"]

    def discharge(self, number):
        """The person's stay of today, reported by hospital A."""
        self.stays += 1
        text = json.dumps(bundles.stay(self.stays, number, [("surgery", 4200.0, "A")]), ensure_ascii=False)
        return self.net.cli("hospital-a-registrar", "discharge", self.file(text, "stay.json"))["discharges"][0]

    def nothing_filed(self, number, why):
        network.check(self.effective(number) == [], f"{why}: a consent has effect: {self.effective(number)}")
        report = self.discharge(number)
        network.check(not report["claims"], f"{why}: a claim was filed: {report}")
        read = self.net.cli("insurer-a-adjuster", "record", "read", report["record"], "--purpose", "HPAYMT", "--request",
                            fine=None)
        network.check(read.get("outcome") != "granted" and "content_base64" not in read, f"{why}: the bill was read")

    def filed(self, number, why):
        network.check(self.effective(number), f"{why}: no consent has effect")
        report = self.discharge(number)
        network.check(len(report["claims"]) == 1, f"{why}: one claim was expected: {report}")


def new_keys(net, name):
    """Options that name a person's new key, and the public key that its device shows."""
    passphrase = net.root / f"{name}.passphrase"
    passphrase.write_text(f"passphrase of {name}\n")
    key = ["--person-key", net.root / f"{name}.key", "--key-passphrase-file", passphrase]
    return key, net.cli("hospital-a-doctor", "consent", "new-key", key[1], *key[2:])["key"]


def new_key(net, name):
    return new_keys(net, name)[0]


def insurer_tries(desk):
    net, stranger = desk.net, person(1)
    enrolled = desk.enrol([stranger])
    network.check(enrolled["attested"] is False and desk.states(enrolled) == ["no_evidence"], f"enrolled: {enrolled}")
    network.check(len(enrolled["policies"]) == 1, f"the policy stands: {enrolled}")
    for purpose in PURPOSES:
        give = ["consent", "give", "--person", stranger, "--grantee", desk.insurer, "--purpose", purpose]
        net.cli("insurer-a-adjuster", *give, fine=(1,))
        given = net.cli("insurer-a-adjuster", *give, "--form", "made-up", fine=(3,))
        network.check("consent" not in given, f"{purpose}: {given}")
    for audience in ("care", desk.insurer):
        key = new_key(net, f"insurer-{audience[:4]}")
        net.cli("insurer-a-registrar", "consent", "register-key", "--person", stranger, "--audience", audience,
                "--form", "made-up", *key, fine=(1, 2, 3))
    confirmed = net.cli("insurer-a-adjuster", "policy", "confirm")
    network.check(confirmed["confirmed"] == 0, f"asked again: {confirmed}")
    desk.nothing_filed(stranger, "the insurer's own word")


def hospital_tries(desk):
    net, stranger = desk.net, person(2)
    text = desk.file("出院小结", "record.txt")
    record = net.cli("hospital-a-doctor", "record", "put", "--person", stranger, text)["record"]
    for purpose in PURPOSES:
        give = ["consent", "give", "--person", stranger, "--grantee", desk.hospital, "--purpose", purpose,
                "--form", "made-up"]
        given = net.cli("hospital-b-doctor", *give, fine=(3,))
        network.check("consent" not in given, f"{purpose}: {given}")
    key = new_key(net, "hospital")
    register = ["consent", "register-key", "--person", stranger, "--form", "made-up", *key]
    net.cli("hospital-b-registrar", *register)
    given = net.cli("hospital-b-doctor", "consent", "give", "--person", stranger, "--grantee", desk.hospital,
                    "--purpose", "TREAT", "--class", "document", *key, fine=(3,))
    network.check("attestor_is_grantee" in given["code"] + given["message"], f"a key of its own making: {given}")
    network.check(desk.effective(stranger) == [], f"effective: {desk.effective(stranger)}")
    read = net.cli("hospital-b-doctor", "record", "read", record, "--request", fine=(0, 3))
    network.check(read["outcome"] == "denied", f"the record was read: {read}")
    net.cli("hospital-b-registrar", "consent", "authorize", "--person", stranger, "--grantee", desk.hospital, "--to",
            CONSENT_TO, fine=(3,))


def revocation_holds(desk):
    net, number = desk.net, person(3)
    persons = desk.file(f"{number}\n", "agreed.txt")
    take = ["consent", "agreed", persons, "--grantee", desk.insurer, "--to", CONSENT_TO]
    net.cli("bureau-officer", *take)
    code = desk.code(number)
    enrolled = desk.enrol([number])
    network.check(enrolled["attested"], f"on both lists: {enrolled}")
    net.cli("bureau-officer", "consent", "revoke", enrolled["consents"][0], "--form", "纸质-0070")
    again = desk.enrol([number], product=desk.new_product())
    network.check(desk.states(again) == ["revoked_since"], f"enrolled in another product after the revocation: {again}")
    net.cli("bureau-officer", *take)
    persons.write_text(f"{number}\n{person(4)}\n")
    net.cli("bureau-officer", *take)
    codes = desk.file(f"{number},{code}\n", "codes.csv")
    again = desk.enrol([number], "--codes", codes, product=desk.new_product())
    network.check(desk.states(again) == ["revoked_since"], f"an old list, a longer one and an old code: {again}")
    desk.nothing_filed(number, "after a revocation")
    codes.write_text(f"{number},{desk.code(number)}\n")
    confirmed = net.cli("insurer-a-adjuster", "policy", "confirm", again["policies"][0], "--codes", codes)
    network.check(confirmed["confirmed"] == 1, f"a new code: {confirmed}")
    basis = net.cli("bureau-officer", "consent", "form", desk.effective(number)[0]["consent"], fine=None)
    network.check("one-time code" in basis.get("message", ""), f"the old list is not the basis of that consent: {basis}")


def withdrawal_holds(desk):
    """A person withdraws from a recipient, who has a consent of the list, a signed one, and one for a stay elsewhere."""
    net = desk.net

    def consents_of(number):
        net.cli("bureau-officer", "consent", "agreed", desk.file(number, "agreed.txt"), "--grantee", "insurer-a", "--to", CONSENT_TO)
        network.check(desk.enrol([number])["attested"], "on the list")
        give = ["consent", "give", "--person", number, "--grantee", "insurer-a", "--form"]
        net.cli("hospital-a-registrar", *give, "101")
        hidden = net.cli("hospital-b-registrar", *give, "102", "--encounter", f"ZY-{number[-4:]}")["consent"]
        network.check(len(desk.effective(number)) == 3, f"three consents: {desk.effective(number)}")
        return hidden, ["consent", "revoke", "--person", number, "--grantee", desk.effective(number)[0]["grantee_name"]]

    number = person(5)
    hidden, revoke = consents_of(number)
    net.cli("hospital-a-registrar", *revoke, fine=(1,))
    net.cli("insurer-a-registrar", *revoke, "--form", "203", fine=(3,))
    net.cli("hospital-a-registrar", *revoke, "--form", "203", "--purpose", "TREAT", fine=(1,))
    net.cli("hospital-a-registrar", *revoke[:3], person(8), *revoke[4:], "--form", "203", fine=(1,))
    network.check(len(desk.effective(number)) == 3, "nothing ends without evidence")
    once = ["--request-id", "5a" * 16, *revoke, "--form", "203"]
    done = net.cli("hospital-a-registrar", *once)
    network.check(len(done["revoked"]) == 2 and hidden not in str(done), f"the other hospital's consent ends unseen: {done}")
    network.check(net.cli("hospital-a-registrar", *once)["revoked"] == done["revoked"], "the same request again")
    desk.nothing_filed(number, "after the withdrawal")

    by_code = person(6)
    _, revoke = consents_of(by_code)
    code = desk.file(net.cli("bureau-officer", "consent", "authorize", *revoke[2:], "--for", "revoke")["code"], "code.txt")
    net.cli("insurer-a-registrar", *revoke, "--code-file", code)
    network.check(desk.effective(by_code) == [], f"one code ends all: {desk.effective(by_code)}")
    net.cli("bureau-officer", "consent", "give", *revoke[2:], "--form", "304", "--after-revocation")
    refused = net.cli("insurer-a-registrar", *revoke, "--code-file", code, fine=(3,))
    network.check("older than the consent" in refused["message"], f"but no later one: {refused}")
    status, done = net.post("bureau-officer", "/v1/consents/revoke", {"person": {"value": by_code}, "grantee": desk.insurer, "form": "405"})
    network.check(status == 200 and len(done["revoked"]) == 1 and not desk.effective(by_code), f"a program needs one request: {done}")

    by_key = person(7)
    _, revoke = consents_of(by_key)
    key = new_key(net, "withdraws")
    net.cli("bureau-officer", "consent", "register-key", "--person", by_key, "--form", "506", *key)
    net.cli("bureau-officer", *revoke, *key)
    network.check(desk.effective(by_key) == [], f"the own key ends all: {desk.effective(by_key)}")


def codes_work(desk):
    net, number, other = desk.net, person(10), person(11)
    code = desk.code(number)
    wrong = code[:-1] + ("0" if code[-1] != "0" else "1")
    refused = desk.enrol([number], "--codes", desk.file(f"{number},{wrong}\n", "codes.csv"), fine=(2,))
    network.check("typing error" in refused["message"], f"a typing error: {refused}")
    stolen = desk.enrol([other], "--codes", desk.file(f"{other} {code}\n", "codes.csv"))
    network.check(desk.states(stolen) == ["code_wrong"], f"another person's code: {stolen}")
    used = desk.enrol([number], "--codes", desk.file(f"身份证号,授权码\n{number},{code.lower()}\n", "codes.csv"))
    network.check(used["attested"], f"the code: {used}")
    desk.filed(number, "a one-time code")
    # The person's own consents need a code too where the insurer takes them down.
    own = desk.file(desk.code(other), "code.txt")
    give = ["consent", "give", "--person", other, "--grantee", desk.insurer, "--code-file", own]
    given = net.cli("insurer-a-adjuster", *give)
    network.check(given["attestation"] == "attested", f"a consent with a code: {given}")
    again = net.cli("insurer-a-adjuster", *give, fine=(3,))
    network.check("used before" in again["message"], f"the code a second time: {again}")
    more = desk.file(desk.code(other, "--level", "2"), "code.txt")
    beyond = net.cli("insurer-a-adjuster", *give[:-1], more, fine=(3,))
    network.check("agreed to less" in beyond["message"], f"more than agreed: {beyond}")
    # A hospital's counter gives out codes as well, for others than itself.
    number = person(12)
    code = desk.code(number, profile="hospital-b-registrar")
    answer = desk.enrol([number], "--codes", desk.file(f"{number},{code}\n", "codes.csv"))
    network.check(answer["attested"], f"a hospital's code: {answer}")


def lists_work(desk):
    persons = [person(number) for number in range(20, 40)]
    wide = "".join(chr(ord(c) + 0xFEE0) for c in persons[0])
    lines = ["同意授权人员名单", "", "姓名,身份证号,电话", f"王小明,{wide},13800138000"]
    lines += [f"李四,{number[:6]} {number[6:]}," for number in persons[1:]] + ["赵六,110105194912310021,", ",,"]
    file = desk.file("\r\n".join(lines), "agreed.csv", "gb18030")
    strangers = [person(50)]
    before = desk.enrol(persons[:2])
    network.check(not before["attested"], f"before the list came: {before}")
    taken = desk.net.cli("bureau-officer", "consent", "agreed", file, "--grantee", desk.insurer, "--to", CONSENT_TO)
    network.check(taken["taken"] == len(persons) and [line["line"] for line in taken["lines_refused"]] == [24],
                  f"taken: {taken}")
    desk.net.cli("insurer-a-adjuster", "consent", "agreed", file, "--grantee", desk.insurer, "--to", CONSENT_TO,
                 fine=(3,))
    enrolled = desk.enrol(persons[2:] + strangers)
    network.check(desk.states(enrolled) == ["confirmed"] * 18 + ["no_evidence"] and not enrolled["attested"],
                  f"only persons on both lists: {enrolled}")
    confirmed = desk.net.cli("insurer-a-adjuster", "policy", "confirm", *before["policies"])
    network.check(confirmed["confirmed"] == 2, f"evidence came later: {confirmed}")
    officer = json.loads(desk.net.profile("bureau-officer").read_text())["member"]
    vouched = desk.net.cli("bureau-officer", "consent", "form", before["policies"][0])["agreed_lists"]
    network.check([one["taken_by"] for one in vouched] == [officer], f"who vouched for this consent: {vouched}")
    acts = desk.net.cli("bureau-auditor", "audit", "attested", officer)["acts"]
    ways = {act["about"]: act["employees"][0]["by"] for act in acts}
    network.check([ways.get(one) for one in before["policies"]] == ["list"] * 2 and "code" in ways.values(), f"by the officer: {acts}")
    staff = desk.net.cli("bureau-auditor", "audit", "staff")["entries"]
    network.check("consent agreed" in [one["action"] for one in staff], f"the auditor sees who took the list in: {staff}")
    desk.filed(persons[0], "the bureau's list")
    desk.nothing_filed(strangers[0], "not on the list")


def counters_work(desk):
    net = desk.net
    for profile, number in (("bureau-officer", person(60)), ("hospital-a-registrar", person(61))):
        desk.enrol([number])
        give = ["consent", "give", "--person", number, "--grantee", desk.insurer]
        refused = net.cli(profile, *give, fine=(1,))
        listed = net.cli("bureau-officer", "consent", "list", "--person", number)["consents"]
        network.check("--form" in refused["message"] and len(listed) == 1, f"nothing is recorded without evidence: {refused} {listed}")
        given = net.cli(profile, *give, "--form", "纸质-0061")
        network.check(given["attestation"] == "attested" and given["serves_policy"], f"{profile}: {given}")
        network.check(given["to"] == str(TODAY + datetime.timedelta(days=300 + 730)), f"two years after the cover: {given}")
        other = net.cli(profile, *give[:-1], desk.hospital, "--purpose", "TREAT", "--form", "纸质-0062")
        network.check(other["to"] == str(TODAY + datetime.timedelta(days=365)), f"a year for a hospital: {other}")
        desk.filed(number, f"a form signed at {profile}")


def keys_work(desk):
    net, number = desk.net, person(70)
    desk.enrol([number])
    key, public = new_keys(net, "own")
    _, other = new_keys(net, "other")
    refused = net.cli("insurer-a-registrar", "consent", "register-key", "--person", number, "--audience", desk.insurer, *key,
                      "--code-file", desk.file(desk.code(number, "--register-key", "--key", other), "code.txt"), fine=(1, 2, 3))
    network.check("used before" in refused["message"], f"a key that the person did not name: {refused}")
    net.cli("insurer-a-registrar", "consent", "register-key", "--person", number, "--audience", desk.insurer, *key,
            "--code-file", desk.file(desk.code(number, "--register-key", "--key", public), "code.txt"))
    given = net.cli("insurer-a-adjuster", "consent", "give", "--person", number, "--grantee", desk.insurer, *key)
    network.check(given["attestation"] == "person_key", f"signed by the person: {given}")
    desk.filed(number, "the person's own key")
    network.check(net.cli("bureau-officer", "consent", "keys")["keys"] == [], "every key has evidence")
    listed = net.cli("bureau-officer", "consent", "keys", "--all")["keys"]
    network.check(len(listed) == 1, f"the hospital vouched for one: {listed}")
    net.cli("bureau-officer", "consent", "remove-key", listed[0]["key"], "--form", "纸质-0071")
    network.check(net.cli("bureau-officer", "consent", "keys", "--all")["keys"] == [], "it was removed")


def guardians_work(desk):
    net, child = desk.net, person(80, year=TODAY.year - 9)
    list_ = desk.file(child, "agreed.txt")
    net.cli("bureau-officer", "consent", "agreed", list_, "--grantee", desk.insurer, "--to", CONSENT_TO)
    enrolled = desk.enrol([child])
    network.check(desk.states(enrolled) == ["needs_guardian"], f"a child of nine: {enrolled}")
    give = ["consent", "give", "--person", child, "--grantee", desk.insurer, "--form", "纸质-0080"]
    net.cli("bureau-officer", *give, fine=(1, 2, 3))
    given = net.cli("bureau-officer", *give, "--guardian", person(81))
    form = net.cli("bureau-officer", "consent", "form", given["consent"])
    network.check(person(81) in form["form"], f"the form names the guardian: {form}")
    givers = [consent["giver"] for consent in desk.effective(child)]
    network.check(givers == ["guardian"], f"on the chain: {givers}")
    desk.filed(child, "a guardian's consent")


def past_cover_needs_an_officer(desk):
    net, number = desk.net, person(90)
    first = str(TODAY - datetime.timedelta(days=30))
    cover = ["--product", desk.product, "--person", number, "--from", first, "--to", str(TODAY)]
    refused = net.cli("insurer-a-adjuster", "policy", "enrol", *cover, fine=(2, 1))
    network.check("enrol-past" in refused["message"], f"no program signs it: {refused}")
    file = net.root / "past.json"
    net.cli("insurer-a-adjuster", "policy", "enrol-past", *cover, "--output", file)
    network.check(number not in file.read_text(), "the number stands in the file")
    net.cli("insurer-a-adjuster", "policy", "send", file, fine=(2,))
    net.cli("insurer-a-adjuster", "policy", "approve", file, fine=(3,))
    twice = net.root / "past-again.json"  # by a colleague, before the first one is sent
    net.cli("insurer-a-adjuster", "policy", "enrol-past", *cover, "--output", twice)
    net.cli("bureau-officer", "policy", "approve", twice)
    approved = net.cli("bureau-officer", "policy", "approve", file)
    network.check([line["person"] for line in approved["lines"]] == [number], f"whom he signs for: {approved}")
    sent = net.cli("insurer-a-adjuster", "policy", "send", file)
    network.check(len(sent["policies"]) == 1 and desk.states(sent) == ["no_evidence"], f"sent: {sent}")
    refused = net.cli("insurer-a-adjuster", "policy", "send", twice, fine=(1, 2, 3))
    network.check("Nobody was enrolled" in refused["message"], f"each stay would be paid twice: {refused}")


def everybody_is_told(desk):
    waiting = network.wait_for("the enrolled persons have notices", 120,
                               lambda: desk.net.cli("bureau-officer", "notice", "list", "--kind", "enrolled")["notices"])
    text = desk.net.post("bureau-officer", "/v1/notices/query", {"notices": [waiting[0]["notice"]]})[1]["notices"][0]["text"]
    network.check("参保" in text and person(1) not in text, f"the notice: {text}")


def test(make, options):
    net = make()
    net.start()
    desk = Desk(net)
    for step in (insurer_tries, hospital_tries, revocation_holds, withdrawal_holds, codes_work, lists_work, counters_work, keys_work,
                 guardians_work, past_cover_needs_an_officer, everybody_is_told):
        step(desk)
        print(f"ok  {step.__name__}", flush=True)
    net.equal_roots()


network.main(test)
