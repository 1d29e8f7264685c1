"""The image `baolian` with the commands of docs/operate/container.md: a node starts, is backed up, and keeps its votes in a new container.
It needs root, Podman and that image, and no container or secret of those names.

    container.py BIN    the folder of the built programs, which run the other nodes
"""

import argparse
import json
import pathlib
import re
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))
from support import network  # noqa: E402
from support.network import bundles, check, wait_for  # noqa: E402

NODE = "hospital-a"


def shell(script, fine=True):
    done = subprocess.run(["bash", "-e", "-c", script], capture_output=True, text=True)
    check((done.returncode == 0) == fine, f"{script}: {done.stdout}{done.stderr}")
    return done.stdout + done.stderr


def test(net):
    page = pathlib.Path(__file__).resolve().parents[2] / "docs/operate/container.md"
    _, _, secret, start = (one.replace("/srv/baolian", str(net.directory)) for one in re.findall(r"(?ms)^```sh\n(.*?)^```", page.read_text(encoding="utf-8")))
    check("node.toml" in shell("podman run --rm --network host baolian", fine=False), "without its folder, the node does not start")
    check("denied" in shell("podman run --rm --network host baolian touch votes", fine=False), "nor could it write there")
    others = [name for name in network.NODES if name != NODE]
    own = net.root / "host"
    shell(f"mkdir -p {own}/nodes; mv {net.directory}/nodes/{NODE} {own}/nodes; cp {net.genesis} {own}; chown -R 7100:7100 {own}")
    secret, start = (one.replace(str(net.directory), str(own)) for one in (secret, start))
    net.start(*others)
    shell(secret)
    try:
        shell(start)
        wait_for("the node answers", 60, lambda: net.status(NODE, quiet=True))
        check(shell("podman exec baolian sh -c 'cat /proc/1/comm; id -un'").split() == ["baoliand", "baolian"], "the node is process 1, and not root")
        net.publish(bundles.product("full-indemnity"))
        backup = json.loads(shell(f"podman exec baolian baolian --json backup --config nodes/{NODE}/node.toml --to backups"))["backup"]
        check((own / "backups" / pathlib.Path(backup).name).is_dir(), "the backup is on the host")
        shell(start)
        wait_for("the new container answers", 60, lambda: net.status(NODE, quiet=True))
        # Now each block needs the container's vote.
        net.kill("hospital-b")
        height = net.status(NODE)["certified_height"]
        net.publish(bundles.product("group-outpatient"))
        wait_for("the node has the new block", 30, lambda: net.status(NODE)["certified_height"] > height)
    finally:
        shell("podman rm --force --ignore baolian; podman secret rm passphrase")


def main():
    folder = pathlib.Path(sys.argv[1]).resolve()
    programs = argparse.Namespace(node=folder / "baoliand", cli=folder / "baolian", load=folder / "baolian-load", consensus="pbft")
    net = network.Network(programs)
    try:
        test(net)
    finally:
        net.stop()
        shell(f"rm -r {net.root}")
    print("the container keeps its votes")


if __name__ == "__main__":
    main()
