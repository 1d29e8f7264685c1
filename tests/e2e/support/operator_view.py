"""What an administrator's tools ask a node: the open health paths, the metrics, the log and `node doctor`."""

import http.client
import json
import re
import ssl

from support import network

METRICS_FROM = 30  # in a network's range of ports, above those of its nodes


def address_of(net, node, option="api_listen"):
    text = (net.directory / "nodes" / node / "node.toml").read_text(encoding="utf-8")
    host, port = re.findall(rf'(?m)^{option} = "(.+):(\d+)"', text)[-1]
    return host, int(port)


def port_of(net, number):
    """A port of the network's own range that no node uses."""
    return min(address_of(net, node, "mesh_listen")[1] for node in network.NODES) + METRICS_FROM + number


def give_metrics(net, *nodes):
    for number, node in enumerate(nodes):
        net.configure(node, metrics_listen=f'"127.0.0.1:{port_of(net, number)}"')


def ask(net, node, path, method="GET", body=None):
    """Status and JSON of an unsigned request."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False  # the certificate is the node's own: clients know its fingerprint
    context.verify_mode = ssl.CERT_NONE
    host, port = address_of(net, node)
    connection = http.client.HTTPSConnection(host, port, context=context, timeout=10)
    connection.request(method, path, body, {"Content-Type": "application/octet-stream"} if body else {})
    answer = connection.getresponse()
    content = json.loads(answer.read())
    connection.close()
    return answer.status, content


def metrics(net, node):
    """The page of a node, as text and as a dictionary from "name{labels}" to the value."""
    host, port = address_of(net, node, "metrics_listen")
    connection = http.client.HTTPConnection(host, port, timeout=10)
    connection.request("GET", "/metrics")
    answer = connection.getresponse()
    text = answer.read().decode()
    connection.close()
    network.check(answer.status == 200, f"the metrics of {node}: {answer.status}")
    samples = [line.rsplit(" ", 1) for line in text.splitlines() if not line.startswith("#")]
    return text, {name: float(value) for name, value in samples}


def doctor(net, node):
    """Exit code, and the findings by subject."""
    done = net.run(net.programs.cli, "--profile", net.profile(f"{node}-compliance"), "--json", "node", "doctor", fine=(0, 1))
    answer = json.loads(done.stdout)
    network.check(answer["ok"] == (done.returncode == 0), f"exit code and answer agree: {done.returncode} {answer}")
    network.check(all(one["ok"] == (one["what_to_do"] == "") for one in answer["findings"]), f"advice for each problem: {answer}")
    return done.returncode, {one["subject"]: one for one in answer["findings"]}


def log(net, node):
    return (net.root / f"{node}.out").read_text(encoding="utf-8", errors="replace")


def wait_log(net, node, words, seconds=30, after=""):
    """Waits for a line with these words (a regular expression) behind the text `after`; the line."""
    found = network.wait_for(f"the log of {node} says '{words}'", seconds,
                             lambda: re.search(f"(?m)^.*{words}.*$", log(net, node)[len(after):]))
    return found.group(0)
