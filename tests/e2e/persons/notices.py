"""Without an adapter, a notice waits until a clerk or the person's phone delivers it, and so does its erasure."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, network, shifted_clock
from support.network import check, wait_for
from support.phone import Phone
from traffic import made_up_person

AT_COUNTER, BY_POST, ON_PHONE, UNTOLD = PERSONS = [made_up_person(9_200_000 + n) for n in range(4)]
OFFICER = "bureau-officer"
DAY_S = 86400


def erasure_of(net, person):
    row = net.cli(OFFICER, "audit", "erasure", "--person", person)["records"][0]
    return row["state"], row["reason"]


def counted(net):
    return next(one["waiting"] for one in net.status("bureau")["controllers"] if one["name"] == "notices")


def kinds(answer):
    return [one["kind"] for one in answer["notices"]]


def ask_for_erasure(net, person):
    net.cli(OFFICER, "record", "erase", "--person", person, "--form", "E-1")
    wait_for("the notice is in the outbox", 30, lambda: "erasure" in kinds(net.cli(OFFICER, "notice", "list", "--person", person)))


def notices_wait(net, clock):
    for person in (AT_COUNTER, BY_POST, UNTOLD):
        ask_for_erasure(net, person)
    clock.move(5 * DAY_S)
    net.kill("bureau")
    net.start("bureau")
    wait_for("the bureau is ready", 60, lambda: net.status("bureau")["ready"])
    wait_for("the status counts three enrolments, a phone and three erasures", 30, lambda: counted(net) == 7)
    check(erasure_of(net, AT_COUNTER) == ("waits", "notice"), "no time to object has run")
    listed = net.cli("bureau-compliance", "notice", "list")
    check(kinds(listed) == ["enrolled"] * 3 + ["key_registered"] + ["erasure"] * 3 and not any(one in json.dumps(listed) for one in PERSONS), f"masked: {listed}")
    first, _ = net.questions.ask(net.profile(OFFICER), "/v1/notices?kind=enrolled&limit=2")
    rest, _ = net.questions.ask(net.profile(OFFICER), f"/v1/notices?kind=enrolled&after={first['next']}")
    check(first["notices"] + rest["notices"] == listed["notices"][:3] and rest["next"] is None, f"two pages of one kind: {first} {rest}")


def clerks_deliver(net):
    check(net.cli("bureau-compliance", "notice", "deliver", "--person", AT_COUNTER, fine=None)["code"] == "not_authorized", "only a clerk")
    given = net.cli(OFFICER, "notice", "deliver", "--person", AT_COUNTER, "--reference", "领取单-12")
    check(kinds(given) == ["enrolled", "erasure"] and given["delivered"] == 2 and "两日内" in given["notices"][1]["text"], f"handed over: {given}")
    check(net.cli(OFFICER, "notice", "deliver", "--person", AT_COUNTER)["delivered"] == 0, "and only once")
    check(erasure_of(net, AT_COUNTER) == ("waits", "objection"), "the time to object begins with the delivery")
    check("领取单-12" in json.dumps(net.cli("bureau-compliance", "audit", "staff"), ensure_ascii=False), "the staff log has the receipt")
    post = (OFFICER, "notice", "deliver", "--kind", "erasure", "--limit", 1, "--output")
    check("code" in net.cli(*post, net.root / "no" / "folder", fine=None), "the file cannot be written")
    check(erasure_of(net, BY_POST) == ("waits", "notice"), "what was not printed still waits")
    check(net.cli(*post, net.root / "post.txt")["delivered"] == 1, "the oldest one is posted")
    check((net.root / "post.txt").read_text(encoding="utf-8").startswith(f"{BY_POST}\n"), "the page names its person")
    wait_for("the status counts the rest", 30, lambda: counted(net) == 4)


def phone_delivers(net):
    phone = Phone(net, OFFICER).admit(ON_PHONE).register()
    wait_for("the notice of the phone", 30, lambda: "key_registered" in kinds(net.cli(OFFICER, "notice", "list", "--person", ON_PHONE)))
    ask_for_erasure(net, ON_PHONE)
    check(kinds(phone.ask("notices")) == ["enrolled", "erasure"] and erasure_of(net, ON_PHONE) == ("waits", "notice"), "asking delivers nothing")
    everybodys = [one["notice"] for one in net.cli(OFFICER, "notice", "list")["notices"]]
    check(phone.ask("notices/confirm", {"notices": everybodys})["delivered"] == 2, "a phone confirms only what it may show")
    check(kinds(net.cli(OFFICER, "notice", "list", "--person", ON_PHONE)) == ["key_registered"], "no phone takes the warning about itself")


def only_told_persons_lose_records(net, clock):
    clock.move(4 * DAY_S)
    for person in (AT_COUNTER, BY_POST, ON_PHONE):
        wait_for("the erasure", 90, lambda: erasure_of(net, person)[0] == "erased", every=0.5)
    check(erasure_of(net, UNTOLD) == ("waits", "notice"), "nothing is erased without a delivered notice")


def adapter_delivers_the_rest(net):
    net.kill("bureau")
    adapters.send_notices(net, "bureau")
    net.start("bureau")
    wait_for("nothing waits", 60, lambda: net.cli(OFFICER, "notice", "list")["waiting"] == 0)
    sent = sorted((kind, person) for kind, person, _ in adapters.delivered(net))
    check(sent == sorted([("enrolled", BY_POST), ("enrolled", UNTOLD), ("erasure", UNTOLD), ("key_registered", ON_PHONE)]), f"each once: {sent}")


def test(make, _options):
    net = make()
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    net.enrol(PERSONS)
    (net.root / "note").write_text("findings")
    for person in PERSONS:
        net.cli("hospital-a-doctor", "record", "put", net.root / "note", "--person", person)
    phone_delivers(net)  # first, because the phone does not have the shifted clock
    notices_wait(net, clock)
    clerks_deliver(net)
    only_told_persons_lose_records(net, clock)
    adapter_delivers_the_rest(net)


network.main(test)
