"""A hospital's system that sends its access log."""

import datetime
import http.client
import json
import ssl
import time

from support import operator_view
from support.network import bundles, check, wait_for

EXAMPLES = bundles.EXAMPLES / "access-logs"
OFFICER = "hospital-a-registrar"
HEADING = "id,time,reader,person,action\n"
MIDNIGHT = datetime.datetime.combine(bundles.today(), datetime.time(), bundles.ZONE)


def yesterday(hours):
    return (MIDNIGHT + datetime.timedelta(hours=hours - 24)).isoformat(timespec="seconds")


def person(number):
    return f"999999{number:012}"


def write(net, name, text):
    (net.root / name).write_text(text, encoding="utf-8")
    return net.root / name


def send(net, text, *more, officer=OFFICER, system="his", fine=(0,)):
    return net.cli(officer, "access", "send", write(net, "sent.log", text), "--system", system, *more, fine=fine)


def report(net, system="his", officer=OFFICER):
    """The state of the system once all is on the chain. The first attempt may come before the evaluators have keys."""
    deadline = time.monotonic() + 100

    def attempt():
        answer = net.cli(officer, "access", "report", "--system", system, fine=None)
        check("at_node" in answer or (answer["code"] == "busy" and time.monotonic() < deadline), f"the report of {system}: {answer}")
        return "at_node" in answer and answer

    return wait_for("the report", 120, attempt, every=0.5)


def systems(net, profile=OFFICER):
    return {one["system"]: one for one in net.cli(profile, "audit", "reports")["systems"]}


def new_token(net):
    admin = "hospital-a-security"
    net.cli(admin, "member", "new", net.root / "his", "--role", "data_officer", "--program", "HIS 1",
            "--responsible", json.loads(net.profile(admin).read_text())["member"])
    net.cli(admin, "member", "enrol", net.root / "his.request.json")
    write(net, "node.pem", ssl.get_server_certificate(operator_view.address_of(net, "hospital-a")))
    return net.cli(admin, "token", "new", "his", "--route", "POST /v1/accesses/*", "--route", "POST /v1/accesses/*/AuditEvent",
                   "--network", "127.0.0.1", "--to", bundles.today() + datetime.timedelta(days=30))["token"]


def post(net, token, path, text, kind="text/csv"):
    tls = ssl.create_default_context(cafile=net.root / "node.pem")
    connection = http.client.HTTPSConnection(*operator_view.address_of(net, "hospital-a"), context=tls, timeout=70)
    try:
        connection.request("POST", f"/v1/accesses/{path}", text.encode(), {"Authorization": f"Bearer {token}", "Content-Type": kind})
        answer = connection.getresponse()
        return answer.status, json.loads(answer.read())
    finally:
        connection.close()
