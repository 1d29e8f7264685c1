"""The example portal on a running network, for phones.py and the console's stories."""

import contextlib
import datetime
import http.client
import json
import pathlib
import re
import sqlite3
import subprocess
import sys
import urllib.parse

from support import adapters
from support.log_senders import write
from support.network import bundles, check, wait_for
from support.phone import Phone

RUNNER = pathlib.Path(__file__).resolve().parents[2] / "clients" / "killed_portal.py"
CLASSES = [{"id": 1, "name": {"zh": "成人", "en": "adult"}, "age_from": 18, "age_to": 120, "premium": "100.00"},
           {"id": 2, "name": {"zh": "未成年人", "en": "minor"}, "age_from": 0, "age_to": 17, "premium": "60.00"}]


def aged(years, serial):
    digits = f"999999{bundles.today().year - years}0607{serial}"
    return digits + "10X98765432"[sum(int(one) * 2 ** (17 - place) for place, one in enumerate(digits)) % 11]


MOTHER, SON, HUSBAND, NIECE, NEIGHBOUR = aged(40, 812), aged(8, 823), aged(41, 835), aged(9, 846), aged(50, 857)


def sql(net, file, query, *values):
    with contextlib.closing(sqlite3.connect(net.root / file, timeout=30)) as database, database:
        return database.execute(query, values).fetchall()


def new_program(net, node, name, role):
    admin, profile = f"{node}-security", net.profile(f"{node}-{name}")
    responsible = json.loads(net.profile(admin).read_text())["member"]
    net.cli(admin, "member", "new", profile.with_suffix(""), "--role", role, "--program", "portal 1", "--responsible", responsible)
    net.cli(admin, "member", "enrol", profile.with_suffix(".request.json"))
    return profile


def start(net, phone_address):
    """The portal ends with this process at the latest. Its first cover ends so soon that the phone reminds of it."""
    terms = bundles.product("tyynb-demo-2026") | {"classes": CLASSES, "premium_sources": ["cash", "own_account", "lineal_account"]}
    terms["provenance"].append({"path": "classes", "kind": "assumed", "source": "a test"})
    premiums = [sys.executable, str(bundles.EXAMPLES / "ports" / "premium.py"), str(net.root / "books")]
    subprocess.run(premiums, input=b'{"action": "return", "premiums": []}', capture_output=True, check=True)
    bureau, insurer = (new_program(net, node, "portal", "data_officer") for node in ("bureau", "insurer-a"))
    covers = [[bundles.today() + datetime.timedelta(days=days) for days in cover] for cover in ((2, 29), (30, 57))]
    settings = net.root / "portal.json"
    settings.write_text(json.dumps({"port": 0, "bureau": bureau, "insurer": insurer, "phone": phone_address, "product": net.publish(terms),
                                    "covers": covers, "orders": net.root / "orders", "books": net.root / "books"}, default=str))
    python = next(one for one in (sys.executable, "/usr/bin/python3") if net.run(one, "-c", "import nacl", fine=None).returncode == 0)
    net.portal = subprocess.Popen([python, "-B", RUNNER, settings, net.root / "kills"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    net.portal_port = int(net.portal.stdout.readline())
    address = f"http://127.0.0.1:{net.portal_port}/"
    net.kill("bureau")
    net.configure("bureau", premium_program=json.dumps(premiums), phone_portal=json.dumps([json.loads(bureau.read_text())["member"], address]))
    net.start("bureau")
    wait_for("the bureau is ready", 60, lambda: net.status("bureau")["ready"])
    Browser(net, MOTHER)  # once the portal answers, it has made its tables
    sql(net, "books", "INSERT INTO accounts VALUES (?, 17000)", MOTHER)
    for row in ((SON, "child", True), (HUSBAND, "spouse", False), (NIECE, "other", False)):
        sql(net, "books", "INSERT INTO family VALUES (?, ?, ?, ?)", MOTHER, *row)
    return {"address": address, "mother": MOTHER, "son": SON}


def stop(net):
    net.portal.communicate(timeout=30)


def enrol_by_employer(net, product):
    net.cli("insurer-b-registrar", "policy", "enrol", "--product", product, *bundles.cover(), "--person", MOTHER)


class Browser:
    def __init__(self, net, person):
        self.port, self.cookie = net.portal_port, ""
        self.cookie = self.send({"do": "login", "person": person}).headers["Set-Cookie"].partition(";")[0]

    def send(self, form=None, target="/"):
        """Sends the same again if the connection breaks, as an impatient user does."""
        def answer():
            with contextlib.suppress(ConnectionError):
                connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=90)
                connection.request("POST" if form else "GET", target, form and urllib.parse.urlencode(form),
                                   {"Cookie": self.cookie, "Accept-Language": "en"})
                return connection.getresponse()

        return wait_for("the portal answers", 90, answer)

    def page(self):
        return self.send().read().decode()

    def forms(self, action, person=""):
        return [dict(re.findall(r'name="(\w+)" value="(.*?)"', form)) | {"do": action}
                for form in re.findall("<form.*?</form>", self.page()) if f'value="{action}"' in form and person in form]

    def press(self, action, person="", place=0):
        forms = wait_for(f"the button {action}", 60, lambda: self.forms(action, person))
        check(self.send(forms[place]).status == 303, f"the portal takes {action}")
        wait_for("the order is finished", 60, lambda: "In progress" not in self.page())

    def new_state(self):
        return self.send(self.forms("phone")[0]).headers["Location"].partition("#/my?state=")[2]

    def returns(self, phone, state):
        return self.send(target=f"/?key={phone.key()}&state={state}").status


def killed_at_each_step(net):
    (net.root / "kills").mkdir()
    mother, husband = Browser(net, MOTHER), Browser(net, HUSBAND)
    for_son = mother.forms("cash", SON)[0]
    check(mother.send(for_son | {"offer": for_son["offer"].replace(f"{SON} child", f"{NIECE} other")}).status == 403, "only a guardian insures a child")
    check(mother.send(for_son | {"token": "0"}).status == 403, "a form of another login")
    mother.press("account", MOTHER)
    mother.press("account", SON)
    wait_for("both are debited", 60, lambda: mother.page().count("<b>Insured") == 2)
    mother.press("cash", MOTHER)
    check("any payment was returned" in mother.page(), "a second order for the same days is refused")
    mother.press("cash", MOTHER, place=1)
    mother.press("account", HUSBAND)
    check("No claim is paid" in husband.page() and not mother.forms("consent"), "an adult consents alone")
    husband.press("consent")
    mother.press("pay")  # her account has 10.00 left
    for person, count in ((MOTHER, 2), (SON, 1), (HUSBAND, 1)):
        policies = net.post("insurer-a-registrar", "/v1/policies/query", {"person": {"value": person}})[1]["policies"]
        check([(one["state"], one["consent"]) for one in policies] == [("active", "confirmed")] * count, f"insured once: {policies}")
    check(sql(net, "books", "SELECT balance_fen FROM accounts") == [(1000,)], "each premium is debited once")
    check(sql(net, "books", "SELECT SUM(agreed_fen) FROM relatives") == [(16000,)], "no agreement is left for a further debit")
    payments = sql(net, "orders", "SELECT fen, returned FROM payments ORDER BY rowid")
    check(payments == [(10000, 1), (10000, 0), (10000, 0)], f"the refused order, the renewal and the husband: {payments}")
    steps = {mark.suffix[1:] for mark in (net.root / "kills").iterdir()}
    check(steps == {"get_code", "collect", "enrol", "confirm", "report_payment", "give_back", "done", "refused"}, f"killed at {steps}")


def notices(net, person):
    return len(adapters.notices(net, kind="key_registered", person=person))


def registrations(net):
    first, second, foreign = (Phone(net, "bureau-officer") for _ in range(3))
    mother = Browser(net, MOTHER)
    check(mother.returns(foreign, "") == 403, "a link before any registration")
    state = mother.new_state()
    for wrong in ("", "0" * 32, Browser(net, HUSBAND).new_state(), Browser(net, MOTHER).new_state()):
        check(mother.returns(foreign, wrong) == 403, "a state that this browser did not get")
    for profile in ("hospital-a-doctor", new_program(net, "bureau", "reports", "compliance").stem):
        for route, more in (("phones", {"form": "1"}), ("person-keys", {"form": "1"}), ("authorizations", {"register_key": True})):
            answer = net.post(profile, f"/v1/{route}", {"person": {"value": MOTHER}, "key": foreign.key(), **more})
            check(answer[0] == 403, f"{profile} at {route}: {answer}")
    check(mother.returns(first, state) == 303 and mother.returns(foreign, state) == 403, "a state serves once")
    check(foreign.send("/v1/my/status")[0] == 401, "the foreign key is not admitted")
    check(len(first.register().rows("policies")) == 2, "the phone shows policy and renewal")
    wait_for("the notice of the first phone", 30, lambda: notices(net, MOTHER) == 1)
    check(mother.returns(second, mother.new_state()) == 303, "a second phone")
    check(len(second.register().ask("accesses")["keys"]) == 2, "the person's list has both registrations")
    check(first.send("/v1/my/status")[0] == 401, "the second phone ends the first")
    wait_for("the notice of the second phone", 30, lambda: notices(net, MOTHER) == 2)


def register_with_code(net):
    insurer = net.institution("insurer-a")
    key = ["--person-key", net.root / "coded.key", "--key-passphrase-file", write(net, "words", "eight or more\n")]
    public = net.cli("bureau-officer", "consent", "new-key", *key[1:])["key"]
    code = net.cli("bureau-officer", "consent", "authorize", "--person", NEIGHBOUR, "--grantee", insurer, "--to", "2099-12-31",
                   "--register-key", "--key", public)["code"]
    net.cli("insurer-a-registrar", "consent", "register-key", "--person", NEIGHBOUR, "--audience", insurer, "--code-file", write(net, "code", code), *key)


def test(net):
    register_with_code(net)  # before the bureau restarts, because it then posts all notices that it owes
    start(net, "http://127.0.0.1")  # no browser follows this address
    try:
        killed_at_each_step(net)
        registrations(net)
        check(notices(net, NEIGHBOUR) == 1, "a key with a code is announced once")
    finally:
        stop(net)
