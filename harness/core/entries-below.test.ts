import { mkdir, mkdtempDisposable, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, it } from 'vitest';
import { entriesBelow } from './entries-below.ts';

it('lists every entry below a directory, and nothing behind a link', async () => {
  await using place = await mkdtempDisposable(join(tmpdir(), 'faultline-entries-'));
  const top = join(place.path, 'top');
  await mkdir(join(top, 'a/b'), { recursive: true });
  await writeFile(join(place.path, 'secret'), '');
  await symlink('../..', join(top, 'a/out'));
  // More than are read at once.
  const files = Array.from({ length: 100 }, (_, n) => [`${n}`, `a/b/${n}`]).flat();
  await Promise.all(files.map((file) => writeFile(join(top, file), '')));
  const paths = (await entriesBelow(top)).map(({ parentPath, name }) =>
    relative(top, join(parentPath, name)),
  );
  expect(paths.sort()).toEqual([...files, 'a', 'a/b', 'a/out'].sort());
});
