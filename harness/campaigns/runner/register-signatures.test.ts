import { expect, it } from 'vitest';
import { crashSite, describeCrash } from '../../core/crash-logs/crash-site.ts';

const crash = (message: string, ...frames: readonly string[]) => ({
  code: 1,
  signal: null,
  lastWords: [`fatal: ${message}`, ...frames].join('\n    at '),
});
const source = 'cluster/built-in/state-machine/snapshot.ts';
const corrupt = crash('TypeError: corrupt', `parse$2 (${source}:45:9)`);

it('gives the line in the sentence, and keeps it out of the signature', () => {
  expect(describeCrash(corrupt)).toContain(`TypeError: corrupt; in parse (${source}:45)`);
  expect(crashSite(corrupt)).toBe('TypeError in parse (state-machine/snapshot.ts)');
});

it('locates a failed assertion, and names it after its claim', () => {
  const message = 'broken: a term has one leader (term 4)';
  const failed = crash(message, 'assert (cluster/built-in/raft/assert.ts:16:9)', `check (${source}:7:1)`);
  expect(describeCrash(failed)).toContain(`in check (${source}:7)`);
  expect(crashSite(failed)).toBe(crashSite(crash(message)));
});

it("leaves out the hash of a recorded frame, but not the name of a user's file", () => {
  const siteIn = (file: string) => crashSite(crash('TypeError: corrupt', `parse (file:///app/${file}:12:9)`));
  expect(siteIn('dist/bundle/check-BUIckKDi.js')).toBe('TypeError in parse (bundle)');
  expect(siteIn('dist/check-database.js')).toBe('TypeError in parse (check-database.js:12)');
});
