"""The life of policies on running nodes (docs/spec/policies.md): premiums from personal accounts, each way of ending, opening balances, payees."""

import contextlib
import csv
import itertools
import json
import pathlib
import secrets
import shutil
import sqlite3
import subprocess
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, evaluators
from support import network
from support import operator_view
from support.network import bundles, check
from support.settlement_network import City, bill, calendar

HOSPITAL, INSURER = "hospital-a", "insurer-0"
CLERK, REGISTRAR, ADJUSTER, OFFICER = f"{HOSPITAL}-registrar", f"{INSURER}-registrar", f"{INSURER}-adjuster", "bureau-officer"
EXAMPLE = pathlib.Path(__file__).resolve().parents[3] / "examples/ports/premium.py"
OWN_FAMILY = """姓名,身份证号,缴费人证件号,缴费方式
甲,999999198107110010,999999198107110010,个人账户
乙,999999201903050025,999999198107110010,家庭共济
丙,999999195512010028,999999198107110010,家庭共济
丁,999999198402170032,999999198107110010,家庭共济
戊,,999999198107110010,家庭共济
"""
# Debits, and then fails as long as a file exists: the node does not learn what it did.
FAILING = """import pathlib, subprocess, sys
done = subprocess.run([sys.executable, *sys.argv[2:]], capture_output=True)
sys.exit(1) if pathlib.Path(sys.argv[1]).exists() else sys.stdout.buffer.write(done.stdout)
"""
CHILD = "999999202104090017"
PUPIL, GRADUATE = "999999200906010016", "999999200906010024"  # 18 in June 2027
TERMS = {"purposes": ["HPAYMT"], "classes": ["bill"]}
NUMBERS = itertools.count(1)


def new_number():
    digits = f"99999919500312{next(NUMBERS):03}"
    return digits + "10X98765432"[sum(int(one) * 2 ** (17 - place) for place, one in enumerate(digits)) % 11]


def product(example, sources, **more):
    out = bundles.product(example) | {"from": "2026-12-01", "to": "2027-12-31", "premium_sources": sources} | more
    out["provenance"] += [{"path": path, "kind": "assumed", "source": "a test"} for path in more if path in ("classes", "person_above")]
    return out


FAMILY = product("full-indemnity", ["cash", "own_account", "lineal_account", "policyholder"], payer_rank=30, classes=[
    {"id": 1, "name": {"zh": "成人", "en": "adult"}, "age_from": 18, "age_to": 120, "premium": "100.00"},
    {"id": 2, "name": {"zh": "未成年人", "en": "minor"}, "age_from": 0, "age_to": 17, "premium": "60.00"}])
TOWN = product("tyynb-2023", ["cash"])


class Scene:
    def __init__(self, city, days, data):
        self.city, self.net, self.days, self.data = city, city.net, days, pathlib.Path(data)
        self.family, self.town = (city.publish(INSURER, self.file(json.dumps(one))) for one in (FAMILY, TOWN))
        self.insurer = self.net.institution(INSURER)
        self.database, self.failure = self.net.root / "accounts.sqlite", self.net.root / "fail"
        self.persons = [CHILD]
        self.errors = []

    def file(self, *lines):
        path = self.net.root / f"file-{next(NUMBERS)}.csv"
        path.write_text("\n".join(lines) + "\n", encoding="utf-8")
        return path

    def person(self):
        self.persons.append(new_number())
        return self.persons[-1]

    def enrol(self, persons, product_id, source="cash", first="2027-01-01", last="2027-12-20", agreed=True, **more):
        if agreed:
            self.city.ask(OFFICER, "/v1/agreed-lists", {"persons": persons, "grantee": self.insurer, "to": "2030-12-31", **TERMS})
        lines = [{"person": {"value": one}, "from": first, "to": last, "premium_source": source, **more} for one in persons]
        return self.city.ask(REGISTRAR, "/v1/policies", {"product": product_id, "lines": lines, **TERMS})["policies"]

    def policy(self, *arguments, profile=REGISTRAR, fine=(0,)):
        answer = self.net.cli(profile, "policy", *arguments, fine=fine)
        if 0 not in fine:
            self.errors.append(json.dumps(answer, ensure_ascii=False))
        return answer

    def refused(self, words, *arguments, profile=REGISTRAR):
        answer = self.policy(*arguments, profile=profile, fine=(1, 2, 3))
        check(words in json.dumps(answer), f"policy {arguments[0]} is refused with '{words}': {answer}")

    def show(self, policy):
        return self.city.ask(REGISTRAR, f"/v1/policies/{policy}")

    def expect(self, policy, **wanted):
        seen = {}
        try:
            self.city.wait("a policy", lambda: seen.update(self.show(policy)) or wanted.items() <= seen.items())
        except network.Failed:
            check(False, f"the policy has {wanted}: {seen}")

    def code(self, person, *options):
        return self.net.cli(OFFICER, "consent", "authorize", "--person", person, "--grantee", self.insurer, *options)["code"]

    def notices(self, node, kind):
        return len(adapters.notices(self.net, node, kind))

    def sql(self, query, *values):
        with contextlib.closing(sqlite3.connect(self.database, timeout=30)) as database, database:
            return database.execute(query, values).fetchall()

    def open_accounts(self, *persons, balance=15000):
        for one in persons:
            self.sql("INSERT INTO accounts VALUES (?, ?)", one, balance)
            self.sql("INSERT INTO relatives VALUES (?, ?, '', ?, 2027, 10000)", one, one, self.family)

    def agree(self, *persons):
        self.net.cli(OFFICER, "consent", "agreed", self.file(*persons), "--grantee", self.insurer, "--to", "2030-12-31")

    def balance(self, person):
        return self.sql("SELECT balance_fen FROM accounts WHERE holder = ?", person)[0][0]

    def report(self, person, day, amount):
        """Returns the claims of a stay of one day."""
        self.city.follow(HOSPITAL, INSURER)
        invoice = {"number": "1", "public": "0", "items": [{"name": "耗材", "class": "C", "amount": amount}]}
        bundle = bill(f"ZY-{next(NUMBERS):06}", person, {"from": day, "to": day, "invoices": [invoice]})
        return self.net.cli(CLERK, "discharge", self.file(json.dumps(bundle)))["discharges"][0]

    def payments(self):
        """Payee and amount of each order that the bank has paid."""
        orders = self.net.cli(ADJUSTER, "payment", "list", "--payees", fine=None).get("payments", [])
        return [(one["payee"], one["amount_fen"]) for one in orders if one["state"] in ("paid", "posted") and "payee" in one]

    def paid(self, payee, amount):
        self.city.wait(f"a payment of {amount}", lambda: (payee, amount) in self.payments())

    def by_officer(self, *arguments, fine=(0,)):
        """Prepares, approves and sends. Returns the file, what the officer saw, and the answer."""
        file = self.net.root / f"change-{next(NUMBERS)}.json"
        self.policy(*arguments, "--output", file, fine=fine)
        self.city.follow("bureau", INSURER)
        seen = self.policy("approve", file, "--check", profile=OFFICER)["lines"]
        self.refused("no officer's signature", "send", file)
        check(not any(one in file.read_text() for one in self.persons), "the file shows no number")
        self.policy("approve", file, network.ACCEPT, profile=OFFICER)
        return file, seen, self.policy("send", file)

    def restart(self, *names, meanwhile):
        self.net.kill(*names)
        meanwhile()
        self.net.start(*names)
        for name in names:
            self.city.wait(f"{name} is ready", lambda: self.net.status(name)["ready"])

    def bureau_warns(self, words):
        self.city.wait(f"the bureau warns: {words}", lambda: words in json.dumps(self.net.status("bureau")))


def family_account(scene):
    """The bureau is silent until it has its adapter, and both nodes are killed meanwhile."""
    shared = scene.data / "enrolment/5-family-account.csv"
    file = scene.file(shared.read_text(encoding="utf-8-sig") if shared.exists() else OWN_FAMILY)
    payer, child, mother, brother = family = [row[1] for row in csv.reader(file.read_text(encoding="utf-8").splitlines()[1:5])]
    scene.persons += family
    scene.agree(payer, mother, brother)
    scene.policy("import", file, "--product", scene.family, "--from", "2027-01-01", "--to", "2027-12-31", fine=(1,))
    policies = [scene.city.ask(REGISTRAR, "/v1/policies/query", {"person": {"value": one}})["policies"][0]["policy"] for one in family]
    scene.early, scene.late, scene.starter, scene.successor = (scene.person() for _ in range(4))
    scene.waiting = scene.enrol([scene.early, scene.late], scene.family, "own_account", first="2026-12-30")
    scene.enrol([scene.starter, scene.successor], scene.town)
    scene.net.cli(OFFICER, "consent", "give", "--person", child, "--guardian", payer, "--grantee", scene.insurer, "--to", "2030-12-31", "--form", "F-0")
    scene.revoker, greedy = scene.person(), scene.person()
    scene.revoked = scene.enrol([scene.revoker], scene.family, "own_account")[0]
    consent = scene.net.cli(OFFICER, "consent", "list", "--person", scene.revoker)["consents"][0]["consent"]
    scene.net.cli(OFFICER, "consent", "revoke", consent, "--form", "F-4")
    months = [scene.enrol([greedy], scene.family, "own_account", f"2027-{month}-01", f"2027-{month}-28")[0] for month in ("01", "02")]
    scene.bureau_warns("set premium_program")
    check(all(scene.show(one)["waits_since_ms"] for one in policies), "all wait")
    folder = adapters.keep_accounts(scene.net)

    def bring_files():
        shutil.copytree(scene.net.data(INSURER) / "local", scene.net.root / "old-local")
        (folder / "balances.csv").write_text(f"holder,balance\n{payer},215.40\n" + "".join(f"{one},500\n" for one in (scene.early, scene.revoker, greedy)))
        rows = [(payer, one, relation, 2027) for one, relation in zip(family, ("self", "child", "parent", "sibling"))]
        # The policies of `early` and `late` begin in 2026.
        rows += [(one, one, "", 2027) for one in (scene.early, scene.revoker, greedy)] + [(scene.late, scene.late, "", 2026)]
        relatives = [f"{holder},{one},{relation},{scene.family},{year},100.00" for holder, one, relation, year in rows]
        (folder / "relatives.csv").write_text("\n".join(["holder,person,relation,product,year,agreed", *relatives]))
        (folder / "debits.csv").write_text(f"policy,action,amount_fen,product,year,person,holder\n{entry(0, 'debited', 10000)}\n{policies[1][:20]}")

    def entry(place, action, amount):
        return f"{policies[place]},{action},{amount},{scene.family},2027,{family[place]},{payer}"

    scene.restart("bureau", INSURER, meanwhile=bring_files)
    scene.city.wait("an agreement pays for one policy", lambda: any(scene.show(one)["state"] == "active" for one in months))
    months.sort(key=lambda one: scene.show(one)["state"])
    for policy, reason in zip([*policies[2:], *scene.waiting, months[1]], ("balance", "kinship", "not_agreed", "account", "not_agreed")):
        scene.expect(policy, state="pending", premium_refusal=reason, pay_by="2026-12-29")
    for policy in policies[:2]:
        scene.expect(policy, state="active", **{"from": "2027-01-01"})
    debits = (folder / "debits.csv").read_text().splitlines()[1:]
    check({entry(0, "debited", 10000), entry(1, "debited", 6000)} <= set(debits) and len(debits) == 3, f"each premium once: {debits}")
    listed = scene.policy("list", "--state", "pending")["policies"]
    reasons = sorted(one.get("premium_refusal", "") for one in listed)
    check(reasons == ["", "account", "balance", "kinship", "not_agreed", "not_agreed"], f"the list has the reasons: {listed}")
    scene.city.wait("five persons have a notice", lambda: scene.notices(INSURER, "premium_refused") == 5)
    scene.unpaid = [*policies[2:], months[1]]

    scene.refused("give the money back", "received", scene.file(payer))
    scene.refused("is paid", "end", policies[0], "--reason", "unpaid")
    scene.refused("no policyholder pays", "end", policies[0], "--reason", "left")
    scene.refused("the person wants the end", "end", policies[0], "--reason", "request", "--form", "F-1")
    scene.refused("attestor refused", "end", policies[0], "--reason", "request", "--code-file", scene.file(scene.code(mother, "--for", "end")))
    scene.policy("end", policies[0], "--reason", "request", "--code-file", scene.file(scene.code(payer, "--for", "end")))
    scene.expect(policies[0], state="refunded")
    check((folder / "debits.csv").read_text().splitlines()[4:] == [entry(0, "returned", 10000)], "the premium is back")
    scene.city.wait("the person learns of the end", lambda: scene.notices("bureau", "policy_ended") == 1)


def sent_twice(scene, change, body):
    """As after a lost answer: the repeat tells all that the first answer told."""
    body = body | {"request_id": secrets.token_hex(16)}
    (_, first), (_, again) = (scene.net.post(REGISTRAR, f"/v1/policies/{change}", body) for _ in range(2))
    told = [{name: one[name] for name in ("policies", "unchanged", "refused", "next") if name in one} for one in (first, again)]
    check(again.get("repeated") and told[0] == told[1], f"policies/{change}: {first}, then {again}")
    return again


def seven_days(scene):
    scene.days.go_to(date(2026, 12, 29))
    check(scene.policy("end", "--all", "--reason", "unpaid")["policies"] == [], "on the seventh day all may still pay")
    scene.days.go_to(date(2026, 12, 30))
    scene.refused("not the premium", "received", scene.file("身份证号,实缴金额", f"{scene.early},10"))
    scene.policy("received", scene.file("2026年度保费", "身份证号,实缴金额", f"{scene.early},100.00"))
    scene.expect(scene.waiting[0], state="active", **{"from": "2026-12-30"})
    scene.days.go_to(date(2026, 12, 31))
    lines = [scene.early, scene.late, scene.person(), "99999919"]
    answer = sent_twice(scene, "received", {"lines": [{"person": {"value": one}} for one in lines]})
    check((answer["policies"], answer["unchanged"], [one["index"] for one in answer["refused"]]) == (scene.waiting[1:], 1, [2, 3]), f"{answer}")
    answer = scene.policy("received", scene.file(*lines), fine=(1,))
    check((answer["policies"], answer["unchanged"], [one["line"] for one in answer["refused"]]) == ([], 2, [3, 4]), f"{answer}")
    scene.expect(scene.waiting[1], state="active", **{"from": "2027-01-01"})
    answer = sent_twice(scene, "end", {"reason": "unpaid", "lines": [{"policy": one} for one in (scene.unpaid[0], scene.waiting[0])]})
    check((answer["policies"], [one["index"] for one in answer["refused"]]) == (scene.unpaid[:1], [1]), f"a paid policy stays: {answer}")
    answer = sent_twice(scene, "end", {"reason": "unpaid", "all": True})
    check(set(answer["policies"]) == set(scene.unpaid[1:]) and answer["next"] is None, f"the others never began: {answer}")
    scene.expect(scene.unpaid[0], state="lapsed")
    scene.days.go_to(date(2027, 1, 1))
    scene.report(scene.late, "2027-01-01", "812.37")
    scene.paid(scene.late, 81_237)  # under the pseudonym of the year before


def failing_program(scene):
    """It debits and fails. Meanwhile one person pays cash, and another one has a stay."""
    command = [sys.executable, str(scene.file(FAILING)), str(scene.failure), str(EXAMPLE), str(scene.database)]
    subprocess.run(command, input='{"action": "return", "premiums": []}', text=True, capture_output=True, check=True)
    scene.restart("bureau", meanwhile=lambda: scene.net.configure("bureau", premium_program=json.dumps(command)))
    patient, hasty = scene.person(), scene.person()
    scene.open_accounts(patient, hasty)
    scene.failure.touch()
    scene.enrol([patient], scene.town)
    policies = scene.enrol([patient, hasty], scene.family, "own_account")
    scene.bureau_warns("premium_program failed")
    check(scene.balance(hasty) == 5000, "the money has left")
    cover = scene.net.cli(CLERK, "counter", "cover", "--person", patient)["policies"]
    check([one["state"] == "premium_pending" for one in cover] == [False, True], f"the counter sees that one policy waits: {cover}")
    number = scene.report(patient, "2027-01-01", "7000.00")["encounter"]
    scene.paid(patient, 20_000)
    check(scene.net.cli(CLERK, "counter", "show", number)["premium_pending"], "the split says that a further policy waits")
    scene.restart("bureau", meanwhile=lambda: (scene.failure.unlink(), scene.policy("received", scene.file(hasty))))
    scene.expect(policies[0], state="active", premium_source="own_account")
    scene.paid(patient, 680_000)
    scene.city.wait("the debit that the chain does not take is back", lambda: scene.balance(hasty) == 15000)
    check(scene.balance(patient) == 5000, "the other one is debited once")


def consent_and_agreement(scene):
    """The example program. At the end it debits without an answer, until after the last day."""
    slow, quick, scene.forgotten = (scene.person() for _ in range(3))
    scene.open_accounts(slow, quick, scene.forgotten, balance=50000)
    first = scene.enrol([slow], scene.family, "own_account", last="2027-01-28", agreed=False)[0]
    scene.expect(scene.enrol([quick], scene.family, "own_account")[0], state="active")
    check(scene.balance(slow) == 50000, "nothing is debited without a consent")
    scene.agree(slow)
    scene.policy("confirm", first)
    scene.expect(first, state="active")
    scene.expect(scene.enrol([slow], scene.family, "own_account", first="2027-02-01")[0], premium_refusal="not_agreed")
    check(scene.balance(slow) == 40000, "an agreement is used once")
    scene.failure.touch()
    scene.unanswered = scene.enrol([scene.forgotten], scene.family, "own_account")[0]
    scene.city.wait("the money has left", lambda: scene.balance(scene.forgotten) == 40000)


def employer_and_key(scene):
    leaver, joiner, owner = (scene.person() for _ in range(3))
    left, stays, own = scene.enrol([leaver, joiner, owner], scene.family, "policyholder")
    changes = scene.file("身份证号,增减", f"{leaver},减员", f"{joiner},增员", f"{owner[:17]}{int(owner[17] == '0')},增员")
    scene.refused("today or later", "end", "--person-file", changes, "--reason", "left", "--last-day", "2026-12-31")
    scene.refused("an officer of the bureau approves", "end", "--person-file", changes, "--reason", "left")
    _, seen, ended = scene.by_officer("end", "--person-file", changes, "--reason", "left", "--form", "L-4", fine=(1,))
    check(ended["policies"] == [left] and (seen[0]["person"], seen[0]["reason"]) == (leaver, "left"), f"only who leaves: {seen} {ended}")
    group = scene.city.publish(INSURER, scene.file(json.dumps(product("tyynb-2023", ["policyholder"]))))
    member = scene.enrol([scene.person()], group, "policyholder")
    check(scene.policy("end", member[0], "--reason", "left")["policies"] == member, "in a group product no one else signs")
    check(scene.policy("end", "--person-file", changes, "--reason", "left", fine=(1,))["unchanged"] == 1, "repeating is safe")
    scene.report(leaver, "2027-01-01", "431.19")
    scene.paid(leaver, 43_119)
    scene.leaver = leaver

    key = ["--person-key", scene.net.root / "owner.key", "--key-passphrase-file", scene.file("a passphrase of the person")]
    scene.net.cli(OFFICER, "consent", "new-key", *key[1:])
    ending = ("end", own, "--reason", "request", "--last-day", "2027-03-31", *key)
    scene.refused("person_key_not_registered", *ending)
    scene.net.cli(OFFICER, "consent", "register-key", "--person", owner, "--audience", scene.insurer, "--form", "F-2", *key)
    scene.policy(*ending)
    scene.expect(own, state="ended", to="2027-03-31")
    _, seen, _ = scene.by_officer("end", stays, "--reason", "request", "--last-day", "2027-06-30", "--form", "F-3")
    check((seen[0]["person"], seen[0]["reason"], seen[0]["form"]) == (joiner, "request", "F-3"), f"{seen}")
    scene.expect(stays, state="ended", to="2027-06-30")


def death_and_payees(scene):
    dead, heir, guardian = (scene.person() for _ in range(3))
    policy = scene.enrol([dead], scene.family)[0]
    second = scene.enrol([dead], scene.town, first="2027-02-01")[0]
    code = scene.code(CHILD, "--guardian", guardian, "--to", "2030-12-31")
    scene.enrol([CHILD], scene.family, agreed=False, guardian=guardian, code=code)
    scene.mistyped = scene.enrol([scene.person()], scene.family, agreed=False)[0]
    scene.days.go_to(date(2027, 1, 8))
    scene.report(CHILD, "2027-01-02", "268.43")
    scene.paid(guardian, 26_843)
    check(scene.report(scene.leaver, "2027-01-02", "99.01")["outcome"] == "unfiled", "a stay after the last day gets no claim")
    wrong = scene.report(dead, "2027-01-07", "150.07")["claims"][0]["claim"]
    scene.paid(dead, 15_007)

    for heading, value, words in (("增减", "不变", "no person who leaves"), ("增减", "增员", "another change"), ("增减", "待定", "neither"),
                                  ("终止日期", "2027-01-06", "--last-day"), ("死亡日期", "2027-01-06", "not known")):
        scene.refused(words, "end", "--person-file", scene.file(f"身份证号,{heading}", f"{dead},{value}"), "--reason", "left")
    for heading, value, code in (("增减", "身故", "leaves"), ("增减", "待定", "unknown_change"), ("终止日期", "2027-06-30", "other_last_day")):
        listed = scene.policy("import", scene.file(f"身份证号,{heading}", f"{heir},{value}"), "--check", "--product", scene.town,
                              "--from", "2027-02-01", "--to", "2027-12-20", fine=(1,))
        check(listed["lines"][1]["code"] == code, f"{heading} {value} is not passed over: {listed}")
    _, seen, sent = scene.by_officer("end", policy, "--reason", "death", "--last-day", "2027-01-05", "--form", "S-17")
    check(sorted(sent["policies"]) == sorted([policy, second]) and "remaining_policies" not in sent, f"a death ends all policies: {sent}")
    scene.refused("recorded the death", "enrol", "--person", dead, "--product", scene.town, "--from", "2027-02-01", "--to", "2027-12-20")
    check((dead, "2027-01-05") in [(one["person"], one["last_day"]) for one in seen], f"the officer sees who died when: {seen}")
    check(sent["claims_after_end"] == [wrong], f"the payout for a day after the death is named: {sent}")
    again = scene.policy("import", scene.file(dead), "--product", scene.town, "--from", "2027-02-01", "--to", "2027-12-20", "--again", fine=(1,))
    check(again["lines"][0]["code"] == "died", f"a list does not insure a dead person, also under another product: {again}")
    audit = scene.net.cli(f"{INSURER}-compliance", "audit", "payout", wrong, "--open")
    check(audit["holds"], f"the decision is computed again with the cover of its time: {audit}")
    heirs = scene.file(heir)
    scene.refused("'form'", "payee", policy, "--person-file", heirs)
    for _ in range(2):
        check(scene.policy("payee", policy, "--person-file", heirs, "--form", "G-1")["state"] == "proposed", "one member is not enough")
    scene.refused("another number", "payee", policy, "--person-file", scene.file(guardian), profile=ADJUSTER)
    check(scene.policy("payee", policy, "--person-file", heirs, profile=ADJUSTER)["state"] == "set", "two are")
    scene.report(dead, "2027-01-04", "2345.67")
    scene.paid(heir, 234_567 - 15_007)  # the payout for a day after the death is set off
    scene.refused("recorded the death", "payee", scene.mistyped, "--person-file", scene.file(dead), "--form", "G-4")
    check(scene.show(second)["payee"] == scene.show(policy)["payee"], "the heir counts for the person's other policy")


def child_without_payee(scene):
    """Only the hospital knows the guardian."""
    child, guardian = "999999201706010016", scene.person()
    policy = scene.enrol([child], scene.family, first="2027-01-08", agreed=False)[0]
    scene.city.follow(HOSPITAL, INSURER)
    scene.net.cli(CLERK, "consent", "give", "--person", child, "--guardian", guardian, "--grantee", scene.insurer, "--to", "2030-12-31", "--form", "F-7")
    claim = scene.report(child, "2027-01-08", "188.01")["claims"][0]["claim"]

    def orders():
        return [(one.get("held"), one["attempts"]) for one in scene.city.ask(ADJUSTER, f"/v1/payments?amounts=0&claim={claim}")["payments"]]

    scene.city.wait("the order is held, and the bank was not asked", lambda: orders() == [("payee_minor", 0)])
    scene.refused("under 18", "payee", policy, "--person-file", scene.file(CHILD), "--form", "G-6")
    scene.policy("payee", policy, "--person-file", scene.file(guardian), "--form", "G-6")
    scene.policy("payee", policy, "--person-file", scene.file(guardian), profile=ADJUSTER)
    scene.paid(guardian, 18_801)


def payee_of_renewal(scene):
    adult, pupil, guardian, payee = scene.person(), PUPIL, scene.person(), scene.person()
    renewal = scene.city.publish(INSURER, scene.file(json.dumps(FAMILY | {"from": "2027-12-21", "to": "2028-12-20"})))
    policies = [scene.enrol([adult], scene.family, first="2027-01-08")[0],
                scene.enrol([pupil], scene.family, first="2027-01-08", agreed=False, guardian=guardian)[0]]
    for policy in policies:
        scene.policy("payee", policy, "--person-file", scene.file(payee), "--form", "G-2")
        scene.policy("payee", policy, "--person-file", scene.file(payee), profile=ADJUSTER)
    renewed = [scene.enrol([one], renewal, first="2027-12-21", last="2028-12-20")[0] for one in (adult, pupil)]
    check(["payee" in scene.show(one) for one in renewed] == [True, False], "a renewal keeps the payee, unless the person came of age")
    scene.refused("18th birthday", "payee", renewed[1], "--person-file", scene.file(payee), "--form", "G-3")
    scene.pupil = policies[1], renewed[1], scene.file(payee)
    signer = scene.person()
    policy = scene.enrol([signer], scene.family, first="2027-01-08", agreed=False)[0]

    def is_open():
        """For the list of the person and for `policy confirm`."""
        shown = scene.policy("list", "--person", signer)["policies"][0]["consent"]
        asked = [line["policy"] for line in scene.city.ask(REGISTRAR, "/v1/policies/confirm", {})["lines"]]
        return [shown != "confirmed", policy in asked]

    scene.city.follow(HOSPITAL, INSURER)
    given = scene.net.cli(CLERK, "consent", "give", "--person", signer, "--grantee", scene.insurer, "--encounter", "ZY-1", "--form", "F-8")
    scene.city.follow(INSURER, HOSPITAL)
    check(given["attestation"] == "attested" and is_open() == [True, True], f"a consent for one stay is not enough: {given}")
    scene.city.follow("bureau", INSURER)
    scene.net.cli(OFFICER, "consent", "give", "--person", signer, "--grantee", scene.insurer, "--form", "F-9")
    scene.city.follow(INSURER, "bureau")
    check(is_open() == [False, False], "the insurer sees the consent of the counter")


def coming_of_age(scene):
    """A guardian enrols a person for a cover that begins after the 18th birthday. An adult names a payee on a policy of the childhood."""
    guardian = scene.person()
    code = scene.code(GRADUATE, "--guardian", guardian, "--to", "2030-12-31")
    scene.enrol([GRADUATE], scene.family, first="2027-06-05", agreed=False, guardian=guardian, code=code)
    scene.days.go_to(date(2027, 6, 10))
    scene.report(GRADUATE, "2027-06-08", "432.19")
    scene.paid(GRADUATE, 43_219)
    of_child, of_adult, payee = scene.pupil
    check(scene.policy("payee", of_child, "--person-file", payee, "--form", "G-5")["state"] == "proposed", "two members again")
    scene.policy("payee", of_child, "--person-file", payee, profile=ADJUSTER)
    check("payee" in scene.show(of_adult), "an adult's payee counts for all policies")


def verdict_before_death(scene):
    """The first adjuster signs for a stay that then turns out to lie after the death."""
    dead = scene.person()
    large = scene.city.publish(INSURER, scene.file(json.dumps(product("full-indemnity", ["cash"], person_above="100.00"))))
    scene.enrol([dead], large, first="2027-01-08")
    scene.days.go_to(date(2027, 1, 12))
    claim = scene.report(dead, "2027-01-11", "765.43")["claims"][0]["claim"]
    scene.city.wait("the review", lambda: scene.city.ask(ADJUSTER, f"/v1/claims/{claim}")["state"] == "in_review")
    first = scene.net.cli(ADJUSTER, "claim", "review", claim, "--reason", "属于保障范围")
    check(first["outcome"] == "another_person_must_sign", first)
    scene.by_officer("end", "--person-file", scene.file(dead), "--reason", "death", "--last-day", "2027-01-09", "--form", "S-19")
    second = scene.net.cli(f"{INSURER}-reviewer", "claim", "review", claim, "--proposal", scene.file(json.dumps(first)), network.ACCEPT, fine=(1, 2, 3))
    check("last day of cover has changed" in second["message"], f"the verdict is dropped: {second}")


def ends_without_consent(scene):
    """No consent shows the bureau whose policies these are. One of them begins under the keys of the next year."""
    dead, leaver, asker, starter, agreed = (scene.person() for _ in range(5))
    days = {"first": "2027-01-08", "agreed": False}
    scene.enrol([dead, asker], scene.family, **days)
    scene.enrol([leaver], scene.family, "policyholder", **days)
    scene.enrol([starter], scene.town, **days)
    scene.enrol([agreed], scene.family, first="2027-01-08")
    renewal = scene.city.publish(INSURER, scene.file(json.dumps(FAMILY | {"from": "2028-01-01", "to": "2028-12-31"})))
    command = [scene.net.programs.cli, "--profile", scene.net.profile(REGISTRAR), "policy", "import"]
    table = scene.file("身份证号,缴费方式,保费", f"{dead},个人账户,100", f"{asker},个人账户,60")
    said = scene.net.run(*command, table, "--product", renewal, "--from", "2028-01-01", "--to", "2028-12-31", fine=(1,)).stdout
    for words in ("list is outdated", "--agreed-on", "by 2028-01-08", "成人 (adult) 100.00"):
        check(words in said, f"the import says '{words}': {said}")

    _, seen, _ = scene.by_officer("set-balances", scene.file("person,expense,paid", f"{starter},100,0"))
    check([one["person"] for one in seen] == [starter], f"the officer sees whose balance it is: {seen}")
    for reason, persons in (("death", [dead, dead, agreed]), ("left", [leaver]), ("request", [asker]), ("request", [starter])):
        file, seen, sent = scene.by_officer("end", "--person-file", scene.file(*set(persons)), "--reason", reason, "--last-day", "2027-01-08",
                                            "--form", "M-1")
        check(sorted(one["person"] for one in seen) == sorted(persons) and len(sent["policies"]) == len(persons), f"{reason}: {seen} {sent}")
        if persons == [asker]:
            other = json.loads(file.read_text())["parts"][0]
    mixed = json.loads(file.read_text())
    mixed["parts"][0]["forms_base64"] = other["forms_base64"]
    scene.refused(f"line 1, policy {sent['policies'][0]}: the file does not prove", "approve", scene.file(json.dumps(mixed)), profile=OFFICER)


def no_consent(scene):
    scene.refused("30 days", "end", scene.mistyped, "--reason", "no_consent")
    scene.days.go_to(date(2027, 2, 2))
    ended = scene.policy("end", "--all", "--reason", "no_consent")["policies"]
    check(ended == [scene.mistyped], f"the mistyped number: {ended}")


def after_last_debit_day(scene):
    for policy in (scene.revoked, scene.unanswered):
        scene.expect(policy, state="pending", premium_refusal="late")
    scene.city.wait("a debit without cover is back", lambda: scene.balance(scene.forgotten) == 50000)
    check(scene.revoked not in (scene.net.root / "personal-accounts/debits.csv").read_text(), "nothing is debited after a revocation")
    scene.failure.unlink()


def opening_balances(scene):
    """The second bill comes after the insurer's node has got the rows of an old backup."""
    heading = "person,expense,paid"
    scene.refused("line 2", "set-balances", scene.file(heading, f"{scene.starter},much,0"), "--output", scene.net.root / "no.json")
    scene.refused("exchanged", "set-balances", scene.file(heading, f"{scene.starter},2800,20000"), "--output", scene.net.root / "no.json")
    worker, illnesses = "999999198001012527", "list-critical-illnesses.json"
    (scene.net.root / illnesses).write_bytes((bundles.EXAMPLES / "products" / illnesses).read_bytes())
    mixed = scene.city.publish(INSURER, scene.file(json.dumps(product("employees", ["cash"]))))
    scene.enrol([worker], mixed, first="2027-06-01", **{"class": "1"})
    for words, liability in (("name the coverage", ""), ("counts no expense", "1")):
        scene.refused(words, "set-balances", scene.file(f"{heading},liability", f"{worker},20000,2800,{liability}"), "--output", scene.net.root / "no.json")
    table = scene.file(heading, f'{scene.starter},"20,000.00",2800.00', f"{scene.successor},7654.31,330.86")
    file, seen, _ = scene.by_officer("set-balances", table)
    sums = {one["person"]: (one["paid_fen"], [sum_["amount_fen"] for sum_ in one["sums"]]) for one in seen}
    check(sums == {scene.starter: (280_000, [2_000_000, 280_000]), scene.successor: (33_086, [765_431, 33_086])}, f"the officer sees {sums}")
    check(scene.policy("send", file)["unchanged"] == 2, "a second sending changes nothing")
    scene.refused("already", "set-balances", table, "--output", scene.net.root / "no.json")
    claim = scene.report(scene.starter, "2027-02-01", "50000.00")["claims"][0]["claim"]
    scene.paid(scene.starter, 4_000_000)
    audit = scene.net.cli(f"{INSURER}-compliance", "audit", "payout", claim, "--open")
    check(audit["holds"], f"the audit holds: {audit}")

    def old_rows():
        shutil.rmtree(scene.net.data(INSURER) / "local")
        shutil.copytree(scene.net.root / "old-local", scene.net.data(INSURER) / "local")

    scene.restart(INSURER, meanwhile=old_rows)
    scene.policy("send", file)
    scene.report(scene.successor, "2027-02-01", "1000.00")
    scene.paid(scene.successor, 20_000)


def feed(scene):
    events, page = [], {"next": 0, "more": True}
    while page["more"]:
        page = scene.city.ask(ADJUSTER, f"/v1/feed?after={page['next']}&kinds=policies")
        events += page["events"]
    seen = {(one["type"], one.get("code")) for one in events}
    check(seen >= {("policies.premium", "debited"), ("policies.premium", "received"), ("policies.ended", None)}, f"the feed has {seen}")
    check([one["policies"] for one in events if one["type"] == "policies.balances"] == [1, 2], f"the balances: {events}")
    check(not scene.city.ask(CLERK, "/v1/feed?after=0&kinds=policies")["events"], "a hospital's feed has no policies")


def nothing_is_published(scene):
    net = scene.net
    amounts = ["765431", "33086", "234567", "21540"]
    planted = [*scene.persons, "7654.31", "7,654.31", "330.86", "215.40", "kinship", "not_agreed", "S-17"]
    texts = [operator_view.log(net, name) for name in scene.city.nodes] + scene.errors
    found = [word for word in [*planted, *(f" {one} " for one in amounts)] if any(word in text for text in texts)]
    check(not found, f"logs or errors have {found}")
    net.equal_roots()
    net.stop()
    in_blocks = evaluators.stolen(net, scene.file(*planted, *amounts, HOSPITAL), "hospital-b")
    check(list(in_blocks) == [HOSPITAL], f"blocks and state have only the hospital's name: {in_blocks}")


STORIES = [family_account, seven_days, failing_program, consent_and_agreement, employer_and_key, death_and_payees, child_without_payee,
           ends_without_consent, payee_of_renewal, verdict_before_death, no_consent, after_last_debit_day, opening_balances, coming_of_age, feed, nothing_is_published]


def test(_make, options):
    with calendar(options, date(2026, 12, 22)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        network.NODES[:] = city.nodes
        try:
            adapters.send_notices(city.net)
            city.start()
            scene = Scene(city, days, options.data)
            for story in STORIES:
                story(scene)
                print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in ("bureau", INSURER, HOSPITAL)), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
