#!/usr/bin/env python3
"""A history_program for a bureau that exports its settlements as a table: history.py TREATMENTS.csv

The file has the columns person, day (2026-03-01) and diagnosis (codes of ICD-10). An insured person who was never treated has a line
without day and diagnosis. Adapt treatments() to ask your settlement system instead.

"Not treated" raises a payout. So a line that may be the person's and cannot be read is an error, and an adjuster decides in the end.
"""

import csv
import io
import json
import re
import sys
import unicodedata
from datetime import date
from pathlib import Path
from typing import Any

COLUMNS = ["person", "day", "diagnosis"]
DAY = re.compile(r"(\d{4})(?:[-/.年](\d\d?)[-/.月](\d\d?)日?|(\d\d)(\d\d))(?:[ T][\d:.]+)?")
CODE = re.compile(r"[A-Z]\d[\dA-Z](?:\.|,(?=\d))?[\dA-Z]*")


def plain(cell: str) -> str:
    """Without wide forms, invisible characters and the signs with which a spreadsheet keeps a number a text."""
    visible = (one for one in unicodedata.normalize("NFKC", cell) if unicodedata.category(one) != "Cf")
    return (cell if cell.isascii() else "".join(visible)).strip(" \t'\"=").upper()


def day_of(cell: str) -> date:
    found = DAY.fullmatch(cell)
    if not found:
        raise ValueError("write the day as 2026-03-01, without a time zone")
    return date(*(int(part) for part in found.groups() if part))


def codes_of(cell: str) -> list[str]:
    """C34.2 and C342 are one code, and A18.1+N33.0* are two."""
    codes = [re.sub("[.,]", "", one) for one in CODE.findall(cell)]
    if not codes or CODE.sub("", cell).strip(" +*†,;|、"):
        raise ValueError("write only codes such as I21.0, with a semicolon between them")
    return codes


def is_person(cell: str, person: str) -> bool:
    number = cell.replace(" ", "")
    if number == person or (len(person) == 18 and number == person[:6] + person[8:17]):  # the old form has 15 digits
        return True
    if not (number.isascii() and number.replace("-", "").isalnum()) or "XXX" in number or number == person[:15] + "000":
        raise ValueError("the person's number is missing, masked or rounded; export the column as text")
    return False


def text_of(table: str) -> str:
    raw = Path(table).read_bytes()
    try:
        return raw.decode("utf-16" if raw[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig")
    except UnicodeDecodeError:
        return raw.decode("gb18030")


def treatments(table: str, person: str) -> list[tuple[date, str]] | None:
    """The days and codes; None if the table does not have the person."""
    text = text_of(table)
    rows = csv.reader(io.StringIO(text, newline=""), delimiter=max(",;\t", key=text[:100].partition("\n")[0].count), strict=True)
    out: list[tuple[date, str]] | None = None
    try:
        heading = [plain(cell).lower() for cell in next(rows, [])]
        if any(heading.count(name) != 1 for name in COLUMNS):
            raise ValueError("the first line must name each of the columns person, day and diagnosis once")
        for row in rows:
            cells = dict(zip(heading, row))
            number, day, diagnosis = (plain(cells.get(name, "")) for name in COLUMNS)
            if not (number or day or diagnosis) or not is_person(number, person):
                continue
            if any(row[len(heading):]):
                raise ValueError("it has more cells than the heading")
            out = out or []
            if day or diagnosis:
                out += [(day_of(day), code) for code in codes_of(diagnosis)]
    except (ValueError, csv.Error) as error:
        raise ValueError(f"line {rows.line_num}: {error}") from error
    return out


def answer(table: str, question: dict[str, Any]) -> dict[str, bool]:
    rows = treatments(table, plain(question["person"]))
    if rows is None:
        return {"found": False}
    earlier = [code for day, code in rows if day < date.fromisoformat(question["before"])]
    ranges = [[re.sub("[., ]", "", plain(one[end])) for end in ("first", "last")] for one in question["diagnoses"]]
    # The range I20 to I25 contains I25.103.
    treated = any(first <= code and code[:len(last)] <= last for code in earlier for first, last in ranges)
    if not treated and any(first.startswith(code) for code in earlier for first, _ in ranges):
        raise ValueError("a code of the person has too few digits to be compared with the product's")
    return {"found": True, "treated": treated}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    try:
        print(json.dumps(answer(sys.argv[1], json.load(sys.stdin.buffer))))
    except (OSError, ValueError) as problem:
        sys.exit(f"{sys.argv[1]}: {problem}")
