"""Hospital B is also the clearing centre, with an outlet and handed-in invoices. The steps return the questions whose answers must stay."""

import json

from claims import accounts
import release_steps as steps
from release_steps import ADJUSTER, REGISTRAR, day
from release_steps_version4 import CLERK, HOSPITAL
from support.log_senders import write
from support.network import check, wait_for

AT_OUTLET, TRAVELLER = steps.PATIENTS[8:]
OUTLET = "H33020500017"


def configure(net):
    net.configure(HOSPITAL, region_office="true")
    net.configure("insurer-a", invoice_office=json.dumps(net.institution(HOSPITAL)))


def outlet(net):
    """Its folder is stored with the network."""
    def run(*command):
        return json.loads(net.run(net.programs.cli, "--json", *command).stdout)

    office = net.cli(CLERK, "region", "list")["own_entry"]["office"]
    files = run("outlet", "new", net.directory / "outlet", "--code", OUTLET, "--name", "江北诊所", "--office", office["address"],
                "--fingerprint", office["fingerprint"], "--genesis", net.genesis)
    net.cli(f"{HOSPITAL}-security", "outlet", "add", files["card"])
    bill = write(net, "bill.json", json.dumps(accounts.bill_of(90, AT_OUTLET, 500.0, "MZ-90")))
    split = run("--profile", files["profile"], "counter", "settle", bill, "--wait-ms", 30000)
    check(split["payers"][0]["pays_fen"] == 50_000, f"the insurer pays the outlet's bill: {split}")
    run("--profile", files["profile"], "counter", "leave", "MZ-90", "--paid", "0.00")
    net.cli(CLERK, "region", "account", "--month", day()[:7], "--paid", OUTLET, "BANK-3", "--amount", "500.00")
    return [(CLERK, ["region", "account", "--month", day()[:7]], "accounts")]


def submit(net, text):
    invoice = net.cli(REGISTRAR, "invoice", "submit", "--person", TRAVELLER, "--scan", write(net, "scan.pdf", f"%PDF-1.7\n{text}"))["invoice"]
    wait_for("the centre has the invoice", 60, lambda: invoice in [one["invoice"] for one in net.cli(CLERK, "invoice", "list", "--waiting")["invoices"]])
    return invoice


def invoices(net):
    """One is paid, one is returned, and one waits."""
    bill = write(net, "bill.json", json.dumps(accounts.bill_of(91, TRAVELLER, 300.0)))
    steps.wait(net, net.cli(CLERK, "invoice", "accept", submit(net, "paid"), "--bill", bill, "--checked", "CY-1")["claims"][0], "paid", "closed")
    net.cli(CLERK, "invoice", "return", submit(net, "returned"), "--reason", "票据不清晰")
    submit(net, "waits")
    wait_for("the insurer knows the states", 60,
             lambda: [one["state"] for one in net.cli(ADJUSTER, "invoice", "list")["invoices"]] == ["waiting", "returned", "accepted"])
    return [(profile, ["invoice", "list"], "invoices") for profile in (CLERK, ADJUSTER)]
