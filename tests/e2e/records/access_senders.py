"""What real senders of access logs need: framing and numbers of syslog, issuers of patient ids, FHIR's answers, workbooks."""

import argparse
import contextlib
import http.client
import json
import pathlib
import socket
import ssl
import sys
import zipfile
from collections.abc import Callable
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import operator_view
from support.log_senders import EXAMPLES, HEADING, OFFICER, new_token, person, post, report, send, systems, write, yesterday
from support.network import Network, check, wait_for


def example(name: str) -> str:
    return (EXAMPLES / name).read_text(encoding="utf-8").replace("2026-12-14", yesterday(0)[:10])


def message(number: int, source: str = "", patient: str = "1001^^^HIS", host: str = "one") -> str:
    text = example("audit_message.xml").replace("pacs", source).replace("ZY2057^^^RIS", patient).strip() if source else "started"
    return f'<85>1 {yesterday(11)} {host} app - - [meta sequenceId="{number}"] {text}'


def syslog(net: Network, text: str, encoding: str = "utf-8") -> None:
    tls = ssl.create_default_context(cafile=net.root / "node.pem")
    tls.load_cert_chain(net.root / "sender.pem", net.root / "sender.key")
    with tls.wrap_socket(socket.create_connection(("127.0.0.1", operator_view.port_of(net, 9)), 10), server_hostname="127.0.0.1") as line:
        line.sendall(text.encode(encoding))
        with contextlib.suppress(OSError):
            line.unwrap()


def patients(net: Network, text: str) -> dict[str, Any]:
    return net.cli(OFFICER, "access", "patients", write(net, "patients.csv", text))


def at_node(net: Network, system: str, *names: str) -> list[Any]:
    known = systems(net).get(system, {}).get("at_node", {})
    return [known.get(name) for name in names]


def check_syslog(net: Network) -> None:
    syslog(net, "\0".join([message(1, "pacs"), message(2), message(3, "ris"), message(900, "pacs", host="two"), message(4, "pacs"), message(5)]))
    syslog(net, message(6, "ris"))
    wait_for("all messages, without gaps", 10, lambda: [at_node(net, one, "unassigned", "missing") for one in ("pacs", "ris")] == [[3, 0], [2, 0]])
    syslog(net, message(7, "pacs")[:200])
    wait_for("the warning", 10, lambda: "end of the connection" in str(net.status("hospital-a")["warnings"]))
    syslog(net, message(9, "pacs"))
    wait_for("the gap", 10, lambda: at_node(net, "pacs", "missing") == [2])
    check(patients(net, f"patient,number\n1001,{person(1)}")["assigned"] == 0, "the only issuer may be another hospital")
    check(net.cli(OFFICER, "access", "issuers", "--system", "pacs", "HIS")["assigned"] == 4, "a person knows")
    net.kill("hospital-a")
    net.start("hospital-a")
    wait_for("the node", 30, lambda: net.status("hospital-a")["ready"])
    check(at_node(net, "pacs", "missing", "issuers") == [2, ["HIS"]], "both outlive a crash")
    check(send(net, message(7, "pacs"), system="pacs")["missing"] == 1, "a file of the sender closes a gap")
    check(send(net, f"{HEADING}8,{yesterday(11)},D1,{person(9)},R", system="ris")["missing"] == 0, "so does a table with its numbers")


def check_issuers(net: Network) -> None:
    def counts() -> list[int]:
        report(net, "ecg")
        lists = [net.cli(OFFICER, "audit", "person", "--number", person(n), fine=None).get("reported", []) for n in (1, 2, 3)]
        return [sum(row["count"] for row in rows if row["system"] == "ecg") for rows in lists]

    patients(net, "patient,number\n" + "".join(f"P{n},{person(n)}\n" for n in (4, 5, 6)))
    answer = send(net, "\n".join(message(n, "ct", f"P{n}^^^HIS", "four") for n in (4, 5, 6)), system="ct")
    check((answer["accesses"], answer["unassigned"]) == (0, 3) and "ids of HIS are" in str(answer["notes"]), f"no guess: {answer}")
    check(send(net, message(1, "ecg", "1001^^^OTHER", "three"), system="ecg")["unassigned"] == 1, "a foreign id comes first and alone")
    answer = send(net, message(2, "ecg", host="three"), system="ecg")
    check(answer["unassigned"] == 1 and "ids of HIS are" in str(answer["notes"]) and "HIS, OTHER" in str(at_node(net, "ecg", "warnings")), answer)
    check(net.cli(OFFICER, "access", "issuers", "--system", "ecg", "his")["assigned"] == 1, "a person names the issuer")
    check(patients(net, f"patient,issuer,number\n1001,other,{person(2)}")["assigned"] == 1 and counts() == [1, 1, 0], "two patients")
    check(patients(net, f"patient,number\n1001,{person(3)}")["corrected"] == 1 and counts() == [1, 1, 1], "a correction moves only its own")
    patients(net, f"住院号,number\n77,{person(1)}")
    send(net, f"time,reader,住院号,门诊号\n{yesterday(9)},D1,77,\n{yesterday(9)},D1,,77", system="ecg")
    check(patients(net, f"门诊号,number\n77,{person(2)}")["moved"] == 0 and counts() == [2, 2, 1], "the clinic's list corrects no ward")
    patients(net, f"patient,number\n77,{person(1)}")
    check(patients(net, f"patient,number\n77,{person(3)}")["moved"] == 1 and counts() == [2, 2, 2], "one id under two headings")


def check_wrong_issuer(net: Network) -> None:
    def name_own() -> list[int]:
        answer = net.cli(OFFICER, "access", "issuers", "--system", "mr", "HIS")
        return [answer["assigned"], answer["misreported"], *at_node(net, "mr", "unassigned")]

    first = "\n".join(message(n, "mr", f"P{n}^^^FAR", "five") for n in (4, 5, 6))
    net.cli(OFFICER, "access", "issuers", "--system", "mr", "FAR")
    check(send(net, first, system="mr")["accesses"] == 3, "a person has named a foreign issuer")
    report(net, "mr")
    answer = send(net, message(7, "mr", "P4^^^HIS", "five"), system="mr")
    check("ids of HIS are" in str(answer["notes"]) and at_node(net, "mr", "issuers") == [["FAR"]], answer)
    check(name_own() == [1, 3, 3] and name_own() == [0, 0, 3], "the foreign accesses are unassigned again, once")
    patients(net, f"patient,issuer,number\nP5,far,{person(7)}")
    report(net, "mr")
    rows = net.cli(OFFICER, "audit", "person", "--number", person(7))["reported"]
    check([row["count"] for row in rows if row["system"] == "mr"] == [1] and at_node(net, "mr", "unassigned") == [2], rows)


def check_fhir_client(net: Network, token: str) -> None:
    def ask(method: str, path: str, body: Any = None) -> tuple[int, Any, str]:
        tls = ssl.create_default_context(cafile=net.root / "node.pem")
        with contextlib.closing(http.client.HTTPSConnection(*operator_view.address_of(net, "hospital-a"), context=tls, timeout=30)) as line:
            line.request(method, f"/v1/accesses/emr{path}", body and json.dumps(body),
                         {"Authorization": f"Bearer {token}", "Accept": "application/fhir+json"})
            answer = line.getresponse()
            return answer.status, json.loads(answer.read()), answer.getheader("Location", "")

    def bundle(kind: str, *events: Any, **more: Any) -> dict[str, Any]:
        return {"resourceType": "Bundle", "type": kind, "entry": [{"resource": one} for one in events], **more}

    event = json.loads(example("audit_event.json"))
    check(ask("GET", "/metadata")[1].get("fhirVersion") == "4.0.1", "the token of a sender may ask for the capabilities")
    status, _, location = ask("POST", "/AuditEvent?_format=json", event)
    check(status == 201 and location.startswith("/v1/accesses/emr/AuditEvent/"), f"{status} {location}")
    events = event | {"id": "2"}, {"resourceType": "Patient"}, event | {"recorded": yesterday(-24 * 40)}
    check(ask("POST", "", bundle("transaction", *events))[0] == 400 and at_node(net, "emr", "unassigned") == [1], "all or nothing")
    answer = ask("POST", "", bundle("batch", *events))[1]
    check((answer["type"], [one["response"]["status"][:3] for one in answer["entry"]]) == ("batch-response", ["201", "200", "400"]), answer)
    check(post(net, token, "emr", json.dumps(bundle("batch", event)), "application/json")[1]["repeated"] == 1, "other senders get counts")
    ask("POST", "", bundle("searchset", event | {"id": "3"}, link=[{"relation": "next", "url": "https://emr.example/?page=2"}]))
    check(at_node(net, "emr", "missing") == [1], "the next page is missing")
    ask("POST", "", bundle("searchset", event | {"id": "4"}))
    check(at_node(net, "emr", "missing") == [None], "until it comes")


def check_unreadable(net: Network) -> None:
    broken = "".join(f"noon,D{n},1001\n" for n in range(12))
    log, saved = write(net, "broken.csv", f"time,reader,patient\n{yesterday(8)},D1,1001\n{broken}"), net.root / "saved.csv"
    answer = net.cli(OFFICER, "access", "send", log, "--system", "icu", "--unreadable", saved, fine=(1,))
    check([one["line"] for one in answer["unreadable_lines"]] == list(range(3, 15)), answer)
    check(saved.read_text(encoding="utf-8-sig") == f"time,reader,patient\n{broken}", "the file has just these lines")
    checked = net.cli(OFFICER, "access", "check", log, "--system", "icu", fine=(1,))
    check(checked["unreadable_lines"] == answer["unreadable_lines"] and "unreadable_base64" not in checked, checked)
    net.cli(OFFICER, "access", "send", log, "--system", "icu", "--unreadable", log, fine=(2,))
    for kind, text in (("patients", "patient,number\nP1,12"), ("visits", f"number,department,from\n{person(1)},A,soon")):
        answer = net.cli(OFFICER, "access", kind, write(net, "list.csv", text), "--unreadable", saved, fine=(1,))
        check(answer["unreadable_lines"][0]["line"] == 2 and saved.read_text(encoding="utf-8-sig").strip() == text, answer)
    for command in (["try"], ["send", "--system", "icu"], ["check", "--system", "icu"]):
        refused = net.cli(OFFICER, "access", *command, write(net, "empty.csv", ""), fine=(1,))
        check("the file is empty, so nothing is known" in refused["message"], refused)


def check_workbook(net: Network) -> None:
    rows = [["time", "reader", "patient", "text"], *([yesterday(hour), "D1", "1001", 'a, "b" c'] for hour in (8, 9))]
    cells = ["".join(f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in row) for row in rows]
    with zipfile.ZipFile(net.root / "log.xlsx", "w") as book:
        book.writestr("xl/workbook.xml", '<workbook xmlns:r="r"><sheets><sheet name="log" r:id="s"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", '<Relationships><Relationship Id="s" Type="/worksheet" Target="s.xml"/></Relationships>')
        book.writestr("xl/s.xml", '<worksheet><sheetData><row>{}</row><row>{}</row><row hidden="1">{}</row></sheetData></worksheet>'.format(*cells))
    command = [net.root / "log.xlsx", "--system", "lis"]
    refused = net.cli(OFFICER, "access", "send", *command, fine=None)
    check("hidden" in refused["message"] and "lis" not in systems(net), refused)
    answer = net.cli(OFFICER, "access", "send", *command, "--rows", "hidden=ignore")
    check(answer["accesses"] == 1 and answer["left_out"] == ["line 3 (hidden)", "column D text"], answer)
    check(net.cli(OFFICER, "access", "check", *command, "--rows", "hidden=use", "--send")["sent"] == 1, "the node reads it too")
    check(send(net, "\n".join("\t".join(row) for row in rows), system="lis")["repeated"] == 2, "the same lines as text")


def check_saved_sender(net: Network) -> None:
    syslog(net, message(1, "us", "病历一^^^HIS", "old") + "\n", "gb18030")
    wait_for("the warning", 10, lambda: "sender save old" in str(net.status("hospital-a")["warnings"]))
    net.cli(OFFICER, "sender", "save", "old", "--encoding", "GB18030")
    syslog(net, message(1, "us", "病历一^^^HIS", "old") + "\n", "gb18030")
    wait_for("the message in the saved encoding", 10, lambda: at_node(net, "us", "unassigned") == [1])

    file = net.root / "own.csv"
    file.write_text(f"time,谁,patient\n{yesterday(7)},D1,1001\n", encoding="gb18030")
    command = [OFFICER, "access", "send", file, "--system", "own"]
    net.cli(*command, fine=(2,))
    net.cli(OFFICER, "sender", "save", "old", file, "--for", "log", "--columns", "reader=B")
    check(net.cli(*command, "--sender", "old")["accesses"] == 1, "a log is read with the saved options")


def test(make: Callable[..., Network], _options: argparse.Namespace) -> None:
    net = make()
    net.run("openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=sender",
            "-keyout", net.root / "sender.key", "-out", net.root / "sender.pem")
    net.configure("hospital-a", access_syslog=json.dumps([f"127.0.0.1:{operator_view.port_of(net, 9)}", str(net.root / "sender.pem")]))
    net.start()
    token = new_token(net)
    check_syslog(net)
    check_issuers(net)
    check_wrong_issuer(net)
    check_fhir_client(net, token)
    check_workbook(net)
    check_unreadable(net)
    check_saved_sender(net)


network.main(test)
