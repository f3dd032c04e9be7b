// Users paste signatures into `expectedViolations`, so a change to this table turns their gates red, and belongs in the changelog.

import { expect, it } from 'vitest';
import { crashCases } from './crash-cases.fixture.ts';
import { crashSite } from './crash-site.ts';
import { crashExcerpt } from './process-log.ts';

it('gives each crash log its signature', async () => {
  const rows = [...crashCases()].map(([title, { signal, log }]) => {
    const exit = { code: signal === null ? 1 : null, signal, lastWords: crashExcerpt(log) };
    return `${title}: ${crashSite(exit, ['n1'])}\n`;
  });
  await expect(rows.sort().join('')).toMatchFileSnapshot('testdata/signatures.txt');
});
