"""The phone of an insured person, written from docs/integrate/api.md."""

import ctypes
import ctypes.util
import http.client
import json
import secrets
import ssl
import struct
import time

from support import network, sm2
from support.network import digest

CARE = "00" * 32
SODIUM = ctypes.CDLL(ctypes.util.find_library("sodium"))


class Ed25519Key:
    def __init__(self, seed=None):
        public, self.secret = ctypes.create_string_buffer(32), ctypes.create_string_buffer(64)
        SODIUM.crypto_sign_seed_keypair(public, self.secret, seed or secrets.token_bytes(32))
        self.public = b"\1" + public.raw

    def sign(self, message):
        out = ctypes.create_string_buffer(64)
        SODIUM.crypto_sign_detached(out, None, message, ctypes.c_ulonglong(len(message)), self.secret)
        return out.raw


class Phone:
    def __init__(self, net, clerk):
        self.net, self.clerk = net, clerk
        self.node = json.loads(net.profile(clerk).read_text())
        self.keys = {}

    def key(self, audience=CARE):
        if audience not in self.keys:
            self.keys[audience] = {"default": Ed25519Key, "sm": sm2.Key}[network.SUITE]()
        return self.keys[audience].public.hex()

    def signature(self, audience, kind, content):
        signed = b"baolian1" + bytes([kind]) + bytes.fromhex(self.node["chain_id"]) + bytes(8) + digest(content)
        return self.keys[audience].sign(signed)

    def send(self, target, content=None):
        """HTTP status and answer; a POST if there is content."""
        method, body = ("GET", b"") if content is None else ("POST", json.dumps(content).encode())
        now, nonce = int(time.time() * 1000), secrets.token_bytes(16)
        request = b"".join(struct.pack("<I", len(text)) + text.encode() for text in (method, target))
        request += digest(body) + struct.pack("<Q", now) + nonce + bytes.fromhex(self.node["fingerprint"])
        header = f"Baolian key={self.key()}, time={now}, nonce={nonce.hex()}, signature={self.signature(CARE, 12, request).hex()}"
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
        connection = http.client.HTTPSConnection(self.node["api"].removeprefix("https://"), context=tls, timeout=70)
        connection.request(method, target, body, {"Authorization": header})
        answer = connection.getresponse()
        return answer.status, json.loads(answer.read())

    def ask(self, path, content=None):
        status, answer = self.send(f"/v1/my/{path}", content)
        network.check(status == 200, f"{path}: {status} {answer}")
        return answer

    def rows(self, name):
        return self.ask(f"{name}?min_height={self.net.written}")[name]

    def signed(self, prepared):
        """The body for /v1/my/operations."""
        who = b"\4" + bytes.fromhex(self.key(prepared["audience"]))
        when = struct.pack("<QQ", 0, int(time.time() * 1000) + 300_000)
        operation = digest(b"operation" + struct.pack("<H", prepared["kind"]) + bytes.fromhex(prepared["content"]))
        signature = self.signature(prepared["audience"], 2, who + bytes.fromhex(prepared["institution"]) + when + operation)
        return {"request_id": secrets.token_hex(16), "kind": prepared["kind"], "content": prepared["content"],
                "cosignatures": [*prepared["cosignatures"], (who + when + signature).hex()]}

    def write(self, prepared):
        self.net.written = max(self.net.written, self.ask("operations", self.signed(prepared))["height"])

    def admit(self, person):
        self.net.cli(self.clerk, "phone", "register", self.key(), "--person", person, "--form", "2026-1")
        return self

    def register(self):
        keys = [{"audience": insurer, "key": self.key(insurer)} for insurer in self.ask("status")["insurers"]]
        for prepared in self.ask("keys", {"keys": keys})["to_sign"]:
            self.write(prepared)
        return self
