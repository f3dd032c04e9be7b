// Users search the troubleshooting page for what Faultline printed, so its headings must follow the messages in the code.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from './documents.fixture.ts';

const read = (path: string) => readFileSync(join(root, path), 'utf8');

/** The production code, without comments. */
const sources = ['checkers', 'cluster', 'docker', 'harness']
  .flatMap((top) =>
    readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)),
  )
  .filter((path) => path.endsWith('.ts') && !/\.(test|fixture|contract)\.ts$|testdata/.test(path))
  .map((path) => read(path).replaceAll(/^\s*(\/\/|\/?\*).*$/gm, ''));

/** Whether one file has all of the text around the heading's placeholders, which are in capitals. */
function isPrinted(heading: string): boolean {
  const fragments = heading.split(/ ?\b[A-Z]+\b ?/);
  return sources.some((source) => fragments.every((fragment) => source.includes(fragment)));
}

it('the headings in docs/troubleshooting.md are messages that Faultline prints', () => {
  const headings = read('docs/troubleshooting.md').match(/(?<=^### ).+/gm) ?? [];
  expect(headings).toContain('NODE did not catch up');
  expect(headings.filter((heading) => !isPrinted(heading))).toEqual([]);
});

it('a paraphrase is not taken for a message', () => {
  expect(isPrinted('FAULT was never tried in the main phase')).toBe(false);
});
