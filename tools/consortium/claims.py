"""Claims that are filed and paid between the steps. Each is of a person of its own."""

from __future__ import annotations

import json
import pathlib
import sys

from hosts import FOLLOW_S, Claim, Consortium, Host, expect, wait_for

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "demo"))
import bundles  # noqa: E402  the demonstration's made-up stays and products

INSURER, BUREAU = "insurer-a", "bureau"
BILL_FEN = 420_000
PAID_S = 60


def publish_product(consortium: Consortium) -> str:
    file = consortium.folder / "product.json"
    file.write_text(json.dumps(bundles.product("full-indemnity"), ensure_ascii=False), encoding="utf-8")
    return str(consortium[INSURER].ask("adjuster", "product", "publish", file)["product"])


def pay_claim(consortium: Consortium, hospital: str = "hospital-a") -> None:
    """A hospital reports a stay of an insured person. The rest happens without a command."""
    consortium.product = consortium.product or publish_product(consortium)
    number = len(consortium.claims) + 1
    person = f"99999919880615{number:04}"
    insurer = consortium[INSURER]
    bundles.enrol(consortium.ask, consortium.folder, INSURER, insurer.institution(), consortium.product, [person])
    stay = consortium.folder / "stay.json"
    bill = bundles.stay(number, person, [("手术", BILL_FEN / 100, "A")])
    stay.write_text(json.dumps(bill, ensure_ascii=False), encoding="utf-8")
    report = consortium[hospital].ask("registrar", "discharge", stay)["discharges"][0]
    expect(report["outcome"] == "filed", f"the stay is insured: {report}")
    claim = report["claims"][0]["claim"]
    wait_for(f"the claim of {hospital} is paid", PAID_S, lambda: states(insurer).get(claim) == "closed")
    consortium.claims.append(Claim(claim, hospital, check_course(insurer, claim)))
    payments = [one for one in insurer.ask("adjuster", "payment", "list")["payments"] if one["claim"] == claim]
    expect([one["amount_fen"] for one in payments] == [BILL_FEN], f"one payment, of the whole bill: {payments}")


def states(host: Host) -> dict[str, str]:
    """Of the claims that the node shows to its institution."""
    return {one["claim"]: one["state"] for one in host.ask("compliance", "claim", "list")["claims"]}


def operations(host: Host, claim: str) -> list[tuple[int, int, str]]:
    """All that the chain has about a claim: height, place in the block, what happened."""
    entries = host.ask("compliance", "audit", "log", "--kind", "claim", "--id", claim)["entries"]
    return [(entry["height"], entry["leaf"], entry["outcome"]) for entry in entries]


def check_course(insurer: Host, claim: str) -> list[tuple[int, int, str]]:
    """The program decides only after the medical record was delivered: a claim is "opened" when the insurer's node
    confirms that the record arrived and is the one that the hospital registered."""
    done = operations(insurer, claim)
    course = ["released", "received, opened", "claim_decided", "claim_paid"]
    expect([what for _, _, what in done if what in course] == course, f"record, decision, payment: {done}")
    return done


def compare_nodes(consortium: Consortium) -> None:
    """Nothing is lost that was acknowledged in any step, and all nodes have the same state."""
    for host in consortium.hosts.values():
        shown = states(host)
        for claim in consortium.claims:
            if host.name not in (INSURER, BUREAU, claim.hospital):
                continue  # the claim does not concern its staff; the state root below has it
            expect(shown.get(claim.id) == "closed", f"{host.name} shows {claim.id}: {shown}")
            now = operations(host, claim.id)
            expect(now[: len(claim.operations)] == claim.operations, f"{host.name} has lost a part of {claim}: {now}")

    def are_equal() -> bool:
        told = [host.status() for host in consortium.hosts.values()]
        return all(told) and len({(status["certified_height"], status["state_root"]) for status in told}) == 1

    wait_for("all nodes have the same height and state root", FOLLOW_S, are_equal)
