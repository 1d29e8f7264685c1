"""The demonstration, its summary, and its evidence in the hands of the second verifier."""

import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network, ports
import past

ROOT = pathlib.Path(__file__).resolve().parents[3]
# What each discharge comes to, and what it pays: worked out by hand in examples/products and in the scenario's comments.
PAYABLE_FEN = {"published_case": 311290, "no_consent": 258860, "year_1": 63000, "year_2": 185000, "limit": 1000000,
               "paper": 63000, "ambiguous": 420000, "refused": 120000, "stopped": 42000}
OUTCOMES = {**{name: "paid" for name in PAYABLE_FEN}, "not_insured": "not_insured", "stranger": "nothing_filed"}
NUMBER = re.compile(rb"999999(19|20)\d{9}[\dX]|\*{8}\d{3}[\dX]")  # of a test person, whole or masked
BUILD_LINES = 7  # that tools/demo.sh prints at most while it installs and builds


def check_output(output: str, is_verbose: bool) -> None:
    network.check("\n1. 一站式结算" in output and "\n2. 惠民保" in output, f"the counter and the city product come first: {output}")
    network.check("200.00 of 320.00" in output and "diagnosis I21.900" in output, f"the stop and the emergency: {output}")
    network.check(". 健康管家" in output and ". 大数据实验室" in output, f"the patient's own view and the laboratory: {output}")
    network.check(". 零星报销" in output and "28,800.00 from two insurers" in output, f"the invoice that is handed in: {output}")
    codes = re.findall(r"\b(?:[a-z]+_[a-z_]+|unfiled)\b", output.partition("Everything held")[0])
    network.check(not codes, f"raw codes: {codes}")
    network.check(output.count("claim filed, by") == (len(PAYABLE_FEN) if is_verbose else 1), f"the steps of claims: {output}")
    if not is_verbose:
        network.check(BUILD_LINES + len(output.splitlines()) <= 88, f"more than 88 lines: {output}")
        times = [int(ms) for ms in re.findall(r"(?m)^ +(-?\d+) ms ", output)]
        network.check(times and times == sorted(times), f"times go backwards: {times}")


def check_summary(summary):
    found = {one["name"]: one["outcome"] for one in summary["discharges"]}
    network.check(found == OUTCOMES, f"outcomes of the discharges: {found}")
    paid = {one["name"]: one["payable_fen"] for one in summary["discharges"] if "payable_fen" in one}
    network.check(paid == PAYABLE_FEN, f"payable amounts: {paid}")
    stages = next(one for one in summary["discharges"] if one["name"] == "published_case")["stages_ms"]
    order = [stages[name] for name in ("filed", "granted", "released", "opened", "decided", "paid")]
    network.check(order == sorted(order), f"the steps are out of order: {stages}")
    network.check(len(summary["readings"]) == 4, f"readings: {summary['readings']}")
    network.check(all(one["verified"] for one in summary["evidence"]) and len(summary["evidence"]) == 2,
                  f"evidence: {summary['evidence']}")


def check_nothing_leaked(options, place):
    """No node wrote a person's number or an item of a bill in clear: not into its data, its backup or its log. Public contents
    name items."""
    nodes = sorted((place / "nodes").iterdir())
    for node in nodes:
        subprocess.run([options.cli, "backup", "--config", node / "node.toml", "--to", place / "backups"], check=True, stdout=subprocess.DEVNULL)
    files = [path for folder in [*(node / "data" for node in nodes), place / "backups"] for path in folder.rglob("*") if path.is_file()]
    network.check(len(files) > 200 and len(list(place.glob("backups/*/data/local"))) == len(nodes), "the nodes wrote less than expected")
    told = [path.read_bytes() for path in place.glob("notices/*/*.txt")]
    network.check(told and all(NUMBER.match(text) for text in told), "the search finds the numbers in the adapter's files")
    items = re.compile("进口耗材|阑尾切除术|无家属陪同".encode())
    for path in [*files, *place.glob("*.log")]:
        written = path.read_bytes()
        found = NUMBER.search(written) or ("contents" not in path.parts and items.search(written))
        network.check(not found, f"{found} stands in clear in {path.relative_to(place)}")


def check_running(options, place, output, console_port):
    """Without --once, a visitor finds what the output names, and new payouts until the demonstration is stopped."""
    def ask(profile, *arguments):
        return json.loads(subprocess.check_output([options.cli, "--profile", place / f"profiles/{profile}.json", "--json", *arguments]))

    def feed(*arguments):
        return ask("bureau-auditor", "feed", "--kinds", "claim.paid", *arguments)

    def figures():
        return ask("bureau-auditor", "product", "statistics", past.PRODUCT)

    # 34 bills of 8,000.00 to 19,700.00, of which the product pays 20 % above 6,000.00.
    network.wait_for("the earlier months' payouts", 60, lambda: figures()["paid_fen"] == 4948000, every=0.5)
    network.wait_for("their charts", 60, lambda: all(len(figures()[chart]) >= 3 for chart in ("counties", "age_bands", "days")), every=0.5)
    person = re.search(r"\d{18}", output.splitlines()[-1])
    network.check(person and len(ask("hospital-a-registrar", "counter", "cover", "--person", person[0])["policies"]) == 3, "the ID number to try")
    after = feed()["next"]
    network.wait_for("a payout after the scenes", 60, lambda: feed("--after", after)["events"], every=0.5)
    if "No console" in output:
        return
    address = re.search(r"http://127.0.0.1:\d+/", output.partition("\n1. ")[0])
    network.check(address, "the address is printed before the first scene")
    consoles = re.findall(r"(http://127.0.0.1:(\d+)/) +(.*)", output.partition("Everything held")[2])
    network.check([int(port) - console_port for _, port, _ in consoles] == list(range(6)), f"all consoles, on the chosen ports: {consoles}")
    for url, _, roles in consoles:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{url}console/config.json") as answer:
            logins = [one["name"] for one in json.load(answer)["demo"]["logins"]]
        named = re.findall(r"(\w+) \(", roles)
        network.check(named and set(named) <= set(logins), f"{url} offers {logins}, not {named}")
        network.check(url != address[0] or logins[0] == "auditor", "the bureau's page signs in by itself")


def test(make, options):
    node = shutil.which("node")
    with tempfile.TemporaryDirectory(prefix="baolian-demo-") as directory:
        summary_file = pathlib.Path(directory) / "summary.json"
        place = pathlib.Path(directory) / "network"
        binaries = pathlib.Path(options.node).resolve().parent
        scenario = [sys.executable, str(ROOT / "tools/demo/scenario.py"), "--network", str(place)]
        once = ["--once", "--verbose"] if options.consensus == "raft" else []  # so each ending is tested once
        port = ports.free_range()
        done = subprocess.run([*scenario, "--bin", str(binaries), *once, "--summary", str(summary_file),
                               "--consensus", options.consensus, *network.SUITE_OPTION, "--base-port", str(port), "--console-port", str(port + 12)],
                              capture_output=True, text=True, timeout=500)
        network.check(done.returncode == 0, f"the demonstration failed: {done.stdout[-2000:]}{done.stderr[-2000:]}")
        if not once:
            try:
                check_running(options, place, done.stdout, port + 12)
            finally:
                stopped = subprocess.check_output([*scenario, "--stop"], text=True)
            network.check(stopped == "stopped 7 processes\n", f"six nodes and the discharges: {stopped}")
        summary = json.loads(summary_file.read_text(encoding="utf-8"))
        check_summary(summary)
        check_output(done.stdout, is_verbose=bool(once))
        network.check(f':{port}"' in (place / "nodes/hospital-a/node.toml").read_text(encoding="utf-8"), "the nodes have the chosen ports")
        epoch = json.loads((place / "genesis.json").read_text(encoding="utf-8"))["epoch"]
        network.check(epoch["consensus_kind"] == options.consensus, f"the genesis says {epoch['consensus_kind']}")
        network.check(epoch["protocol_version"] == 4, f"the genesis has version {epoch['protocol_version']}")
        check_nothing_leaked(options, place)
        if node is None:
            print("node is not installed: the second verifier was not asked")
            return network.SKIPPED
        for one in summary["evidence"]:
            second = subprocess.run([node, str(ROOT / "tests/verifier/verify.mjs"), one["path"],
                                     str(place / "genesis.json")], capture_output=True, text=True, timeout=60)
            network.check(second.returncode == 0, f"the second verifier: {second.stdout}{second.stderr}")
            print(second.stdout)
    return 0


network.main(test)
