"""Peers are lost and come back: /readyz, status, metrics, log and `node doctor` say so. A healthy idle node logs nothing.
SIGHUP changes the log level and does not end the node; SIGTERM and fatal errors stand in the log."""

import json
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import operator_view as view

ALERTS = pathlib.Path(__file__).resolve().parents[3] / "packaging" / "prometheus" / "baolian-alerts.yml"
QUIET_S = 12
OPTIONAL = {"baolian_certificate_expiry_timestamp_seconds",  # without a certificate of its own
            "baolian_disk_free_files", "baolian_disk_size_files"}  # btrfs has no limit


def ready(net, node):
    return view.ask(net, node, "/readyz")


def check_healthy(net):
    for node in network.NODES:
        network.wait_for(f"{node} is ready", 30, lambda: ready(net, node)[0] == 200)  # noqa: B023
        net.cli(f"{node}-system", "backup", "--config", net.data(node).parent / "node.toml", "--to", net.root / "backups")  # of key parts
        network.wait_for(f"{node}: all is well", 20, lambda: view.doctor(net, node)[0] == 0, every=1)  # noqa: B023
    text, samples = view.metrics(net, "hospital-a")
    if promtool := shutil.which("promtool"):
        done = subprocess.run([promtool, "check", "metrics"], input=text, capture_output=True, text=True, check=False)
        network.check(done.returncode == 0, f"promtool about the metrics: {done.stdout}{done.stderr}")
    network.check(samples["baolian_ready"] == 1 and samples["baolian_validators_voting"] == 4, f"healthy: {text}")
    network.check(samples["baolian_reserve"] == 1 and samples["baolian_leader_known"] == 1, f"one may fail: {text}")
    needed = set(re.findall(r"\bbaolian_[a-z_]+\b", "\n".join(re.findall(r"(?m)^\s+expr: (.*)$", ALERTS.read_text()))))
    missing = [name for name in needed - OPTIONAL if not re.search(rf"(?m)^{name}[ {{]", text)]
    network.check(not missing, f"metrics that the alerts use: {missing}")
    peers = net.status("hospital-a")["peers"]
    network.check(all(peer["height"] is not None and peer["version"] and abs(peer["clock_difference_ms"]) < 200 for peer in peers),
                  f"what the peers tell: {peers}")


def check_quiet(net):
    """No log line while nothing happens. A node first looks at itself a second after its start."""
    for node in network.NODES:
        view.wait_log(net, node, "ready: this node follows the chain")
    before = {node: view.log(net, node) for node in network.NODES}
    time.sleep(QUIET_S)
    for node in network.NODES:
        network.check(view.log(net, node) == before[node], f"{node} is idle, but logs {view.log(net, node)[len(before[node]):]}")


def lose_peers(net):
    lost = net.status("insurer-b")["institution_name"]
    net.kill("insurer-b")
    line = view.wait_log(net, "hospital-a", f"lost {lost}")
    network.check("127.0.0.1:" in line, f"the line has the address: {line}")
    print(line, flush=True)
    network.check(ready(net, "hospital-a")[0] == 200, "three of four validators are a quorum")
    code, findings = view.doctor(net, "hospital-a")
    network.check(code == 1 and not findings["peers"]["ok"] and findings["quorum"]["ok"], f"one is missing: {findings}")
    network.check("if one more fails, writes wait" in findings["quorum"]["found"], f"no reserve: {findings}")
    network.check(view.metrics(net, "hospital-a")[1]["baolian_reserve"] == 0, "the metric says it, too")

    net.kill("insurer-a")
    status, answer = network.wait_for("not ready", 20, lambda: (found := ready(net, "hospital-a"))[0] == 503 and found)
    network.check((answer["ready"], answer["reason"]) == (False, "no_quorum"), f"the reason: {answer}")
    print(status, json.dumps(answer), flush=True)
    print(view.wait_log(net, "hospital-a", "no quorum: 2 of 4 validators vote, 3 are needed"), flush=True)
    network.check(any("no quorum" in text for text in net.status("hospital-a")["warnings"]), "the status warns")
    shown = net.run(net.programs.cli, "--profile", net.profile("hospital-a-compliance"), "node", "status").stdout
    network.check("warning: no quorum: 2 of 4" in shown, f"people see it, too: {shown}")
    rows = shown.partition(" other nodes answer\n")[2].splitlines()[1:3]
    network.check(len(rows) == 2 and rows == sorted(rows) and " yes " not in "".join(rows), f"the missing ones come first, by name: {shown}")
    found = view.doctor(net, "hospital-a")[1]["quorum"]
    network.check("After the loss of too many validators" in found["what_to_do"], f"the doctor names the section: {found}")
    samples = view.metrics(net, "hospital-a")[1]
    network.check(samples["baolian_quorum_reachable"] == 0 and samples["baolian_ready"] == 0, f"metrics: {samples}")

    net.start("insurer-a", "insurer-b")
    view.wait_log(net, "hospital-a", f"{lost} is back after")
    view.wait_log(net, "hospital-a", "over: no quorum")
    network.wait_for("ready again", 30, lambda: ready(net, "hospital-a")[0] == 200)


def freeze_peer(net):
    """As if a cable was pulled: the connection stays, but nothing comes."""
    name = net.status("insurer-b")["institution_name"]
    told = view.log(net, "hospital-a")
    net.processes["insurer-b"].send_signal(signal.SIGSTOP)
    try:
        print(view.wait_log(net, "hospital-a", f"lost {name} .*connected, but it does not answer", 40, told), flush=True)
        samples = view.metrics(net, "hospital-a")[1]
        network.check(samples["baolian_validators_reachable"] == 3, f"it does not count for a quorum: {samples}")
    finally:
        net.processes["insurer-b"].send_signal(signal.SIGCONT)
    view.wait_log(net, "hospital-a", f"{name} is back after", 30, told)


def lose_leader(net):
    """The validators notice it when there is something to order."""
    leader = net.primary()
    other = "hospital-a" if leader != "hospital-a" else "hospital-b"
    before = view.metrics(net, other)[1]["baolian_view_changes_total"]
    told = view.log(net, other)
    net.kill(leader)
    write = net.begin_post(f"{other}-doctor", "/v1/records",
                           {"person": {"value": "999999198001010018"}, "class": "document", "level": 3, "content_base64": "cmVjb3Jk"})
    print(view.wait_log(net, other, r"(view|term) \d+: .* leads now", 60, told), flush=True)
    network.check(net.answer_of(write)[0] == 200, "the write is done under the new leader")
    network.check(view.metrics(net, other)[1]["baolian_view_changes_total"] > before, "the metric counts it")
    net.start(leader)


def send_signals(net):
    node = net.processes["bureau"]
    config = net.directory / "nodes" / "bureau" / "node.toml"
    good = config.read_text(encoding="utf-8")
    config.write_text(good + 'log_level = "debug"\n', encoding="utf-8")
    node.send_signal(signal.SIGHUP)
    view.wait_log(net, "bureau", "log_level is debug now")
    config.write_text(good + 'log_level = "loud"\n', encoding="utf-8")
    node.send_signal(signal.SIGHUP)
    view.wait_log(net, "bureau", "'log_level': must be trace, debug, info, warn or error; nothing has changed")
    config.write_text(good, encoding="utf-8")
    network.check(node.poll() is None and net.status("bureau"), "SIGHUP does not end a node")
    node.send_signal(signal.SIGTERM)
    network.check(node.wait(timeout=30) == 0, "an ordered end")
    network.check(re.search(r"(?m)^\d{4}-\d\d-\d\dT.* info SIGTERM: stopping$", view.log(net, "bureau")), view.log(net, "bureau")[-500:])
    net.processes.pop("bureau")


def fail_in_json(net):
    """With log_json each line of the output is JSON, also the last one."""
    net.configure("bureau", log_json=1)
    config = net.directory / "nodes" / "bureau" / "node.toml"
    keystore = next((net.directory / "nodes" / "bureau").glob("*.keystore"), None) or next((net.directory / "nodes" / "bureau").glob("*keystore*"))
    aside = net.root / "keystore"
    keystore.rename(aside)
    done = net.run(net.programs.node, "--config", config, fine=(1,))
    lines = [json.loads(line) for line in (done.stdout + done.stderr).splitlines()]
    network.check(lines[-1]["level"] == "critical" and lines[-1]["time"], f"the fatal line: {lines}")
    aside.rename(keystore)
    before = len(view.log(net, "bureau"))
    net.start("bureau")
    lines = [json.loads(line) for line in view.log(net, "bureau")[before:].splitlines()]
    network.check(any(line["text"].startswith("ready: api port ") for line in lines), f"the first lines: {lines}")


def test(make, _):
    net = make()
    view.give_metrics(net, *network.NODES)
    for name in ("hospital-a", "hospital-b"):
        net.configure(name, provider_codes=["H99999900001"])
    net.start()
    check_healthy(net)
    check_quiet(net)
    lose_peers(net)
    freeze_peer(net)
    lose_leader(net)
    send_signals(net)
    fail_in_json(net)


network.main(test)
