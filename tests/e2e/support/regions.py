"""Two regions on one machine: a home with an office and insurers, and a region of treatment.

By default only the bureaus vote, so any other node can fail. Hospitals reach the office through a Proxy.
"""
from __future__ import annotations

import argparse
import contextlib
import json
import queue
import random
import socket
import threading
import time
from typing import Any, Sequence

from support import network
from support.questions import Questions
from support.settlement_files import Json
from support.settlement_network import ANSWER_MS, City

HOME, AWAY = "330200", "510100"
OFFICE = "office"
LOOPBACK = "127.0.0.1"


class Proxy:
    """Passes TCP connections to a port of this machine. Each message gets one of `fates`, at random:

    pass          everything arrives
    cut           its connection ends at once
    silent        the connection stays open, and nothing arrives
    lose_answer   the request arrives, and the connection ends in place of the answer
    """

    REQUEST_BYTES = 2000  # more than a TLS handshake, less than any message
    ALERT_BYTES = 50  # with which TLS ends a connection

    def __init__(self, port: int, seed: int = 1) -> None:
        self.port = port
        self.delay_s = 0.0  # in each direction
        self.fates: Sequence[str] = ("pass",)
        self.first: list[str] = []
        self.seen: list[str] = []  # the fates of all messages so far
        self.passed = {"request": 0, "answer": 0}  # bytes
        self.counting = threading.Lock()
        self.random = random.Random(seed)
        self.open: set[socket.socket] = set()
        self.listener = socket.create_server((LOOPBACK, 0), backlog=256)
        self.address = f"{LOOPBACK}:{self.listener.getsockname()[1]}"
        threading.Thread(target=self.accept, daemon=True).start()

    def set(self, *fates: str, first: Sequence[str] = ()) -> None:
        """Also ends the open connections. `first`: the fates of the next ones, in order."""
        self.fates, self.first = fates, list(first)
        self.end(*self.open.copy())

    def close(self) -> None:
        self.end(self.listener, *self.open.copy())
        self.listener.close()

    @staticmethod
    def end(*sockets: socket.socket) -> None:
        for one in sockets:
            with contextlib.suppress(OSError):
                one.shutdown(socket.SHUT_RDWR)

    def next_fate(self) -> str:
        fate = self.first.pop(0) if self.first else self.random.choice(self.fates)
        self.seen.append(fate)
        return fate

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client = self.listener.accept()[0]
                self.open.add(client)
                threading.Thread(target=self.serve, args=(client, self.next_fate()), daemon=True).start()

    def serve(self, client: socket.socket, fate: str) -> None:
        with client, contextlib.suppress(OSError):
            while fate == "silent" and client.recv(1 << 16):
                pass
            if fate in ("pass", "lose_answer"):
                with socket.create_connection((LOOPBACK, self.port)) as server:
                    self.join(client, server, fate)
        self.open.discard(client)

    def join(self, client: socket.socket, server: socket.socket, fate: str) -> None:
        pieces: queue.SimpleQueue = queue.SimpleQueue()

        def read(source: socket.socket, target: socket.socket) -> None:
            with contextlib.suppress(OSError):
                source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                while data := source.recv(1 << 16):
                    pieces.put((time.monotonic() + self.delay_s, target, data))
            pieces.put((0, target, b""))

        for ends in ((client, server), (server, client)):
            threading.Thread(target=read, args=ends, daemon=True).start()
        sent = lost = 0
        is_answered = False
        with contextlib.suppress(OSError):
            while lost < 700:  # the server's session tickets come before the answer
                due, target, data = pieces.get()
                if not data:
                    break
                time.sleep(max(0, due - time.monotonic()))
                if is_answered and target is server and len(data) > self.ALERT_BYTES:
                    fate, is_answered = self.next_fate(), False
                sent += len(data) if target is server else 0
                is_answered |= target is client and sent > self.REQUEST_BYTES
                if fate == "cut":
                    break
                if fate == "lose_answer" and is_answered:
                    lost += len(data)
                elif fate != "silent":
                    with self.counting:
                        self.passed["request" if target is server else "answer"] += len(data)
                    target.sendall(data)
        self.end(client, server)


class Region(City):
    """A City of version 4. `others`: the kinds of its nodes besides `bureau` and the insurers."""

    def __init__(self, programs: argparse.Namespace, code: str, name: str, insurers: int, others: dict[str, str],
                 options: Sequence[str] = (), all_vote: bool = False, **more: Any) -> None:
        self.insurers = [f"insurer-{index}" for index in range(insurers)]
        observers = others | dict.fromkeys(self.insurers, "insurer")
        self.nodes = ["bureau", *observers]
        self.net = network.Network(programs, options=["--name", name, *options], **more, institutions=[
            "bureau:bureau:medical_insurance+regulator:vote",
            *(f"{node}:{node}:{kinds}:{'vote' if all_vote else 'observe'}" for node, kinds in observers.items())])
        self.questions = Questions(programs.load, ANSWER_MS)
        self.patience = 60.0
        self.paused = set()
        self.chain_id = json.loads(self.net.profile("bureau-officer").read_text())["chain_id"]
        self.entry: Json = {"code": code, "name": name, "chain_id": self.chain_id, "office": None}

    def publish_directory(self, *entries: Json) -> None:
        """Returns when all running nodes but the insurers use it."""
        file = self.net.root / "regions.json"
        file.write_text(json.dumps({"type": "regions", "regions": entries}), encoding="utf-8")
        self.net.cli("bureau-officer", "catalog", "publish", file)
        wanted = sorted(({"office": None} | one for one in entries), key=lambda one: one["code"])
        for node in self.net.processes.keys() - self.insurers:
            self.wait(f"{node} has the directory", lambda: (self.try_to_ask(f"{node}-compliance", "/v1/regions")[0] or {}).get("regions") == wanted)


class Regions:
    """`home` is Ningbo and `away` is Chengdu. `hospitals`, `home_hospitals`: name and kinds. `options` go to both Networks."""

    def __init__(self, programs: argparse.Namespace, insurers: int = 2, hospitals: dict[str, str] | None = None, away_insurers: int = 0,
                 home_hospitals: dict[str, str] | None = None, **options: Any) -> None:
        self.home = Region(programs, HOME, "Ningbo", insurers, {OFFICE: "hospital+pharmacy"} | (home_hospitals or {}), **options)
        self.away = Region(programs, AWAY, "Chengdu", away_insurers, hospitals or {"hospital-a": "hospital"}, **options)
        self.home.net.configure(OFFICE, region_office="true")
        self.office_port = int(json.loads(self.home.net.profile(f"{OFFICE}-registrar").read_text())["api"].rpartition(":")[2])
        self.proxy = Proxy(self.office_port)

    def start(self) -> None:
        self.home.start()
        self.away.start()
        own = self.home.net.cli(f"{OFFICE}-registrar", "region", "list")["own_entry"]
        self.home.entry["office"] = own["office"] | {"address": self.proxy.address}
        for region in (self.home, self.away):
            region.publish_directory(self.home.entry, self.away.entry)

    def close(self, keep: bool = False) -> None:
        self.proxy.close()
        self.away.close(keep)
        self.home.close(keep)
