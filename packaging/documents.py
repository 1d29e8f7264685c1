#!/usr/bin/env python3
"""Turns links of the installed manual to files that only the source has into text: documents.py FOLDER"""

import os
import pathlib
import re
import sys

LINK = re.compile(r"\[([^]]+)]\(([^)#:\s]+)(?:#[^)]*)?\)")


def without_dead_links(page: pathlib.Path, root: pathlib.Path) -> str:
    def replaced(link: re.Match[str]) -> str:
        target = page.parent / link[2]
        if target.exists():
            return link[0]
        path = os.path.relpath(target, root)
        place = f"`{path}` in the source"
        return place if link[1] in path else f"{link[1]} ({place})"

    return LINK.sub(replaced, page.read_text(encoding="utf-8"))


def main() -> None:
    root = pathlib.Path(sys.argv[1])
    for page in root.rglob("*.md"):
        page.write_text(without_dead_links(page, root), encoding="utf-8")


if __name__ == "__main__":
    main()
