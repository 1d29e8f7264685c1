"""No medical fact without a record: every route of the API either shows none of a person's facts, or it has recorded the
access in the name of the member who asked. Facts are planted in the bills; a route without a line in ROUTES fails."""

import base64
import binascii
import dataclasses
import datetime
import json
import pathlib
import re
import secrets
import struct
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

ROOT = pathlib.Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

ADJUSTER, REVIEWER, COMPLIANCE, SYSTEM = (f"insurer-a-{who}" for who in ("adjuster", "reviewer", "compliance", "system"))
OFFICER, AUDITOR = "bureau-officer", "bureau-auditor"
DOCTOR, OTHER_DOCTOR, REGISTRAR = "hospital-a-doctor", "hospital-b-doctor", "hospital-a-registrar"
PERSON, SECOND, SLOW, WAITING = "999999198504040046", "999999198806150011", "999999199005050057", "999999198003030035"

ZONE = datetime.timezone(datetime.timedelta(hours=8))
NOW = datetime.datetime.now(ZONE)
ADMITTED = (NOW - datetime.timedelta(days=3)).replace(hour=8, minute=0, second=0, microsecond=0)
# Planted in every bill and ruling, and nowhere else.
DIAGNOSIS, ITEM, AMOUNT, REASON = "K80.200", "金丝雀手术", 4273.19, "金丝雀理由"
FEN = round(AMOUNT * 100)
DAY = ADMITTED.date()
TEXTS = {"diagnosis": [DIAGNOSIS], "item": [ITEM], "reason": [REASON],
         "amount": [f"{AMOUNT:.2f}", f"{AMOUNT:,.2f}", str(FEN)],
         "date": [DAY.isoformat(), DAY.strftime("%Y%m%d"), f"{DAY.year}年{DAY.month}月{DAY.day}日"]}


# What an answer holds -------------------------------------------------------------------------------------------------


def facts_in_bytes(content):
    found = {kind for kind, texts in TEXTS.items() if any(text.encode() in content for text in texts)}
    return found | ({"amount"} if struct.pack("<Q", FEN) in content else set())


def facts_in(value):
    """Kinds of planted facts in an answer, also inside base64 and hexadecimal texts."""
    if isinstance(value, dict):
        return set().union(*(facts_in(one) for pair in value.items() for one in pair))
    if isinstance(value, list):
        return set().union(*map(facts_in, value))
    if isinstance(value, str):
        out = facts_in_bytes(value.encode())
        if re.fullmatch(r"(?:[0-9a-f]{2}){16,}", value):
            return out | facts_in_bytes(bytes.fromhex(value))
        try:
            return out | facts_in_bytes(base64.b64decode(value, validate=True))
        except (binascii.Error, ValueError):
            return out
    if isinstance(value, int) and not isinstance(value, bool):
        is_date = ADMITTED.timestamp() <= value / 1000 < ADMITTED.timestamp() + 12 * 3600
        return ({"amount"} if value == FEN else set()) | ({"date"} if is_date else set())
    return set()


# The network and its claims -------------------------------------------------------------------------------------------


class World:
    settled: str  # a closed claim; its bill is `record`
    record: str
    policy: str

    def __init__(self, net):
        self.net = net
        net.cli(OFFICER, "catalog", "publish", ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
        self.product, self.strict = map(self.publish, ("full-indemnity", "tyynb-demo-2026"))

    def publish(self, example):
        year = {"from": (DAY - datetime.timedelta(days=60)).isoformat(), "to": (DAY + datetime.timedelta(days=500)).isoformat()}
        terms = json.loads((ROOT / "examples" / "products" / f"{example}.json").read_text(encoding="utf-8"))
        return self.net.publish({**terms, **year})

    def member(self, profile):
        return json.loads(self.net.profile(profile).read_text())["member"]

    def insure(self, person, product=None, automatic=True):
        """Cover from today; the bureau's officer takes down what the person agreed to."""
        enrolled = self.net.cli("insurer-a-registrar", "policy", "enrol", "--product", product or self.product, "--person", person, "--no-attest",
                                "--from", NOW.date(), "--to", NOW.date() + datetime.timedelta(days=300))
        body = {"person": {"value": person}, "grantee": self.net.institution("insurer-a"), "purposes": ["HPAYMT"],
                "classes": ["bill", "document"], "automatic": automatic, "form": "2026-0117"}
        self.consent = self.ask(OFFICER, "POST", "/v1/consents", body)["consent"]
        return enrolled["policies"][0]

    def stay(self, number, person, mismatch=0.0, kind="A", **more):
        bundle = bundles.stay(number, person, [(ITEM, AMOUNT, kind)], **more)
        for encounter in bundles.resources(bundle, "Encounter"):
            admitted = ADMITTED + datetime.timedelta(minutes=number)  # equal bills are one stay
            encounter["period"] = {"start": admitted.isoformat(), "end": (NOW - datetime.timedelta(seconds=1)).isoformat()}
        bundles.resources(bundle, "Claim")[0]["total"]["value"] += mismatch
        return bundle

    def report(self, number, person, **more):
        file = self.net.root / f"stay-{number}.json"
        file.write_text(json.dumps(self.stay(number, person, **{"diagnosis": (DIAGNOSIS, "gallstones"), **more})),
                        encoding="utf-8")
        return self.net.cli(REGISTRAR, "discharge", file, network.ACCEPT)["discharges"][0]  # all stays have the planted days

    def state(self, claim):
        return self.net.cli(ADJUSTER, "claim", "show", claim)["state"]

    def wait(self, claim, wanted, seconds=60):
        network.wait_for(f"the claim is {wanted}", seconds, lambda: self.state(claim) == wanted)

    def send(self, profile, method, target, body=None):
        """HTTP status and answer of any route."""
        file = self.net.root / f"{secrets.token_hex(8)}.json"
        file.write_text("" if body is None else json.dumps(body), encoding="utf-8")
        done = self.net.run(self.net.programs.load, "--network", self.net.directory, "--post", file, "--method", method,
                            "--target", target, "--profile", self.net.profile(profile))
        answer = json.loads(done.stdout)
        return answer["status"], json.loads(answer["body"])

    def ask(self, profile, method, target, body=None):
        status, answer = self.send(profile, method, target, body)
        network.check(status == 200, f"{method} {target} as {profile}: {status} {answer}")
        return answer

    def log(self, node, kind):
        target = f"/v1/audit/log?kind={kind}&id={self.net.institution(node)}"
        return self.ask(f"{node}-compliance", "GET", target)["entries"]

    def names(self, node, entry, profile):
        """Whether the operation behind an entry names the member of this profile."""
        evidence = self.ask(f"{node}-compliance", "GET", f"/v1/audit/evidence?height={entry['height']}&leaf={entry['leaf']}")
        return self.member(profile) in json.dumps(evidence)

    def recorded(self, profile, call):
        """The answer of a call, and whether it added an entry and a denial that name the member who asked."""
        node = profile.rsplit("-", 1)[0]
        kinds = ("reads_by_institution", "denials_by_institution")
        before = {kind: len(self.log(node, kind)) for kind in kinds}
        answer = call()
        added = [self.log(node, kind)[before[kind]:] for kind in kinds]
        return answer, *(any(self.names(node, entry, profile) for entry in entries) for entries in added)


# The routes -----------------------------------------------------------------------------------------------------------


@dataclasses.dataclass
class Line:
    """How a route is called on real data. `shows`: kinds of facts that it must show, and record; none for the others."""
    target: str
    body: object = None
    profiles: tuple = (ADJUSTER,)
    shows: frozenset = frozenset()
    own_body: bool = False   # repeats what the same request brought
    may_fail: bool = False   # nothing stands behind this example


def facts(*kinds):
    return frozenset(kinds)


def audit_routes(world):
    insurer, person = world.net.institution("insurer-a"), {"person": {"value": PERSON}}
    claim = f"/v1/audit/claims/{world.settled}"
    return {
        "GET /v1/audit/records/*": Line(f"/v1/audit/records/{world.record}", profiles=(COMPLIANCE,)),
        "GET /v1/audit/denials": Line("/v1/audit/denials", profiles=(COMPLIANCE,)),
        "GET /v1/audit/overdue": Line("/v1/audit/overdue", profiles=(COMPLIANCE, ADJUSTER)),
        "GET /v1/audit/pseudonyms": Line("/v1/audit/pseudonyms", profiles=(COMPLIANCE,)),
        "GET /v1/audit/staff": Line("/v1/audit/staff", profiles=(COMPLIANCE,)),
        **{f"POST /v1/audit/{name}": Line(f"/v1/audit/{name}", {"employee": json.loads(world.net.profile(ADJUSTER).read_text())["member"]},
                                          profiles=(COMPLIANCE,)) for name in ("employee", "attested")},
        "GET /v1/audit/who-acted/*": Line(f"/v1/audit/who-acted/{world.settled}", profiles=(COMPLIANCE,)),
        "GET /v1/audit/members": Line("/v1/audit/members"),
        "GET /v1/audit/genesis": Line("/v1/audit/genesis"),
        "GET /v1/audit/checkpoint": Line("/v1/audit/checkpoint"),
        "GET /v1/audit/payouts": Line(f"/v1/audit/payouts?insurer={insurer}", profiles=(ADJUSTER, COMPLIANCE),
                                      shows=facts("amount")),
        "POST /v1/audit/person": Line("/v1/audit/person", person, (OFFICER,)),
        "POST /v1/audit/erasure": Line("/v1/audit/erasure", person, (OFFICER,), may_fail=True),
        "POST /v1/records/erase": Line("/v1/records/erase", person | {"check": True}, (OFFICER,), may_fail=True),
        "POST /v1/audit/after-revocation": Line("/v1/audit/after-revocation", person, (OFFICER,), may_fail=True),
        "POST /v1/audit/invoice": Line("/v1/audit/invoice", {"code": "", "number": "1"}, (OFFICER,), may_fail=True),
        "POST /v1/audit/claims/*/escrow": Line(f"{claim}/escrow", {}, (AUDITOR,), shows=facts("amount", "reason")),
        # Shown by tests/e2e/audit/audit.py: a list names its person; two persons request a bill, then it is recomputed.
        "GET /v1/audit/questions/*/*": None,
        "POST /v1/audit/evidence": None,  # with the statement of an answer of /v1/audit/person
        "POST /v1/audit/claims/*/order": None,
        "POST /v1/audit/claims/*/recompute": None,
        "POST /v1/audit/orders": None,
    }


def person_routes(world):
    """What persons agree to, and their letters."""
    person = {"person": {"value": PERSON}}
    scope = {"grantee": world.net.institution("insurer-a"), "purposes": ["HPAYMT"], "classes": ["bill"], "level_max": 3,
             "to": (NOW.date() + datetime.timedelta(days=300)).isoformat()}
    return {
        "POST /v1/discharges/check": Line("/v1/discharges/check", world.stay(78, PERSON), (REGISTRAR,), own_body=True),
        "GET /v1/stays": Line("/v1/stays", profiles=(REGISTRAR,)),
        "POST /v1/stays/query": Line("/v1/stays/query", person, (REGISTRAR,)),
        "GET /v1/stays/*": Line(f"/v1/stays/{world.settled}?amounts=0", profiles=(REGISTRAR,)),  # with amounts: counter.py
        "POST /v1/stays/*/payers": Line(f"/v1/stays/{world.settled}/payers", {}, (REGISTRAR,), facts("amount", "date")),
        "POST /v1/counter/cover": Line("/v1/counter/cover", person, (REGISTRAR,), own_body=True),  # the days of cover
        "POST /v1/counter/preview": Line("/v1/counter/preview", world.stay(79, PERSON), (REGISTRAR,), own_body=True),
        **{f"POST /v1/drafts{path}": None for path in ("", "/query", "/*/discard")},  # bill_gate.py
        **{route: None for route in ("POST /v1/invoices", "GET /v1/invoices", "POST /v1/invoices/find", "GET /v1/invoices/*", "POST /v1/invoices/*/accept",
                                     "POST /v1/invoices/*/return", "POST /v1/my/invoices", "GET /v1/my/invoices")},  # regions/invoices.py
        # They need protocol version 3: counter.py.
        **{f"POST /v1/{path}": None for path in ("counter/settle", "stays/*/leave", "stays/*/reverse")},
        "GET /v1/regions": Line("/v1/regions", profiles=(REGISTRAR,)),
        # They need a second network.
        **{route: None for route in ("POST /v1/stays/*/send", "POST /v1/stays/*/letters", "GET /v1/regions/accounts", "POST /v1/regions/accounts")},
        "POST /v1/phones": Line("/v1/phones", {**person, "key": "01" * 33, "form": "1"}, (REGISTRAR,)),
        "GET /v1/phones/*": Line(f"/v1/phones/{'01' * 33}", profiles=(REGISTRAR,)),
        "POST /v1/phones/query": Line("/v1/phones/query", person, (REGISTRAR,)),
        "POST /v1/phones/remove": Line("/v1/phones/remove", {**person, "form": "2"}, (REGISTRAR,)),
        "GET /v1/notices": Line("/v1/notices", profiles=(OFFICER,)),
        **{route: None for route in ("POST /v1/notices/query", "POST /v1/notices/deliver", "GET /v1/my/notices",
                                     "POST /v1/my/notices/confirm")},  # persons/notices.py
        # No member can call these: tests/e2e/interfaces/phones.py.
        **{f"GET /v1/my/{path}": None for path in ("status", "accesses", "consents", "claims", "reminders", "policies")},
        **{f"POST /v1/my/{path}": None
           for path in ("keys", "operations", "consents/*/revoke", "claims/*/letter", "claims/*/review", "claims/*/withdraw")},
        "POST /v1/my/policies/*/consent": None,
        "GET /v1/person-keys": Line("/v1/person-keys", profiles=(OFFICER,)),
        "POST /v1/person-keys/take-over": Line("/v1/person-keys/take-over", {"member": "0" * 64}, (OFFICER,), may_fail=True),
        "POST /v1/person-keys/*/remove": Line(f"/v1/person-keys/{'0' * 64}/remove", {}, (OFFICER,), may_fail=True),
        "POST /v1/authorizations": Line("/v1/authorizations", {**person, **scope}, (OFFICER,)),
        "POST /v1/agreed-lists": Line("/v1/agreed-lists", {"persons": [PERSON], **scope}, (OFFICER,)),
        "GET /v1/policies": Line("/v1/policies", may_fail=True),
        "GET /v1/tasks": Line("/v1/tasks", profiles=(ADJUSTER, REGISTRAR, OFFICER)),
        "GET /v1/tasks/*": None,  # each kind records its own facts
        "POST /v1/tasks/*/answer": None,
        "GET /v1/inbox": Line("/v1/inbox", profiles=(REGISTRAR,)),
        "GET /v1/journal": Line(f"/v1/journal?claim={world.settled}", shows=facts("amount")),
        "GET /v1/deaths": Line("/v1/deaths", profiles=(OFFICER,)),
        "POST /v1/deaths": Line("/v1/deaths", {}, (OFFICER,), may_fail=True),
        "GET /v1/senders": Line("/v1/senders"),
        "POST /v1/senders": Line("/v1/senders", {"name": "bank"}, (OFFICER,), may_fail=True),
        "POST /v1/senders/remove": Line("/v1/senders/remove", {"name": "bank"}, (OFFICER,), may_fail=True),
        "POST /v1/lists/check": Line("/v1/lists/check", {"file_base64": "", "purpose": "received"}, (OFFICER,), may_fail=True),
        "POST /v1/policies/import": Line("/v1/policies/import", {"file_base64": "", "product": world.product, "to": "2027-12-31"}, may_fail=True),
        "POST /v1/policies/confirm": Line("/v1/policies/confirm", {}, may_fail=True),
        "POST /v1/policies/past": Line("/v1/policies/past", {}, may_fail=True),
        "POST /v1/policies/numbers": Line("/v1/policies/numbers", {}, may_fail=True),
        "POST /v1/policies/past/check": Line("/v1/policies/past/check", {}, (OFFICER,), may_fail=True),
        "POST /v1/policies/past/send": Line("/v1/policies/past/send", {}, may_fail=True),
        # They need protocol version 3: tests/e2e/insurance/policy_life.py.
        **{f"POST /v1/policies/{path}": None for path in ("received", "end", "balances", "changes/check", "changes/send", "*/payee")},
        "POST /v1/policies/change-class": None,  # needs protocol version 4: tests/e2e/insurance/class_change.py
        "GET /v1/letters": Line("/v1/letters"),
        "POST /v1/letters/query": Line("/v1/letters/query", person, (ADJUSTER, REGISTRAR)),
        "POST /v1/claims/*/letter": Line(f"/v1/claims/{world.settled}/letter", {"form": "2026-0117"},
                                             (ADJUSTER, REGISTRAR, OFFICER), facts("amount")),
        "GET /v1/mailings": Line("/v1/mailings"),
        "POST /v1/mailings": Line("/v1/mailings", {"letters": [{"claim": world.settled, "decision": 2}]},
                                  (ADJUSTER, "insurer-a-registrar"), facts("amount")),
        "POST /v1/claims/*/options": Line(f"/v1/claims/{world.settled}/options", {}, shows=facts("amount", "item")),
        "GET /v1/proposals": Line("/v1/proposals"),
        "POST /v1/proposals/*": None,  # as POST /v1/claims/*/proposal; called by desk_requests.py
        "POST /v1/payments/send": Line("/v1/payments/send", {}),
        "POST /v1/node/resume": Line("/v1/node/resume", {}),
        "POST /v1/payments/resume": Line("/v1/payments/resume", {}),
        "GET /v1/rejected-stays": Line("/v1/rejected-stays", profiles=(REGISTRAR,)),
        "POST /v1/rejected-stays/*/close": None,
        "POST /v1/payments/outcome": None,  # needs a held order: recorded_money.py
        "GET /v1/cases": Line("/v1/cases"),
        "GET /v1/risk/flags": Line("/v1/risk/flags"),
        "GET /v1/risk/rules": Line("/v1/risk/rules"),
        "GET /v1/risk/report": Line("/v1/risk/report", None, (COMPLIANCE,)),
        # risk/flags.py checks their entries.
        "POST /v1/risk/rules": None,
        "GET /v1/risk/flags/*": None,
        "POST /v1/risk/flags/*/close": None,
        "GET /v1/overpayments": None,  # needs a corrected bill: the story v4_corrections.ts
        "POST /v1/policies/*/recompute": Line(f"/v1/policies/{world.policy}/recompute", {}, may_fail=True),
        "POST /v1/claims/*/close-case": Line(f"/v1/claims/{world.settled}/close-case", {"reason": REASON}, may_fail=True),
        # They need a corrected bill: replaced_decisions.py checks their entries.
        "GET /v1/claims/*/versions": None,
        "POST /v1/claims/*/money-back": None,
        "POST /v1/claims/*/cancel-money-back": None,
        "POST /v1/claims/*/lower-payment": None,
        "GET /v1/manual-reviews": Line("/v1/manual-reviews"),
        "POST /v1/manual-reviews": Line("/v1/manual-reviews", {"policies": [world.policy], "end": True}),
        "POST /v1/claims/*/to-person": Line(f"/v1/claims/{world.settled}/to-person", {}, may_fail=True),
    }


def administration_routes(world):
    security = ("insurer-a-security",)
    member = json.loads(world.net.profile(ADJUSTER).read_text())["member"]
    return {
        "GET /v1/products": Line("/v1/products"),
        "GET /v1/products/*": Line(f"/v1/products/{world.product}"),
        "GET /v1/products/*/enrolment": Line(f"/v1/products/{world.product}/enrolment"),
        "GET /v1/products/*/statistics": Line(f"/v1/products/{world.product}/statistics", may_fail=True),
        "POST /v1/products/registration": Line("/v1/products/registration", {"content_base64": "e30="}, may_fail=True),
        "POST /v1/products/*/approve": Line(f"/v1/products/{world.product}/approve", {"version": 1}, may_fail=True),
        "POST /v1/products/check": Line("/v1/products/check", {"file_base64": "e30="}),
        "POST /v1/products/simulate": Line("/v1/products/simulate", {"products": [], "bills": []}, may_fail=True),
        "POST /v1/policies/query": Line("/v1/policies/query", {"person": {"value": PERSON}}),
        "GET /v1/findings": Line("/v1/findings", profiles=security),
        "GET /v1/tokens": Line("/v1/tokens", profiles=security),
        "POST /v1/tokens": Line("/v1/tokens", {}, security, may_fail=True),
        "POST /v1/tokens/*/end": Line(f"/v1/tokens/{'0' * 32}/end", {}, security, may_fail=True),
        "GET /v1/backups/run": Line("/v1/backups/run", profiles=security),
        "POST /v1/backups/run": Line("/v1/backups/run", {}, security, may_fail=True),
        "GET /v1/backups": Line("/v1/backups", profiles=security),
        "GET /v1/governance/*": Line(f"/v1/governance/{'0' * 64}", may_fail=True),
        "POST /v1/governance/check": Line("/v1/governance/check", {"content": "01" + "00" * 46}, security),
        "GET /v1/members/*/suspension": Line(f"/v1/members/{member}/suspension", profiles=security),
        "POST /v1/members/*/name": Line(f"/v1/members/{member}/name", {"name": "desk 1"}, security),
    }


def routes(world):
    """For each route of the API: may its answer hold facts of a person?"""
    settled, review, record, policy = world.settled, world.review, world.record, world.policy
    cover = {"from": NOW.date().isoformat(), "to": (NOW.date() + datetime.timedelta(days=300)).isoformat()}
    enrol = {"product": world.product, "version": 1, "purposes": ["HPAYMT"], "classes": ["bill"], "level_max": 3,
             "attest": False, "lines": [{"person": {"value": "999999197001010013"}, "class": "adult",
                                         "premium_source": "cash", **cover}]}
    document = {"person": {"value": PERSON}, "content_base64": base64.b64encode(f"{ITEM} {REASON}".encode()).decode()}
    consent = {"person": {"value": PERSON}, "grantee": world.net.institution("hospital-b"), "purposes": ["TREAT"],
               "classes": ["document"], "form": "2026-0117"}
    insurer = world.net.institution("insurer-a")
    key = json.loads(world.net.genesis.read_text())["institutions"][0]["members"][0]["signing_key"]
    overseen = (ADJUSTER, COMPLIANCE)
    return {
        "GET /v1/routes": Line("/v1/routes"),
        "GET /v1/status": Line("/v1/status"),
        "GET /v1/me": Line("/v1/me"),
        "GET /v1/feed": Line("/v1/feed?after=0"),
        "GET /v1/dashboard": Line("/v1/dashboard"),
        "GET /v1/overview": Line("/v1/overview"),
        "GET /v1/headers/*": Line("/v1/headers/1"),
        "GET /v1/checkpoint": Line("/v1/checkpoint"),
        "GET /v1/contradictions": Line("/v1/contradictions"),
        "GET /v1/governance": Line("/v1/governance"),
        "GET /v1/members": Line("/v1/members", profiles=(COMPLIANCE,)),
        "GET /v1/network/card": Line("/v1/network/card", may_fail=True),
        "POST /v1/products": Line("/v1/products", {"cover_basis": "discharge", "payer_rank": 10, "premium_sources": ["cash"],
                                                       "per_claim_authorization": False, **cover}),
        "GET /v1/catalog/*": Line(f"/v1/catalog/{'1' * 64}", may_fail=True),
        "POST /v1/code-maps/lookup": Line("/v1/code-maps/lookup", {}),
        "POST /v1/code-maps/preview": Line("/v1/code-maps/preview", {"file_base64": "", "name": "x"}, may_fail=True),
        "POST /v1/catalog/check": Line("/v1/catalog/check", {"file_base64": ""}, may_fail=True),
        "POST /v1/catalog/regions": Line("/v1/catalog/regions", {"file_base64": ""}, may_fail=True),
        "POST /v1/catalog": Line("/v1/catalog", {"content_base64": ""}, may_fail=True),
        "POST /v1/policies": Line("/v1/policies", enrol),
        "GET /v1/policies/*": Line(f"/v1/policies/{policy}", profiles=overseen, shows=facts("amount")),
        "POST /v1/consents": Line("/v1/consents", consent, (OFFICER,)),
        "POST /v1/consents/query": Line("/v1/consents/query", {"person": {"value": PERSON}}, (OFFICER,)),
        "POST /v1/consents/*/revoke": Line(f"/v1/consents/{world.to_revoke}/revoke", {"form": "2026-0118"}, (OFFICER,)),
        "POST /v1/consents/revoke": Line("/v1/consents/revoke", {"person": {"value": PERSON}, "grantee": consent["grantee"], "purpose": "HRESCH",
                                                                 "form": "2026-0118"}, (OFFICER,), may_fail=True),
        "GET /v1/consents/*/form": Line(f"/v1/consents/{world.consent}/form", profiles=(OFFICER,)),
        "POST /v1/person-keys": Line("/v1/person-keys", {"person": {"value": PERSON}, "audience": "care", "key": key},
                                     (OFFICER,), may_fail=True),
        "POST /v1/operations": Line("/v1/operations", {}, may_fail=True),
        "POST /v1/records": Line("/v1/records", document, (DOCTOR,)),
        "POST /v1/records/find": Line("/v1/records/find", {"person": {"value": PERSON}}, (DOCTOR,)),
        "GET /v1/audit/emergencies": Line("/v1/audit/emergencies", profiles=("bureau-compliance",), may_fail=True),
        "GET /v1/records": Line("/v1/records"),
        "POST /v1/records/*/read": Line(f"/v1/records/{record}/read", {"purpose": "HPAYMT"},
                                        shows=facts("diagnosis", "item", "amount")),
        "POST /v1/records/*/request": Line(f"/v1/records/{world.document}/request", {"purpose": "TREAT"}, (OTHER_DOCTOR,),
                                           shows=facts("item", "reason")),
        "POST /v1/discharges": Line("/v1/discharges", world.stay(77, PERSON, mismatch=AMOUNT), (REGISTRAR,), own_body=True),
        "GET /v1/claims": Line("/v1/claims"),
        "POST /v1/claims/details": Line("/v1/claims/details", {"claims": [settled]}, overseen, shows=facts("amount")),
        "GET /v1/claims/*": Line(f"/v1/claims/{settled}"),
        "POST /v1/claims/search": Line("/v1/claims/search", {"person": {"value": PERSON}}),
        "GET /v1/ids": Line(f"/v1/ids?kinds=claim&digits={settled[:8]}"),
        "POST /v1/fhir/ClaimResponse/_search": None,  # fhir_out.py checks its entry: its sums are in yuan
        "POST /v1/fhir/ExplanationOfBenefit/_search": Line("/v1/fhir/ExplanationOfBenefit/_search", {"claim": settled}, overseen,
                                                           shows=facts("diagnosis", "item")),
        "POST /v1/fhir/AuditEvent/_search": Line("/v1/fhir/AuditEvent/_search", {"record": record}, (COMPLIANCE,)),
        "GET /v1/claims/*/timeline": Line(f"/v1/claims/{settled}/timeline"),
        "GET /v1/claims/*/explanation": Line(f"/v1/claims/{settled}/explanation", profiles=overseen,
                                             shows=facts("amount", "reason")),
        "POST /v1/claims/*/proposal": Line(f"/v1/claims/{review}/proposal", {"verdict": "accept", "reason": REASON},
                                           shows=facts("amount", "reason")),
        "POST /v1/claims/*/recompute": Line(f"/v1/claims/{settled}/recompute", {}, overseen, shows=facts("amount", "reason")),
        "POST /v1/claims/*/supplement": Line(f"/v1/claims/{review}/supplement", {"content_base64": ""}, (REGISTRAR,),
                                             may_fail=True),
        "POST /v1/claims/*/review": Line(f"/v1/claims/{settled}/review", {"form": "2026-0119"}, (OFFICER,)),
        "GET /v1/payments": Line("/v1/payments", profiles=overseen, shows=facts("amount")),
        "GET /v1/chain/blocks": Line("/v1/chain/blocks", profiles=(COMPLIANCE,)),
        "GET /v1/chain/block": Line("/v1/chain/block", profiles=(COMPLIANCE,)),
        "GET /v1/chain/search": Line(f"/v1/chain/search?text={settled}", profiles=(COMPLIANCE,)),
        "GET /v1/chain/operation": None,  # the words of evidence; shown by tests/e2e/audit/evidence_signers.py
        "GET /v1/audit/log": Line(f"/v1/audit/log?kind=reads_by_institution&id={insurer}", profiles=(COMPLIANCE,)),
        "GET /v1/audit/evidence": Line(f"/v1/audit/evidence?kind=reads_by_institution&id={insurer}", profiles=(COMPLIANCE,)),
        # Called by decide() and withdraw(), which need a signature and a claim of their own.
        "POST /v1/claims/*/decision": None,
        "POST /v1/claims/*/withdraw": None,
        "GET /v1/audit/reports": Line("/v1/audit/reports", profiles=(COMPLIANCE,)),
        # They need protocol version 3: access_logs.py.
        **{f"POST /v1/accesses/{end}": None
           for end in ("patients", "staff", "*", "*/AuditEvent", "*/report", "*/check", "*/lines", "*/original", "*/end", "*/issuers")},
        "GET /v1/accesses/*/metadata": None,
        "POST /v1/visits": None,
        "POST /v1/risk/run": Line("/v1/risk/run", {}, (COMPLIANCE,), may_fail=True),
        "GET /v1/lab/questions": Line("/v1/lab/questions"),
        # They need protocol version 4: laboratory.py.
        "POST /v1/lab/questions": None,
        "GET /v1/lab/questions/*": None,
        "POST /v1/lab/questions/*/approval": None,
        "GET /v1/accounts": Line("/v1/accounts"),
        "GET /v1/audit/counter": Line("/v1/audit/counter", profiles=("bureau-compliance",)),
        # They need protocol version 3: accounts.py.
        "GET /v1/accounts/*/*": None,
        "POST /v1/accounts/*/*/confirm": None,
        # They need a month that is over: month_end.py.
        **{route: None for route in ("GET /v1/finance/report", "GET /v1/finance/register", "POST /v1/finance/reconcile")},
        **administration_routes(world),
        **audit_routes(world),
        **person_routes(world),
    }


def check_line(world, name, line, says_recorded):
    for profile in line.profiles:
        method = name.split()[0]
        (status, answer), entry, _ = world.recorded(profile, lambda: world.send(profile, method, line.target, line.body))
        what = f"{name} as {profile}"
        network.check(status == 200 or line.may_fail, f"{what}: {status} {answer}")
        shown = facts_in(answer)
        if line.shows:
            network.check(line.shows <= shown, f"{what} shows only {shown} of {set(line.shows)}")
            network.check(entry, f"{what} shows {shown} and the chain has no entry with the member who asked")
            network.check(says_recorded, f"{what} records an access, and GET /v1/routes does not say so")
        elif not line.own_body:
            network.check(not shown, f"{what} shows {shown} without a record")


def every_route(world):
    listed = {f"{route['method']} {route['path']}": route["records_access"]
              for route in world.ask(ADJUSTER, "GET", "/v1/routes")["routes"]}
    known = routes(world)
    network.check(set(listed) == set(known), f"say in routes() what these may show: {set(listed) ^ set(known)}")
    for name, line in known.items():
        if line:
            check_line(world, name, line, listed[name])
    listing = world.ask(ADJUSTER, "GET", "/v1/payments?amounts=0")
    network.check(listing["payments"] and not facts_in(listing), f"a work list shows facts: {listing}")
    print(f"{len(known)} routes: facts only with an entry that names who asked", flush=True)


def decide(world, claim):
    """An adjuster accepts. The facts that the command shows come from the node, with an entry for this look too."""
    proposal = world.ask(ADJUSTER, "POST", f"/v1/claims/{claim}/proposal", {"verdict": "accept", "reason": REASON})
    file = world.net.root / "proposal.json"
    file.write_text(json.dumps({name: proposal[name] for name in ("content", "content_hash")}))
    decided = world.net.cli(ADJUSTER, "claim", "review", claim, "--proposal", file)
    network.check(decided["outcome"] == "decided" and facts_in(decided), f"the decision: {decided}")
    world.wait(claim, "closed")


# Refusals, purposes, programs -----------------------------------------------------------------------------------------


def refusals(world):
    """Attempts without a right are denials on the chain, and show nothing."""
    read = f"/v1/records/{world.record}/read"
    for profile, method, target, body in (
            (ADJUSTER, "POST", read, {"purpose": "TREAT"}), (SYSTEM, "POST", read, {"purpose": "HPAYMT"}),
            (OTHER_DOCTOR, "POST", read, {"purpose": "TREAT"}),
            (SYSTEM, "GET", f"/v1/claims/{world.settled}/explanation", None),
            (SYSTEM, "GET", f"/v1/policies/{world.policy}", None)):
        (status, answer), _, denial = world.recorded(profile, lambda: world.send(profile, method, target, body))
        what = f"{target} as {profile}"
        network.check(status == 200 and answer["outcome"] == "denied" and answer["code"] != "ok", f"{what}: {status} {answer}")
        network.check(denial and not facts_in(answer), f"{what}: no denial on the chain, or facts: {answer}")
    world.net.cli(ADJUSTER, "record", "read", world.record, "--purpose", "TREAT", fine=(3,))


def purposes(world):
    for route in ("read", "request"):
        for body in ({}, {"purpose": 5}, {"purpose": ["HPAYMT"]}, {"purpose": "hpaymt"}, {"purpose": "PAY"},
                     {"Purpose": "HPAYMT"}, {"purpose": "HPAYMT", "reason": "x"}):
            status, answer = world.send(ADJUSTER, "POST", f"/v1/records/{world.record}/{route}", body)
            known = "unknown member" if len(body) == 2 or "Purpose" in body else "'purpose' must be"
            network.check(status == 400 and known in answer["message"], f"{route} {body}: {status} {answer}")


def command_line(world):
    """A pipe gets the stored bytes; `claim bill` is for people."""
    def run(*arguments):
        done = subprocess.run([world.net.programs.cli, "--profile", world.net.profile(ADJUSTER), *arguments],
                              capture_output=True, timeout=180)
        network.check(done.returncode == 0, f"{arguments}: {done.stderr}")
        return done.stdout

    stored = base64.b64decode(world.net.cli(ADJUSTER, "record", "read", world.record, "--purpose", "HPAYMT")["content_base64"])
    network.check(run("record", "read", world.record, "--purpose", "HPAYMT") == stored, "a pipe gets other bytes")
    file = world.net.root / "bill.bin"
    run("claim", "bill", world.settled, "--output", file)
    network.check(file.read_bytes() == stored, "--output has other bytes")
    for language in ("en", "zh"):
        shown = run("claim", "bill", world.settled, "--language", language).decode()
        for text in (DIAGNOSIS, ITEM, f"{AMOUNT:,.2f}", DAY.isoformat()):
            network.check(text in shown, f"the bill does not show {text}:\n{shown}")
    payments = world.net.cli(ADJUSTER, "payment", "list")["payments"]
    network.check(payments[0]["amount_fen"] == FEN, f"programs get the amounts: {payments}")
    network.check(f"{AMOUNT:,.2f}" not in run("payment", "list").decode(), "the work list shows an amount")
    bill = world.net.cli(ADJUSTER, "claim", "bill", world.settled)["bill"]
    network.check(bill["items"][0]["amount_fen"] == FEN, f"the bill as JSON: {bill}")


def person_instead_of_program(world):
    """The consent allows no programs: an adjuster asks for the bill in his own name."""
    world.insure(SLOW, automatic=False)
    claim = world.report(3, SLOW)["claims"][0]["claim"]
    network.wait_for("the program was denied", 60, lambda: any(
        "denied" in entry["event"] for entry in world.net.cli(ADJUSTER, "claim", "timeline", claim)["entries"]))
    network.check(world.state(claim) == "filed", "a program has the bill")
    answer = world.net.cli(ADJUSTER, "record", "request", claim, "--purpose", "HPAYMT")
    network.check(answer["outcome"] == "granted" and "content_base64" in answer, f"the adjuster's request: {answer}")

    def explained():
        return "to-person" in world.net.cli(ADJUSTER, "claim", "explain", claim).get("waits_for", "")

    network.wait_for("the program leaves the claim to the staff", 60, explained)
    network.check(world.state(claim) == "opened", "a program decided without the person's consent")
    world.net.cli(ADJUSTER, "claim", "to-person", claim)
    network.check(world.state(claim) == "in_review", "the staff has the claim")


def one_entry_for_a_decision(world):
    """A paper comes while the reporting hospital is away: the claim goes to a person, and the program read the bill once."""
    world.insure(WAITING, world.strict)
    report = world.report(4, WAITING, kind=None, diagnosis=None)  # the item's class is missing
    claim = report["claims"][0]["claim"]
    world.wait(claim, "waiting_paper")
    reads = f"/v1/audit/log?kind=reads_of_record&id={report['record']}"
    steps = [(entry["operation"], entry["height"]) for entry in world.net.cli(ADJUSTER, "claim", "timeline", claim)["entries"]]
    received, decided = dict(steps)["records.receive"], dict(steps)["claims.decide"]
    further = [entry for entry in world.ask(COMPLIANCE, "GET", reads)["entries"]
               if received < entry["height"] < decided and not world.names("insurer-a", entry, ADJUSTER)]
    network.check(("records.read", received) in steps and not further, f"the program's only access comes with the receipt: {steps}")
    world.net.kill("hospital-a")
    paper = world.net.root / "class.txt"
    paper.write_text("the item is of class A")
    before = world.ask(COMPLIANCE, "GET", reads)["count"]
    world.net.cli(OFFICER, "claim", "supplement", claim, "--paper", paper)

    def decisions():
        entries = world.net.cli(ADJUSTER, "claim", "timeline", claim)["entries"]
        return [entry["height"] for entry in entries if entry["operation"] == "claims.decide"]

    network.wait_for("the claim is decided", 120, lambda: len(decisions()) == 2, every=1)
    entries = [entry for entry in world.ask(COMPLIANCE, "GET", reads)["entries"][before:] if entry["height"] < decisions()[1]]
    own = [entry for entry in entries if world.names("insurer-a", entry, ADJUSTER)]
    network.check(len(entries) - len(own) == 1, f"one access for the decision was expected: {entries}")
    network.check(world.state(claim) == "in_review", "a person decides")
    world.net.start("hospital-a")


def further_consent(net):
    """An older consent to less does not stand in the way of one that covers the record."""
    person = "999999199005050058"
    file = net.root / "image.txt"
    file.write_text("an image\n", encoding="utf-8")
    image = net.cli(DOCTOR, "record", "put", file, "--person", person, "--class", "image")["record"]
    for record_class in ("document", "image"):
        net.cli(OFFICER, "consent", "give", "--form", f"{record_class}-1", "--person", person,
                "--grantee", net.institution("hospital-b"), "--purpose", "TREAT", "--class", record_class)
    asked = net.cli("hospital-b-doctor", "record", "request", image, "--purpose", "TREAT")
    network.check(asked["outcome"] == "granted", f"the second consent is for images: {asked}")


def make_world(net):
    world = World(net)
    world.policy = world.insure(PERSON)
    world.to_revoke = net.cli(OFFICER, "consent", "give", "--person", SECOND, "--grantee", net.institution("hospital-b"),
                              "--purpose", "TREAT", "--class", "administrative", "--form", "5")["consent"]
    file = net.root / "document.txt"
    file.write_text(f"{ITEM}\n{REASON}\n", encoding="utf-8")
    world.document = net.cli(DOCTOR, "record", "put", file, "--person", SECOND)["record"]
    net.cli(OFFICER, "consent", "give", "--form", "2026-0117", "--person", SECOND,
            "--grantee", net.institution("hospital-b"), "--purpose", "TREAT", "--class", "document")
    first = world.report(1, PERSON)
    world.settled, world.record = first["claims"][0]["claim"], first["record"]
    world.wait(world.settled, "in_review")
    decide(world, world.settled)
    world.review = world.report(2, PERSON)["claims"][0]["claim"]
    world.wait(world.review, "in_review")
    return world


def test(make, _):
    net = make()
    net.start()
    world = make_world(net)
    further_consent(net)
    purposes(world)
    refusals(world)
    command_line(world)
    every_route(world)
    person_instead_of_program(world)
    one_entry_for_a_decision(world)


if __name__ == "__main__":
    network.main(test)
