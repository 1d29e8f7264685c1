"""The disk of a hospital fills up: the node warns, then refuses new work and says what to do, but votes on. When there is
space again, it continues by itself. The data lies on /dev/shm, where no other program changes the free space."""

import os
import pathlib
import secrets
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import operator_view as view

FILL_MIB = 384
RESERVE_BELOW_FREE_MIB = 320  # the node itself needs some
MIB = 1 << 20


def record(number):
    return {"request_id": secrets.token_hex(16), "person": {"value": "999999198001010018"}, "class": "document", "level": 3,
            "content_base64": f"cmVjb3Jk{number:04}"}


def free_mib(place):
    status = os.statvfs(place)
    return status.f_bavail * status.f_frsize // MIB


def check_full(net, node, done_before):
    """New work is refused; what was done before is told; reading goes on, as does the node's vote."""
    status, answer = net.post(f"{node}-doctor", "/v1/records", record(2))
    network.check((status, answer["code"]) == (503, "disk_full") and "free disk space" in answer["what_to_do"], f"{status} {answer}")
    print(answer["message"], "->", answer["what_to_do"], flush=True)
    status, answer = net.post(f"{node}-doctor", "/v1/records", done_before)
    network.check(status == 200, f"the same request again: {status} {answer}")
    status, answer = net.post(f"{node}-doctor", f"/v1/records/{answer['record']}/read", {"purpose": "TREAT"})
    network.check(status == 200, f"a record is read: {status} {answer}")
    network.check(not view.doctor(net, node)[1]["disk"]["ok"], "the doctor finds it")
    network.check(view.metrics(net, node)[1]["baolian_accepts_work"] == 0, "the metric says it")
    # The other three validators need its vote.
    net.kill("insurer-b")
    status, answer = net.post("hospital-b-doctor", "/v1/records", record(3))
    network.check(status == 200, f"another hospital writes with this node's vote: {status} {answer}")


def test(make, _):
    shm = pathlib.Path("/dev/shm")
    if not shm.is_dir() or free_mib(shm) < 4 * FILL_MIB:
        print("SKIPPED: /dev/shm has too little space")
        return network.SKIPPED
    net = make()
    place = shm / net.root.name
    place.mkdir()
    try:
        node = "hospital-a"
        config = net.directory / "nodes" / node / "node.toml"
        lines = [line for line in config.read_text(encoding="utf-8").splitlines() if not line.startswith("data_directory")]
        config.write_text("\n".join(lines) + f'\ndata_directory = "{place}/data"\n', encoding="utf-8")
        reserve = free_mib(shm) - RESERVE_BELOW_FREE_MIB
        net.configure(node, disk_warning_mib=reserve, disk_reserve_mib=reserve, log_segment_mib=8)
        view.give_metrics(net, node)
        net.start()
        first = record(1)
        status, answer = net.post(f"{node}-doctor", "/v1/records", first)
        network.check(status == 200, f"with enough space: {status} {answer}")
        with open(place / "filler", "wb") as filler:
            os.posix_fallocate(filler.fileno(), 0, FILL_MIB * MIB)
        print(view.wait_log(net, node, "the node refuses new work and only votes"), flush=True)
        check_full(net, node, first)
        (place / "filler").unlink()
        view.wait_log(net, node, "over: the disk of")
        status, answer = net.post(f"{node}-doctor", "/v1/records", record(4))
        network.check(status == 200, f"with space again: {status} {answer}")
        net.stop()
    finally:
        shutil.rmtree(place, ignore_errors=True)
    return 0


network.main(test)
