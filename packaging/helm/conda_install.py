"""Installs packages from conda-forge on a machine without micromamba, with conda's own library.

conda_install.py DIRECTORY PACKAGE...
"""

import asyncio
import sys

import rattler


async def main(directory: str, *packages: str) -> None:
    records = await rattler.solve(["conda-forge"], packages, virtual_packages=rattler.VirtualPackage.detect())
    await rattler.install(records, directory, show_progress=False)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
