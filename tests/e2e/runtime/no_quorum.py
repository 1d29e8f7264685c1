"""Writes wait for a quorum that is not there, more than a node has threads for: questions are answered meanwhile,
errors say under which request id to ask again, and when the others are back each write has its outcome. A node that has had no
quorum for some time says so at once. A correction that is open across a restart is reported once."""

import pathlib
import secrets
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

WRITES = 40  # the API has 24 threads for them
OUTAGE_S = 10  # then the node refuses new writes
PERSON = "999999198001010011"


def record(number, request):
    return {"request_id": request, "person": {"value": PERSON}, "class": "document", "level": 3,
            "content_base64": f"cmVjb3Jk{number:04}"}


def refuse_at_once(net, others):
    """Nobody waits for 65 s for what the node knows."""
    net.start("hospital-a")
    network.wait_for("it knows that there is no quorum", 30,
                     lambda: any("no quorum" in text for text in net.status("hospital-a")["warnings"]))
    request = secrets.token_hex(16)
    began = time.monotonic()
    status, body = net.post("hospital-a-doctor", "/v1/records", record(0, request))
    network.check((status, body["code"]) == (503, "not_certified") and "Nothing was done" in body["message"], f"{status} {body}")
    network.check(time.monotonic() - began < 30, "the answer comes at once")
    print(body["message"], "->", body["what_to_do"], flush=True)
    net.start(*others)
    network.wait_for("ready again", 30, lambda: net.status("hospital-a")["ready"])
    network.check(net.post("hospital-a-doctor", "/v1/records", record(0, request))[0] == 200, "the same request again")


def keep_order_across_restart(net):
    clerk, away = "hospital-a-registrar", ("hospital-b", "insurer-b")
    right, wrong = (network.bundles.stay(1, PERSON, [("surgery", amount, "A")]) for amount in (420.0, 4200.0))

    def report(query=""):
        status, body = net.post(clerk, "/v1/discharges" + query, right)
        network.check(status in (200, 503), f"{status} {body}")
        return body["discharges"][0] if status == 200 else None

    network.check(report()["outcome"] == "unfiled", "the first bill")
    net.kill(*away)
    unanswered = net.begin_post(clerk, "/v1/discharges?bill_version=1", wrong)
    time.sleep(2)  # the node has signed it
    net.kill("hospital-a")
    unanswered.communicate()
    net.start("hospital-a")
    early = net.begin_post(clerk, "/v1/discharges", right)  # its sender repeats the first bill
    time.sleep(1)
    net.start(*away)
    net.answer_of(early)
    result = network.wait_for("the first bill has a result", 90, report, every=1)
    network.check([one["code"] for one in result["faults"]] == ["earlier_version"] and result["bill_version"] == 2, f"it is corrected once: {result}")
    stopped = report("?bill_version=2")  # a clerk goes back to it
    last = report(f"?bill_version=2&accept={stopped['fingerprint']}")
    network.check(last["corrected"] and last["bill_version"] == 3, f"the clerk's choice counts: {last}")


def test(make, options):
    net = make()
    others = [name for name in network.NODES if name != "hospital-a"]
    refuse_at_once(net, others)
    net.kill(*others)
    killed_at = time.monotonic()
    requests = [secrets.token_hex(16) for _ in range(WRITES)]
    writes = [net.begin_post("hospital-a-doctor", "/v1/records", record(0, requests[0]))]
    time.sleep(2)  # the node has it
    status, body = net.post("hospital-a-doctor", "/v1/records", record(0, requests[0]))
    network.check((status, body["code"], body["request_id"]) == (503, "not_certified", requests[0]),
                  f"asked again while it is open: {status} {body}")
    writes += [net.begin_post("hospital-a-doctor", "/v1/records", record(i, requests[i])) for i in range(1, WRITES)]
    for _ in range(10):
        net.status("hospital-a")  # within 5 s, or it fails
    # On a busy machine, the last ones arrive when the outage is known, and are refused at once.
    is_busy = time.monotonic() > killed_at + OUTAGE_S
    network.check(is_busy or all(write.poll() is None for write in writes), "all writes wait")
    net.start(*others)
    network.wait_for("ready again", 30, lambda: net.status("hospital-a")["ready"])
    for number, (request, write) in enumerate(zip(requests, writes)):
        status, body = net.answer_of(write)
        if status == 503 and "Nothing was done" in body["message"]:
            status, body = net.post("hospital-a-doctor", "/v1/records", record(number, request))
        network.check(status == 200 and body["request_id"] == request, f"certified after all: {status} {body}")
    status, body = net.post("hospital-a-doctor", "/v1/consents",
                            {"person": {"value": PERSON}, "grantee": "00" * 32, "purposes": ["HPAYMT"], "classes": ["bill"]})
    network.check(status >= 400 and len(body["request_id"]) == 32, f"an id that the node made up: {status} {body}")
    keep_order_across_restart(net)
    net.equal_roots()


network.main(test)
