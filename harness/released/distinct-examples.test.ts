import { expect, it } from 'vitest';
import type { Example } from '../repository/examples.fixture.ts';
import { distinctExamples } from './distinct-examples.fixture.ts';

const first: Example = {
  source: 'docs/getting-started.md',
  files: { 'store.mjs': "get('http://a');\n" },
  setup: [],
  command: 'faultline test register',
  exitCode: 0,
  output: '',
};
const revised = { files: { 'store.mjs': "get('http://b');\n" } };

it.each([
  ['another page', { source: 'README.md' }, 1],
  ['another comment', { files: { 'store.mjs': "\n  // Reads.\nget('http://a');\n" } }, 1],
  ['other code', revised, 2],
  ['another flag', { command: 'faultline test register --nodes 1' }, 2],
  ['another setup', { setup: ['gcc tiny.c'] }, 2],
  ['another exit code', { exitCode: 1 }, 2],
  ['another output', { output: 'valid' }, 2],
])('counts a copy with %s', (_, change, count) => {
  expect(distinctExamples([first, { ...first, ...change }])).toHaveLength(count);
});

it('runs a revision of a shared file once', () => {
  const older = [first, { ...first, command: 'faultline test set' }, { ...first, command: 'faultline gate' }];
  const newer = older.map((example) => ({ ...example, ...revised }));
  expect(distinctExamples([...older, ...newer])).toEqual([...older, newer[0]]);
});
