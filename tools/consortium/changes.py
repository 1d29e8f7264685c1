"""Changes of a running network: institutions that join and leave, new keys, a lost disk. As in docs/operate/network.md."""

from __future__ import annotations

import shutil
from typing import Any

from claims import pay_claim
from founding import configure, enrol_staff, make_keys
from hosts import FOLLOW_S, Consortium, Failed, Host, expect, wait_for

VOTES_S = 90
NEW = "hospital-c"
NEW_ADDRESS = "10.77.0.15"


def propose(consortium: Consortium, by: str, *options: object) -> None:
    """One institution proposes, and the others vote."""
    consortium[by].ask("security", "gov", "propose", *options)
    approve(consortium, by)


def approve(consortium: Consortium, proposer: str) -> None:
    """The others vote for the open proposal until it is decided."""
    [proposal] = open_proposals(consortium[proposer])
    for host in consortium.running():
        if host.name == proposer:
            continue
        wait_for(f"{host.name} knows the proposal", FOLLOW_S, lambda: proposal in open_proposals(host))
        host.ask("security", "gov", "approve", proposal)
        if proposal not in open_proposals(host):
            return
    raise Failed(f"all have approved, but this is still open: {proposal}")


def open_proposals(host: Host) -> list[str]:
    listed = host.ask("security", "gov", "list")["proposals"]
    return [one["proposal"] for one in listed if one["outcome"] == "open"]


def join_hospital(consortium: Consortium) -> None:
    """It makes its keys for the running network. The others vote on its card, and send it the card of the network."""
    host = consortium.add_host(NEW, NEW_ADDRESS)
    genesis = consortium["hospital-a"].settings / "genesis.json"
    card = make_keys(consortium, host, "Third Hospital", "hospital", "--joins", genesis)
    propose(consortium, "hospital-a", "--add", card, "--reason", "joins")
    configure(host)
    send_network_card(consortium, host)
    host.start()
    wait_until_all_vote(consortium)
    enrol_staff(host, "hospital")
    pay_claim(consortium, NEW)


def send_network_card(consortium: Consortium, host: Host) -> None:
    """The present nodes, for a node that lacks the blocks since they changed. No backup has this file."""
    card = consortium.mail / "network.json"
    consortium["hospital-a"].ask("security", "network", "card", card)
    shutil.copy(card, host.settings)
    config = host.config.read_text(encoding="utf-8")
    if "network_card" not in config:
        host.config.write_text(f'network_card = "{card.name}"\n{config}', encoding="utf-8")


def wait_until_all_vote(consortium: Consortium) -> None:
    """Every node knows that all of them vote."""
    count = len(consortium.hosts)
    for host in consortium.hosts.values():
        wait_for(f"{host.name} knows {count} validators", VOTES_S, lambda: host.status().get("validators") == count)


def renew_node_key(consortium: Consortium, host: Host, reason: str, *options: object) -> None:
    """A new consensus and TLS key, by vote."""
    def next_step() -> Any:
        return host.ask("security", "gov", "renew-node", "--config", host.config, "--reason", reason, *options)["step"]

    next_step()
    approve(consortium, host.name)
    wait_for(f"{host.name} has its new key", VOTES_S, lambda: next_step() == "installed")
    host.restart()
    wait_for(f"{host.name} votes with its new key", VOTES_S, lambda: votes(host))


def votes(host: Host) -> bool:
    status = host.status()
    has_quorum = status.get("ready") or status.get("reason") in ("no_evaluators", "upgrade_required")
    return status.get("role") == "validator" and bool(has_quorum) and not says_not_voting(status)


def says_not_voting(status: dict[str, Any]) -> bool:
    return any("does not vote" in warning for warning in status.get("warnings", []))


def renew_keys(consortium: Consortium) -> None:
    """Of a validator, of the person who reports the next stay, and of the programs that get its medical record."""
    hospital, insurer = consortium["hospital-a"], consortium["insurer-a"]
    before = public_keys(consortium)
    renew_node_key(consortium, consortium["bureau"], "a routine")
    request = hospital.people / "registrar.keys.json"
    hospital.ask("registrar", "member", "new-keys", "--request", request)
    hospital.ask("security", "member", "rotate-key", request)
    hospital.ask("registrar", "member", "new-keys", "--finish")
    programs = insurer.ask("security", "member", "renew-programs", "--config", insurer.config)["renewed"]
    insurer.restart()
    wait_for(f"{insurer.name} votes again", VOTES_S, lambda: votes(insurer))
    ended = before - public_keys(consortium)
    expect(programs and len(ended) == 2 + programs, f"the keys of node, person and {programs} programs: {ended}")
    pay_claim(consortium, hospital.name)


def public_keys(consortium: Consortium) -> set[str]:
    """Of all validators, and of the members of two institutions."""
    nodes = consortium["hospital-a"].ask("security", "gov", "list")["nodes"]
    keys = {one["node"] for one in nodes if one["duty"] == "votes"}
    for name in ("hospital-a", "insurer-a"):
        keys |= {one["key"] for one in consortium[name].ask("security", "member", "list")["members"] if one["valid"]}
    return keys


def replace_disk(consortium: Consortium) -> None:
    """A validator may have forgotten votes with its disk. It serves its institution, and votes again with a new key."""
    host = consortium["hospital-b"]
    host.back_up()
    host.lose_disk()
    host.restore()
    send_network_card(consortium, host)
    host.join()
    wait_for("the node says that it does not vote", VOTES_S, lambda: says_not_voting(host.status()))
    renew_node_key(consortium, host, "lost its disk")
    host.resume("registrar")
    pay_claim(consortium, host.name)


def remove_hospital(consortium: Consortium) -> None:
    """Its claims are paid, and another hospital takes its place as evaluator. The others need the insurer, the bureau as regulator, and one hospital."""
    leaving = consortium["hospital-b"].institution()
    evaluators = ",".join(consortium[name].institution() for name in ("bureau", "hospital-a", NEW))
    propose(consortium, "hospital-a", "--evaluators", evaluators, "--reason", "an evaluator closes")
    propose(consortium, "hospital-a", "--leave", leaving, "--reason", "closes")
    propose(consortium, "hospital-a", "--remove", leaving, "--reason", "has closed")
    consortium.hosts.pop("hospital-b").stop()
    wait_until_all_vote(consortium)
    pay_claim(consortium)
