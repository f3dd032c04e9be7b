name: Gate

on:
  pull_request:
  # A release is published only after the gate has passed on its tag.
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: gate-${{ github.ref }}
  cancel-in-progress: true

jobs:
  register:
    name: The gate of the register
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "26"
      - run: npm ci
      # This is `npm run gate`. With exec, it gets the signal of a canceled job, heals its faults and writes a report.
      - name: Run the gate
        timeout-minutes: 30
        run: exec node .ci/gate.mjs
      - name: Remove unmasked logs, and rename the files that cannot be uploaded
        if: always()
        run: |
          [ -d faultline-runs/gate ] || exit 0
          find faultline-runs/gate -name nodes -prune -execdir sh -c '[ ! -e run.json ] || [ -e results.json ] || rm -rf nodes' \;
          find faultline-runs/gate -depth -name '*[:"<>|*?]*' -execdir sh -c 'mv -- "$0" "$(printf %s "$0" | tr ":\"<>|*?" _______)"' {} \;
      - name: Upload the report
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: gate-report
          path: |
            faultline-runs/gate
            !faultline-runs/gate/**/latest
            !faultline-runs/gate/**/nodes/*/*/**/*
            !faultline-runs/gate/**/nodes/*/data.tar.gz
            !faultline-runs/gate/**/nodes/*/core
            !faultline-runs/gate/**/nodes/*/core.*
            !faultline-runs/gate/**/nodes/*/*.core
            !faultline-runs/gate/**/nodes/*/*.hprof
          if-no-files-found: error
