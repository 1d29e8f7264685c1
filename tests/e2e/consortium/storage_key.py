"""A network of the release 91201db replaces its storage keys. Killed nodes lose nothing, old codes and policies still count, the
old keystore opens nothing of a new backup, and backups from before the replacement can be restored."""

import json
import pathlib
import shutil
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from consortium import stored_work
from support import stored_networks
from consortium.backup import backup, restore
from support.network import check
from consortium.verify_node import Verifier

INSURER = "insurer-a"


def home(net, name=INSURER):
    return net.directory / "nodes" / name


def replace(net, name, *options, fine=(0,)):
    return json.loads(net.run(net.programs.cli, "--json", "keys", "replace-storage", "--config", home(net, name) / "node.toml",
                              *options, fine=fine).stdout)


def said(net, name):
    return " ".join(text for text in net.status(name)["warnings"] if text.startswith("storage key"))


def wait_until_encrypted(net, name):
    network.wait_for(f"{name} has encrypted its data again", 60, lambda: "Remove it" in said(net, name))


def finish(net, name, *options):
    wait_until_encrypted(net, name)
    check(replace(net, name, *options)["step"] == "removed", "the old key is removed")
    network.wait_for("the request ends without a restart", 10, lambda: not said(net, name))


def kill_while_encrypting(net, name):
    """When the node has noted its new key, and after its first, middle and last key file."""
    files = sorted((net.data(name) / "vault/records").glob("*.key"))
    moments = [(net.data(name) / "storage-key").exists]
    moments += [lambda file=file: file.read_bytes()[0] == 2 for file in (files[0], files[len(files) // 2], files[-1])]
    for moment in moments:
        net.processes[name] = subprocess.Popen([net.programs.node, "--config", home(net, name) / "node.toml"], stderr=subprocess.DEVNULL)
        network.wait_for("the moment to kill the node", 60, moment, every=0.0002)
        net.kill(name)
        state = (net.data(name) / "storage-key").read_text().split()
        print(f"killed with {sum(file.read_bytes()[0] == 2 for file in files)} of {len(files)} new key files, done: {state[1]}", flush=True)
        check(state[1] == "1" or replace(net, name)["step"] == "encrypting", "the old key stays while it is needed")


def old_keystore_opens_nothing(net, old):
    made = backup(net, INSURER, "--full")
    folder, stolen = pathlib.Path(made["backup"]), pathlib.Path(old["backup"]) / "config"
    whole = restore(net, made, "--check", "--passphrase-file", home(net) / "passphrase")
    answer = restore(net, made, "--check", "--passphrase-file", stolen / "passphrase", code=5)
    check([one["place"] for one in answer["findings"]] == ["config/keystore"], f"the old passphrase is of no use: {answer}")
    shutil.copy(stolen / "keystore", folder / "config/keystore")
    answer = restore(net, made, "--check", "--passphrase-file", stolen / "passphrase", code=5)
    # Without the files that are not encrypted, the last check counts only rows and sealed files.
    shutil.rmtree(folder / "data/contents")
    (folder / "data/outbox.log").unlink()
    counted = restore(net, made, "--check", code=5)["checks"][-1]["checked"] - 1  # it always counts peers.bin
    encrypted = counted + len(list(folder.glob("data/vault/records/*.key")))
    check(answer["damages"] - 1 == encrypted > 20, f"{answer['damages'] - 1} of {encrypted} do not open: {whole['checks']}")
    print(f"the old keystore opens none of {encrypted} rows and files", flush=True)


def restore_older(net, made, passphrase):
    """The backup is two keys older than the node."""
    next((net.data(INSURER) / "vault/records").glob("*.key")).unlink()
    shutil.rmtree(net.data(INSURER) / "local")
    missing = ["--missing", "--config", home(net) / "node.toml"]
    refused = net.run(net.programs.cli, "restore", made["backup"], *missing, fine=None)
    check(refused.returncode and "--passphrase-file" in refused.stderr and not (net.data(INSURER) / "local").exists(), refused.stderr)
    restore(net, made, *missing, "--passphrase-file", passphrase)
    net.start(INSURER)
    finish(net, INSURER)
    net.stop()
    Verifier(net, INSURER).whole()


def replace_again(net):
    """With a damaged file, and a backup from the middle of the replacement."""
    check(replace(net, INSURER)["key"] == 3, "the third key")
    damaged = net.data(INSURER) / "damaged"
    damaged.mkdir()
    (damaged / "one.sealed").write_bytes(b"cut")
    net.start(INSURER)
    restore(net, backup(net, INSURER, "--with-passphrase"), "--check")
    wait_until_encrypted(net, INSURER)
    check("--confirm" in replace(net, INSURER, fine=None)["message"], "damage keeps the old key")
    finish(net, INSURER, "--confirm")
    net.stop()
    shutil.rmtree(damaged)


def remove_old_backups(net):
    backup(net, INSURER)
    backup(net, INSURER)  # these two stay at any age
    folders = sorted((net.root / "backups" / INSURER).glob(f"{INSURER}-*"))
    now = json.loads((folders[-1] / "backup.json").read_text())["block_time_ms"]
    for folder, days, node in zip(folders, (80, 44, 80), (INSURER, INSURER, "another")):
        info = json.loads((folder / "backup.json").read_text())
        then = now - days * 86_400_000
        (folder / "backup.json").write_text(json.dumps({**info, "node": node, "finished_ms": then, "block_time_ms": then}))
    made = backup(net, INSURER, "--keep-days", "35")
    check(made["removed"] == [folders[0].name] == [one.name for one in folders if not one.exists()], f"only the old own one goes: {made}")
    restore(net, made, "--check", "--passphrase-file", home(net) / "passphrase")


def restore_on_new_disk(net, name="bureau"):
    made = backup(net, name, "--with-passphrase")
    shutil.rmtree(home(net, name))
    restore(net, made, "--to", home(net, name))
    net.start(*(one for one in network.NODES if one != name))
    net.start(name, options=["--join"])
    net.equal_roots()
    network.wait_for("the restored node is whole", 30, lambda: Verifier(net, name).run(code=0)["whole"], every=0.5)


def finish_all(net):
    net.start()
    for name in network.NODES:
        finish(net, name)
        # The replacement has emptied the log of local/.
        restore(net, backup(net, name), "--check", "--passphrase-file", home(net, name) / "passphrase")
    net.kill(*network.NODES)
    for name in network.NODES:
        Verifier(net, name).whole()
        check(not (net.data(name) / "old-files").exists(), "copies under the old key are gone")


def replace_before_upgrade(net, data):
    """The first start of today's program has the new key already. The released program no longer starts."""
    stored_networks.unpack_network(net, data)
    for name in network.NODES:
        replace(net, name)
    if network.old_programs_run(data / "programs.tar.zst"):
        stored_networks.unpack(net, data / "programs.tar.zst")
        refused = net.run(net.root / "baoliand", "--config", home(net) / "node.toml", fine=None, timeout=20)
        check(refused.returncode and "kek/1" in refused.stdout + refused.stderr, f"the old program refuses: {refused}")
    finish_all(net)
    restore_on_new_disk(net)
    net.stop()


def restore_old_backup(net, programs):
    """The local store is lost after the upgrade, and the only backup is that of the old program."""
    adjuster = "insurer-a-adjuster"
    stored_networks.unpack_network(net, stored_networks.GOLDEN / "release-91201db")
    stored_networks.unpack(net, programs)
    net.run(net.root / "baolian", "backup", "--config", home(net) / "node.toml", "--to", net.root / "backups")
    net.start(INSURER)
    held = net.cli(adjuster, "policy", "manual-review")["policies"]
    net.stop()
    shutil.rmtree(home(net) / "data" / "local")
    net.start(INSURER)
    check(held and not net.cli(adjuster, "policy", "manual-review")["policies"], "a mark for manual review is lost")
    net.stop()
    net.run(net.programs.cli, "restore", next((net.root / "backups").glob("insurer-a-*")), "--missing", "--config", home(net) / "node.toml")
    net.start(INSURER)
    check(net.cli(adjuster, "policy", "manual-review")["policies"] == held, "the mark is back")
    check(not [text for text in net.status(INSURER)["warnings"] if "made anew" in text], "and the warning is over")
    net.stop()


def test(make, options):
    data = pathlib.Path(options.data) / "release-91201db"
    if data.is_dir():
        replace_before_upgrade(make(), data)
        if network.old_programs_run(data / "programs.tar.zst"):
            restore_old_backup(make(), data / "programs.tar.zst")
    else:
        print(f"not run without {data}: a replacement before the first start of this program, and an old backup")
    net = make()
    known, _ = stored_networks.return_to(net, stored_networks.GOLDEN / "release-91201db")
    stolen = backup(net, INSURER, "--with-passphrase")
    net.start(INSURER)
    older = backup(net, INSURER)
    added = {name: replace(net, name) for name in network.NODES}
    check(replace(net, INSURER)["step"] == "restart", "the running node still writes with the old key")
    net.stop()
    kill_while_encrypting(net, INSURER)
    finish_all(net)
    old_keystore_opens_nothing(net, stolen)
    replace_again(net)
    restore_older(net, older, added[INSURER]["old_passphrase_file"])
    remove_old_backups(net)
    stored_networks.start(net)
    check("First finish the network's upgrade" in str(net.status(INSURER)["warnings"]), "in upgrade mode, staff can enter nothing again")
    check("upgrade_required" in net.cli(f"{INSURER}-adjuster", "node", "resume", fine=(3,))["message"], "so they cannot accept")
    stored_networks.upgrade(net)
    net.resume(INSURER)
    stored_work.pay_under_old_policy(net, known)
    stored_work.use_letter_and_code(net, known)
    return 0


if __name__ == "__main__":
    network.main(test)
