name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long-tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        stage: [fast, slow, e2e, release, sanitizers]
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/in-debian tools binaries ${{ matrix.stage }}
        env:
          FAULTLINE_LONG: "1"

  known-bugs:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The benchmark tests the versions that Debian 12 ships, and the simulator needs ptrace and namespaces.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      - run: apt-get update && apt-get install -y musl-tools
      - run: npm ci
      - run: npm run --silent bench:known-bugs -- --seeds 1 | tee known-bugs.txt
        shell: bash
      - if: always()
        run: sed 's/^/    /' known-bugs.txt >> "$GITHUB_STEP_SUMMARY"

  verdicts:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install -y musl-tools
      - run: npm ci
      - run: npm run --silent bench:verdicts
      - run: npm run --silent bench:laps
      - run: npm run --silent bench:followers

  linux-suites:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    # The known differences are those of the suites that Debian 12 ships.
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
      - run: apt-get update && apt-get install -y musl-tools golang-go libpython3.11-testsuite iproute2
      - run: npm ci
      - run: npm run --silent bench:linux

  # Some runs start the simulator's container, so this job runs directly on the runner, which has Docker, Go, Java and Python.
  repeating:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install -y musl-tools
      - run: sudo sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci
      - run: npm run --silent bench:repeating
