// The files that `faultline init --ci` writes: a workflow for the CI server, and a configuration with a first test.

export const ciServers = ['github', 'gitlab'] as const;
export type CiServer = (typeof ciServers)[number];

export const workflows: Readonly<Record<CiServer, { readonly path: string; readonly text: string }>> = {
  github: {
    path: '.github/workflows/faultline.yml',
    text: `name: faultline
on:
  push:
  pull_request:
  schedule:
    - cron: '17 3 * * *'
jobs:
  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - run: npm ci
      # With exec, a cancelled job heals its faults before it ends.
      - if: github.event_name != 'schedule'
        run: exec npx --no faultline gate --budget 20m
      # The nightly job explores fresh seeds, and prints them.
      - if: github.event_name == 'schedule'
        run: exec npx --no faultline gate --budget 20m --seeds random:100
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: faultline
          path: |
            faultline-runs/gate
            !faultline-runs/gate/**/latest
`,
  },
  gitlab: {
    path: '.gitlab-ci.yml',
    text: `faultline:
  image: node:24
  timeout: 30m
  script:
    - npm ci
    - npx --no faultline gate --budget 20m
  artifacts:
    when: always
    paths:
      - faultline-runs/gate
    reports:
      junit: faultline-runs/gate/20*/junit.xml

# Explores fresh seeds, and prints them. Create its schedule under Build > Pipeline schedules.
faultline-nightly:
  extends: faultline
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - npm ci
    - npx --no faultline gate --budget 20m --seeds random:100
`,
  },
};

/**
 * Simulated runs take seconds, the others as long as their time limit. `system` is the file of a store, or undefined. It imports nothing, so
 * that projects without packages can use it too.
 */
export function firstConfig(system: string | undefined, workload = 'register'): string {
  const tested =
    system === undefined
      ? `    // The built-in register. For your own store: system: './my-store.mjs', environment: 'local'
    register: {
      workload: 'register',
      environment: ['sim', 'local'],`
      : `    store: {
      workload: '${workload}',
      system: ${JSON.stringify(system)},
      environment: 'local',`;
  return `/** @type {import('faultline').GateConfig} */
export default {
  tests: {
${tested}
      nodes: 3,
      nemesis: ['partition', 'kill', 'pause'],
      seeds: '1..2',
      timeLimitMs: 20_000,
    },
  },
  requiredFaults: ['partition', 'kill', 'pause'],
};
`;
}
