"""Records what hospitals send to an office, and sends it again. The hospitals' chains can then stop, and leave the processors to the home."""
from __future__ import annotations

import hashlib
import http.client
import http.server
import json
import select
import ssl
import subprocess
import threading
from pathlib import Path

LOOPBACK = "127.0.0.1"


class Recorder(http.server.ThreadingHTTPServer):
    """Stands in the directory with a certificate of its own. The office still signs the answers."""

    request_queue_size = 256

    def __init__(self, office_port: int, folder: Path) -> None:
        super().__init__((LOOPBACK, 0), Relay)
        self.office_port = office_port
        self.requests: list[bytes] = []
        self.thread = threading.local()
        key, certificate = folder / "recorder.key", folder / "recorder.pem"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=recorder",
                        "-keyout", str(key), "-out", str(certificate)], check=True, capture_output=True)
        self.fingerprint = hashlib.sha256(ssl.PEM_cert_to_DER_cert(certificate.read_text())).hexdigest()
        own = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        own.load_cert_chain(certificate, key)
        self.socket = own.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        self.client = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.client.check_hostname, self.client.verify_mode = False, ssl.CERT_NONE
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def post(self, body: bytes) -> tuple[int, bytes]:
        """Each thread keeps its connection, as a hospital's node does."""
        if not hasattr(self.thread, "connection"):
            self.thread.connection = http.client.HTTPSConnection(LOOPBACK, self.office_port, timeout=60, context=self.client)
        connection = self.thread.connection
        if connection.sock and select.select([connection.sock], [], [], 0)[0]:
            connection.close()  # the office has ended it
        connection.request("POST", "/v1/regions/messages", body)
        response = connection.getresponse()
        return response.status, response.read()

    def by_patient(self, persons: list[str]) -> list[list[bytes]]:
        """The requests of each person's visit, in their order."""
        visits: dict[str, list[bytes]] = {person: [] for person in persons}
        patients: dict[str, str] = {}  # by stay
        for body in self.requests:
            message = json.loads(json.loads(body)["message"])
            named = message["person"] + bytes.fromhex(message["bill"]).decode("latin-1")
            person = next((one for one in persons if one in named), None) or patients.get(message["stay"])
            if person:
                visits[person].append(body)
            if person and message["stay"]:
                patients[message["stay"]] = person
        return list(visits.values())


class Relay(http.server.BaseHTTPRequestHandler):
    server: Recorder
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.requests.append(body)
        status, answer = self.server.post(body)
        self.send_response_only(status)
        self.send_header("Content-Length", str(len(answer)))
        self.end_headers()
        self.wfile.write(answer)
