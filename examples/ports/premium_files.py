#!/usr/bin/env python3
"""A premium_program for a bureau that exports its personal accounts as tables: premium_files.py FOLDER

It reads balances.csv and relatives.csv in FOLDER, and never changes them. It appends each debit and return to debits.csv, and what is
left of a balance follows from that journal. The files are not encrypted, so keep FOLDER outside the node's data directory.

A refusal is final, so a table that cannot be read ends the program with an error. The node then asks again.
"""

import codecs
import collections
import csv
import fcntl
import io
import json
import os
import pathlib
import re
import sys
import unicodedata
from collections.abc import Iterator
from typing import Any, BinaryIO

HEADING = "policy,action,amount_fen,product,year,person,holder\n"
NEAR = ("spouse", "parent", "child", "配偶", "父母", "子女")
Cover = tuple[str, ...]  # product, year, person, holder


def read_table(path: pathlib.Path, *columns: str) -> Iterator[list[str]]:
    """The cells of each row below the heading, in the order of `columns`."""
    content = path.read_bytes()
    try:
        text = content.decode("utf-16" if content.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8-sig")
    except UnicodeDecodeError:
        text = content.decode("gb18030")
    for separator in ",;\t":
        rows = ([unicodedata.normalize("NFKC", cell).strip().lower() for cell in row]
                for row in csv.reader(io.StringIO(text, newline=""), delimiter=separator))
        if heading := next((row for row in rows if set(columns) <= set(row)), None):
            return ([row[heading.index(name)] for name in columns] for row in rows if any(row))
    raise ValueError(f"{path} needs the heading {','.join(columns)}")


def matched(pattern: str, cell: str) -> str:
    if not re.fullmatch(pattern, cell):
        raise ValueError(f"a cell is not of the form {pattern}")
    return cell


def fen(cell: str) -> int:
    whole, _, cents = matched(r"(\d+|\d{1,3}(,\d{3})+)(\.\d{1,2})?", cell).replace(",", "").partition(".")
    return int(whole) * 100 + int(cents.ljust(2, "0"))


def number(cell: str) -> str:
    """Refuses 9.99999E+17: a spreadsheet has rounded that number."""
    return matched(r"[^+]+", re.sub(r"[\s.-]", "", cell)).upper()


class Journal:
    def __init__(self, file: BinaryIO) -> None:
        self.taken: dict[str, tuple[int, Cover]] = {}
        self.spent: collections.Counter[str] = collections.Counter()  # by holder
        self.used: collections.Counter[Cover] = collections.Counter()
        file.seek(0)
        content = file.read()
        whole = content[:content.rfind(b"\n") + 1]  # a crash can leave a part of the last line; nobody was told of it
        file.truncate(len(whole))
        self.new_lines = [] if whole else [HEADING]
        for line in whole.decode().splitlines()[1:]:
            policy, action, amount, product, year, person, holder = line.split(",")
            self.book(policy, matched("debited|returned", action), int(amount), (product, year, person, holder))

    def book(self, policy: str, action: str, amount: int, cover: Cover) -> None:
        if action == "returned":
            amount = -self.taken.pop(policy)[0]
        else:
            self.taken[policy] = amount, cover
        self.spent[cover[3]] += amount
        self.used[cover] += amount

    def add(self, policy: str, action: str, amount: int, cover: Cover) -> str:
        self.book(policy, action, amount, cover)
        self.new_lines.append(",".join((policy, action, str(amount), *cover)) + "\n")
        return action


def debit(folder: pathlib.Path, journal: Journal, premiums: list[dict[str, Any]]) -> Iterator[str]:
    balances = {number(holder): fen(balance) for holder, balance in read_table(folder / "balances.csv", "holder", "balance")}
    relatives = {(matched("[0-9a-f]{64}", product), matched(r"\d{4}", year), number(person), number(holder)): (relation, fen(agreed))
                 for holder, person, relation, product, year, agreed
                 in read_table(folder / "relatives.csv", "holder", "person", "relation", "product", "year", "agreed")}
    for premium in premiums:
        policy, person, payer, amount = (premium[name] for name in ("policy", "person", "payer", "amount_fen"))
        cover = (premium["product"], premium["from"][:4], person, payer)
        relation, agreed = relatives.get(cover, ("", 0))
        if policy in journal.taken:
            yield "debited"
        elif not agreed or journal.used[cover] + amount > agreed:  # first: without it, the insurer learns nothing about the payer
            yield "not_agreed"
        elif person != payer and relation not in NEAR:
            yield "kinship"
        elif payer not in balances:
            yield "account"
        elif journal.spent[payer] + amount > balances[payer]:
            yield "balance"
        else:
            yield journal.add(policy, "debited", amount, cover)


def give_back(journal: Journal, policy: str) -> str:
    return journal.add(policy, "returned", *journal.taken[policy]) if policy in journal.taken else "returned"


def answer(folder: pathlib.Path, order: dict[str, Any]) -> dict[str, Any]:
    os.umask(0o077)
    policies = [one["policy"] for one in order["premiums"]]
    with open(folder / "debits.csv", "a+b") as file:
        fcntl.flock(file, fcntl.LOCK_EX)  # the run of a killed node may still be at work
        journal = Journal(file)
        outcomes = list(debit(folder, journal, order["premiums"])) if order["action"] == "debit" else [give_back(journal, one) for one in policies]
        file.write("".join(journal.new_lines).encode())
        file.flush()
        os.fsync(file.fileno())
    os.fsync(os.open(folder, os.O_RDONLY))
    return {"answers": [{"policy": policy, "outcome": outcome} for policy, outcome in zip(policies, outcomes)]}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    print(json.dumps(answer(pathlib.Path(sys.argv[1]), json.load(sys.stdin.buffer))))
