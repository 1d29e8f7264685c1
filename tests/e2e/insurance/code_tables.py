"""A bureau publishes a table of code pairs, and an adjuster chooses among candidates. With the shared data the table has the size
of an official one, and the released program countersigns and recomputes the decisions."""
from __future__ import annotations

import argparse
import csv
import json
import sys
import time
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network
from support.network import Network, bundles, check, wait_for

BUREAU, ADJUSTER = "bureau-compliance", "insurer-a-adjuster"
SMALL = bundles.EXAMPLES / "catalog" / "icd10-pairs.csv"
PERSONS = ["999999199005050058", "999999197003030038", "999999198504040044"]
DOUBTFUL = "D38.199"
CANDIDATES = {"C34.900": "肺恶性肿瘤", "D14.300": "肺良性肿瘤", "Q33.000": "先天性囊性肺"}


def official_pairs(folder: Path) -> list[list[str]]:
    if not folder.is_dir():
        print(f"not run with an official table: {folder} is missing")
        return [["A01.000x002", "A01.003", "伤寒"], *([f"B0{i}", f"B0{i}", "病毒感染"] for i in range(9))]
    names = dict(line.split(" ", 1) for line in (folder / "ZD_INFO.dat").read_text(encoding="utf-8").splitlines())
    return [[*pair, names[pair[1]]] for pair in map(str.split, (folder / "ZD_MAP.dat").read_text(encoding="utf-8").splitlines())]


def publish_table(net: Network, pairs: list[list[str]]) -> None:
    file = net.root / "对照表.csv"
    with open(file, "w", encoding="gb18030", newline="") as out:
        csv.writer(out).writerows([["国临版编码", "医保版2.0编码", "医保版2.0名称"], *pairs, ["R69.x99", "", ""],
                                   *([DOUBTFUL, *one] for one in CANDIDATES.items())])
    preview = net.cli(BUREAU, "catalog", "publish", file, "--preview")
    exact = sum(source == target for source, target, _ in pairs)
    counts = [preview[name] for name in ("exact", "changed", "ambiguous", "missing")]
    check(counts == [exact, len(pairs) - exact, 1, 1], f"{preview}")
    check(not net.cli(BUREAU, "catalog", "lookup", DOUBTFUL)["maps"], "a preview publishes nothing")
    began = time.monotonic()
    net.cli(BUREAU, "catalog", "publish", file)
    [found] = wait_for("the insurer has the map", 60, lambda: net.cli(ADJUSTER, "catalog", "lookup", "a01000X002")["maps"])
    print(f"{counts} codes are at the insurer after {time.monotonic() - began:.1f} s")
    check(found["has_code"] and found["entries"][0]["targets"][0]["code"] == "A01.003", f"{found}")
    check("catalog" not in net.cli(BUREAU, "catalog", "publish", file), "the same table is published once")
    check("--replace" in net.cli(BUREAU, "catalog", "publish", SMALL, fine=(1, 2))["message"], "a part does not replace the map")


def publish_product(net: Network) -> str:
    out: dict[str, Any] = bundles.product("full-indemnity")
    out["liabilities"].append(out["liabilities"][0] | {"id": 2, "group": 0, "benefit": {"per": "year", "amount": "3000.00"},
                                                       "diagnoses": [{"system": "", "first": "C00", "last": "C97"}]})
    out["excluded_diagnoses"] = [{"system": "", "first": "Q00", "last": "Q99"}]
    out["pre_existing"] = out["liabilities"][1]["diagnoses"]
    out["groups"][0]["pre_existing_tiers"] = [{"above": "0.00", "ratio": "0.5"}]
    out["provenance"] = [{"path": path, "kind": "assumed", "source": "test"} for path in out if path not in ("name", "minor_digits", "provenance")]
    return str(net.publish(out))


def report(net: Network, number: int, amount: float = 1000.0, *command: str) -> Any:
    file = net.root / "stay.json"
    file.write_text(json.dumps(bundles.stay(number + 1, PERSONS[number], [("手术费", amount, "A")], (DOUBTFUL, "肺肿瘤"))), encoding="utf-8")
    return net.cli("hospital-a-registrar", *(command or ["discharge"]), file)


def explain(net: Network) -> None:
    table = net.root / "pair.csv"
    for target, paid in (("C34.900", "3,500.00"), ("D14.300", "1,000.00")):
        table.write_text(f"source,target,text\n{DOUBTFUL},{target},肿瘤", encoding="gb18030")
        [decision] = net.cli(ADJUSTER, "product", "explain", net.root / "product-insurer-a.json", "--bill", net.root / "stay.json",
                             "--pre-existing", "yes", "--map", table, "--columns", "target_name=C", "--encoding", "GB18030")["decisions"]
        check(paid in decision["explanation"], f"a table serves without a node: {decision}")


def await_review(net: Network, claim: str) -> None:
    wait_for("the claim is in review", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] == "in_review")


def choose(net: Network, number: int, candidate: str, fen: int) -> str:
    claim: str = report(net, number)["discharges"][0]["claims"][0]["claim"]
    await_review(net, claim)
    [asked] = net.cli(ADJUSTER, "claim", "options", claim)["ambiguous_diagnoses"]
    shown = [(one["name"], one["payout"]["payable_fen"]) for one in asked["candidates"]]
    check(shown == [("肺恶性肿瘤", 3500_00), ("肺良性肿瘤", 1000_00), ("先天性囊性肺", 0), ("先天性囊性肺", 1000_00)], f"{shown}")
    review = ("claim", "review", claim, "--reason", "已核对病理报告")
    check("no candidate is chosen" in net.cli(ADJUSTER, *review, fine=(3,))["task"]["facts"][0]["text"], "the benefit is not paid unawares")
    decided = net.cli(ADJUSTER, *review, "--diagnosis", f"{DOUBTFUL}={candidate}", "--pay-nothing")
    check(decided["payable_fen"] == fen and CANDIDATES[candidate] in decided["explanation_zh"], f"{decided}")
    wait_for("the claim is decided", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] != "in_review")
    return claim


def test(make: Any, options: argparse.Namespace) -> None:
    net = make()
    treatments = net.root / "treatments.csv"
    treatments.write_text("person,day,diagnosis\n" + "".join(f"{one},2020/3/1,C509\n" for one in PERSONS), encoding="utf-8")
    net.configure("bureau", history_program=json.dumps([sys.executable, str(bundles.EXAMPLES / "ports" / "history.py"), str(treatments)]))
    net.start()
    publish_table(net, official_pairs(Path(options.data) / "icd-zhejiang"))
    net.enrol(PERSONS, product=publish_product(net))
    claims = [choose(net, number, *one) for number, one in enumerate(zip(CANDIDATES, (3500_00, 1000_00, 0)))]
    explain(net)
    report(net, 0, 1200.0, "counter", "settle", "--bill-version", "1")
    await_review(net, claims[0])
    for claim in claims:
        check(net.cli("insurer-a-compliance", "audit", "payout", claim, "--open")["holds"], "the decision recomputes")


if __name__ == "__main__":
    network.main(test)
