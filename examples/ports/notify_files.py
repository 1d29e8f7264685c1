#!/usr/bin/env python3
"""A notice_program that writes each notice to a file, for a demonstration or a print service: notify_files.py FOLDER

The file ID-KIND.txt has the person's number in its first line. It is not encrypted, so keep FOLDER outside the node's data directory.
The node takes a written file for a delivery: with real persons, your print service must post every file.
"""

import json
import os
import sys


def write_notice(folder: str, notice: dict[str, str]) -> None:
    os.umask(0o077)
    os.makedirs(folder, exist_ok=True)
    unfinished = os.path.join(folder, f".{os.getpid()}")
    with open(unfinished, "w", encoding="utf-8") as file:
        file.write(f"{notice['recipient']}\n{notice['text']}")
        file.flush()
        os.fsync(file.fileno())
    os.replace(unfinished, os.path.join(folder, f"{notice['id']}-{notice['kind']}.txt"))
    os.fsync(os.open(folder, os.O_RDONLY))


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    write_notice(sys.argv[1], json.load(sys.stdin.buffer))
