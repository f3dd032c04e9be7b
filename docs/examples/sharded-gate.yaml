jobs:
  gate:
    runs-on: ubuntu-24.04
    strategy:
      fail-fast: false
      matrix: { shard: [1, 2, 3, 4] }
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: exec node_modules/.bin/faultline gate --shard ${{ matrix.shard }}/4
      - name: Remove unmasked logs, and rename the files that cannot be uploaded
        if: always()
        run: |
          [ -d faultline-runs/gate ] || exit 0
          find faultline-runs/gate -name nodes -prune -execdir sh -c '[ ! -e run.json ] || [ -e results.json ] || rm -rf nodes' \;
          find faultline-runs/gate -depth -name '*[:"<>|*?]*' -execdir sh -c 'mv -- "$0" "$(printf %s "$0" | tr ":\"<>|*?" _______)"' {} \;
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: |
            faultline-runs/gate
            !faultline-runs/gate/**/latest
            !faultline-runs/gate/**/nodes/*/*/**/*
            !faultline-runs/gate/**/nodes/*/data.tar.gz
            !faultline-runs/gate/**/nodes/*/core
            !faultline-runs/gate/**/nodes/*/core.*
            !faultline-runs/gate/**/nodes/*/*.core
            !faultline-runs/gate/**/nodes/*/*.hprof
  verdict:
    needs: gate
    if: always()
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with: { node-version: 26 }
      - run: npm ci
      - uses: actions/download-artifact@v8
        with: { path: shards }
      - run: npx --no faultline merge shards
