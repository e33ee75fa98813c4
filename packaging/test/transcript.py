"""Runs the README, section by section: transcript.py README STEPS [PREFIX...]

STEPS is a page with the README's headings and more; it describes its own format. PREFIX runs a command as the
package's user. Without it, this only checks that STEPS covers the README.
"""

import os
import re
import select
import shlex
import subprocess
import sys
import time
from pathlib import Path

PATIENCE_S = 180
END = "\x1e"
# These run beside the package, which does not contain them.
CLIENTS = ("curl ", "kcat ", "psql ", "script ")
BLOCK = re.compile(r"```(\w*)\n(.*?)```", re.DOTALL)


def sections(page: str) -> dict[str, str]:
    parts = re.split(r"^##+ (.*)\n", Path(page).read_text(encoding="utf-8"), flags=re.MULTILINE)
    return dict(zip(parts[1::2], parts[2::2], strict=True))


def steps(section: str) -> list[tuple[str, str]]:
    """The commands of the `console` blocks, each with its output."""
    blocks = "".join(text for language, text in BLOCK.findall(section) if language == "console")
    return re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", blocks, re.MULTILINE)


def mentioned(section: str) -> list[str]:
    """The commands of the other blocks, and those in the text."""
    lines = [line for language, text in BLOCK.findall(section) if language != "console" for line in text.splitlines()]
    lines += [code for code in re.findall(r"`([^`]+)`", BLOCK.sub("", section)) if re.match(r"[a-z./][\w./-]* ", code)]
    return [re.sub(r"\s+# .*", "", line) for line in lines if line]


def gaps(readme: dict[str, str], added: dict[str, str]) -> list[str]:
    found = [f"the section {title!r} is missing" for title in sorted(readme.keys() - added.keys())]
    for title in sorted(readme.keys() & added.keys()):
        covered = [command for command, _ in steps(added[title])] + re.findall(r"Not run: `(.*?)`", added[title])
        for command in mentioned(readme[title]):
            pattern = re.sub(r"\b(NAME|URL)\b", r"\\S+", re.escape(command)) + r"""(?![^\s'";])"""
            if not any(re.search(pattern, each) for each in covered):
                found.append(f"no step of {title!r} runs: {command}")
    return found


def fits(wanted: str, seen: str) -> bool:
    pattern = ".*".join(re.escape(" ".join(part.split())) for part in wanted.split("…"))
    return not wanted or re.fullmatch(pattern, " ".join(seen.split())) is not None


class Shell:
    """One bash for all commands, so that variables and background jobs last."""

    def __init__(self, *prefix: str) -> None:
        self.bash = subprocess.Popen([*prefix, "bash"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)

    def run(self, command: str, wanted: str = "") -> tuple[int | None, str]:
        """Returns the exit code, or None after a timeout, and the output. Waits for the output of a job as well."""
        self.bash.stdin.write(f"{{ {command}\n}} </dev/null; printf '{END}%s{END}' $?\n".encode())
        has_job = command.endswith("&") or command.startswith("kill ")
        deadline, output = time.monotonic() + PATIENCE_S, b""
        while select.select([self.bash.stdout], [], [], max(0, deadline - time.monotonic()))[0]:
            if not (more := self.bash.stdout.read(1 << 16)):
                break
            output += more
            match output.decode(errors="replace").split(END):
                case [before, code, after] if not has_job or fits(wanted, before + after):
                    return int(code), before + after
        return None, output.decode(errors="replace")


def check(shell: Shell, command: str, wanted: str, may_fail: bool) -> None:
    began = time.monotonic()
    while True:
        code, seen = shell.run(command, wanted)
        if code is not None and (code == 0 or may_fail) and fits(wanted, seen):
            print(f"ok: {time.monotonic() - began:4.1f} s  {command}", flush=True)
            return
        if "# soon" not in command or time.monotonic() - began > PATIENCE_S:
            sys.exit(f"FAILED: {command}\nwanted:\n{wanted}saw, with exit code {code}:\n{seen}")
        time.sleep(0.3 if time.monotonic() - began < 5 else 2)


def main(readme_page: str, steps_page: str, *prefix: str) -> None:
    readme, added = sections(readme_page), sections(steps_page)
    if missing := gaps(readme, added):
        sys.exit("\n".join(f"FAILED: {steps_page} does not cover the README: {gap}" for gap in missing))
    if not prefix:
        return
    user = Shell(*prefix)
    beside = Shell("env", "-i", f"PATH={os.environ['PATH']}", f"AS_USER={shlex.join(prefix)}")
    user.run("cd")
    for title in added:
        print(f"== {title}", flush=True)
        # The README shows the output of commands that fail, but not their exit codes.
        for section, may_fail in (readme.get(title, ""), True), (added[title], False):
            for command, wanted in steps(section):
                check(beside if command.startswith(CLIENTS) else user, command, wanted, may_fail and bool(wanted))


if __name__ == "__main__":
    main(*sys.argv[1:])
