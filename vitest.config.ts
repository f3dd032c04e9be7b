import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { defineConfig, type Plugin } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Files that wait for clusters and containers most of the time, the longest first. They start first, beside each other. */
const slow = [
  'end-to-end/docker-systems',
  'end-to-end/docker-job',
  'end-to-end/',
  'docker/',
  'harness/cli/',
  'harness/plan/workloads',
  'scorecard/scorecard.test',
  'native/machines',
  'checkers/objects/models',
  'cluster/scenarios/',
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
  'cluster/systems/**/*.test.ts',
  'reports/**/*-in-browser.test.ts',
];

const root = import.meta.dirname;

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

const plugins = process.env['npm_lifecycle_event'] === 'test' ? [compiledModules] : [];

/** They replace a module, which only Vitest's loader can. */
const mocking = ['checkers/formats/table/scan-table.test.ts'];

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
      // With it, each start of Node.js takes three times as long, and tests reach no server outside.
      NODE_EXTRA_CA_CERTS: '',
    },
    // A busy machine may take long to show a change.
    expect: { poll: { timeout: 30_000 } },
    sequence: { sequencer: SlowFirst },
    projects: [
      {
        extends: true,
        plugins,
        test: { name: 'clusters', include: clusters, maxWorkers: 3, sequence: { groupOrder: 0 } },
      },
      {
        extends: true,
        plugins,
        test: {
          name: 'computation',
          include: ['{harness,cluster,checkers,workloads,reports,docker}/**/*.test.ts'],
          exclude: [...clusters, ...mocking],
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
