#!/usr/bin/env python3
"""A notice_program for an SMS gateway with an HTTP interface: notify.py URL PHONES.csv

PHONES.csv has lines of a person's number and a telephone number, in UTF-8. Adapt the request to your gateway. It gets
the notice's id, by which it can tell a repeated message.
"""

import csv
import json
import sys
import urllib.request


def notify(gateway: str, phones: str, notice: dict[str, str]) -> None:
    with open(phones, encoding="utf-8-sig", newline="") as file:
        phone = next((row[1] for row in csv.reader(file) if row[:1] == [notice["recipient"]]), None)
    if phone is None:
        sys.exit("the recipient has no telephone number on file")  # the node tries again
    body = json.dumps({"id": notice["id"], "to": phone, "text": notice["text"]}).encode()
    request = urllib.request.Request(f"{gateway}/messages", body, {"Content-Type": "application/json"})
    urllib.request.urlopen(request, timeout=20).close()


if __name__ == "__main__":
    if len(sys.argv) != 3:
        sys.exit(__doc__)
    notify(sys.argv[1], sys.argv[2], json.load(sys.stdin.buffer))
