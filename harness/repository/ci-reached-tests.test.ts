// Which tests `npm run test:changed` selects.

import { expect, it } from 'vitest';

const { reachedTests } = await import(new URL('../../.ci/reached-tests.mjs', import.meta.url).href);

const sources: Record<string, string> = {
  'package.json': '',
  'NOTES.txt': '',
  'a/leaf.ts': '',
  'a/middle.ts': "export const load = () => import('./leaf.ts');",
  'a/middle.test.ts': "import { load } from './middle.ts';",
  'a/types.test.ts': "import type {\n  Leaf,\n} from './leaf.ts';",
  'b/testdata/crashes/go.txt': '',
  'b/data.test.ts': 'read(`testdata/crashes/${name}.txt`);',
  'c/native/main.c': '',
  'c/binary.ts': "scriptPath('../c/native');",
  'c/binary.test.ts': "import './binary.ts';",
  'harness/cli/test-worker.ts': '',
  'harness/pool.test.ts': "scriptPath('bundle/test-worker.js');",
  'harness/repository/house-rules.test.ts': '',
};

const always = 'harness/repository/house-rules.test.ts';
const reachedBy = (...changed: string[]): string[] =>
  reachedTests({ changed, files: Object.keys(sources), read: (file: string) => sources[file] });

it.each([
  ['a/leaf.ts', ['a/middle.test.ts']],
  ['a/types.test.ts', ['a/types.test.ts']],
  ['b/testdata/crashes/go.txt', ['b/data.test.ts']],
  ['c/native/main.c', ['c/binary.test.ts']],
  ['harness/cli/test-worker.ts', ['harness/pool.test.ts']],
  ['NOTES.txt', []],
])('a change to %s reaches %j and the tests of the whole repository', (file, tests) => {
  expect(reachedBy(file)).toEqual([...tests, always]);
});

it('a change to the dependencies reaches every test, and no change reaches none', () => {
  expect(reachedBy('package.json')).toHaveLength(6);
  expect(reachedBy()).toEqual([]);
});
