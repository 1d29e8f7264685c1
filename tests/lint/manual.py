#!/usr/bin/env python3
"""Checks the manual's links with their headings, its word budgets, and that no guide names a version or uses a private word."""
import pathlib
import re
import sys
import urllib.parse
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
# The pages that a user reads, as opposed to those in which one looks something up.
MANUAL = ("README.md", "CHANGELOG.md", "docs/*.md", "docs/guides/*.md", "docs/operate/*.md", "docs/integrate/*.md")
SPECIFICATION_WORDS_MAX = {
    "README": 200, "access-logs": 1_150, "adapters": 950, "api": 1_500, "audit": 2_500, "bills": 2_200, "claims": 2_150, "contracts": 7_850,
    "counter": 2_400, "erasure": 1_450, "formats": 12_350, "laboratory": 1_250, "links": 500, "month-end": 350, "node": 2_200,
    "old-versions": 900, "payouts": 2_550, "person-answer": 1_150, "policies": 1_750, "portal": 500, "products": 2_800, "pseudonyms": 2_100,
    "recovery": 1_850, "regions": 2_000, "releases": 150, "risk": 1_300, "tables": 1_050, "tasks": 1_000, "troubleshooting": 1_050,
}
WORDS_MAX = {("README.md",): 600, ("CHANGELOG.md",): 1_500, ("docs/dev/architecture.md",): 3_500, MANUAL: 35_000, ("docs/spec/*.md",): 60_000}
WORDS_MAX |= {(f"docs/spec/{page.name}",): SPECIFICATION_WORDS_MAX.get(page.stem, 0) for page in ROOT.glob("docs/spec/*.md")}
# A guide describes the present. Only these pages name a protocol version or a release, or link to the old ones.
HISTORY = ("CHANGELOG.md", "docs/operate/upgrade.md")
GUIDES = (*MANUAL, "README.zh.md", "docs/zh/**/*.md")
VERSION = re.compile(r"(?i)\bversions?\s+[1-4]\b|\breleases?\s+0\.\d|第\s*[1-4]\s*版|old-versions\.md")
# Words of the source code for which the trade has its own (docs/glossary.md). In a guide they may appear only as code.
PRIVATE = re.compile(r"(?i)\b(?:let\s+go|open\s+(?:amounts?|points?)|sharers?|evaluators?|liabilit(?:y|ies)|members?|offices?|doubt(?:s|ful)?"
                     r"|(?:the|a)\s+split|(?<!Byzantine\s)faults?(?!\s+toleran))\b|假名|医保经办机构|医保结算后余额|未结事项|成员|名片")
# Code, the targets of links, and what an evidence file prints: those texts never change.
VERBATIM = re.compile(r"`[^`]*`|\]\([^)]*\)|证据文件中称“\w+”|仅就一个假名而言完整")
CODE = re.compile(r"(?ms)^ *```.*?^ *```")
PAGES = ("*.md", "web/*.md", *(f"{folder}/**/*.md" for folder in ("docs", "examples", "src", "tests", "tools")))


def prose(page: pathlib.Path) -> str:
    return CODE.sub("", page.read_text(encoding="utf-8"))


def anchors(page: pathlib.Path) -> set[str]:
    """As GitHub names them: a repeated heading gets a number."""
    names = [re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in re.findall(r"(?m)^#+ (.+)$", prose(page))]
    return {f"{name}-{names[:place].count(name)}".removesuffix("-0") for place, name in enumerate(names)}


def faults_of(page: pathlib.Path) -> Iterator[str]:
    for link in sorted(set(re.findall(r"\]\(([^)\s]+)\)", prose(page)))):
        if "://" in link:
            continue
        path, _, anchor = urllib.parse.unquote(link).partition("#")
        target = page.parent / path if path else page
        if not target.exists():
            yield f"link to missing {link}"
        elif anchor and target.suffix == ".md" and anchor not in anchors(target):
            yield f"link to missing heading {link}"
    if re.search(r"/(work|root)/\w", page.read_text(encoding="utf-8")):
        yield "a path of some machine"


def main() -> int:
    findings = [f"{page.relative_to(ROOT)}: {fault}" for pattern in PAGES for page in sorted(ROOT.glob(pattern)) for fault in faults_of(page)]
    guides = {page for pattern in GUIDES for page in ROOT.glob(pattern)} - {ROOT / name for name in HISTORY}
    findings += [f"{page.relative_to(ROOT)}: a guide names \"{found}\"" for page in sorted(guides) for found in VERSION.findall(prose(page))]
    worded = (guides | {ROOT / name for name in HISTORY}) - {ROOT / "CHANGELOG.md"}  # which names the labels of old releases
    findings += [f"{page.relative_to(ROOT)}: the private word \"{found}\"" for page in sorted(worded)
                 for found in PRIVATE.findall(VERBATIM.sub(" ", prose(page)))]
    findings += [f"{page.relative_to(ROOT)}: other commands than the English page" for page in sorted(ROOT.glob("docs/zh/operate/*.md"))
                 if CODE.findall(page.read_text(encoding="utf-8")) != CODE.findall((ROOT / "docs/operate" / page.name).read_text(encoding="utf-8"))]
    for patterns, most in WORDS_MAX.items():
        words = sum(len(page.read_text(encoding="utf-8").split()) for pattern in patterns for page in ROOT.glob(pattern))
        if not 0 < words <= most:
            findings.append(f"{' '.join(patterns)}: {words} words, at most {most}")
    print(*findings, f"manual: {len(findings)} findings", sep="\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
