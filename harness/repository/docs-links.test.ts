// Every link to a document leads to a page and a heading that exist, whether it is in a document, a message, a template or a test.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { expect, it } from 'vitest';
import { anchorsOf, linksOf, readPage, readPages, root } from './documents.fixture.ts';

const directories = ['checkers', 'cluster', 'docker', 'docs', 'harness', 'reports', 'workloads'];

/** Test data includes the examples of the last release, which name the pages of its manual. */
const files = [
  ...readdirSync(root),
  ...directories.flatMap((top) =>
    readdirSync(join(root, top), { recursive: true, encoding: 'utf8' }).map((path) => join(top, path)),
  ),
].filter((path) => !path.includes('testdata'));

/** `link` is a path from the root of the repository, with or without an anchor. */
function exists(link: string): boolean {
  const [path = '', anchor] = link.split('#');
  if (!existsSync(join(root, path))) return false;
  return anchor === undefined || anchorsOf(readPage(path)).includes(anchor);
}

it('the links in documents lead somewhere', () => {
  const documents = files.filter((path) => path.endsWith('.md'));
  expect(documents).toEqual(expect.arrayContaining(['CHANGELOG.md', 'docker/README.md', 'docs/gate.md']));
  const broken = documents.flatMap((path) =>
    linksOf(readPage(path))
      .filter((link) => !exists(link.startsWith('#') ? path + link : posix.join(posix.dirname(path), link)))
      .map((link) => `${path}: ${link}`),
  );
  expect(broken).toEqual([]);
});

it('the pages that code and templates name exist', () => {
  const mentions = files
    .filter((path) => /(?:\.(?:m?[jt]s|[ch]|go|py|sh|yml|md)|Dockerfile)$/.test(path))
    .flatMap((path) => {
      const links = readFileSync(join(root, path), 'utf8').match(/\bdocs\/[\w/-]+\.md(?:#[\w-]+)?/g) ?? [];
      return links.map((link) => ({ path, link }));
    });
  expect(mentions.map(({ path }) => path)).toContain('docker/attach/target-clock.ts');
  expect(mentions.filter(({ link }) => !exists(link))).toEqual([]);
});

it('a link to a missing page or heading is noticed', () => {
  expect(['README.md', 'README.md#nowhere', 'NOWHERE.md'].map(exists)).toEqual([true, false, false]);
});

it('no page has two headings with the same anchor', () => {
  const repeated = readPages().flatMap((page) =>
    anchorsOf(page)
      .filter((anchor, index, anchors) => anchors.indexOf(anchor) !== index)
      .map((anchor) => `${page.path}#${anchor}`),
  );
  expect(repeated).toEqual([]);
});
