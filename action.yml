name: Faultline
description: Tests a distributed system under injected faults, and fails the job unless the verdict is valid
inputs:
  run:
    description: A command with its flags, such as `test register --system ./store.mjs`. Arguments are split at spaces.
    default: gate
  artifact:
    description: The name of the artifact with the results. Each job in a workflow needs its own.
    default: faultline-runs
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - run: npm ci
      shell: bash
      working-directory: ${{ github.action_path }}
    # Ubuntu denies the user namespaces that the simulator needs. A self-hosted runner outlives the job, so it is left as it is.
    - if: runner.os == 'Linux' && runner.environment == 'github-hosted' && !job.container.id
      run: sudo sysctl -e -w kernel.apparmor_restrict_unprivileged_userns=0
      shell: bash
    - id: results
      run: |
        set -f
        out=faultline-runs previous=
        for word in $FAULTLINE_RUN; do
          if [ "$previous" = --out ]; then out=$word; fi
          case $word in --out=*) out=${word#--out=} ;; esac
          previous=$word
        done
        mkdir -p "$out"
        echo "path=$(cd "$out" && pwd)" >> "$GITHUB_OUTPUT"
      shell: bash
      env:
        FAULTLINE_RUN: ${{ inputs.run }}
    # The arguments come from a variable, so that the shell does not evaluate them. exec forwards the signal of a canceled job, so
    # that faults are healed.
    - run: set -f; exec node "$GITHUB_ACTION_PATH/dist/harness/cli/main.js" $FAULTLINE_RUN
      shell: bash
      env:
        FAULTLINE_RUN: ${{ inputs.run }}
    # gate, fuzz and merge write their own summary.
    - if: always() && startsWith(inputs.run, 'test ')
      run: if [ -f "$RESULTS/latest/summary.md" ]; then cat "$RESULTS/latest/summary.md" >> "$GITHUB_STEP_SUMMARY"; fi
      shell: bash
      env:
        RESULTS: ${{ steps.results.outputs.path }}
    # A run that was killed may not have masked the files that its nodes wrote. upload-artifact fails if a file name has one of these characters.
    - if: always() && steps.results.outputs.path != ''
      run: |
        [ -d "$RESULTS" ] || exit 0
        find "$RESULTS" -name nodes -prune -execdir sh -c '[ ! -e run.json ] || [ -e results.json ] || rm -rf nodes' \;
        find "$RESULTS" -depth -name '*[:"<>|*?]*' -execdir sh -c 'mv -- "$0" "$(printf %s "$0" | tr ":\"<>|*?" _______)"' {} \;
      shell: bash
      env:
        RESULTS: ${{ steps.results.outputs.path }}
    - if: always() && steps.results.outputs.path != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: |
          ${{ steps.results.outputs.path }}
          !${{ steps.results.outputs.path }}/**/latest
          !${{ steps.results.outputs.path }}/**/nodes/*/*/**/*
          !${{ steps.results.outputs.path }}/**/nodes/*/data.tar.gz
          !${{ steps.results.outputs.path }}/**/nodes/*/core
          !${{ steps.results.outputs.path }}/**/nodes/*/core.*
          !${{ steps.results.outputs.path }}/**/nodes/*/*.core
          !${{ steps.results.outputs.path }}/**/nodes/*/*.hprof
          !${{ steps.results.outputs.path }}/debug
        if-no-files-found: ignore
branding:
  icon: activity
  color: red
