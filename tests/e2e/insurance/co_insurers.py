"""A product with six co-insurers. Validators know none of them, so the nodes apply the rules."""
from __future__ import annotations

import argparse
import json
import sys
from datetime import timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.settlement_files import Json
from support.settlement_network import CONSENT_TERMS, City, bill, person_number

HOSPITAL, LEAD = "hospital-a", "insurer-0"


def play(city: City) -> None:
    net, others = city.net, city.insurers[1:]
    day, end, person = bundles.today().isoformat(), (bundles.today() + timedelta(300)).isoformat(), person_number(1)

    def terms(names: list[str], share: str = "0.1", **changes: object) -> Path:
        content = bundles.product("full-indemnity") | changes
        if names:
            content["sharers"] = [{"institution": name, "share": share} for name in names]
            content["provenance"].append({"path": "sharers", "kind": "assumed", "source": "test"})
        file = net.root / "terms.json"
        file.write_text(json.dumps(content), encoding="utf-8")
        return file

    def refused(words: str, profile: str, *command: object) -> None:
        answer = net.cli(profile, "product", *command, fine=(1, 2, 3))
        check(words in answer["message"], f"{command}: {answer} instead of '{words}'")

    def versions(node: str) -> list[Json]:
        city.follow(node, LEAD)
        return city.wait(f"{node} has the terms", lambda: city.try_to_ask(f"{node}-compliance", f"/v1/products/{product}")[0])["published"]["versions"]

    def missing(node: str) -> list[str]:
        return sorted(one["name"] for one in versions(node)[0]["sharers"] if not one["approved"])

    def enrolment_refusal() -> str:
        lines = [{"person": {"value": person_number(2)}, "from": day, "to": end}]
        return city.try_to_ask(f"{LEAD}-registrar", "/v1/policies", {"product": product, "lines": lines, **CONSENT_TERMS})[1] or ""

    city.wait("all nodes have announced format 4", lambda: not net.status(LEAD)["without_format_4"])
    publish = f"{LEAD}-adjuster", "publish"
    refused("exactly one insurer", *publish, terms([*others[1:], net.institution(HOSPITAL)]))
    refused("is the lead insurer", *publish, terms([*others[1:], LEAD]))
    refused("needs no file", *publish, terms(others), "--output", net.root / "shared.json")
    product = city.publish(LEAD, terms(others))
    check(missing(HOSPITAL) == others, "each node names who is missing")
    refused("no co-insurer", f"{HOSPITAL}-compliance", "approve", product, "--sign")
    check("no co-insurer" in city.try_to_ask(f"{LEAD}-compliance", f"/v1/products/{product}/approve", {"version": 1})[1], "the lead insurer approves nothing")

    for insurer in others[:-1]:
        versions(insurer)
        city.ask(f"{insurer}-compliance", f"/v1/products/{product}/approve", {"version": 1})
        city.follow(LEAD, insurer)
    last = others[-1]
    versions(last)
    shown = net.run(net.programs.cli, "--profile", net.profile(f"{last}-adjuster"), "product", "approve", "全额补偿示例产品").stdout
    check('"10000.00"' in shown and f"{last} 10 % (approval missing)" in shown and "you bear      10 %" in shown, f"reading approves nothing: {shown}")
    refused("role", f"{last}-adjuster", "approve", product, "--sign")
    check(f"approved the product: {last}." in (why := enrolment_refusal()), f"nobody is enrolled before the last approval: {why}")
    check("height" in net.cli(f"{last}-registrar", "product", "approve", product, "--sign"), "the approval is on the chain")
    check("height" not in net.cli(f"{last}-registrar", "product", "approve", product, "--sign"), "a second one writes nothing")
    city.follow(LEAD, last)
    check(not missing(HOSPITAL), "nobody is missing")

    city.enrol(LEAD, product, [person], day, end)
    city.follow(HOSPITAL, LEAD)
    invoice = {"number": "1", "public": "0", "items": [{"name": "surgery", "class": "A", "amount": "1000.00"}]}
    split = city.settle(HOSPITAL, bill("ZY-1", person, {"from": day, "to": day, "invoices": [invoice]}), wait_ms=30_000)
    check([one["pays_fen"] for one in split["payers"]] == [100_000], f"the lead insurer pays: {split}")

    as_next = "--product", product, "--version-number", 2
    refused("sharers_changed", *publish, terms(others, share="0.11"), *as_next)
    refused("sharers_changed", *publish, terms([]), *as_next)
    net.cli(publish[0], "product", "publish", terms(others, waiting_days=1), *as_next)
    check(missing(LEAD) == others and "have approved" in enrolment_refusal(), "each version needs its own approvals")
    versions(last)
    refused("several versions", f"{last}-registrar", "approve", product, "--sign")
    net.cli(f"{last}-registrar", "product", "approve", product, "--version-number", 2, "--sign")
    check(not any(one["sharers_differ"] for one in versions(HOSPITAL)), "the versions are shared alike")


def test(_network: object, options: argparse.Namespace) -> None:
    city = City(options, 7, {HOSPITAL: "hospital"})
    try:
        city.start()
        play(city)
    finally:
        city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
