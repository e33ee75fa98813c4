"""Runs the `console` blocks of a page and compares what is printed: transcript.py PAGE SHELL...

In a page, … stands for anything and a run of blanks for any other. A command that ends with & goes on running until
`kill %1`. One with the comment `# soon` is repeated until it fits.
"""

import re
import subprocess
import sys
import time
from pathlib import Path

PATIENCE_S = 20


def fits(wanted: str, seen: str) -> bool:
    pattern = ".*".join(re.escape(" ".join(part.split())) for part in wanted.split("…"))
    return re.fullmatch(pattern, " ".join(seen.split())) is not None


def main(page: str, *shell: str) -> None:
    blocks = "".join(re.findall(r"```console\n(.*?)```", Path(page).read_text(encoding="utf-8"), re.DOTALL))
    steps = re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", blocks, re.MULTILINE)
    if not steps:
        sys.exit(f"{page} has no commands")
    jobs = []
    for command, wanted in steps:
        began = time.monotonic()
        if command.endswith("&"):
            jobs.append(subprocess.Popen([*shell, f"exec {command[:-1]}"], stdout=subprocess.PIPE, text=True))
            seen = "".join(jobs[-1].stdout.readline() for _ in wanted.splitlines())
        elif command == "kill %1":
            jobs[0].terminate()
            seen = jobs[0].communicate(timeout=PATIENCE_S)[0]
        else:
            while True:
                seen = subprocess.run([*shell, command], stdout=subprocess.PIPE, text=True, check=False).stdout
                if "# soon" not in command or fits(wanted, seen) or time.monotonic() - began > PATIENCE_S:
                    break
        if not fits(wanted, seen):
            sys.exit(f"FAILED: {command}\nwanted:\n{wanted}saw:\n{seen}")
        print(f"ok: {time.monotonic() - began:4.1f} s  {command}", flush=True)


if __name__ == "__main__":
    main(*sys.argv[1:])
