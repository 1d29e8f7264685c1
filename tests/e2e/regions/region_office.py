"""What an office takes from strangers and from hospitals that break the rules, and what proves that an office lies."""

import contextlib
import http.client
import json
import pathlib
import random
import ssl
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.region_scenes import A, B, BILL, BY_TOWN, BY_TOWN_LATER, FORM, SMALLER, TO_HOME, TOWN, Patient, World, back_up, expect, play, restore
from support.regions import LOOPBACK, OFFICE, Region
from support.settlement_files import fixed_products

PSEUDONYMS_A_DAY = 100
ADJUSTER = f"{TOWN}-adjuster"
STRANGER = "127.0.0.2"
BLANK = {"version": 1, "stay": None, "bill_version": 0, "form": FORM, "person": "", "day": 0, "bill": "", "is_waiting": False, "wait_ms": 0,
         "refund_fen": None, "is_wrong_person": False, "paid_fen": None, "is_above_bill": False, "language": "zh", "month": 0,
         "wrong_person_paid_fen": None}


class Offices(World):
    """Each hospital has an agent of its own, which records whatever message the test gives it."""

    def __init__(self, programs, days):
        super().__init__(programs, days, insurers=1, parameters=[f"pseudonyms_a_day={PSEUDONYMS_A_DAY}"])
        self.settlements = self.home.net.root / "settlements.csv"
        program = [sys.executable, str(bundles.EXAMPLES / "ports" / "settlement.py"), str(self.settlements)]
        self.home.net.configure("bureau", settlement_program=json.dumps(program))

    def start(self):
        super().start()
        net = self.away.net
        for hospital in (A, B):
            agent, security = net.profile(f"{hospital}-agent"), f"{hospital}-security"
            responsible = json.loads(net.profile(security).read_text())["member"]
            net.cli(security, "member", "new", agent.with_suffix(""), "--role", "agent", "--role", "data_officer", "--program", "test 1",
                    "--responsible", responsible)
            self.other_operation = net.cli(security, "member", "enrol", agent.with_suffix(".request.json"))

    def evidence(self, hospital, done):
        target = f"/v1/audit/evidence?height={done['height']}&leaf={done['leaf']}&version=4"
        net, calls = self.away.net, self.file([{"method": "GET", "target": target, "body": ""}])
        ran = net.run(net.programs.load, "--network", net.directory, "--calls", calls, "--profile", net.profile(f"{hospital}-compliance"))
        return expect(json.loads(ran.stdout)[0], status=200)["body"]

    def export(self, hospital, operation):
        net = self.away.net
        return net.run(net.programs.load, "--export", net.profile(f"{hospital}-agent"), self.file({"home": self.home.chain_id} | operation), fine=None)

    def request(self, hospital=A, operation=None, **members):
        """`operation`: where the export differs from the message."""
        message = json.dumps(BLANK | members)
        named = {"stay": members["stay"]} if members.get("stay") else {}
        if members["kind"] == "bill":
            named["version"] = members["bill_version"]
        ran = self.export(hospital, {"message": message} | named | (operation or {}))
        check(ran.returncode == 0, ran.stderr)
        done = json.loads(ran.stdout)
        return {"message": message, "salt": done["salt"], "evidence": self.evidence(hospital, done)}

    def begin_request(self, body, headers, source):
        """The office's certificate is its own, and the hospital's node has checked it."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        connection = http.client.HTTPSConnection(LOOPBACK, self.office_port, timeout=30, context=context, source_address=(source, 0))
        connection.request("POST", "/v1/regions/messages", body, headers)
        return connection

    def send(self, body, headers=None, source=LOOPBACK):
        connection = self.begin_request(body, headers or {}, source)
        with connection.getresponse() as response:
            answer = json.loads(response.read())
        connection.close()
        return (json.loads(answer["answer"]) if response.status == 200 else answer) | {"status": response.status}

    def post(self, request):
        return self.send(json.dumps({"genesis": self.away.net.genesis.read_text(encoding="utf-8")} | request))

    def source_record(self, split, reader=(f"{OFFICE}-registrar", "record", "read", "--purpose", "HOPERAT")):
        """The request that brought the newest bill."""
        net, file = self.home.net, self.file(None).with_suffix(".source")
        (record,) = net.cli(ADJUSTER, "claim", "bill", split["payers"][0]["claim"])["bill"]["source_records"]
        net.cli(*reader, record, "--output", file)
        return json.loads(file.read_text(encoding="utf-8"))


def checks_of_a_message(w):
    patient, other = Patient(w, TOWN), Patient(w, TOWN)
    for one in (patient, other):
        one.settle()
    leave = {"kind": "leave", "stay": patient.stay, "bill_version": 1, "paid_fen": "100"}
    good = w.request(**leave)
    raft = Region(w.home.net.programs, "110000", "Beijing", 0, {A: "hospital"}, consensus="raft")
    of_raft = good | {"genesis": raft.net.genesis.read_text(encoding="utf-8")}
    raft.close()
    before = w.staff_log()
    expect(w.post(of_raft), code="region_unknown")
    w.home.publish_directory(w.home.entry, w.away.entry, raft.entry)
    check("PBFT" in expect(w.post(of_raft), code="region_unknown")["message"], "a listed chain of Raft is refused")
    for wrong in (good | {"genesis": w.home.net.genesis.read_text(encoding="utf-8")},
                  good | {"evidence": "{}"},
                  good | {"evidence": w.evidence(B, w.other_operation)},
                  good | {"salt": "00" * 32},
                  good | {"message": good["message"].replace('"100"', '"200"')},
                  w.request(operation={"stay": other.stay}, **leave),
                  w.request(operation={"version": 1}, **leave),
                  w.request(B, operation={"message": good["message"]}, kind="show")):
        expect(w.post(wrong), code="evidence_invalid")
    expect(w.post(w.request(operation={"home": raft.chain_id}, kind="account", month=1)), code="evidence_invalid")
    check(w.staff_log() == before, "no refused message has reached the counter")
    expect(w.post(w.request(**leave | {"bill_version": 2})), refusal="bill_missing")
    expect(patient.show(), at_counter=True, paid_fen=0)
    patient.leave(BILL - BY_TOWN)
    expect(w.post(good)["split"], paid_fen=str(BILL - BY_TOWN))
    old = w.request(**leave)
    w.pass_days(1)
    expect(w.post(old), code="evidence_expired")
    expect(patient.show(), paid_fen=BILL - BY_TOWN, office="answered")


def repeated_messages(w):
    patient = Patient(w, TOWN)
    requests = [w.source_record(patient.run("counter", "settle", patient.file(amount), *TO_HOME, *patient.replacing(), "--wait-ms", 20_000)) for amount in (BILL, BILL + 100, SMALLER)]
    for request in random.Random(1).sample(requests * 2, 6):
        expect(w.post(request)["split"], bill_version=3, total=str(SMALLER))
    expect(w.home.claim(OFFICE, patient.show()["payers"][0]["claim"]), bill_version=3)
    cover = w.request(kind="cover", person=patient.person, day=(w.days.today - date(1970, 1, 1)).days)
    check(len(w.post(cover)["cover"]["policies"]) == 1, "a question has its answer")
    expect(w.post(cover), code="already_answered")


def hospitals_are_apart(w):
    first, second = Patient(w, TOWN), Patient(w, TOWN, hospital=B)
    second.number = first.number
    for patient in (first, second):
        patient.has_invoice_code = False
        expect(patient.settle_and_leave(), to_hospital_fen=[BY_TOWN])
    second.run("counter", "reverse", second.number)
    second.until(second.show, complete=True, pays_fen=[0])
    expect(first.show(), bill_version=1, pays_fen=[BY_TOWN])
    check(first.stay not in json.dumps(w.accounts(B)), "an account names no stay of another hospital")
    second.refused("not_found", "counter", "show", first.stay)
    ran = w.export(B, {"message": "show", "stay": first.stay})
    check("not_the_reporter" in ran.stderr, f"validators refuse another hospital's stay: {ran}")


def copied_invoice(w):
    patient, pretext = Patient(w, TOWN), Patient(w, hospital=B)
    message = json.loads(w.source_record(patient.settle_and_leave())["message"])
    pretext.discharge()
    w.proxy.set("cut")  # the hospital's own node would send the true bill
    expect(w.post(w.request(B, **message | {"stay": pretext.stay, "bill": message["bill"][:-20]})), refusal="rejected")
    answer = expect(w.post(w.request(B, **message | {"stay": pretext.stay})), refusal="rejected")
    w.proxy.set("pass")
    check("invoice" in answer["reason"] and A not in answer["reason"], answer)
    check(any(A in one["evidence"] and B in one["evidence"] for one in w.staff_log()), "the staff log names both")
    expect(patient.show(), bill_version=1, pays_fen=[BY_TOWN])


def lying_office(w):
    patient, net = Patient(w, TOWN), w.away.net
    split = patient.settle_and_leave()
    expect(json.loads(json.loads(split["region"]["signed_answer"])["answer"])["split"], pays_fen=[str(BY_TOWN)])
    check("6,000.00" in w.home.net.cli("bureau-officer", "letter", "deliver", split["payers"][0]["claim"])["letter"], "the person learns the payout at home")
    source = w.source_record(split)
    verify = (net.programs.cli, "--json", "verify", "--genesis", net.genesis)
    expect(json.loads(net.run(*verify, w.file(source)).stdout)["sent_bill"], total_fen=BILL, person=patient.person)
    changed = source["message"].replace(patient.person.encode().hex(), patient.person[::-1].encode().hex())
    net.run(*verify, w.file(source | {"message": changed}), fine=(5,))
    for name in ("key", "fingerprint"):
        office = w.home.entry["office"]
        w.away.publish_directory(w.home.entry | {"office": office | {name: office[name][:-8] + "0" * 8}})
        patient.refused("no valid answer", "counter", "cover", "--person", patient.person, *TO_HOME)
    w.mend()
    for command in (("counter", "cover", *TO_HOME), ("consent", "give", "--form", FORM, "--grantee", w.home.net.institution(TOWN))):
        answer = w.clerk(OFFICE, *command, "--person", patient.person, fine=(3,))
        check("office" in answer["message"], answer)


def invented_bill(w):
    terms = fixed_products()["town"]
    terms |= {"public_settlement": "confirmed", "provenance": [*terms["provenance"], terms["provenance"][0] | {"path": "public_settlement"}]}
    product = w.home.publish(TOWN, w.file(terms))
    true, invented = Patient(w, TOWN, product=product), Patient(w, TOWN, product=product)
    w.settlements.write_text("number,hospital,person,total,basic_pool,serious_illness,aid,other_funds,class_c\n"
                             f"S-1,{OFFICE},{true.person},26000,800,,,,25000\n")
    for patient, number, state in ((true, "S-1", "agreed"), (invented, "S-2", "person_decides")):
        patient.details = {"settlement_number": number}
        split = expect(patient.settle(BILL, 100_000, 80_000), state=[state])
    asked = w.source_record(split, (ADJUSTER, "record", "request", "--purpose", "HPAYMT"))
    check(json.loads(asked["message"])["stay"] == invented.stay, "the adjuster of an open claim gets its source record")


def removed_region(w):
    patient = Patient(w, TOWN)
    patient.settle_and_leave()
    w.home.publish_directory(w.home.entry)
    patient.discharge(SMALLER)
    check("region_unknown" in expect(patient.show(), office="waiting", due_now_fen=0)["region"]["failure"], "the clerk sees why")
    w.mend()
    patient.until(patient.show, complete=True, pays_fen=[BY_TOWN_LATER])


def limits_of_the_address(w):
    expect(w.send(None, {"Content-Length": str((12 << 20) + 1)}, STRANGER), status=413)
    expect(w.send(None, {"Transfer-Encoding": "chunked"}, STRANGER), status=411)
    for body in (b"", b"\xff", b"[]", b"[" * 100_000, b'{"genesis": 1}'):
        expect(w.send(body, source=STRANGER), code="rejected")
    patient = Patient(w, TOWN)

    def is_refused():
        """The announced size counts, so a slow machine reaches the limit too. A request within the limit waits for its body."""
        with contextlib.closing(w.begin_request(None, {"Content-Length": str(12 << 20)}, STRANGER)) as connection:
            connection.sock.settimeout(0.25)
            with contextlib.suppress(OSError), connection.getresponse() as response:
                return json.loads(response.read())["code"] == "busy"
        return False

    network.wait_for("the address has used up its rate", 60, is_refused, every=0)
    expect(w.send(b"{}"), code="rejected")
    expect(patient.settle(), complete=True, pays_fen=[BY_TOWN])


def questions_about_strangers(w):
    w.pass_days(1)
    patient = Patient(w, TOWN)
    question = {"person": {"value": patient.person}, "region": w.home.entry["code"], "form": FORM}
    share = PSEUDONYMS_A_DAY // 4
    errors = [w.away.try_to_ask(f"{B}-registrar", "/v1/counter/cover", question)[1] for _ in range(share + 1)]
    check(errors[:share] == [None] * share and "daily_limit" in str(errors[share]), f"one region gets half of the questions: {errors}")
    check(sum(one["action"] == "region cover" and B in one["evidence"] for one in w.staff_log()) == share, "each answer is logged")
    expect(patient.settle(), office="waiting", due_now_fen=BILL)
    w.pass_days(1)
    patient.until(patient.open_point, by_bank_fen=[BY_TOWN])


def restored_office(w):
    known, lost = Patient(w, TOWN), Patient(w, TOWN)
    known.settle_and_leave()
    backup = back_up(w.home, OFFICE)
    lost.settle_and_leave()
    known.discharge(SMALLER)
    known.until(known.show, complete=True, bill_version=2)
    old, owed = w.request(kind="show", stay=known.stay), w.accounts(OFFICE)[A]["sum_fen"]
    w.proxy.set("cut")
    restore(w.home, OFFICE, backup)
    expect(w.post(old), code="evidence_expired")
    expect(w.post(w.request(kind="show", stay=known.stay)), refusal=None, bill_version=0)
    w.home.wait("the office has the amounts", lambda: w.home.try_to_ask(f"{OFFICE}-registrar", "/v1/regions/accounts")[0])
    expect(w.accounts(OFFICE)["hospital not known"], sum_fen=BY_TOWN)
    w.proxy.set("pass")
    lost.until(lambda: w.accounts(A)["Ningbo"], sum_fen=owed, may_lack_stays=False)
    lost.until(lost.show, complete=True, to_hospital_fen=[BY_TOWN], by_bank_fen=[0], paid_fen=BILL - BY_TOWN, due_now_fen=0)
    known.until(known.show, complete=True, to_hospital_fen=[BY_TOWN_LATER], paid_fen=BILL - BY_TOWN, due_now_fen=-700_000)


def chains_share_no_id(w):
    """Ends the networks. Each pseudonym, tag, record and stay is in the key of a row."""
    patient = Patient(w, TOWN)
    patient.settle_and_leave()
    for region in (w.home, w.away):
        region.net.equal_roots()
        codes = region.net.stop()
        check(set(codes.values()) == {0}, f"all nodes end in order: {codes}")
    office, hospital, other = (region.net.data(name).parent / "node.toml" for region, name in ((w.home, OFFICE), (w.away, A), (w.away, B)))

    def shared(*configs):
        return json.loads(w.away.net.run(w.away.net.programs.load, "--stolen", "shared", *configs).stdout)

    check(patient.stay in shared(hospital, other), "the search finds a stay on its own chain")
    found = shared(hospital, office) | shared(office, hospital)
    check(not found, f"both chains have {[bytes.fromhex(key) for key in set(found.values())][:10]}")


SCENES = [checks_of_a_message, repeated_messages, hospitals_are_apart, copied_invoice, lying_office, invented_bill, removed_region,
          limits_of_the_address, questions_about_strangers, restored_office, chains_share_no_id]

if __name__ == "__main__":
    network.main(lambda _, options: play(Offices, SCENES, options), first=0)
