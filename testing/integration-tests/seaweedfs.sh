#!/usr/bin/env bash
# Installs SeaweedFS from conda-forge into the cache, and prints the path of its program. It is the S3 server of the
# integration tests and the benchmark.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
program=$("$here/../../packaging/conda" seaweedfs 4.18)
echo "${program%/*}/weed"
