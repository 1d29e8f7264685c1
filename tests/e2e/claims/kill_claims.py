"""kill -9 of leader and insurer while claims are under way: the bank pays each claim once, and no record is damaged.

With `--power-cut 1`, each node has a file system of its own, which loses all unsynced writes at each kill. That needs root and loop devices."""

import concurrent.futures
import contextlib
import fcntl
import json
import os
import pathlib
import random
import shutil
import struct
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays, network
from support.network import check, wait_for

INSURER, ADJUSTER = "insurer-a", "insurer-a-adjuster"
HOSPITALS = ("hospital-a", "hospital-b")
FILES, STAYS = 4, 10  # of a round, and of a file
PAYOUT_FEN = 20_050
EXT4_IOC_SHUTDOWN, WITHOUT_FLUSH = 0x8004587D, 2
# A bank that takes each order number once. An order becomes a file in one step.
BANK = r'''order=$(cat); id=$(echo "$order" | sed -E 's/.*"decision": ?"([0-9a-f]+)".*/\1/')
echo "$order" > "$0/new.$$" && ln "$0/new.$$" "$0/paid/$id" 2> /dev/null; rm "$0/new.$$"
echo "{\"outcome\": \"paid\", \"reference\": \"B-$id\"}"'''


class Disk:
    def __init__(self, folder):
        self.folder, self.image = folder, folder.with_suffix(".img")
        subprocess.run(["mkfs.ext4", "-q", "-d", folder, self.image, "2G"], check=True, stdout=subprocess.DEVNULL)
        shutil.rmtree(folder)
        folder.mkdir()
        self.mount()

    def mount(self):
        subprocess.run(["mount", "-o", "loop", self.image, self.folder], check=True)

    def close(self):
        # An adapter of the killed node may still run in it.
        wait_for("the disk is free", 30, lambda: subprocess.run(["umount", self.folder], capture_output=True, check=False).returncode == 0)

    def cut_power(self):
        folder = os.open(self.folder, os.O_RDONLY)
        fcntl.ioctl(folder, EXT4_IOC_SHUTDOWN, struct.pack("I", WITHOUT_FLUSH))
        os.close(folder)


def person(number):
    return f"999999{number:012}"


def report(net, number):
    """Sends a file until its hospital has filed all stays. Returns their claims."""
    file = net.root / f"stays-{number}.json"
    first = number * STAYS
    file.write_text(json.dumps(insured_stays.many_stays([person(one) for one in range(first, first + STAYS)], first)), encoding="utf-8")

    def filed():
        done = net.run(net.programs.cli, "--profile", net.profile(f"{HOSPITALS[number % 2]}-registrar"), "--json", "discharge", file, fine=None)
        stays = json.loads(done.stdout or "{}").get("discharges", [])
        check(all(one["outcome"] != "rejected" for one in stays), f"a stay is rejected: {stays}")
        return len(stays) == STAYS and all(one["claims"] for one in stays) and [one["claims"][0]["claim"] for one in stays]

    return wait_for(f"file {number} is filed", 240, filed)


def crash(net, disks, victims):
    net.kill(*victims)
    lost = [disks[name] for name in victims if name in disks]
    for step in (Disk.cut_power, Disk.close, Disk.mount):
        for disk in lost:
            step(disk)
    net.start(*victims)


def play(net, disks, options):
    bank = net.root / "bank" / "paid"
    chance = random.Random(options.seed)
    net.start()
    count = options.rounds * FILES * STAYS
    net.enrol([person(number) for number in range(count)], product=insured_stays.publish(net, "full-indemnity"))
    claims, interrupted = [], 0
    for turn in range(options.rounds):
        victims = sorted({net.primary(), INSURER})
        with concurrent.futures.ThreadPoolExecutor(FILES) as clerks:
            files = [clerks.submit(report, net, turn * FILES + number) for number in range(FILES)]
            if turn % 2:  # among the payments; otherwise among reports, deliveries and decisions
                wait_for("a payment", 120, lambda: len(os.listdir(bank)) > len(claims), every=0.005)
            time.sleep(chance.uniform(0, 0.1 if turn % 2 else 0.6))
            paid = len(os.listdir(bank)) - len(claims)
            crash(net, disks, victims)
            claims += [claim for file in files for claim in file.result()]
        interrupted += paid < FILES * STAYS
        wait_for("the bank has all orders", 180, lambda: len(os.listdir(bank)) >= len(claims))
        print(f"round {turn + 1}: killed {' and '.join(victims)} after {paid} of {FILES * STAYS} payments", flush=True)
    check(interrupted > 0, "no kill hit a claim: the test showed nothing")

    def posted():
        payments = net.cli(ADJUSTER, "payment", "list", "--limit", 2 * count)["payments"]
        return all(one["state"] == "posted" for one in payments) and payments

    payments = wait_for("all payments are on the chain", 120, posted)
    check(sorted(one["claim"] for one in payments) == sorted(claims), "the node has one payment for each claim")
    check(all(one["reference"] == f"B-{one['order']}" for one in payments), "each payment has the bank's reference")
    orders = [json.loads(file.read_text()) for file in bank.iterdir()]
    check(sorted((one["payee"], one["amount_fen"]) for one in orders) == [(person(number), PAYOUT_FEN) for number in range(count)],
          f"the bank has paid each person once: {len(orders)} orders for {count} claims")
    net.equal_roots()
    net.stop()
    for name in (INSURER, *HOSPITALS):
        net.run(net.programs.cli, "audit", "verify-node", "--config", net.data(name).with_name("node.toml"))
    print(f"{count} claims, each paid once")


def test(make, options):
    net = make()
    (net.root / "bank" / "paid").mkdir(parents=True)
    net.configure(INSURER, payment_program=json.dumps(["/bin/sh", "-c", BANK, str(net.root / "bank")]))
    with contextlib.ExitStack() as ending:
        disks = {name: ending.enter_context(contextlib.closing(Disk(net.data(name).parent))) for name in network.NODES if options.power_cut}
        ending.callback(net.stop)
        play(net, disks, options)


network.main(test, **{"rounds": 3, "seed": 1, "power-cut": 0})
