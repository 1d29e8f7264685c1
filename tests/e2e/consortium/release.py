"""A network that a release left behind opens completely: every block is executed again to the same header, all reads as it was
written down, and both verifiers accept its evidence. An old one refuses business, and reaches protocol version 4 by `gov upgrade`.
Then its open claims end, nothing is paid twice, and a new claim is paid.

--release NAME names a folder of tests/golden, or with --shared 1 of the shared test data. --network NAME names an archive there; the default
is that of --consensus. --kills 1 kills nodes during their migrations, and at each step of the upgrade."""

import contextlib
import datetime
import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from consortium import stored_work
from support import evaluators, insured_stays, network, stored_networks
from support.network import bundles, check, wait_for

CLERK, AUDITOR = "hospital-a-registrar", "bureau-auditor"
INSURERS = ("insurer-a", "insurer-b")
NEWCOMER = "999999199107070017"
ENDED = ("paid", "closed", "withdrawn", "void")


def as_far_as_known(found, known):
    """Without the fields that later programs have added."""
    if isinstance(found, dict) and isinstance(known, dict):
        return {name: as_far_as_known(value, known[name]) for name, value in found.items() if name in known}
    if isinstance(found, list) and isinstance(known, list) and len(found) == len(known):
        return [as_far_as_known(*pair) for pair in zip(found, known)]
    return found


def answer(net, profile, *arguments):
    """Waits until the node can give it."""
    def ask():
        done = net.run(net.programs.cli, "--profile", net.profile(profile), "--json", *arguments, fine=None)
        check("upgrade_required" not in done.stdout, f"{arguments} works on every version: {done.stdout}")
        return done.returncode == 0 and json.loads(done.stdout)

    return wait_for(f"{profile} gets an answer to {arguments}", 60, ask)


def open_completely(net, known, nodes=network.NODES):
    """Leaves the nodes running."""
    for node in nodes:
        config = net.directory / "nodes" / node / "node.toml"
        done = net.run(net.programs.node, "--config", config, "--reindex")
        check("the index is whole" in done.stdout + done.stderr, f"{node}: {done.stdout}{done.stderr}")
        net.run(net.programs.cli, "audit", "verify-node", "--config", config)
    stored_networks.start(net, "bureau")  # alone, so that no new block changes a claim
    found, listed = ({one["claim"]: one for one in source["claims"]} for source in (answer(net, AUDITOR, "claim", "list"), known))
    check(found.keys() == listed.keys(), f"{len(found)} claims, there were {len(listed)}")
    for claim, was in listed.items():
        check(as_far_as_known(found[claim], was) == was, f"a claim is {found[claim]}, it was {was}")
    stored_networks.start(net, *(node for node in nodes if node != "bureau"))


def own_claims(net, insurer, *options):
    return [one for one in answer(net, f"{insurer}-adjuster", "claim", "list", *options)["claims"] if one["insurer"] == net.institution(insurer)]


def recompute_payouts(net):
    """Today's engines recompute what the old program decided; each look at a bill is recorded, which takes the whole network."""
    decided = [(insurer, one["claim"]) for insurer in INSURERS for one in own_claims(net, insurer) if one["state"] in ("decided", "paid", "closed")]
    check(decided, "no claim was decided")
    for insurer, claim in decided:
        result = answer(net, f"{insurer}-compliance", "audit", "payout", claim, "--open")
        check(result["holds"] and result["decisions"], f"claim {claim}: {result}")


def same_answers(net, answers, within_s=0):
    for one in answers:
        if sums := one["answer"].get("accumulators"):  # the replay of a year has no sums of what engine 4 granted
            sums[:] = [each for each in sums if not each["id"] & 0x4000]
        one["answer"].pop("receipt_tag", None)  # it names the journal's last entry now

        def ask(one=one):
            return as_far_as_known(net.cli(one["profile"], *one["command"]), one["answer"])

        with contextlib.suppress(network.Failed):  # the check below shows the difference
            wait_for("the same answer", within_s, lambda one=one: ask() == one["answer"])
        found = ask()
        check(found == one["answer"], f"{one['command']} answers {found}, it was {one['answer']}")


def same_amounts(net, file):
    known, found = json.loads(file.read_text(encoding="utf-8"))["claims"], own_claims(net, "insurer-a", "--amounts")
    check(as_far_as_known(found, known) == known, f"the amounts are {found}, they were {known}")


def prove(net, claim, name):
    for kind, of in (("claim", claim["claim"]), ("payouts_of_insurer", claim["insurer"])):
        file = net.root / f"{kind}-{name}.json"
        net.cli("bureau-compliance", "audit", "log", "--kind", kind, "--id", of, "--prove", file)
        net.verify(file)
        if shutil.which("node"):
            net.run("node", insured_stays.ROOT / "tests/verifier/verify.mjs", file, net.genesis)
        else:
            print("not run without Node.js: the second verifier")


def orders(net, insurers=INSURERS):
    """Of each insurer's node, by claim and decision."""
    listed = [one for insurer in insurers for one in answer(net, f"{insurer}-adjuster", "payment", "list")["payments"]]
    found = {(one["claim"], one["decision"]): one for one in listed}
    check(len(found) == len(listed), f"one order for a decision: {listed}")
    return found


def check_journals(net):
    """No stored network had an adapter that paid."""
    for insurer in INSURERS:
        entries = answer(net, f"{insurer}-adjuster", "journal", "list")["entries"]
        booked = sorted((one["claim"], one["decision"], one["amount_fen"]) for one in entries if one["credit"] == "test_bank")
        paid = sorted((*key, one["amount_fen"]) for key, one in orders(net, [insurer]).items() if one["state"] in ("paid", "posted"))
        check(booked == paid, f"{insurer} has booked {booked}, and paid {paid}")


def refuse_discharge(net, bundle):
    """The caller sends the bundle again after the upgrade, when it must be new to the node."""
    wait_for("the node says that it needs the upgrade", 60, lambda: net.status("hospital-a").get("reason") == "upgrade_required")

    def held():
        return net.cli(AUDITOR, "claim", "list")["claims"], net.questions.ask(net.profile(CLERK), "/v1/rejected-stays")

    before, file = held(), net.root / "refused.json"
    file.write_text(json.dumps(bundle), encoding="utf-8")
    message = net.cli(CLERK, "discharge", file, fine=(3,))["message"]
    check("upgrade_required" in message and "baolian gov upgrade" in message, f"the command names the way: {message}")
    status, body = net.post(CLERK, "/v1/discharges", bundle)
    check((status, body["code"]) == (503, "upgrade_required"), f"the API refuses: {status} {body}")
    check(held() == before, "the refusal changes nothing")


def upgrade(net, version, kills):
    def kill(node, signed):
        """The signer's node after the first signature of a step, and after the deciding one."""
        if kills and (signed["step"], signed["state"]) not in killed:
            killed.add((signed["step"], signed["state"]))
            net.kill(node)
            stored_networks.start(net, node)

    killed = set()
    steps = stored_networks.upgrade(net, after_signing=kill)
    versions = [step for step in steps if step.startswith("version")]
    check(versions == [f"version_{one}" for one in range(version + 1, 5)] and (version >= 3 or "evaluators" in steps), f"the steps: {steps}")
    print("signed:", *steps, flush=True)
    if version < 3:
        for insurer in INSURERS:
            net.cli(f"{insurer}-adjuster", "policy", "confirm")


def rule_on(net, insurer, claim):
    """Adjusters accept the claim, two of them if it needs two."""
    review = ["claim", "review", claim]
    signed = net.cli(f"{insurer}-adjuster", *review, "--reason", "已核对病历", network.ACCEPT, "--pay-nothing")
    if signed["outcome"] == "another_person_must_sign":
        file = net.root / "first-signature.json"
        file.write_text(json.dumps(signed), encoding="utf-8")
        net.cli(f"{insurer}-reviewer", *review, "--proposal", file, network.ACCEPT, "--pay-nothing")


def end_open_claims(net):
    for insurer in INSURERS:
        for claim in (one["claim"] for one in own_claims(net, insurer) if one["state"] not in ENDED):
            def is_in(*states, insurer=insurer, claim=claim):
                return net.cli(f"{insurer}-adjuster", "claim", "show", claim)["state"] in states

            if is_in("waiting_paper"):
                net.cli(f"{insurer}-adjuster", "claim", "to-person", claim)
            wait_for(f"claim {claim} moves on", 90, lambda: is_in("in_review", "decided", *ENDED))
            if is_in("in_review"):
                rule_on(net, insurer, claim)

            def awaits_heir(insurer=insurer, claim=claim):
                return any(one.get("held") in ("payee_dead", "possible_death") for key, one in orders(net, [insurer]).items() if key[0] == claim)

            wait_for(f"claim {claim} ends, or its order waits for an heir", 90, lambda: is_in(*ENDED) or awaits_heir())


def pay_no_order_twice(net, before, known):
    now, ended = orders(net), {one["claim"] for one in known["claims"] if one["state"] in ENDED}
    check(before, "the stored network has orders")
    for decision, was in before.items():
        check(now.get(decision) == was, f"an order is {now.get(decision)}, it was {was}")
    again = [one for decision, one in now.items() if decision not in before and one["claim"] in ended]
    check(not again, f"claims that had ended have new orders: {again}")


def refuse_paid_invoice(net):
    """Each stored network has paid the invoice of stay 1. Here it comes with another person and stay."""
    file = net.root / "copy.json"
    for serial, spelling in enumerate(("90000001", " 90000001  ", "0090000001", "９０００００01")):
        bundle = bundles.stay(810 + serial, NEWCOMER, [("surgery", 300.0 + serial, "A")])
        bundles.resources(bundle, "Claim")[0]["identifier"][1]["value"] = spelling
        file.write_text(json.dumps(bundle), encoding="utf-8")
        report, = net.cli(CLERK, "discharge", file, network.ACCEPT, fine=(3,))["discharges"]
        check(report["code"] == "invoice_already_reported", f"invoice '{spelling}' is paid already: {report}")


def pay_refused_stay(net, bundle):
    def ask(profile, *arguments):
        return net.cli(profile.replace("registrar", "adjuster"), *arguments)  # the insurers of 90ad32a have no registrar

    terms = bundles.product("full-indemnity") | {"name": {"zh": "升级后的产品", "en": "After the upgrade"}}
    bundles.enrol(ask, net.root, "insurer-a", net.institution("insurer-a"), net.publish(terms, "insurer-a"), [NEWCOMER])
    net.equal_roots()
    report, = net.post(CLERK, "/v1/discharges", bundle)[1]["discharges"]
    check(not report["repeated"], f"the node has kept nothing of a refused file: {report}")
    evaluators.wait_until_paid(net, report)
    refuse_paid_invoice(net)


def pay_on_next_day(net, clock):
    """Then the keys of new evaluators are in use."""
    evaluators.wait_for_keys(net, 1)
    evaluators.go_to(clock, bundles.today() + datetime.timedelta(days=1))
    refuse_paid_invoice(net)
    evaluators.pay(net, 801, NEWCOMER)


def test(make, options):
    folder = (pathlib.Path(options.data) if options.shared else stored_networks.GOLDEN) / f"release-{options.release}"
    if options.shared and not folder.is_dir():
        print(f"not run: {folder} is missing")
        return network.SKIPPED
    net, stored = make(), options.network or options.consensus
    known, clock = stored_networks.return_to(net, folder, stored)
    name = f"{'shared' if options.shared else 'golden'} {options.release} {stored}"
    if name in stored_work.BEFORE_THE_START:
        stored_work.BEFORE_THE_START[name](net, known)
    if options.kills:
        stored_networks.kill_during_migration(net)
    open_completely(net, known)
    recompute_payouts(net)
    answers = known.get("answers", [])
    same_answers(net, [one for one in answers if one["command"][0] != "counter"])
    if (amounts := folder / f"{stored}.amounts.json").exists():
        same_amounts(net, amounts)
    prove(net, known["claims"][0], "stored")
    checkpoint = net.root / "checkpoint.json"
    checkpoint.write_text(json.dumps(net.cli("bureau-compliance", "audit", "checkpoint")))
    before, bundle = orders(net), bundles.stay(800, NEWCOMER, [("surgery", 900.0, "A")])

    if (version := stored_networks.protocol_version(net)) < 4:
        refuse_discharge(net, bundle)
    upgrade(net, version, options.kills)
    # A split needs version 4. It is incomplete while an insurer decides a recomputed year again.
    same_answers(net, [one for one in answers if one["command"][0] == "counter"], within_s=60)
    if name in stored_work.BEFORE_CLAIMS_END:
        stored_work.BEFORE_CLAIMS_END[name](net, known)
    end_open_claims(net)
    pay_no_order_twice(net, before, known)
    check_journals(net)
    pay_refused_stay(net, bundle)
    for step in stored_work.ON_VERSION_4.get(name, ()):
        step(net, known | {"clock": clock})
    pay_on_next_day(net, clock)
    prove(net, known["claims"][0], "continued")
    check(net.cli("bureau-compliance", "audit", "checkpoint", checkpoint)["checkpoint"] == "same", "the old blocks stay")
    net.equal_roots()
    stored_networks.stop_cleanly(net)
    return 0


if __name__ == "__main__":
    network.main(test, release="", network="", shared=0, kills=0)
