#!/usr/bin/env python3
"""Prints broken links between the project's pages and references to missing ADRs. Exits with 1 if there are any."""

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BLOCK = re.compile(r"(?ms)^```.*?^```")


def anchors(page: Path) -> set[str]:
    """The anchors that GitHub generates for a page's headings."""
    headings = re.findall(r"(?m)^#+ +(.+?) *$", BLOCK.sub("", page.read_text()))
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def is_there(page: Path, link: str) -> bool:
    file, _, anchor = link.partition("#")
    target = page.parent / file if file else page
    return target.exists() and (not anchor or anchor in anchors(target))


files = subprocess.check_output(["git", "ls-files", "*.md", "*.java", "*.sh"], cwd=ROOT, text=True).splitlines()
decisions = {file.name[:4] for file in (ROOT / "docs/adr").glob("[0-9]*.md")}
broken = []
for file in filter(Path.exists, (ROOT / name for name in files)):
    text = file.read_text()
    broken += [(file, f"ADR {number}") for number in re.findall(r"ADRs? (\d{4})", text) if number not in decisions]
    if file.suffix == ".md":
        links = re.findall(r"\]\(([^)\s]+)\)", re.sub(r"`[^`\n]+`", "", BLOCK.sub("", text)))
        broken += [(file, link) for link in links if "://" not in link and not is_there(file, link)]

for file, link in broken:
    print(f"{file.relative_to(ROOT)}: {link}", file=sys.stderr)
sys.exit(1 if broken else 0)
