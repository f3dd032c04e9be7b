name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # This job and the next install no system packages, so they answer first.
  lint:
    name: Types, lint and format
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - run: .ci/run install lint format

  quick:
    name: Quick tests on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        # Remove `optional` once the tests have passed on that platform.
        include:
          - os: ubuntu-24.04
          - os: ubuntu-24.04-arm
            optional: true
          - os: macos-26
            optional: true
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      # With CI set, a test fails if its tool is missing.
      - id: tests
        run: npm ci && env -u CI npm test
        timeout-minutes: 25
        # On the job, this setting would still mark the commit as failed.
        continue-on-error: ${{ matrix.optional == true }}
      - if: steps.tests.outcome == 'failure'
        run: echo "::warning::The quick tests failed on ${{ matrix.os }}, where they are optional."

  # These stages need the packages of Debian 12, so the runner only hosts their container.
  stages:
    name: ${{ matrix.stages }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # The last two are those that `.ci/run --all` adds.
        stages: [fast pack, slow, e2e samples, release, sanitizers newer-docker mutants]
    steps:
      - uses: actions/checkout@v7
      - uses: mamba-org/setup-micromamba@v3
      # Ubuntu's kernel restricts user namespaces in containers too.
      - run: sudo sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/in-debian tools binaries ${{ matrix.stages }}

  # As in the workflow that `faultline init --ci github` writes: its runner and its sysctl step, without root.
  init:
    name: The gate of a new project
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm ci && npm pack --pack-destination "$RUNNER_TEMP"
      - run: sudo sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0
      - working-directory: ${{ runner.temp }}
        run: |
          mkdir project && cd project
          npm init --yes && npm install --save-dev ../faultline-*.tgz
          npx faultline init --ci github
          npx faultline gate
