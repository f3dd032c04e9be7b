import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Files that wait for clusters and containers most of the time, the longest first. They start first, beside each other. */
const slow = [
  'end-to-end/store-images',
  'end-to-end/running-containers',
  'end-to-end/docker-systems',
  'end-to-end/docker-job',
  'end-to-end/',
  'docker/',
  'harness/docs-examples',
  'verdict-board',
  'harness/cli/',
  'harness/plan/workloads',
  'scorecard/scorecard.test',
  'native/simulator',
  'checkers/objects/models',
  'cluster/built-in/scenarios/',
  'cluster/adapter/',
  'cluster/systems/',
  '-in-browser',
  'harness/package',
];

class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => {
      const at = slow.findIndex((part) => moduleId.includes(part));
      return at === -1 ? slow.length : at;
    };
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

/** Tests that start clusters, containers or browsers: their time limits are real ones, so nothing else competes with them. */
const clusters = [
  'harness/{cli,serve,environments/local}/**/*.test.ts',
  'harness/package.test.ts',
  'docker/**/*.test.ts',
  'cluster/{adapter,systems,built-in/system}/**/*.test.ts',
  'reports/**/*-in-browser.test.ts',
];

/** Left out of `npm run test:quick`, besides the clusters: each takes more than a few seconds, or needs root. */
const heavy = [
  '**/*.{property,contract}.test.ts',
  '**/{differential,threads,fact-check}/**',
  'checkers/bench/**',
  'checkers/budget/every-checker.*',
  'checkers/consistency/recording-settings.*',
  'checkers/formats/{damaged-bytes,decode-file,history-file-memory,round-trip}.*',
  'checkers/formats/*/{line-reader,read-table,remove-versions,scan-table}.*',
  'checkers/linearizability/{any-state,check,partition,portfolio-agreement,recorded}.*',
  'checkers/linearizability/*/{assumptions,culprit,refuted-answer}.*',
  'checkers/objects/**/{brute-force,models,removable-together,unknown-start}.*',
  'checkers/online/online-checker.*',
  'checkers/transactions/*/{explanations,transaction-line-reader}.*',
  'cluster/built-in/{demos,scenarios}/**',
  'cluster/built-in/server/storage/log-damage.*',
  'cluster/built-in/simulator/**/{registry,simulated-environment,world}.*',
  'harness/{docs-examples,prepare}.*',
  'harness/campaigns/**/{gate-reports,go-table,scorecard,shrink}.*',
  'harness/campaigns/{runner,verdict-board}/**',
  'harness/check/{check-files,degenerate-stores}.*',
  'harness/core/clock-skew/**',
  'harness/doctor/doctor.*',
  'harness/environments/*/{hosts,native}/**',
  'harness/plan/{explanation-facts,kv-workload,workloads}.*',
  'harness/run/liveness/liveness.*',
  'reports/html/html-report.*',
];

const root = import.meta.dirname;
const script = process.env['npm_lifecycle_event'];
const isQuick = script === 'test:quick';

/**
 * `npm test` has just compiled the sources, and its tests get those modules, loaded by Node.js itself. In modules that Vitest loads,
 * every use of an import is a call, and simulations and searches take a third longer.
 */
const compiledModules: Plugin = {
  name: 'compiled-modules',
  enforce: 'pre',
  resolveId(source, importer) {
    if (importer === undefined || !/^\..*\.ts$/.test(source)) return undefined;
    const file = relative(root, resolve(dirname(importer), source));
    const compiled = join(root, 'dist', file.replace(/ts$/, 'js'));
    return existsSync(compiled) ? compiled : undefined;
  },
};

const plugins = script === 'test' || isQuick ? [compiledModules] : [];

/** They replace a module, which only Vitest's loader can. */
const mocking = [
  'checkers/formats/table/scan-table.test.ts',
  'harness/environments/simulator/simulated-machine.test.ts',
];

export default defineConfig({
  test: {
    server: { deps: { external: [/\/dist\/.*\.js$/] } },
    testTimeout: 120_000,
    hookTimeout: 120_000,
    pool: 'forks',
    // Loading the modules again for each file takes longer than most tests.
    isolate: false,
    maxConcurrency: 3,
    env: {
      // What tests start is not remembered for the user who runs them.
      XDG_STATE_HOME: join(tmpdir(), `faultline-tests-${process.pid}`),
      // With it, each start of Node.js takes three times as long. Only a test that installs packages needs it.
      NODE_EXTRA_CA_CERTS: '',
      FAULTLINE_TEST_CA_CERTS: process.env['NODE_EXTRA_CA_CERTS'] ?? '',
    },
    // A busy machine may take long to show a change.
    expect: { poll: { timeout: 30_000 } },
    sequence: { sequencer: SlowFirst },
    projects: [
      {
        extends: true,
        plugins,
        test: { name: 'clusters', include: clusters, maxWorkers: 4, sequence: { groupOrder: 0 } },
      },
      {
        extends: true,
        plugins,
        test: {
          name: 'computation',
          include: ['{harness,cluster,checkers,workloads,reports,docker}/**/*.test.ts'],
          exclude: [...clusters, ...mocking, ...(isQuick ? heavy : [])],
          maxWorkers: 3,
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        test: { name: 'mocking', include: mocking, maxWorkers: 3, sequence: { groupOrder: 1 } },
      },
    ],
  },
});
