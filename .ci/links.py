#!/usr/bin/env python3
"""Prints broken links between pages, and references to missing design pages. Exits with 1 if there are any."""

import re
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
BLOCK = re.compile(r"(?ms)^```.*?^```")
# A numbered decision record is never found: the design is described by subject.
DESIGN = re.compile(r"docs/design/[\w-]+\.md|ADRs? \d{4}")


def anchors(page: Path) -> set[str]:
    """The anchors that GitHub generates for a page's headings."""
    headings = re.findall(r"(?m)^#+ +(.+?) *$", BLOCK.sub("", page.read_text()))
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def is_there(page: Path, link: str) -> bool:
    file, _, anchor = link.partition("#")
    target = page.parent / file if file else page
    return target.exists() and (not anchor or anchor in anchors(target))


files = subprocess.check_output(["git", "grep", "-Il", ""], cwd=ROOT, text=True).splitlines()
broken = []
for file in filter(Path.exists, (ROOT / name for name in files)):
    text = file.read_text(errors="replace")
    broken += [(file, page) for page in DESIGN.findall(text) if not (ROOT / page).exists()]
    if file.suffix == ".md":
        links = re.findall(r"\]\(([^)\s]+)\)", re.sub(r"`[^`\n]+`", "", BLOCK.sub("", text)))
        broken += [(file, link) for link in links if "://" not in link and not is_there(file, link)]

for file, link in broken:
    print(f"{file.relative_to(ROOT)}: {link}", file=sys.stderr)
sys.exit(1 if broken else 0)
