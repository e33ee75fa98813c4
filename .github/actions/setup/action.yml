name: Set up
description: Installs Java and Node.js in a Debian 12 container. ./check installs the rest.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        apt-get -qq update
        apt-get -qq install -y --no-install-recommends python3-venv
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/setup-node@v5
      with:
        node-version: 22
    - uses: actions/cache@v4
      with:
        path: /root/.m2
        key: maven-${{ runner.arch }}-${{ github.workflow }}-${{ hashFiles('**/pom.xml') }}
