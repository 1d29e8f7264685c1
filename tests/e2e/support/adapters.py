"""The adapters of examples/ports on a test's nodes. A node reads the option when it starts."""

import json
import pathlib
import sys

EXAMPLES = pathlib.Path(__file__).resolve().parents[3] / "examples" / "ports"


def use(net, node, option, example, *arguments):
    net.configure(node, **{option: json.dumps([sys.executable, "-S", str(EXAMPLES / example), *map(str, arguments)])})


def send_notices(net, *nodes):
    """These nodes, by default all, deliver their notices to files. Each notice costs a start of Python."""
    for node in nodes or [one.name for one in (net.directory / "nodes").iterdir()]:
        use(net, node, "notice_program", "notify_files.py", net.root / "notices" / node)


def delivered(net, node="*", kind="*"):
    """Kind, recipient and text of each notice that send_notices() has delivered."""
    return [(file.stem.partition("-")[2], *file.read_text(encoding="utf-8").split("\n", 1))
            for file in net.root.glob(f"notices/{node}/*-{kind}.txt")]


def notices(net, node="*", kind="*", person=None):
    """The texts of delivered()."""
    return [text for _, recipient, text in delivered(net, node, kind) if person in (None, recipient)]


def keep_accounts(net, node="bureau"):
    """The folder in which the bureau's adapter looks for the tables of personal accounts."""
    folder = net.root / "personal-accounts"
    folder.mkdir(exist_ok=True)
    use(net, node, "premium_program", "premium_files.py", folder)
    return folder
