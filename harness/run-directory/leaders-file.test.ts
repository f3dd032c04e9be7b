import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readLeaders } from './leaders-file.ts';

it('keeps the mark of a leader that was inferred from the traffic', async () => {
  const lines = await readLeaders(join(import.meta.dirname, 'testdata/inferred-leaders'));
  expect(lines.map(({ node, isInferred }) => [node, isInferred])).toEqual([
    [undefined, undefined],
    ['n2', true],
    ['n2', undefined],
  ]);
});
