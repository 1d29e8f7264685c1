"""Signed requests with Python 3.9 or newer and PyNaCl; see docs/integrate/start.md."""

import hashlib
import http.client
import json
import os
import pathlib
import secrets
import ssl
import struct
import sys
import time

from nacl import bindings, pwhash, signing


def open_keystore(file: pathlib.Path, passphrase: bytes) -> dict[str, bytes]:
    """The secrets in a keystore, by name (formats.md, Keystore)."""
    data = file.read_bytes()
    if data[0] == 2:
        raise SystemExit(f"{file} is of the suite sm, which PyNaCl lacks; use a token or BaolianSmClient.java")
    passes, kib = {1: (3, 256 << 10), 2: (2, 64 << 10), 3: (1, 8)}[data[1]]
    key = pwhash.argon2id.kdf(32, passphrase, data[2:18], opslimit=passes, memlimit=kib << 10)
    entries = bindings.crypto_aead_xchacha20poly1305_ietf_decrypt(data[42:], data[:42], data[18:42], key)
    out, at = {}, 4
    for _ in range(struct.unpack_from("<I", entries)[0]):
        parts = []
        for _ in range(2):  # name, secret
            size = struct.unpack_from("<I", entries, at)[0]
            parts.append(entries[at + 4:at + 4 + size])
            at += 4 + size
        out[parts[0].decode()] = parts[1]
    return out


def text(value: str) -> bytes:
    return struct.pack("<I", len(value.encode())) + value.encode()


def authorization(key: signing.SigningKey, chain_id: bytes, server: bytes, method: str, target: str, body: bytes, now_ms: int, nonce: bytes) -> str:
    """The header's value; `server` is the SHA-256 of the node's certificate."""
    request = text(method) + text(target) + hashlib.sha256(body).digest() + struct.pack("<Q", now_ms) + nonce + server
    signed = b"baolian1" + bytes([12]) + chain_id + bytes(8) + hashlib.sha256(request).digest()
    signature = key.sign(signed).signature
    return (f"Baolian key=01{key.verify_key.encode().hex()}, time={now_ms}, nonce={nonce.hex()}, "
            f"signature={signature.hex()}")


class Client:
    def __init__(self, profile_file: str, ca: str = "") -> None:
        """For a proxy or a public address, `ca` is the file of the authority of its certificate."""
        self.ca = ca
        file = pathlib.Path(profile_file)
        profile = json.loads(file.read_text())
        passphrase = (file.parent / profile["passphrase_file"]).read_bytes().splitlines()[0]
        secrets_of_member = open_keystore(file.parent / profile["keystore"], passphrase)
        self.key = signing.SigningKey(secrets_of_member["member"])
        self.chain_id, self.server = bytes.fromhex(profile["chain_id"]), bytes.fromhex(profile["fingerprint"])
        self.address = profile["api"].removeprefix("https://")

    def ask(self, method: str, target: str, body: bytes = b"") -> tuple[int, dict]:
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if self.ca:
            tls.load_verify_locations(self.ca)
        else:
            tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE  # the fingerprint is checked below
        connection = http.client.HTTPSConnection(self.address, context=tls, timeout=70)
        connection.connect()
        if not self.ca and hashlib.sha256(connection.sock.getpeercert(True) or b"").digest() != self.server:
            raise ConnectionError("this is not the node of the profile")
        header = authorization(self.key, self.chain_id, self.server, method, target, body,
                               int(time.time() * 1000), secrets.token_bytes(16))
        connection.request(method, target, body, {"Authorization": header})
        answer = connection.getresponse()
        return answer.status, json.loads(answer.read())

    def export(self, file: str) -> None:
        """The key file of the other clients, whose standard libraries cannot open a keystore."""
        values = {"api": f"https://{self.address}", "chain_id": self.chain_id.hex(), "fingerprint": self.server.hex(),
                  "key": "01" + self.key.verify_key.encode().hex(), "seed": self.key.encode().hex()}
        with open(os.open(file, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="utf-8") as out:
            out.writelines(f"{name}={value}\n" for name, value in values.items())


def main(profile: str, method: str, target: str, body_file: str = "") -> int:
    client = Client(profile)
    if method == "--export":
        client.export(target)
        return 0
    status, answer = client.ask(method, target, pathlib.Path(body_file).read_bytes() if body_file else b"")
    print(json.dumps(answer, ensure_ascii=False))
    return 0 if status == 200 else 1


if __name__ == "__main__":
    if len(sys.argv) not in (4, 5):
        sys.exit("usage: baolian_client.py PROFILE METHOD TARGET [BODY_FILE], or PROFILE --export KEY_FILE")
    sys.exit(main(*sys.argv[1:]))
