"""Runs the example portal until its input ends: killed_portal.py SETTINGS FOLDER

While FOLDER exists, the portal is killed twice for each step: before it stores the result, and after. Each start is a fork that has
only the keys and the listening socket."""

import os
import pathlib
import signal
import sys
import threading

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "examples" / "portal"))
from portal import Portal  # noqa: E402

portal, kills = Portal(sys.argv[1]), pathlib.Path(sys.argv[2])
save = portal.orders.save


def save_or_die(order):
    if not kills.exists():
        return save(order)
    mark = kills / f"{order['id']}.{order['step']}"
    with mark.open("ab") as attempts:
        is_repeat = attempts.tell() % 2
        attempts.write(b"x")
    if is_repeat:
        save(order)
    os.kill(os.getpid(), signal.SIGKILL)


portal.orders.save = save_or_die
print(portal.server_port, flush=True)
while os.fork():
    if not os.WIFSIGNALED(os.wait()[1]):
        sys.exit()
threading.Thread(target=lambda: (os.read(0, 1), os._exit(0)), daemon=True).start()
portal.run()
