import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const directory = new URL('../', import.meta.url);
const guide = readFileSync(new URL('README.md', directory), 'utf8');

it('the guide refers only to existing files, and to every transcript', () => {
  const files = [...guide.matchAll(/`([\w./-]+\.(?:ts|txt))`/g)].map(([, name = '']) => name);
  expect(files.filter((name) => !existsSync(new URL(name, directory)))).toEqual([]);
  const transcripts = readdirSync(new URL('testing/testdata/', directory)).map((name) => name.slice(0, -4));
  expect(transcripts.filter((name) => !new RegExp(`[\`/]${name}[\`.]`).test(guide))).toEqual([]);
});
