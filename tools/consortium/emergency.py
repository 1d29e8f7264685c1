"""More validators are lost than the network tolerates: docs/spec/recovery.md, "After the loss of too many validators"."""

from __future__ import annotations

import pathlib

from changes import VOTES_S, renew_node_key, send_network_card, votes, wait_until_all_vote
from claims import pay_claim
from hosts import Consortium, Host, expect, wait_for

LOST = ("hospital-c", "bureau")


def survive_emergency(consortium: Consortium) -> None:
    """Two disks of four are lost. The other two validators go on with a plan that the institutions sign."""
    lost = [consortium[name] for name in LOST]
    left = [host for host in consortium.running() if host not in lost]
    status = left[0].status()
    expect(status["validators"] - status["quorum"] < len(left) < status["quorum"],
           f"{len(left)} are too few to go on and enough for a plan: {status['trust']}")
    for host in lost:
        host.back_up()
        host.lose_disk()
    wait_for("the others say that there is no quorum", VOTES_S, lambda: left[0].status().get("reason") == "no_quorum")
    for host in left:
        host.stop()
    block = sign_block(consortium, left)
    for host in left:
        host.tool("emergency", "install", block, "--config", host.config)
        host.start()
    for host in left:
        wait_for(f"{host.name} goes on", VOTES_S, lambda: votes(host))
    height = left[0].status()["certified_height"]
    for host in lost:
        host.restore()
        send_network_card(consortium, host)
        host.start()
    for host in lost:
        wait_for(f"{host.name} has all blocks", VOTES_S, lambda: host.status().get("certified_height", 0) >= height)
        host.resume("officer" if host.name == "bureau" else "registrar")
    pay_claim(consortium)


def sign_block(consortium: Consortium, left: list[Host]) -> pathlib.Path:
    """The block of the plan, with the signatures of a quorum of the old validators."""
    plan, block = consortium.mail / "plan.json", consortium.mail / "plan.block"
    reports = {host.name: consortium.mail / f"{host.name}.report" for host in left}
    heights: dict[str, int] = {}
    for host in left:
        report = host.tool("emergency", "report", "--config", host.config, "-o", reports[host.name])
        heights[host.name] = report["height"]
    left[0].tool("emergency", "plan", *reports.values(), "-o", plan)
    for host in consortium.hosts.values():  # security administrators have their keys on computers of their own
        host.ask("security", "emergency", "approve", plan)
    newest = max(left, key=lambda host: heights[host.name])
    made = newest.tool("emergency", "block", plan, "--config", newest.config, "-o", block)
    for host in left:
        if host != newest:
            made = host.tool("emergency", "sign", block, "--config", host.config)
    for name in LOST[: made["needed"] - made["signatures"]]:
        host = consortium[name]
        host.tool("emergency", "sign", block, "--keystore", host.backup / "config/keystore",
                  "--passphrase-file", host.backups / "passphrase")
    return block


def return_validators(consortium: Consortium) -> None:
    """Those that lost their disks vote again, with new keys."""
    for name in LOST:
        renew_node_key(consortium, consortium[name], "lost its disk", "--validator")
    wait_until_all_vote(consortium)
    pay_claim(consortium, LOST[0])
