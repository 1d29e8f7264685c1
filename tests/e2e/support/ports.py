"""Ports for the networks of tests that run at the same time."""

import contextlib
import fcntl
import pathlib
import socket
import tempfile

FIRST = 9600  # below the ports that the system and `network init` choose at random
PORTS = 40  # of one network, with those of nodes that join it later
RANGES = 60  # a test keeps the ranges of all its networks until it ends
held = []  # lock files; the system unlocks them when this process ends


def is_free(port):
    with socket.socket() as tried:
        tried.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            tried.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def free_range(at_least=PORTS):
    """The first port of a range that no other test uses while this process runs. A stopped node's port stays its own:
    with free ports chosen one by one, another test could take it before the node starts again."""
    count = max(at_least, PORTS)
    for base in range(FIRST, FIRST + RANGES * PORTS - count + 1, PORTS):
        with contextlib.ExitStack() as locks, contextlib.suppress(BlockingIOError):
            for first in range(base, base + count, PORTS):
                lock = locks.enter_context(open(pathlib.Path(tempfile.gettempdir()) / f"baolian-ports-{first}.lock", "w", encoding="ascii"))
                fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            if all(is_free(port) for port in range(base, base + count)):
                held.append(locks.pop_all())
                return base
    raise RuntimeError(f"no free range of {count} ports from {FIRST} on")
