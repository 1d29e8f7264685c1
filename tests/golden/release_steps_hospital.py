"""Inbox, tasks, visits, logs and persons' keys at the hospitals. The steps return the questions whose answers must stay."""

import contextlib
import json
import signal
import socket
import ssl

from claims import accounts
import release_steps as steps
from release_steps import ADJUSTER, OFFICER, day, person
from release_steps_version4 import CLERK, HOSPITAL
from support import evaluators, insured_stays, log_senders, operator_view
from support.log_senders import write
from support.network import ACCEPT, bundles, check, wait_for

DRAFTED, DOUBTED, MISTAKEN, MEANT, KEY_OWNER, REFUNDED = steps.PATIENTS[:6]
UNSIGNED, OUTPATIENT, LOGGED, RELOGGED, EMPLOYEE = (person(number) for number in range(70, 75))
SYSLOG = 9  # of operator_view.port_of()


def configure(net):
    """Returns the names of the settings, which have paths of this machine."""
    net.run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=sender",
            "-keyout", net.root / "sender.key", "-out", net.root / "sender.pem")
    net.configure("hospital-a", access_syslog=json.dumps([f"127.0.0.1:{operator_view.port_of(net, SYSLOG)}", str(net.root / "sender.pem")]))
    return ("access_syslog",)


def file_of(net, number, of_person, amount, **details):
    bill = bundles.stay(number, of_person, [("surgery", amount, "A")], **details)
    bundles.resources(bill, "Encounter")[0]["identifier"][0]["value"] = f"ZY-{number}"
    bundles.resources(bill, "Patient")[0]["name"] = [{"text": "示例患者"}]
    return write(net, "bill.json", json.dumps(bill))


def silent_hospital(net, go_on):
    """Hospital and bureau are away while `go_on` lets their time pass, so the insurer decides alone. The hospital signs late."""
    def has(operation):
        return operation in [one["operation"] for one in net.cli(ADJUSTER, "claim", "timeline", claim)["entries"]]

    (policy,) = steps.enrol(net, net.publish(bundles.product("full-indemnity") | {"payer_rank": 10}), [UNSIGNED])
    net.cli(ADJUSTER, "policy", "manual-review", policy, "--reason", "抽查")
    claim = steps.wait(net, steps.report(net, 79, UNSIGNED, evaluators.BILL, HOSPITAL), "in_review")
    evaluators.stop(net, HOSPITAL, "bureau")
    net.cli(ADJUSTER, "claim", "review", claim, "--reason", "已核对病历")
    wait_for("the hospital is asked", 90, lambda: has("claims.ask"))
    go_on()
    steps.wait(net, claim, "paid", "closed")
    net.start(HOSPITAL, "bureau")
    wait_for("the hospital signs late", 120, lambda: has("claims.late_countersign"))
    return [(ADJUSTER, ["claim", "explain", claim], "decisions")]


def partial_refund(net):
    """The clerk is warned of it. Then the regulator orders the bill."""
    claim = evaluators.wait_until_paid(net, net.cli(steps.CLERK, "discharge", file_of(net, 69, REFUNDED, 900.0), "--paid", "900.00")["discharges"][0])
    net.cli(steps.CLERK, "discharge", file_of(net, 69, REFUNDED, 600.0), "--bill-version", 1, "--refund", "100.00", "--confirm-refund", ACCEPT)
    net.cli(OFFICER, "audit", "request-bill", claim, "--order", "浙0212-1", "--output", net.root / "order.json")
    net.cli("bureau-compliance", "audit", "approve", net.root / "order.json")
    return [(steps.CLERK, ["counter", "show", "ZY-69"], "payers")]


def mistaken_patient(net):
    for one in (MISTAKEN, MEANT):
        evaluators.wait_until_paid(net, net.cli(CLERK, "discharge", file_of(net, 72, one, 400.0), ACCEPT)["discharges"][0])
    return [(CLERK, ["counter", "show", "ZY-72"], "payers")]


def ordinary_visit(net):
    steps.enrol(net, insured_stays.publish(net, "group-outpatient"), [OUTPATIENT])
    net.equal_roots()
    split = net.cli(CLERK, "counter", "settle", file_of(net, 74, OUTPATIENT, 300.0, kind="outpatient"), "--wait-ms", 30000)
    check(split["payers"][0]["pays_fen"] == 16_000, f"80 % above 100.00: {split}")
    net.cli(CLERK, "counter", "leave", "ZY-74", "--paid", "140.00")
    return [(CLERK, ["counter", "show", "ZY-74"], "payers"), (CLERK, ["journal", "list"], "entries")]


def keys_of_persons(net):
    """A key that was registered with a code signs a consent. Another officer takes the keys of a desk over."""
    admin, desk = "hospital-a-security", "hospital-a-desk"
    net.cli(admin, "member", "new", net.profile(desk).with_suffix(""), "--role", "data_officer")
    net.cli(admin, "member", "enrol", net.profile(f"{desk}.request"))
    key = [net.root / "second.key", "--key-passphrase-file", write(net, "second.passphrase", "of a person\n")]
    public = net.cli(desk, "consent", "new-key", *key)["key"]
    code = net.cli(OFFICER, "consent", "authorize", "--person", KEY_OWNER, "--grantee", net.institution("hospital-a"), "--to", steps.UNTIL,
                   "--register-key", "--key", public)["code"]
    net.cli(desk, "consent", "register-key", "--person", KEY_OWNER, "--code-file", write(net, "code.txt", code), "--person-key", *key)
    net.cli(desk, "consent", "give", "--person", KEY_OWNER, "--grantee", net.institution(HOSPITAL), "--purpose", "TREAT", "--person-key", *key)
    net.cli(steps.CLERK, "consent", "take-over-keys", json.loads(net.profile(desk).read_text(encoding="utf-8"))["member"])
    return [(OFFICER, ["consent", "list", "--person", KEY_OWNER], "consents")]


def send_syslog(net):
    message = (log_senders.EXAMPLES / "audit_message.xml").read_text(encoding="utf-8").replace("2026-12-14", day(-1)).strip()
    line = f'<85>1 - host pacs - - [meta sequenceId="1"] {message}'.encode()
    tls = ssl.create_default_context(cafile=net.root / "node.pem")
    tls.load_cert_chain(net.root / "sender.pem", net.root / "sender.key")
    with tls.wrap_socket(socket.create_connection(("127.0.0.1", operator_view.port_of(net, SYSLOG)), 10), server_hostname="127.0.0.1") as link:
        link.sendall(b"%d %s" % (len(line), line))
        with contextlib.suppress(OSError):
            link.unwrap()


def logs_and_lists(net):
    """A saved sender, syslog with an issuer of patient ids, a line that cannot be read, an access of the wrong person, visits and staff."""
    clerk = steps.CLERK
    net.cli(clerk, "sender", "save", "ward", "--encoding", "GB18030")
    net.cli(clerk, "access", "issuers", "--system", "pacs", "RIS")
    send_syslog(net)
    wait_for("the message of syslog", 30, lambda: "pacs" in log_senders.systems(net))
    log_senders.report(net, "pacs")
    for one, options in ((LOGGED, ()), (RELOGGED, ("--replace",))):
        log_senders.send(net, f"{log_senders.HEADING}1,{day(-1)}T09:00:00+08:00,D1,{one},R\n", "--now", *options, system="endo")
    log_senders.send(net, f"{log_senders.HEADING}2,{day(-1)}T10:00:00+08:00,D1,{LOGGED},R\n3,no time,D1,{LOGGED},R\n", "--now", system="endo", fine=(0, 1))
    net.cli(clerk, "access", "staff", write(net, "staff.csv", f"login,name,department,number\nD1,钱示例,内科,{EMPLOYEE}\n"))
    net.cli(clerk, "access", "visits", write(net, "visits.csv", f"number,name,department,from,to\n{LOGGED},孙示例,内科,{day(-3)},{day()}\n"))
    return [(clerk, ["sender", "list"], "senders"), ("bureau-compliance", ["audit", "person", "--number", LOGGED], "reported")]


def open_inbox(net):
    """A draft waits, and a stay cannot be read. Another gets a second bill of unknown order before the insurer has decided, which leaves
    a task at both."""
    net.cli(CLERK, "counter", "send", file_of(net, 70, DRAFTED, 600.0))
    unreadable = accounts.bill_of(73, DRAFTED, 100.0)
    bundles.resources(unreadable, "Claim")[0]["total"]["value"] = "much"
    net.post(CLERK, "/v1/discharges", unreadable)
    net.processes["insurer-a"].send_signal(signal.SIGSTOP)
    net.cli(CLERK, "discharge", file_of(net, 71, DOUBTED, 900.0))
    net.cli(CLERK, "discharge", file_of(net, 71, DOUBTED, 9000.0), fine=(3,))
    net.processes["insurer-a"].send_signal(signal.SIGCONT)
    wait_for("the insurer has a task", 90, lambda: net.cli(ADJUSTER, "task", "list", "--kind", "bill_doubted", fine=None).get("tasks"))
    return [(CLERK, ["inbox", "list"], "messages"), (CLERK, ["task", "list"], "tasks"), (ADJUSTER, ["task", "list", "--kind", "bill_doubted"], "tasks")]
