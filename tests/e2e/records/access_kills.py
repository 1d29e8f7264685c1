"""kill -9 while two systems send and repeat: the chain has each access once. --kills sets how often."""

import collections
import concurrent.futures
import http.client
import itertools
import pathlib
import random
import sys
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import log_senders
from support import network
from support.network import check

PERSONS = 40


def keep_sending(net, token, system, done):
    """Each file overlaps with the one before, and is sent until it is answered. Returns the accesses by system and person."""
    sent, before = collections.Counter(), ""
    for first in itertools.count(0, 5):
        persons = [log_senders.person(random.randrange(PERSONS)) for _ in range(5)]
        lines = "".join(f"{n},{log_senders.yesterday(n / 3600 % 24)},D{n % 3},{one},R\n" for n, one in enumerate(persons, first))
        heading = log_senders.HEADING if system == "numbered" else log_senders.HEADING.replace("id", "document")

        def is_taken(text=heading + before + lines):
            try:
                return log_senders.post(net, token, system, text)[0] == 200
            except (OSError, http.client.HTTPException):
                return False

        network.wait_for("the node takes the file", 120, is_taken)
        sent.update((system, one) for one in persons)
        before = lines
        if done.wait(0.05):
            break
    return sent


def test(make, options):
    net = make()
    net.configure("hospital-a", access_report_every='"1s"')
    net.start()
    token = log_senders.new_token(net)
    done = threading.Event()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        senders = [pool.submit(keep_sending, net, token, system, done) for system in ("numbered", "plain")]
        try:
            for kill in range(options.kills):
                time.sleep(random.uniform(0.3, 2.5))
                victims = ["hospital-a", "bureau"] if kill % 4 == 3 else ["hospital-a"]
                net.kill(*victims)
                net.start(*victims)
                if kill % 50 == 49:
                    print(f"{kill + 1} kills", flush=True)
        finally:
            done.set()
        sent = sum((one.result() for one in senders), collections.Counter())
    states = [log_senders.report(net, system) for system in ("numbered", "plain")]
    net.equal_roots()
    found = collections.Counter()
    for one in {one for _, one in sent}:
        for row in net.cli("bureau-compliance", "audit", "person", "--number", one)["reported"]:
            found[row["system"], one] += row["count"]
    check(found == sent, f"lost {sent - found}, doubled {found - sent}")
    check(states[0]["missing"] == 0, states)
    print(f"{options.kills} kills, {sum(sent.values())} accesses in {sum(one['reports'] for one in states)} reports: none lost, none doubled")


network.main(test, kills=6)
