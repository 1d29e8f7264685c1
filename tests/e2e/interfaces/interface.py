"""Whoever wrote a program against a released commit can keep it: every command, option, configuration option, route of the
API and field of an answer in tests/golden/interface exists with the same type, unless tools/cli/removed_names.txt lists it.

BAOLIAN_RECORD=COMMIT=FOLDER writes the record of a commit again, with its programs from that folder."""

import datetime
import functools
import json
import os
import pathlib
import re
import shutil
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, command_options
from support import evaluators
from support import flagged
from support import network
from support.network import bundles

RECORDS = command_options.RECORDS
EXAMPLES = pathlib.Path(__file__).resolve().parents[3] / "examples"
PERSONS = ["999999198505040046", "999999198806150011"]
OFFICER, COMPLIANCE, ADJUSTER = "bureau-officer", "bureau-compliance", "insurer-a-adjuster"
COUNTERS = ["consensus_events"]  # their members are those that have happened
CONFIGURATION = {
    "log_level": '"info"', "log_json": "0", "store_flush_ms": "1000", "log_segment_mib": "64", "api_body_mib": "16",
    "retention": '"1095d"', "request_ids_kept": '"30d"', "archive_span": "10000", "snapshot_heights": "100",
    "snapshot_gap_s": "60"}


# Fields of answers ------------------------------------------------------------------------------------------------------

def fields(value, place=""):
    """Each field with its place, as `claims[].state`, and its type."""
    if isinstance(value, dict):
        for name, inner in value.items():
            known = "*" if place in COUNTERS else name
            yield from fields(inner, f"{place}.{known}" if place else name)
    elif isinstance(value, list):
        for inner in value:
            yield from fields(inner, f"{place}[]")
    else:
        yield place, type(value).__name__


class Answers:
    """Runs commands and collects the fields of what they answer."""

    def __init__(self, net, cli):
        self.net, self.cli, self.found = net, cli, {}

    def __call__(self, profile, *arguments, fine=(0,)):
        asks = ["--profile", self.net.profile(profile)] if profile else []
        done = self.net.run(self.cli, *asks, "--json", *arguments, fine=fine)
        answer = json.loads(done.stdout)
        words = []
        for argument in arguments:
            if not re.fullmatch(r"[a-z]+(-[a-z]+)*", str(argument)) or len(words) == 2:
                break
            words.append(str(argument))
        known = self.found.setdefault(" ".join(words), {})
        for place, kind in fields(answer):
            known[place] = sorted({*known.get(place, []), kind})
        return answer


def consents_and_records(ask, net):
    grantee = net.institution("hospital-b")
    key = ["--key-passphrase-file", net.root / "own.passphrase"]
    key[1].write_text("of a person\n", encoding="utf-8")
    own = net.root / "own.key"
    ask("hospital-a-doctor", "consent", "new-key", own, *key)
    consent = ask(OFFICER, "consent", "give", "--person", PERSONS[0], "--grantee", grantee, "--purpose", "TREAT", "--class",
                  "document", "--form", "2")["consent"]
    ask(OFFICER, "consent", "register-key", "--person", PERSONS[0], "--form", "1", "--person-key", own, *key)
    ask(OFFICER, "consent", "list", "--person", PERSONS[0])
    ask(OFFICER, "consent", "form", consent)
    text = net.root / "document.txt"
    text.write_text("document", encoding="utf-8")
    record = ask("hospital-a-doctor", "record", "put", "--person", PERSONS[0], text)["record"]
    ask("hospital-a-doctor", "record", "read", record)
    ask("hospital-b-doctor", "record", "read", record, "--request")
    ask("hospital-a-doctor", "record", "list")
    ask(COMPLIANCE, "record", "log", record, "--prove", net.root / "record.json")
    ask(COMPLIANCE, "audit", "reads", "--record", record)
    ask(OFFICER, "consent", "revoke", consent, "--form", "3")
    ask("", "verify", net.root / "record.json", "--genesis", net.genesis)


def claims(ask, net):
    product = net.root / "product.json"
    product.write_text(json.dumps(bundles.product("full-indemnity"), ensure_ascii=False), encoding="utf-8")
    ask("", "product", "check", product)
    published = ask(ADJUSTER, "product", "publish", product)["product"]
    ask(ADJUSTER, "product", "register", *bundles.cover())
    ask("bureau-officer", "catalog", "publish", EXAMPLES / "catalog" / "icd10-clinical-to-insurance.json")
    policies = ask(ADJUSTER, "policy", "enrol", "--no-attest", "--product", published, *bundles.cover(),
                   *[part for person in PERSONS for part in ("--person", person)])["policies"]
    for person in PERSONS:
        ask(OFFICER, "consent", "give", "--person", person, "--grantee", net.institution("insurer-a"), "--purpose",
            "HPAYMT", "--class", "bill", "--form", "counter")
    for number, person in enumerate(PERSONS, 1):
        stay = net.root / f"stay-{number}.json"
        stay.write_text(json.dumps(bundles.stay(number, person, [("surgery", 4200.0, "A")])), encoding="utf-8")
        ask("", "discharge", stay, "--dry-run")
        ask("hospital-a-registrar", "discharge", stay)

    def closed():
        listed = ask(ADJUSTER, "claim", "list")["claims"]
        return listed if len(listed) == 2 and all(claim["state"] == "closed" for claim in listed) else None

    claim = network.wait_for("both claims are closed", 60, closed, every=1)[0]["claim"]
    ask(ADJUSTER, "claim", "list", "--state", "closed")
    for question in ("show", "timeline", "explain"):
        ask(ADJUSTER, "claim", question, claim)
    ask(ADJUSTER, "policy", "show", policies[0])
    ask(ADJUSTER, "payment", "list")
    ask("insurer-a-compliance", "audit", "payout", claim)
    ask("insurer-a-compliance", "audit", "payout", claim, "--open")


def audits(ask, net):
    insurer = net.institution("insurer-a")
    for question in ("claims", "payouts"):
        ask("insurer-a-compliance", "audit", question, "--insurer", insurer)
    ask(COMPLIANCE, "audit", "log", "--id", insurer, "--kind", "claims_of_insurer", "--prove", net.root / "claims.json")
    ask(COMPLIANCE, "audit", "alarms", "--id", "0" * 64)
    place = ask(COMPLIANCE, "audit", "log", "--id", insurer, "--kind", "claims_of_insurer")["entries"][0]
    ask(COMPLIANCE, "audit", "operation", "--height", place["height"], "--leaf", place["leaf"], "--prove",
        net.root / "operation.json")
    ask("", "verify", net.root / "operation.json", "--genesis", net.genesis)
    checkpoint = ask(COMPLIANCE, "audit", "checkpoint")
    (net.root / "checkpoint.json").write_text(json.dumps(checkpoint), encoding="utf-8")
    ask(COMPLIANCE, "node", "status")
    ask(COMPLIANCE, "node", "contradictions")


def archives(ask, net):
    """Two readings a round make blocks until a file of old ones is written."""
    directory = net.data("hospital-a") / "archive"
    deadline = time.monotonic() + 60
    while not list(directory.glob("*.blk")):
        network.check(time.monotonic() < deadline, "no archive file")
        net.finish_load(net.load("--clients", 8, "--count", 60), 60)
        time.sleep(1.5)
    file = sorted(directory.glob("*.blk"))[0]
    ask("", "archive", "list", directory)
    ask("", "archive", "verify", file, "--genesis", net.genesis)
    network.check(any(ask("", "archive", "show", file, "--height", height)["operations"] for height in range(1, 21)), "no block has an operation")


def newer_desk(ask, net):
    """Commands that came with 91201db, of those who decide claims and hand over letters."""
    insurer, day = net.institution("insurer-a"), bundles.today().isoformat()
    until = (bundles.today() + datetime.timedelta(days=1200)).isoformat()
    terms = net.root / "product.json"
    terms.write_text(json.dumps(bundles.product("tyynb-demo-2026"), ensure_ascii=False), encoding="utf-8")
    product = ask(ADJUSTER, "product", "publish", terms)["product"]
    persons = net.root / "persons.txt"
    persons.write_text("".join(f"{person}\n" for person in PERSONS), encoding="utf-8")
    ask(OFFICER, "consent", "agreed", persons, "--grantee", insurer, "--to", until)
    ask(OFFICER, "consent", "authorize", "--person", PERSONS[0], "--grantee", insurer, "--to", until)
    ask(OFFICER, "consent", "keys", "--all")
    policies = ask("insurer-a-registrar", "policy", "enrol", "--product", product, *bundles.cover(), "--person-file",
                   persons)["policies"]
    ask(ADJUSTER, "policy", "confirm")
    stay = net.root / "stay.json"
    stay.write_text(json.dumps(bundles.stay(1, PERSONS[0], [("device", 29150.0, None)])), encoding="utf-8")
    claim = ask("hospital-a-registrar", "discharge", stay)["discharges"][0]["claims"][0]["claim"]
    wait = functools.partial(network.wait_for, "the claim moves on", 60)
    wait(lambda: ask(ADJUSTER, "claim", "show", claim)["state"] == "waiting_paper")
    ask(ADJUSTER, "letter", "list")
    ask(ADJUSTER, "claim", "to-person", claim)
    ask(ADJUSTER, "claim", "cases")
    ask(ADJUSTER, "claim", "bill", claim)
    review = ["claim", "review", claim, "--reason", "x", "--set-class", "1=C"]
    ask(ADJUSTER, *review, "--preview")
    ask(ADJUSTER, *review)
    wait(lambda: ask(ADJUSTER, "claim", "show", claim)["state"] == "closed")
    ask("hospital-a-registrar", "letter", "list", "--person", PERSONS[0])
    ask("hospital-a-registrar", "letter", "deliver", claim)
    ask(ADJUSTER, "payment", "list", "--from", day, "--to", day)
    ask(ADJUSTER, "policy", "manual-review", policies[0], "--reason", "x")
    ask(ADJUSTER, "policy", "manual-review")
    return claim


def newer_audits(ask, net, claim):
    record = ask(ADJUSTER, "claim", "show", claim)["record"]
    person = ["--number", PERSONS[0]]
    question = ask("bureau-auditor", "audit", "person", *person)
    ask(COMPLIANCE, "audit", "question", "--height", question["recorded"]["height"], fine=(0, 3))
    ask("bureau-auditor", "audit", "record", record)
    ask("bureau-auditor", "audit", "denials")
    ask("bureau-auditor", "audit", "after-revocation", *person)
    ask("bureau-auditor", "audit", "overdue")
    ask("bureau-auditor", "audit", "members")
    invoice = [one["value"] for one in bundles.resources(bundles.stay(1, PERSONS[0], []), "Claim")[0]["identifier"]]
    ask("bureau-auditor", "audit", "invoice", "--code", invoice[0], "--number", invoice[1])
    ask("bureau-auditor", "audit", "claim", claim)


def newer_operation(ask, net):
    security = "hospital-a-security"
    ask(COMPLIANCE, "network", "card", net.root / "card.json")
    ask("", "genesis", "show", net.genesis)
    ask(security, "member", "list")
    ask(security, "gov", "nodes")
    ask(security, "gov", "propose", "--parameter", "insurer_decide_ms=864000000", "--reason", "x")
    proposal = ask(security, "gov", "list")["proposals"][0]["proposal"]
    ask(security, "gov", "show", proposal)
    ask("hospital-b-security", "gov", "approve", proposal)
    ask(security, "gov", "withdraw", proposal, fine=(0, 3))
    ask(COMPLIANCE, "node", "doctor", fine=None)
    config = net.directory / "nodes" / "bureau" / "node.toml"
    ask("", "backup", "--config", config, "--to", net.root / "backups")
    ask("", "restore", next((net.root / "backups").glob("*/backup.json")).parent, "--check")


def collect_newer(net, cli):
    """The fields of the commands that came with 91201db."""
    ask = Answers(net, cli)
    net.start()
    newer_audits(ask, net, newer_desk(ask, net))
    newer_operation(ask, net)
    return ask.found


def counter_and_accounts(ask, net):
    clerk, file = "hospital-a-registrar", net.root / "bill.json"
    policy = net.enrol(PERSONS[:1], product=net.publish(bundles.product("full-indemnity")))[0]
    ask(clerk, "counter", "cover", "--person", PERSONS[0])
    for amount, replaces in ((12000.0, []), (9000.0, ["--bill-version", 1])):
        file.write_text(json.dumps(bundles.stay(1, PERSONS[0], [("surgery", amount, "A")])), encoding="utf-8")
        ask(clerk, "counter", "preview", file)
        split = ask(clerk, "counter", "settle", file, "--wait-ms", 30000, *replaces)
        ask(clerk, "counter", "show")
        ask(clerk, "counter", "leave", split["stay"])
    claim, month = split["payers"][0]["claim"], f"{bundles.today():%Y-%m}"
    net.equal_roots()
    ask(clerk, "counter", "show", split["stay"])
    ask(clerk, "account", "list")
    ask(clerk, "account", "show", "insurer-a", "--month", month)
    for command in (("claim", "show", claim), ("claim", "explain", claim), ("claim", "list", "--amounts"), ("policy", "show", policy),
                    ("audit", "payout", claim, "--open")):
        ask(ADJUSTER, *command)
    return split["stay"], claim


def collect_version3(net, cli):
    """The fields of the commands that came with b37aa018, or answer more in protocol version 3."""
    ask = Answers(net, cli)
    net.start()
    stay, claim = counter_and_accounts(ask, net)
    newer_audits(ask, net, claim)
    ask("hospital-a-registrar", "counter", "reverse", stay, "--wait-ms", 30000, "--bill-version", 2)
    ask("bureau-auditor", "audit", "pseudonyms")
    ask("bureau-auditor", "audit", "counter")
    return ask.found


def emergency_and_erasure(ask: Answers, net: network.Network) -> None:
    record, person = evaluators.put_record(net, PERSONS[1])["record"], ["--person", PERSONS[1]]
    net.equal_roots()
    ask("hospital-b-doctor", "record", "find", *person, "--emergency", "x")
    ask("hospital-b-doctor", "record", "request", record, *person, "--emergency", "x")
    net.equal_roots()
    ask("bureau-auditor", "audit", "emergencies")
    ask(OFFICER, "record", "erase", *person, "--check")
    ask(OFFICER, "record", "erase", *person, "--form", "1")
    network.wait_for("the notice is sent", 30, lambda: ask(OFFICER, "audit", "erasure", *person)["records"][0]["reason"] != "notice")


def risk_flags(ask: Answers, net: network.Network) -> None:
    ask("insurer-a-compliance", "risk", "publish", flagged.write_rules(net))
    ask(ADJUSTER, "risk", "rules", net.root / "rules")
    flagged.report(net, 2, PERSONS[0], flagged.MARKED)
    flag = ask(ADJUSTER, "risk", "list")["flags"][0]["flag"]
    ask(ADJUSTER, "risk", "show", flag)
    ask(ADJUSTER, "risk", "close", flag, "--result", "unfounded", "--reason", "x")
    ask("insurer-a-compliance", "risk", "report")


def collect_version4(net: network.Network, cli: str | pathlib.Path) -> dict[str, dict[str, list[str]]]:
    """The fields of commands that came with protocol version 4, or answer more in it. Those of regions would need a second network."""
    ask = Answers(net, cli)
    adapters.send_notices(net, "bureau")
    net.start()
    _, claim = counter_and_accounts(ask, net)
    ask(ADJUSTER, "policy", "recompute", ask(ADJUSTER, "claim", "show", claim)["policy"])
    question = ask(ADJUSTER, "lab", "ask", "--year", 2024, "--by", "age")["question"]
    emergency_and_erasure(ask, net)
    risk_flags(ask, net)
    ask(ADJUSTER, "lab", "list")
    ask(ADJUSTER, "lab", "show", question)
    return ask.found


def collect(net, cli):
    """The fields of every command of 90ad32a that answers in JSON."""
    ask = Answers(net, cli)
    ask("", "network", "init", net.root / "second", "--fast-keystores")
    shutil.rmtree(net.root / "second")
    net.configure("hospital-a", retention='"2s"', archive_span=20)
    net.start()
    consents_and_records(ask, net)
    claims(ask, net)
    audits(ask, net)
    archives(ask, net)
    net.processes["bureau"].terminate()
    network.check(net.processes.pop("bureau").wait(timeout=30) == 0, "the bureau's node stops")
    network.wait_for("a warning", 30, lambda: ask("hospital-a-compliance", "node", "status")["warnings"])
    ask("", "audit", "verify-node", "--config", net.directory / "nodes" / "bureau" / "node.toml", "--checkpoint",
        net.root / "checkpoint.json")
    return ask.found


def missing_fields(then, now):
    for command, known in then.items():
        for place, kinds in known.items():
            if not set(kinds) & set(now.get(command, {}).get(place, [])):
                yield f"{place} ({', '.join(kinds)}) of '{command}'"


# ------------------------------------------------------------------------------------------------------------------------

def check_configuration(net):
    config = net.directory / "nodes" / "hospital-b" / "node.toml"
    text = config.read_text(encoding="utf-8")
    net.configure("hospital-b", **CONFIGURATION)
    net.run(net.programs.node, "--config", config, "--check-config")
    config.write_text(text, encoding="utf-8")


def check_removed_names(net):
    for command, option, advice in command_options.removed_names():
        if command.startswith("baolian-"):  # another program
            continue
        old_spelling = [] if option.startswith("without") else [option, "5=x"]
        refusal = net.run(net.programs.cli, *command.split(), "0" * 64, *old_spelling, fine=(2,)).stderr
        network.check(advice in refusal, f"'{command}' {option} names the new spelling: {refusal}")


def check_languages(net):
    """An error of the node and one of the command line. Only the text for people follows the locale."""
    def run(locale, profile, *options):
        return net.run("env", "LC_ALL=", "LC_MESSAGES=", *locale.split(), net.programs.cli, "--profile", profile, *options,
                       "claim", "show", "0" * 64, fine=(1,))

    for profile, code, chinese in ((net.profile("insurer-a-adjuster"), "not_found", "查无此理赔。请核对编号。"),
                                   (net.root / "missing.json", "io_failed", "找不到文件或目录。请核对路径。")):
        english = run("LANG=C", profile).stderr
        start = f"baolian: {code}: "
        network.check(start in english and chinese not in english, f"the error is English: {english}")
        shown = run("LANG=zh_CN.UTF-8", profile).stderr
        network.check(shown == english.replace(start, f"{start}{chinese}\n  "), f"code, Chinese text, detail: {shown}")
        network.check(run("LANG=zh_CN.UTF-8 LC_ALL=C", profile).stderr == english, "LC_ALL goes before LANG")
        network.check(run("LANG=zh_CN.UTF-8", profile, "--json").stdout == run("LANG=C", profile, "--json").stdout, "JSON has no language")
        refusal = json.loads(run("LANG=C", profile, "--json").stdout)
        network.check(refusal.get("node_code") == (code if profile.exists() else None), f"only the node's errors have its code: {refusal}")


def check_routes(net, then):
    lost = set(then["routes"]) - set(routes(net))
    network.check(not lost, f"routes are missing: {sorted(lost)}")


def routes(net):
    empty = net.root / "empty"
    empty.touch()
    asked = net.run(net.programs.load, "--network", net.directory, "--method", "GET", "--target", "/v1/routes", "--profile",
                    net.profile("hospital-a-compliance"), "--post", empty)
    return sorted(f"{one['method']} {one['path']}" for one in json.loads(json.loads(asked.stdout)["body"])["routes"])


# By release: what collects the fields of its answers.
RELEASES = {"90ad32a": collect, "91201db": collect_newer, "b37aa018": collect_version3, "version4": collect_version4}


def record(make, commit, programs):
    """Writes what released programs answer."""
    net = make()
    for node in network.NODES:
        net.own_programs[node] = programs / "baoliand"
    file = RECORDS / f"{commit}.json"
    known = json.loads(file.read_text(encoding="utf-8")) if file.exists() else {"commands": {}}
    known["commands"] |= command_options.commands(programs / "baolian") | command_options.commands(programs / "baoliand")
    if (programs / "baolian-bench").exists():
        known["commands"] |= command_options.commands(programs / "baolian-bench")
    known["fields"] = RELEASES[commit](net, programs / "baolian")
    known["routes"] = routes(net)
    file.write_text(json.dumps(known, indent=1, sort_keys=True) + "\n", encoding="utf-8")


def test(make, options):
    if os.environ.get("BAOLIAN_RECORD"):
        commit, programs = os.environ["BAOLIAN_RECORD"].split("=")
        return record(make, commit, pathlib.Path(programs))
    lost = command_options.lost_in([options.cli, options.node, pathlib.Path(options.cli).parent / "baolian-bench"])
    network.check(not lost, f"programs that use released commands break without: {lost}")
    for commit, collected in RELEASES.items():
        then = json.loads((RECORDS / f"{commit}.json").read_text(encoding="utf-8"))
        net = make()
        check_configuration(net)
        check_removed_names(net)
        lost = list(missing_fields(then["fields"], collected(net, options.cli)))
        network.check(not lost, f"answers lack fields that {commit} gave: {lost}")
        check_routes(net, then)
        check_languages(net)
        net.stop()
    return 0


network.main(test)
