"""Release 0.4 leaves receipts, cases, drafts, queued bills and a pause of payouts. Today's program has them all, although it is killed
after each commit of its migrations. The network and the programs are in the shared test data."""

import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators, network, stored_networks
from support.network import bundles, check, wait_for

CLERK, INSURERS = "hospital-a-registrar", ("insurer-a", "insurer-b")
OVERPAID, PAID, OWED, AT_COUNTER, DRAFT, QUEUED = NUMBERS = range(7100, 7106)


def person(number):
    return f"99999919700101{number}"


def bill(net, number, amount=15_000):
    file = net.root / "bill.json"
    file.write_text(json.dumps(bundles.stay(number, person(number), [("surgery", amount + number, "A")])), encoding="utf-8")
    return file


def leave_work(net):
    """Returns the stays that have been at the counter."""
    stays = [net.cli(CLERK, "counter", "settle", bill(net, number), "--wait-ms", 30_000) for number in (PAID, OWED, AT_COUNTER)]
    net.cli(CLERK, "counter", "leave", stays[0]["stay"], "--paid", f"{stays[0]['due_now_fen'] / 100:.2f}")
    net.cli(CLERK, "counter", "leave", stays[1]["stay"], "--paid", "12.34", "--anyway")
    net.cli(CLERK, "counter", "send", bill(net, DRAFT))
    net.cli(CLERK, "discharge", bill(net, OVERPAID))
    wait_for("the bank has paid", 90, lambda: all(one["state"] == "posted" for name in INSURERS for one in payments(net, name)))
    net.cli(CLERK, "counter", "settle", bill(net, OVERPAID, 9_000), "--refund", 0, "--confirm-refund", "--anyway", "--wait-ms", 30_000)
    wait_for("an overpayment is a case", 60, lambda: any(cases(net, name) for name in INSURERS))
    net.idle_roots()
    return [one["stay"] for one in stays]


def payments(net, insurer):
    return net.cli(f"{insurer}-adjuster", "payment", "list", "--amounts")["payments"]


def cases(net, insurer):
    return sorted((one["case"], one["claim"]) for one in net.cli(f"{insurer}-adjuster", "claim", "cases")["cases"])


def work(net, stays):
    splits = [net.cli(CLERK, "counter", "show", stay) for stay in stays]
    return {"receipts": [(one["at_counter"], one["paid_fen"], one["due_now_fen"]) for one in splits],
            "drafts": [(one["number"], one["total_fen"], one["arrived_ms"]) for one in net.cli(CLERK, "counter", "drafts")["drafts"]],
            "cases": [cases(net, name) for name in INSURERS],
            "payments": [sorted((one["claim"], one["decision"], one["state"], one["amount_fen"], one["reference"]) for one in payments(net, name))
                         for name in INSURERS]}


def lose_store(net, node):
    config = ("--config", net.data(node).with_name("node.toml"))
    backup = net.cli(f"{node}-system", "backup", *config, "--to", net.root / "backups")["backup"]
    evaluators.stop(net, node)
    shutil.rmtree(net.data(node) / "local")
    net.cli(f"{node}-system", "restore", backup, "--missing", *config)
    stored_networks.start(net, node)


def test(make, options):
    data = pathlib.Path(options.data) / "release-dbe27630"
    if not network.old_programs_run(data / "programs.tar.zst"):
        return network.SKIPPED
    net = make()
    stored_networks.return_to(net, data)
    stored_networks.unpack(net, data / "programs.tar.zst")
    todays_cli, options.cli = options.cli, net.root / "baolian"
    net.own_programs = dict.fromkeys(network.NODES, net.root / "baoliand")
    stored_networks.start(net)
    net.enrol([person(one) for one in NUMBERS], "insurer-a", net.publish(bundles.product("full-indemnity") | {"payer_rank": 30}, "insurer-a"))
    stays = leave_work(net)
    before = work(net, stays)
    check(before["drafts"] and before["receipts"][1][1] == 1234, f"the old program has the work: {before}")
    lose_store(net, "insurer-a")  # so it also decides nothing new until the comparison is over
    evaluators.stop(net, "hospital-b", "bureau")
    check("not_certified" in str(net.cli(CLERK, "discharge", bill(net, QUEUED), fine=None)), "the last bill is queued")
    stored_networks.stop_cleanly(net)

    options.cli, net.own_programs = todays_cli, {}
    kills = stored_networks.kill_during_migration(net)
    check(kills["hospital-a"] >= 2 and kills["insurer-a"] >= 2, f"the migrations were interrupted: {kills}")
    stored_networks.start(net)
    check([name for name in network.NODES if net.status(name)["recovering"]] == ["insurer-a"], "the pause is the task")
    queued = wait_for("the queued bill is reported", 90, lambda: net.cli(CLERK, "counter", "show", f"ZY-DEMO-{QUEUED:05}", fine=None).get("payers"))
    after = work(net, stays)
    check(after == before, f"the work is {after}, it was {before}")
    booked = [[one["amount_fen"] for one in net.cli(CLERK, "journal", "list", "--stay", stay)["entries"]] for stay in stays]
    check(booked == [[before["receipts"][0][1]], [1234], []], f"each receipt is one entry: {booked}")
    net.resume("insurer-a")
    for payer in queued:
        wait_for("its claim is paid", 90, lambda: net.cli("bureau-auditor", "claim", "show", payer["claim"])["state"] == "closed")
    stored_networks.stop_cleanly(net)
    return 0


network.main(test)
