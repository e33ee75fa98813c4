#!/bin/bash
# kcat is a package of the system, which .ci/setup installs.
set -euo pipefail
command -v kcat > /dev/null || { echo "kcat is not installed; .ci/setup installs it" >&2 && exit 1; }
