"""The example programs for bank and SMS against a bank that books every order it gets. The payment program is killed at
each step, and the node during a run: each decision is paid once."""

import collections
import http.server
import json
import os
import pathlib
import signal
import sys
import threading

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import check, wait_for

EXAMPLES = insured_stays.ROOT / "examples" / "ports"
PERSON, WITHOUT_ACCOUNT = "999999198504040046", "999999197003030038"
ADJUSTER = "insurer-a-adjuster"
# What happens to the first run for a decision, in the order of the decisions.
FATES = ["killed before", "killed after booking", "killed after answering", "pending", "hangs"]
# The bank learns the process from the address, and marks a run that is to die after its answer.
WRAPPER = '"$0" "$1" "$2/$$" "$3" && if rm "$3.$$"; then kill -9 $$; fi'


class Bank(http.server.BaseHTTPRequestHandler):
    fates, booked, messages, runs = {}, [], [], collections.Counter()
    lock, goes_on = threading.Lock(), threading.Event()
    accounts, garbled_fen, rejected = None, 0, set()

    def log_message(self, *_):
        pass

    def answer(self, body, status=200):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_GET(self):
        _, process, _, number = self.path.split("/")
        with self.lock:
            self.runs[number] += 1
            self.fates[number] = FATES.pop(0) if FATES and self.runs[number] == 1 else None
        if self.fates[number] == "killed before":
            os.killpg(int(process), signal.SIGKILL)
        elif number in self.rejected:
            self.answer({"state": "rejected", "reason": "account closed"})
        elif any(one["number"] == number for one in self.booked):
            self.answer({"state": "booked", "reference": f"回单{number[:10]}"})
        else:
            self.answer({}, 404)

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        if self.path == "/messages":
            self.messages.append(body)
            return self.answer({})
        if body["account"] == "closed":
            self.rejected.add(body["number"])
            return self.answer({"state": "rejected", "reason": "account closed"})
        if body["amount_fen"] == self.garbled_fen:
            return self.answer({"state": "booked", "reference": ""})
        process, fate = int(self.path.split("/")[1]), self.fates[body["number"]]
        self.booked.append(body)
        if fate == "killed after booking":
            return os.killpg(process, signal.SIGKILL)
        if fate == "hangs":
            return self.goes_on.wait(120)
        if fate == "killed after answering":
            self.accounts.with_name(f"{self.accounts.name}.{process}").touch()
        return self.answer({"state": "open" if fate == "pending" else "booked", "reference": f"回单{body['number'][:10]}"})


def payments(net):
    return net.cli(ADJUSTER, "payment", "list")["payments"]


def check_paid_once(net):
    for number in range(5):
        insured_stays.report(net, number, PERSON, [("surgery", 300.0 + number, "A")])
    wait_for("the first runs", 90, lambda: not FATES and len(Bank.booked) >= 4)
    check(all(one["state"] != "refused" for one in payments(net)), "a killed run is no refusal")
    net.kill("insurer-a")
    Bank.goes_on.set()
    net.start("insurer-a")
    wait_for("five paid claims", 90, lambda: len(net.cli(ADJUSTER, "claim", "list", "--state", "closed")["claims"]) == 5, 0.5)
    listed = sorted((one["reference"], one["amount_fen"]) for one in payments(net))
    check(listed == sorted((f"回单{one['number'][:10]}", one["amount_fen"]) for one in Bank.booked), f"{listed}: {Bank.booked}")
    check(min(Bank.runs.values()) >= 2, f"no first run counted as a payment: {Bank.runs}")
    check(all(one["account"] == "6200" and not one["test"] for one in Bank.booked), f"real orders: {Bank.booked}")


def check_refusal(net):
    claim = insured_stays.report(net, 9, WITHOUT_ACCOUNT, [("surgery", 300.0, "A")])["claims"][0]["claim"]
    wait_for("the refusal", 60, lambda: any("no account" in one["reason"] for one in payments(net)), 0.5)
    Bank.accounts.write_text(f"{PERSON},6200\n{WITHOUT_ACCOUNT},closed\n")
    wait_for("the bank's rejection", 60, lambda: any("account closed" in one["reason"] for one in payments(net)), 0.5)
    wait_for("a warning", 60, lambda: any("'payments' fails" in one for one in net.status("insurer-a")["warnings"]), 0.5)
    Bank.accounts.write_text(f"{PERSON},6200\n{WITHOUT_ACCOUNT},6201\n")
    wait_for("the payment", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] == "closed", 0.5)


def check_unusable_answer(net):
    """The warning stays, although a later payment succeeds."""
    def warnings():
        return [one for one in net.status("insurer-a")["warnings"] if "payment_program" in one]

    Bank.garbled_fen = 77700
    insured_stays.report(net, 10, PERSON, [("surgery", 777.0, "A")])
    wait_for("the warning", 60, warnings, 0.5)
    claim = insured_stays.report(net, 11, PERSON, [("surgery", 300.0, "A", "S11")])["claims"][0]["claim"]
    wait_for("the next payment", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] == "closed", 0.5)
    check("without a usable answer: 1" in str(warnings()), f"the warning: {warnings()}")


def check_port_test(net):
    def port_test(port, config, code):
        return net.cli(ADJUSTER, "port", "test", port, "--config", config, "--person", PERSON, fine=(code,))

    own, other = (net.directory / "nodes" / name / "node.toml" for name in ("insurer-a", "insurer-b"))
    check(port_test("payment", own, 0)["outcome"] == "paid", "the test is paid")
    check([one["amount_fen"] for one in Bank.booked if one["test"]] == [1], f"once, as a test: {Bank.booked}")
    check(port_test("notice", own, 0)["id"] in [one["id"] for one in Bank.messages], "the test notice arrives")
    check("has no payment_program" in port_test("payment", other, 2)["message"], "a missing option is named")
    for script, words in (("""printf '{"outcome":"paid","reference":"%s"}' $$""", "twice"), ("echo done", "JSON object"),
                          ("""echo '{"outcome":"paid"}'""", "reference"), ("echo {}", "outcome"), ("exit 7", "exit code 7"),
                          ("yes", "64 KiB"), ("sleep 60", "time limit")):
        wrong = other.with_name("wrong.toml")
        wrong.write_text(f"payment_program = {json.dumps(['/bin/sh', '-c', script])}\n"
                         f'payment_program_limit = "{1 if "sleep" in script else 60}s"\n{other.read_text()}')
        answer = port_test("payment", wrong, 1)
        check(words in answer["message"], f"{script}: {answer}")


def test(make, _):
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Bank)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    address = f"http://127.0.0.1:{server.server_port}"
    os.environ["no_proxy"] = "127.0.0.1"
    net = make()
    Bank.accounts, phones = net.root / "accounts.csv", net.root / "phones.csv"
    Bank.accounts.write_text(f"\ufeff{PERSON},6200\r\n", encoding="utf-8")
    phones.write_text(f"{PERSON},100\n{WITHOUT_ACCOUNT},101\n")
    net.configure("insurer-a", payment_program=json.dumps(
        ["/bin/sh", "-c", WRAPPER, sys.executable, str(EXAMPLES / "pay.py"), address, str(Bank.accounts)]))
    for name in ("insurer-a", "bureau"):
        net.configure(name, notice_program=json.dumps([sys.executable, str(EXAMPLES / "notify.py"), address, str(phones)]))
    net.start()
    net.enrol([PERSON, WITHOUT_ACCOUNT], product=insured_stays.publish(net, "full-indemnity"))
    wait_for("a notice to each enrolled person", 60, lambda: sorted(one["to"] for one in Bank.messages) == ["100", "101"])
    check_paid_once(net)
    check_refusal(net)
    check_unusable_answer(net)
    wait_for("a notice of the insurer", 60, lambda: len({one["id"] for one in Bank.messages if one["to"] == "101"}) > 1)
    check_port_test(net)
    check(PERSON not in net.tail("insurer-a", 10_000), "the log names no person")
    print("each decision was paid once; notices were sent")


network.main(test)
