name: check
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  # Builds once, and runs the quick tests.
  check:
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm-scm
      # Tests create namespaces and file systems, and leave orphans for init to collect.
      options: --privileged --init
    timeout-minutes: 30
    outputs:
      parts: ${{ steps.parts.outputs.parts }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: ./check
      - run: .ci/build.sh
      # An archive keeps the modes and times of the files, by which ./check knows that they are built.
      # The class paths name the jars in .m2.
      - run: tar -cPf /tmp/build.tar --exclude=./.git . /root/.m2
      - uses: actions/upload-artifact@v4
        with:
          name: build
          path: /tmp/build.tar
          compression-level: 1
          retention-days: 1
      - id: parts
        shell: bash
        run: echo "parts=[$(./check --full --list | sed 's/.*/"&"/' | paste -sd , -)]" >>"$GITHUB_OUTPUT"
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-check
          include-hidden-files: true
          path: .cache/check
  # Together they are ./check --full.
  full:
    needs: check
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.check.outputs.parts) }}
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm-scm
      options: --privileged --init
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - uses: actions/download-artifact@v5
        with:
          name: build
          path: /tmp
      - run: tar -xPf /tmp/build.tar
      - run: ./check --full "$PART"
        env:
          PART: ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ matrix.part }}
          include-hidden-files: true
          path: |
            .cache/check
            packaging/target/logs
