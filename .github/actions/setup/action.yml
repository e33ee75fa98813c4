name: Set up
description: Installs Java, Node.js, Python and GCC in a Debian 12 container. ./check installs the rest.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        apt-get -qq update
        apt-get -qq install -y --no-install-recommends bzip2
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v5
      with:
        node-version: 26
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: mamba-org/setup-micromamba@v2
      with:
        micromamba-root-path: /opt/mamba
        environment-name: gcc
        create-args: --override-channels -c conda-forge gcc=16
    - shell: bash
      run: ln -s /opt/mamba/envs/gcc/bin/gcc /usr/local/bin/cc
    - uses: actions/cache@v4
      with:
        path: /root/.m2
        key: maven-${{ runner.arch }}-${{ github.workflow }}-${{ hashFiles('**/pom.xml') }}
