"""The orders of portal.py. An order names its next step, and each step may run twice. So the portal may be killed at any moment."""

import datetime
import http.client
import json
import os
import pathlib
import re
import secrets
import sqlite3
import sys
from typing import Any, NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "clients"))
from baolian_client import Client  # noqa: E402

Row = dict[str, Any]
SCOPE = {"purposes": ["HPAYMT"], "classes": ["bill", "clinical_summary", "document"]}
ZONE = datetime.timezone(datetime.timedelta(hours=8))
TABLES = """
CREATE TABLE IF NOT EXISTS logins (number INTEGER PRIMARY KEY, cookie TEXT UNIQUE, token TEXT, person TEXT, time REAL, state TEXT);
CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, step TEXT, request TEXT, payment TEXT, buyer TEXT, source TEXT, person TEXT,
    relation TEXT, giver TEXT, insurer TEXT, product TEXT, version INTEGER, premium_class INTEGER, fen INTEGER, first TEXT, last TEXT,
    consent_to TEXT, code TEXT, policy TEXT, has_consent INTEGER, reason TEXT);
CREATE TABLE IF NOT EXISTS payments (id TEXT PRIMARY KEY, payer TEXT, fen INTEGER, returned INTEGER DEFAULT 0);
CREATE TABLE IF NOT EXISTS books.family (holder TEXT, person TEXT, relation TEXT, is_guardian INTEGER, PRIMARY KEY (holder, person));
CREATE TABLE IF NOT EXISTS books.agreed_orders (id TEXT PRIMARY KEY);
"""


class Refused(Exception):
    """The request was not carried out, and never will be."""


class NoAnswer(Exception):
    """The request, or an earlier one with its id, may have been carried out."""


class Expired(NoAnswer):
    """The request was not carried out, and needs a new id."""


def ask(node: Client, target: str, body: Row | None = None) -> Row:
    try:
        status, answer = node.ask("POST", target, json.dumps(body).encode()) if body else node.ask("GET", target)
    except (OSError, ValueError, http.client.HTTPException) as error:
        raise NoAnswer(f"{target}: {error}") from error
    if status == 200:
        return answer
    # 401 and 403 say nothing about an earlier attempt.
    if status in (400, 409) and answer["code"] != "request_conflict":
        raise Refused(answer["message"])
    has_expired = answer["code"] == "timed_out" and "the transaction expired" in answer["message"]
    raise (Expired if has_expired else NoAnswer)(f"{target}: {answer['code']}: {answer['message']}")


def age(person: str, day: str) -> int:
    return (int(day.replace("-", "")) - int(person[6:14])) // 10000


class Offer(NamedTuple):
    person: str
    relation: str  # to the buyer; empty for the buyer
    giver: str  # of the consent: the person or the guardian
    insurer: str
    product: str
    version: int
    premium_class: int
    fen: int
    first: str
    last: str
    consent_to: str

    @property
    def name(self) -> str:
        """Changes with anything that the buyer has read."""
        return " ".join(map(str, self))

    @property
    def account(self) -> str:
        return "lineal_account" if self.relation else "own_account"


class Orders:
    def __init__(self, settings: Row) -> None:
        self.settings = settings
        self.bureau, self.insurer = Client(settings["bureau"]), Client(settings["insurer"])

    def open(self) -> None:
        os.umask(0o077)
        self.database = sqlite3.connect(self.settings["orders"], isolation_level=None, check_same_thread=False, timeout=30)
        self.database.row_factory = sqlite3.Row
        self.sql("ATTACH ? AS books", self.settings["books"])
        self.database.executescript(TABLES)

    def sql(self, query: str, *values: object) -> list[Row]:
        return [dict(row) for row in self.database.execute(query, values)]

    def save(self, order: Row) -> None:
        self.sql(f"REPLACE INTO orders ({', '.join(order)}) VALUES ({', '.join('?' * len(order))})", *order.values())

    def product(self) -> Row:
        return ask(self.insurer, f"/v1/products/{self.settings['product']}")

    def policy(self, order: Row) -> Row:
        return ask(self.insurer, f"/v1/policies/{order['policy']}")

    def offers(self, buyer: str, product: Row) -> list[Offer]:
        today = datetime.datetime.now(ZONE).date().isoformat()
        myself: Row = {"person": buyer, "relation": "", "is_guardian": False}
        out = []
        for one in [myself, *self.sql("SELECT * FROM family WHERE holder = ?", buyer)]:
            person = one["person"]
            is_child = age(person, today) < 18
            if is_child and not one["is_guardian"]:  # payouts go to the guardian
                continue
            for begin, last in self.settings["covers"]:
                first = max(begin, today)
                fitting = [kind for kind in product["terms"]["classes"] if kind["age_from"] <= age(person, first) <= kind["age_to"]]
                # Of several classes for one age, the portal cannot know the right one.
                if first <= last and len(fitting) == 1 and fitting[0]["premium_fen"] is not None:
                    consent_to = datetime.date.fromisoformat(last) + datetime.timedelta(days=730)
                    out.append(Offer(person, one["relation"], buyer if is_child else person, product["published"]["publisher"],
                                     self.settings["product"], product["version"], fitting[0]["id"], fitting[0]["premium_fen"],
                                     first, last, consent_to.isoformat()))
        return out

    # What a resident asks for

    def place(self, request: str, buyer: str, name: str, from_account: bool) -> None:
        if self.sql("SELECT 1 FROM orders WHERE id = ?", request):  # a second click
            return
        offer = next((one for one in self.offers(buyer, self.product()) if one.name == name), None)
        if not offer or not re.fullmatch("[0-9a-f]{32}", request):
            raise Refused("this offer is not open to you, or has changed")
        # The browser can choose the order's id, so that id serves neither node nor payment.
        own = secrets.token_hex(16)
        self.save({**offer._asdict(), "id": request, "request": own, "payment": own, "buyer": buyer,
                   "source": offer.account if from_account else "cash", "step": "get_code" if offer.giver == buyer else "collect"})

    def consent(self, order_id: str, person: str) -> None:
        for order in self.sql("SELECT * FROM orders WHERE id = ? AND giver = ? AND step = 'done' AND NOT has_consent", order_id, person):
            self.save(order | {"step": "get_code", "reason": None})

    def pay_directly(self, order_id: str, buyer: str) -> None:
        for order in self.sql("SELECT * FROM orders WHERE id = ? AND buyer = ? AND step = 'done'", order_id, buyer):
            policy, request = self.policy(order), secrets.token_hex(16)
            if policy["state"] == "pending" and "pay_by" in policy:
                self.save(order | {"step": "collect", "source": "cash", "request": request, "payment": request, "reason": None})

    def resume(self) -> None:
        for order in self.sql("SELECT * FROM orders WHERE step NOT IN ('done', 'refused')"):
            try:
                while order["step"] not in ("done", "refused"):
                    order |= self.run_step(order)
                    self.save(order)
            except Expired:
                self.save(order | {"request": secrets.token_hex(16)})
            except (NoAnswer, sqlite3.OperationalError) as why:
                print(f"order {order['id']} waits: {why}", file=sys.stderr)

    def run_step(self, order: Row) -> Row:
        try:
            return getattr(self, order["step"])(order)
        except Refused as why:
            # A policy stays paid when its consent fails.
            is_paid = order["policy"] and order["step"] != "report_payment"
            return {"step": "done" if is_paid else "give_back", "reason": str(why), "code": None}

    # The steps. Each returns what changes in the order.

    def get_code(self, order: Row) -> Row:
        answer = ask(self.bureau, "/v1/authorizations", {**SCOPE, **self.insured(order), "grantee": order["insurer"], "to": order["consent_to"]})
        return {"step": "confirm" if order["policy"] else "collect", "code": answer["code"]}

    def collect(self, order: Row) -> Row:
        self.set_agreement(order, order["source"] != "cash")
        if order["source"] == "cash":
            self.take_money(order)
        return {"step": "report_payment" if order["policy"] else "enrol"}

    def enrol(self, order: Row) -> Row:
        line = {**self.insured(order), "from": order["first"], "to": order["last"], "class": str(order["premium_class"]),
                "premium_source": order["source"]}
        if order["code"]:
            line["code"] = order["code"]
        if order["source"] == "lineal_account":
            line["payer"] = order["buyer"]
        answer = ask(self.insurer, "/v1/policies", {**SCOPE, "request_id": order["request"], "product": order["product"],
                                                    "version": order["version"], "consent_to": order["consent_to"], "lines": [line]})
        code = None if answer["attested"] else order["code"]
        return {"step": "confirm" if code else "done", "policy": answer["policies"][0], "has_consent": answer["attested"], "code": code}

    def confirm(self, order: Row) -> Row:
        codes = [{"person": {"value": order["person"]}, "code": order["code"]}]
        line = ask(self.insurer, "/v1/policies/confirm", {"policies": [order["policy"]], "codes": codes})["lines"][0]
        if line["state"] in ("not_answered", "not_written"):
            raise NoAnswer(line["state"])
        return {"step": "done", "has_consent": line["state"] == "confirmed", "reason": line.get("reason"), "code": None}

    def report_payment(self, order: Row) -> Row:
        lines = [{"policy": order["policy"], "paid_fen": order["fen"]}]
        answer = ask(self.insurer, "/v1/policies/received", {"request_id": order["request"], "lines": lines})
        if answer.get("status") != "applied":
            raise Refused(answer["refused"][0]["reason"] if answer["refused"] else "the premium was already paid")
        return {"step": "done"}

    def give_back(self, order: Row) -> Row:
        self.set_agreement(order, False)
        self.return_money(order)
        return {"step": "done" if order["policy"] else "refused"}

    @staticmethod
    def insured(order: Row) -> Row:
        return {"person": {"value": order["person"]}, **({"guardian": order["giver"]} if order["giver"] != order["person"] else {})}

    # Money

    def set_agreement(self, order: Row, is_agreed: bool) -> None:
        """Adds the premium to what ports/premium.py may debit, or takes it off again. The holder's other agreements stay."""
        with self.database:
            self.sql("BEGIN IMMEDIATE")
            change = "INSERT OR IGNORE INTO agreed_orders VALUES (?)" if is_agreed else "DELETE FROM agreed_orders WHERE id = ?"
            if self.database.execute(change, (order["id"],)).rowcount:
                self.sql("INSERT INTO relatives VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET agreed_fen = agreed_fen + excluded.agreed_fen",
                         order["buyer"], order["person"], order["relation"], order["product"], int(order["first"][:4]),
                         order["fen"] if is_agreed else -order["fen"])

    def take_money(self, order: Row) -> None:
        """Must take the money once for one id."""
        self.sql("INSERT OR IGNORE INTO payments (id, payer, fen) VALUES (?, ?, ?)", order["payment"], order["buyer"], order["fen"])

    def return_money(self, order: Row) -> None:
        """Must return the money once, and do nothing for an unknown id."""
        self.sql("UPDATE payments SET returned = 1 WHERE id = ?", order["payment"])
