"""Two hospitals and an insurer without addresses settle claims and pass the largest record through relays, which are killed meanwhile.
Then observers and validators of release 0.4 upgrade node by node. The old programs are in the shared test data."""
from __future__ import annotations

import argparse
import contextlib
import itertools
import json
import os
import socket
import sys
from datetime import timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network, operator_view, stored_networks
from support.network import bundles, check
from support.settlement_network import City, bill
from traffic import made_up_person

HOSPITAL, READER, INSURER = "hospital-x", "hospital-y", "insurer-0"
VOTERS = {"hospital-a": "hospital", "hospital-b": "hospital", "insurer-a": "insurer"}
VALIDATORS = [*VOTERS, "bureau"]
NUMBERS = itertools.count(1)


def peer(city, node, name):
    return next(one for one in city.net.status(node)["peers"] if one["name"] == name)


def insured_stay(city, product):
    number, day = next(NUMBERS), bundles.today()
    person = made_up_person(9_400_000 + number)
    city.enrol(INSURER, product, [person], day.isoformat(), (day + timedelta(300)).isoformat())
    city.follow(HOSPITAL, INSURER)
    invoice = {"number": "1", "public": "0", "items": [{"name": "surgery", "class": "A", "amount": "1000.00"}]}
    return bill(f"ZY-{number}", person, {"from": day.isoformat(), "to": day.isoformat(), "invoices": [invoice]})


def settle(city, product):
    stay = insured_stay(city, product)
    city.wait("a claim is settled", lambda: [one["pays_fen"] for one in city.settle(HOSPITAL, stay, wait_ms=10_000)["payers"]] == [100_000])


def block(city, node, validators, closed_port):
    """The node's firewall refuses these validators."""
    genesis = json.loads(city.net.genesis.read_text(encoding="utf-8"))
    keys = [one["nodes"][0]["consensus_key"] for one in genesis["institutions"] if one["name"] in validators]
    city.net.configure(node, peer_addresses="{" + ", ".join(f'"{key}" = "127.0.0.1:{closed_port}"' for key in keys) + "}")


def pass_record(city):
    net, file, person = city.net, city.net.root / "image.bin", made_up_person(9_399_999)
    file.write_bytes(os.urandom(25_000_000))
    record = net.cli(f"{HOSPITAL}-doctor", "record", "put", "--person", person, file)["record"]
    net.cli("bureau-officer", "consent", "give", "--person", person, "--grantee", net.institution(READER), "--purpose", "TREAT", "--class", "document", "--form", "F-1")
    city.follow(READER, "bureau")
    net.cli(f"{READER}-doctor", "record", "request", record, "--purpose", "TREAT")
    relay = city.wait("the delivery has a link", lambda: peer(city, READER, HOSPITAL)["relay"])
    net.kill(relay)
    copy = net.root / "copy.bin"
    city.wait("the record arrives", lambda: net.cli(f"{READER}-doctor", "record", "read", record, "--output", copy, fine=None).get("outcome") == "read")
    check(copy.read_bytes() == file.read_bytes(), "the record is unchanged")
    city.start(relay)


def without_addresses(city, closed_port):
    net = city.net
    block(city, HOSPITAL, ["bureau"], closed_port)  # so it is no relay, and is not killed: claims need it
    city.start()
    city.wait("a fourth validator is relayed", lambda: peer(city, HOSPITAL, "bureau")["route"] == "relayed")
    city.wait("the insurer is present", lambda: peer(city, HOSPITAL, INSURER)["route"] == "on_demand")
    check("ready: api port" in operator_view.log(net, HOSPITAL) and "mesh port 0" in operator_view.log(net, HOSPITAL), "the hospital does not listen")
    product = net.publish(bundles.product("full-indemnity"), INSURER)
    settle(city, product)
    relay = peer(city, HOSPITAL, INSURER)["relay"]
    printed = net.run(net.programs.cli, "--profile", net.profile(f"{HOSPITAL}-compliance"), "node", "status").stdout
    check(f"via {relay}" in printed and "every firewall allows: 127.0.0.1:" in printed, printed)
    net.kill(relay)
    settle(city, product)
    check(peer(city, HOSPITAL, INSURER)["relay"] not in (None, relay), "the next link has another relay")
    city.start(relay)
    pass_record(city)

    net.kill(HOSPITAL, INSURER)
    block(city, HOSPITAL, VALIDATORS[:2], closed_port)
    block(city, INSURER, VALIDATORS[2:], closed_port)
    city.start(HOSPITAL, INSURER)
    city.wait("the insurer is present", lambda: peer(city, HOSPITAL, INSURER)["route"] != "none")
    city.settle(HOSPITAL, insured_stay(city, product))
    city.wait("no relay is shared", lambda: peer(city, HOSPITAL, INSURER)["route"] == "blocked")
    links = operator_view.doctor(net, HOSPITAL)[1]["links"]
    check(INSURER in json.dumps(links) and all(one in links["what_to_do"] for one in net.status(HOSPITAL)["shared_relays"]), f"the doctor: {links}")
    net.kill(INSURER)
    block(city, INSURER, [], closed_port)
    city.start(INSURER)
    settle(city, product)
    net.equal_roots()


def promotion(city):
    """The node begins to vote only once it listens."""
    net = city.net
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        address = "{}:{}".format(*free.getsockname())
    (node,) = (one["node"] for one in net.cli("bureau-security", "gov", "nodes")["nodes"] if one["institution_name"] == READER)
    for change in (("--move-node", f"{node}={address}"), ("--validator", node)):
        net.cli("bureau-security", "gov", "propose", *change)
        (proposal,) = (one["proposal"] for one in net.cli("bureau-security", "gov", "list")["proposals"] if one["outcome"] == "open")
        for voter in ("hospital-a", "hospital-b"):
            net.cli(f"{voter}-security", "gov", "approve", proposal)
        city.wait("the node warns", lambda: any("no mesh_listen" in one for one in net.status(READER)["warnings"]))

    def duty():
        return next(one["duty"] for one in net.cli("bureau-security", "gov", "nodes")["nodes"] if one["node"] == node)

    city.wait("the vote has effect", lambda: duty() != "observes")
    net.equal_roots()
    check(duty() == "syncs", "a node that nobody can reach does not vote")
    net.kill(READER)
    net.configure(READER, mesh_listen=f'"{address}"')
    city.start(READER)
    city.wait("the node votes", lambda: duty() == "votes")


def upgrade(city, order):
    net = city.net
    net.own_programs = dict.fromkeys(city.nodes, net.root / "baoliand")
    city.start()
    product = net.publish(bundles.product("full-indemnity"), INSURER)
    for node in order:
        net.kill(node)
        del net.own_programs[node]
        city.start(node)
        settle(city, product)
    check(peer(city, HOSPITAL, INSURER)["route"] == "direct", "observers with addresses need no relay")
    net.equal_roots()


def test(_network: object, options: argparse.Namespace) -> int:
    with contextlib.closing(City(options, 1, VOTERS, [HOSPITAL, READER], options=["--observers-only-dial"])) as city, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        without_addresses(city, closed.getsockname()[1])
        promotion(city)
    programs = Path(options.data) / "release-dbe27630" / "programs.tar.zst"
    if network.old_programs_run(programs):
        for order in ([INSURER, HOSPITAL, *VALIDATORS], [*VALIDATORS[:2], INSURER, *VALIDATORS[2:], HOSPITAL]):
            with contextlib.closing(City(options, 1, VOTERS, [HOSPITAL])) as city:
                stored_networks.unpack(city.net, programs)
                upgrade(city, order)
    return 0


network.main(test)
