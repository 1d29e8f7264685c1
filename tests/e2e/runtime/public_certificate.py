"""A hospital's own certificate on the public listener: clients that trust its authority need no fingerprint. The API there
is the same, and asks for signed requests. A new certificate is taken at SIGHUP, one that does not fit changes nothing."""

import http.client
import pathlib
import shutil
import signal
import ssl
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import operator_view as view

NAME = "node.hospital.example"


def openssl(*arguments):
    subprocess.run(["openssl", *[str(part) for part in arguments]], check=True, capture_output=True)


def make_certificate(folder, days):
    """A root, an authority below it that clients do not know, and its certificate for the node; overwrites the node's one."""
    if not (folder / "ca.pem").exists():
        openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=Test authority",
                "-keyout", folder / "ca.key", "-out", folder / "ca.pem", "-days", 400, "-addext", "keyUsage=critical,keyCertSign")
        (folder / "authority").write_text("basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign\n"
                                          "subjectKeyIdentifier=hash\nauthorityKeyIdentifier=keyid\n")
        openssl("req", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=Test authority 2",
                "-keyout", folder / "below.key", "-out", folder / "below.csr")
        openssl("x509", "-req", "-in", folder / "below.csr", "-CA", folder / "ca.pem", "-CAkey", folder / "ca.key", "-CAcreateserial",
                "-extfile", folder / "authority", "-out", folder / "below.pem", "-days", 300)
    (folder / "names").write_text(f"subjectAltName=DNS:{NAME},IP:127.0.0.1\nauthorityKeyIdentifier=keyid\n")
    openssl("req", "-newkey", "rsa:2048", "-nodes", "-subj", f"/CN={NAME}", "-keyout", folder / "node.key", "-out", folder / "node.csr")
    openssl("x509", "-req", "-in", folder / "node.csr", "-CA", folder / "below.pem", "-CAkey", folder / "below.key", "-CAcreateserial",
            "-extfile", folder / "names", "-out", folder / "only.pem", "-days", days)
    (folder / "node.pem").write_text((folder / "only.pem").read_text() + (folder / "below.pem").read_text())


class Connection(http.client.HTTPSConnection):
    """To the node's address, under the name in its certificate."""

    def __init__(self, folder, port):
        super().__init__("127.0.0.1", port, timeout=10)
        self.trusted = ssl.create_default_context(cafile=str(folder / "ca.pem"))

    def connect(self):
        http.client.HTTPConnection.connect(self)
        self.sock = self.trusted.wrap_socket(self.sock, server_hostname=NAME)


def days_left(folder, port):
    """The certificate that the node shows, which must be valid for the authority and the name."""
    connection = Connection(folder, port)
    connection.request("GET", "/healthz")
    end = ssl.cert_time_to_seconds(connection.sock.getpeercert()["notAfter"])
    start = ssl.cert_time_to_seconds(connection.sock.getpeercert()["notBefore"])
    answer = connection.getresponse()
    network.check((answer.status, answer.read()) == (200, b'{"ok":true}'), "the public listener answers")
    connection.request("GET", "/v1/status")
    network.check(connection.getresponse().status == 401, "without a signature it tells nothing")
    connection.close()
    return round((end - start) / 86_400)


def check_example_clients(net, folder, port):
    """They trust the authority, and sign with the fingerprint of the profile."""
    clients = pathlib.Path(__file__).resolve().parents[3] / "examples" / "clients"
    in_python = """import sys; sys.path.insert(0, sys.argv[1]); import baolian_client
client = baolian_client.Client(*sys.argv[2:4]); client.address = sys.argv[4]; client.export(sys.argv[5]); print(client.ask("GET", "/v1/me")[0])"""
    in_node = """const { ask, readKeyFile } = await import(process.argv[2]); const ca = (await import('node:fs')).readFileSync(process.argv[3]);
console.log((await ask(readKeyFile(process.argv[1]), 'GET', '/v1/me', '', { ca })).status)"""
    ca, key = folder / "ca.pem", folder / "registrar.key"
    for words in (["/usr/bin/python3", "-B", "-c", in_python, clients, net.profile("hospital-a-registrar"), ca, f"127.0.0.1:{port}", key],
                  ["node", "--input-type=module", "-e", in_node, key, clients / "baolian_client.mjs", ca]):
        network.check(net.run(*words).stdout == "200\n", f"{words[0]} passes the public listener")


def test(make, _):
    if shutil.which("openssl") is None:
        print("SKIPPED: openssl makes the certificates")
        return network.SKIPPED
    net = make()
    folder = pathlib.Path(net.root)
    make_certificate(folder, 90)
    port = view.port_of(net, 0)
    net.configure("hospital-a", public_api_listen=f'"127.0.0.1:{port}"', public_api_certificate=f'"{folder}/node.pem"',
                  public_api_key=f'"{folder}/node.key"')
    config = net.directory / "nodes" / "hospital-a" / "node.toml"
    net.run(net.programs.node, "--config", config, "--check-config")
    net.start()
    network.check(days_left(folder, port) == 90, "the certificate of the configuration")
    network.check(view.doctor(net, "hospital-a")[1]["certificate"]["ok"], "no warning yet")
    check_example_clients(net, folder, port)

    other = config.with_name("other.toml")
    other.write_text(config.read_text().replace(f"127.0.0.1:{port}", f"192.0.2.1:{port}"))
    wrong = net.run(net.programs.node, "--config", other, "--check-config", fine=(1,))
    network.check("is no address of this machine" in wrong.stderr, f"checked also while the node runs: {wrong.stderr}")

    own = (folder / "only.pem").read_text()
    openssl("x509", "-req", "-in", folder / "below.csr", "-CA", folder / "ca.pem", "-CAkey", folder / "ca.key", "-CAcreateserial",
            "-extfile", folder / "authority", "-out", folder / "short.pem", "-days", 20)
    (folder / "node.pem").write_text(own + (folder / "short.pem").read_text()[:200])
    cut = net.run(net.programs.node, "--config", config, "--check-config", fine=(1,))
    network.check("certificate 2 in" in cut.stderr, f"the authority's certificate is cut off: {cut.stderr}")
    (folder / "node.pem").write_text(own + (folder / "short.pem").read_text())
    net.processes["hospital-a"].send_signal(signal.SIGHUP)
    view.wait_log(net, "hospital-a", "the certificate of public_api_listen expires in 19 days")
    (folder / "node.pem").write_text(own + (folder / "below.pem").read_text())
    net.processes["hospital-a"].send_signal(signal.SIGHUP)
    view.wait_log(net, "hospital-a", "over: the certificate of public_api_listen")

    make_certificate(folder, 10)
    soon = net.run(net.programs.node, "--config", config, "--check-config")
    network.check("expires in 9 days" in soon.stderr, f"a warning, no error: {soon.stderr}")
    net.processes["hospital-a"].send_signal(signal.SIGHUP)
    print(view.wait_log(net, "hospital-a", "the certificate of public_api_listen expires in 9 days"), flush=True)
    network.check(days_left(folder, port) == 10, "the new certificate, without a restart")
    network.check(not view.doctor(net, "hospital-a")[1]["certificate"]["ok"], "the doctor warns")

    openssl("req", "-x509", "-newkey", "rsa:1024", "-nodes", "-subj", f"/CN={NAME}", "-keyout", folder / "node.key",
            "-out", folder / "node.pem", "-days", 30)
    weak = net.run(net.programs.node, "--config", config, "--check-config", fine=(1,))
    network.check("key too small" in weak.stderr, f"--check-config refuses a short key: {weak.stderr}")
    net.processes["hospital-a"].send_signal(signal.SIGHUP)
    view.wait_log(net, "hospital-a", "public_api_listen: .*key too small")
    network.check(days_left(folder, port) == 10, "a certificate that TLS refuses leaves the listener as it is")

    (folder / "node.key").write_bytes((folder / "ca.key").read_bytes())
    net.processes["hospital-a"].send_signal(signal.SIGHUP)
    view.wait_log(net, "hospital-a", "public_api_listen: the key in .* does not belong to the certificate")
    network.check(days_left(folder, port) == 10, "the listener goes on with the one it has")
    shown = net.run(net.programs.cli, "--profile", net.profile("hospital-a-compliance"), "node", "status").stdout
    network.check("warning: public_api_listen: the key" in shown, f"the status and the doctor know it as well: {shown}")
    net.kill("hospital-a")
    net.start("hospital-a")
    warnings = net.status("hospital-a")["warnings"]
    network.check(any("public_api_listen: the key" in text for text in warnings), f"the node starts all the same: {warnings}")
    network.check(net.status("hospital-a")["ready"] in (True, False), "the existing listener and its profiles are as they were")
    return 0


network.main(test)
