#!/usr/bin/env python3
"""A payment_program for a bank or treasury system with an HTTP interface: pay.py URL ACCOUNTS.csv

ACCOUNTS.csv has lines of payee and account, in UTF-8. Adapt find() and transfer() to your bank.

The decision is the order's number at the bank, and only the bank knows whether it has the order. So this program keeps
nothing and may be killed at any moment. The bank must refuse a number that it has: the order of a killed run can still
be on its way. After the bank has rejected an order for good, the next one has the number DECISION-2, and so on.
"""

import csv
import json
import sys
import urllib.error
import urllib.request
from typing import Any

Json = dict[str, Any]
TIMEOUT_S = 20


def find(bank: str, number: str) -> Json | None:
    try:
        with urllib.request.urlopen(f"{bank}/transfers/{number}", timeout=TIMEOUT_S) as answer:
            return dict(json.load(answer))
    except urllib.error.HTTPError as error:
        if error.code == 404:
            return None
        raise  # the outcome is unknown: the node asks again


def transfer(bank: str, number: str, order: Json, account: str) -> Json:
    body = {"number": number, "account": account, "amount_fen": order["amount_fen"],
            "currency": order["currency"], "test": order["test"]}
    request = urllib.request.Request(f"{bank}/transfers", json.dumps(body).encode(), {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=TIMEOUT_S) as answer:
        return dict(json.load(answer))


def pay(bank: str, accounts: str, order: Json) -> Json:
    number, attempt = order["decision"], 1
    while (known := find(bank, number)) is not None and known["state"] == "rejected":
        attempt += 1
        number = f"{order['decision']}-{attempt}"
    if known is None:
        with open(accounts, encoding="utf-8-sig", newline="") as file:
            account = next((row[1] for row in csv.reader(file) if row[:1] == [order["payee"]]), None)
        if account is None:
            return {"outcome": "refused", "reason": "the payee has no account on file"}
        known = transfer(bank, number, order, account)
    if known["state"] == "booked":
        return {"outcome": "paid", "reference": known["reference"]}
    if known["state"] == "rejected":
        return {"outcome": "refused", "reason": known["reason"]}
    return {"outcome": "pending"}


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    print(json.dumps(pay(sys.argv[1], sys.argv[2], json.load(sys.stdin.buffer))))
