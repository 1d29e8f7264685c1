"""`task list`, `task show` and `task answer` at an insurer, as docs/spec/tasks.md describes them: who sees and answers a task, a claim
that no program may read, and a bill that its hospital doubts."""

import concurrent.futures
import datetime
import http.client
import json
import pathlib
import ssl
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays, network, operator_view
from support.network import bundles, check, wait_for
from support.settlement_network import person_number

INSURER = "insurer-a"
ADJUSTER, REVIEWER, ADMIN, CLERK = f"{INSURER}-adjuster", f"{INSURER}-reviewer", f"{INSURER}-security", "hospital-a-registrar"


def tasks(net, member=ADJUSTER):
    return {(one["kind"], one["subject"]): one["id"] for one in net.cli(member, "task", "list")["tasks"]}


def shown(net, kind, subject, member=ADJUSTER):
    wait_for(f"the task {kind}", 60, lambda: (kind, subject) in tasks(net, member))
    return net.cli(member, "task", "show", f"{kind}-{subject[:8]}")


def answer(net, member, task, choice, fine=(0,)):
    return net.cli(member, "task", "answer", task["id"], "--accept", task["fingerprint"], "--choice", choice, fine=fine)


def wait_state(net, claim, *states):
    wait_for(f"the claim is {states}", 90, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in states)


def send(net, number, person, yuan, *options, fine=(0,)):
    file = net.root / "bill.json"
    file.write_text(json.dumps(bundles.stay(number, person, [("surgery", yuan, "A")])), encoding="utf-8")
    return net.cli(CLERK, "discharge", file, *options, fine=fine)["discharges"][0]


def only_staff_may_read(net, product):
    person = person_number(1)
    net.cli(f"{INSURER}-registrar", "policy", "enrol", "--product", product, *bundles.cover(), "--person", person, fine=None)
    net.cli(CLERK, "consent", "give", "--person", person, "--grantee", net.institution(INSURER), "--form", "F-1", "--no-automatic")
    claim = send(net, 1, person, 4200.0)["claims"][0]["claim"]
    task = shown(net, "staff_only", claim)
    check([(one["case"], one["task"]) for one in net.cli(ADJUSTER, "claim", "cases")["cases"]] == [("staff_only", task["id"])], "it is a case")
    check("takes no answer" in answer(net, ADJUSTER, task, "close", fine=(1, 2))["message"], "no answer hides the claim")
    net.cli(ADJUSTER, "record", "request", claim, "--purpose", "HPAYMT")
    wait_state(net, claim, "opened")
    net.cli(ADJUSTER, "claim", "to-person", claim)
    shown(net, "decision", claim)
    check(list(tasks(net)) == [("decision", claim)], "the first task has ended with its cause")
    net.cli(ADJUSTER, "claim", "review", claim, "--reason", "已核对")
    wait_for("nothing is left to do", 30, lambda: not tasks(net))


def token_of_adjuster(net):
    """Returns a function that sends a request with a token for the list of tasks."""
    responsible = json.loads(net.profile(ADJUSTER).read_text())["member"]
    for command in (["new", "to-do", "--role", "claims_adjuster", "--program", "To do 1.0", "--responsible", responsible],
                    ["enrol", "to-do.request.json"]):
        net.run(net.programs.cli, "--profile", net.profile(ADMIN), "member", *command, cwd=net.root)
    member = json.loads((net.root / "to-do.json").read_text())["member"]
    terms = {"member": member, "name": "to do", "networks": ["127.0.0.0/8"], "to": (bundles.today() + datetime.timedelta(days=1)).isoformat()}
    status, refusal = net.post(ADMIN, "/v1/tokens", terms | {"routes": ["POST /v1/tasks/*/answer"]})
    check(status == 400 and "'routes[0]'" in refusal["message"], f"no token is made for answers: {refusal}")
    status, made = net.post(ADMIN, "/v1/tokens", terms | {"routes": ["GET /v1/tasks"]})
    check(status == 200, made)

    def call(method, target, body=None):
        host, port = operator_view.address_of(net, INSURER)
        tls = ssl.create_default_context(cadata=ssl.get_server_certificate((host, port)))
        connection = http.client.HTTPSConnection(host, port, context=tls, timeout=70)
        connection.request(method, target, body and json.dumps(body), {"Authorization": f"Bearer {made['token']}"})
        response = connection.getresponse()
        return response.status, json.loads(response.read())

    return call


def overpayment(net, product):
    person = person_number(2)
    net.enrol([person], product=product)
    claim = send(net, 2, person, 5000.0)["claims"][0]["claim"]
    wait_state(net, claim, "paid", "closed")
    send(net, 2, person, 4000.0, "--bill-version", 1)
    first = shown(net, "overpayment", claim)
    check({one["name"]: one["fen"] for one in first["facts"]}["overpayment"] == 1000_00, first)

    for member in (f"{INSURER}-registrar", f"{INSURER}-compliance", "insurer-b-adjuster"):
        check(not tasks(net, member), f"{member} has nothing to do")
        check("facts" not in net.cli(member, "task", "show", first["id"], fine=(1, 2, 3)), f"{member} sees no facts")
        check("task" not in answer(net, member, first, "close", fine=(1, 2, 3)), f"{member} gives no answer")
    call = token_of_adjuster(net)
    status, listed = call("GET", "/v1/tasks")
    check(status == 200 and [one["id"] for one in listed["tasks"]] == [first["id"]] and "facts" not in listed["tasks"][0], listed)
    check(call("GET", f"/v1/tasks/{first['id']}")[0] == 403, "a token sees no facts")
    check(call("POST", f"/v1/tasks/{first['id']}/answer", {"accept": first["fingerprint"], "choice": "close"})[0] == 403, "and answers no task")

    send(net, 2, person, 3000.0, "--bill-version", 2)
    wait_for("the overpayment rises", 60, lambda: [one["overpayment_fen"] for one in net.cli(ADJUSTER, "claim", "overpayments")["overpayments"]] == [2000_00])
    second = answer(net, ADJUSTER, first, "close", fine=(1, 2, 3))["task"]
    check({one["name"]: one["fen"] for one in second["facts"]}["overpayment"] == 2000_00, f"an answer to old facts shows the new ones: {second}")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        answers = list(pool.map(lambda member: answer(net, member, second, "close"), (ADJUSTER, REVIEWER)))
    check(answers[0] == answers[1], f"both adjusters get the first answer: {answers}")
    closed = [one for one in net.cli(f"{INSURER}-compliance", "audit", "staff")["entries"] if one["action"] == "claim close-case"]
    check([one["member"] for one in closed] == [answers[0]["member"]], f"it has one effect: {closed}")
    net.kill(INSURER)
    net.start(INSURER)
    wait_for("all payouts are checked", 60, lambda: net.cli(ADJUSTER, "claim", "cases")["payouts_checked"])
    check(not tasks(net) and not net.cli(ADJUSTER, "claim", "overpayments")["overpayments"], "the answer outlasts a restart")


def doubted_bill(net, product, number):
    """The hospital gets a second bill of unknown order before the insurer has decided. Returns the claim."""
    person = person_number(number)
    net.enrol([person], product=product)
    net.kill(INSURER)
    report = send(net, number, person, 9000.0)
    send(net, number, person, 90000.0, fine=(3,))
    net.start(INSURER)
    return report["claims"][0]["claim"]


def is_asked(net, claim):
    return any(one["operation"] == "claims.ask" for one in net.cli(ADJUSTER, "claim", "timeline", claim)["entries"])


def hospital_ends_its_doubt(net, product):
    claim = doubted_bill(net, product, 3)
    shown(net, "bill_doubted", claim)
    net.kill("hospital-a", INSURER)
    net.start(INSURER)
    net.start("hospital-a")
    shown(net, "bill_doubted", claim)
    check(not is_asked(net, claim), "the hospital's time to sign has not begun, although its node was away")
    task, = net.cli(CLERK, "task", "list", "--kind", "order_unknown")["tasks"]
    answer(net, CLERK, net.cli(CLERK, "task", "show", task["id"]), "discard")
    wait_state(net, claim, "paid", "closed")
    check(not tasks(net) and not is_asked(net, claim), "the task has ended with its cause")


def adjuster_asks(net, product):
    claim = doubted_bill(net, product, 4)
    answer(net, ADJUSTER, shown(net, "bill_doubted", claim), "ask")
    wait_for("the question on the chain", 90, lambda: is_asked(net, claim))
    check(not tasks(net), "the answer ends the task")


def test(make_network, _options):
    net = make_network()
    net.start()
    product = insured_stays.publish(net, "full-indemnity")
    for story in (only_staff_may_read, overpayment, hospital_ends_its_doubt, adjuster_asks):
        story(net, product)
    print("adjusters see and answer their tasks, and nobody else does")


network.main(test)
