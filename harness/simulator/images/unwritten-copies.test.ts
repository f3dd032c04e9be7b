import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { parseImageConfig } from '../../core/images/image-config.ts';
import type { Mount } from '../../core/images/node-container.ts';
import { makeRunDirectory } from '../../run-directory/run-directory.ts';
import { removeUnwrittenCopies } from './unwritten-copies.ts';
import { prepareVolumes } from './volumes.ts';
import { WritableLayer } from './writable-layer.ts';

/** A node that mounts its whole project, which contains earlier results, and one key. */
function mountProject() {
  const root = mkdtempSync(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const at = (path: string) => join(root, path);
  const write = (path: string, text = 'old') => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  };
  for (const file of ['.env', 'state', 'tls/key', 'faultline-runs/old']) write(`project/${file}`);
  makeRunDirectory(at('project/out'), 'register', new Date(0));
  const mounts: Mount[] = [
    { target: '/app', kind: 'directory', copyOf: at('project') },
    { target: '/key', kind: 'file', copyOf: at('project/tls/key') },
  ];
  const image = { name: 'app', id: '', root: at('image'), config: parseImageConfig({}) };
  prepareVolumes(image, mounts, new WritableLayer(image.root, at('layer')), {
    directory: at('nodes/a'),
    dataDirectory: at('nodes/a/data'),
    sharedDirectory: at('shared'),
    tmpfsDirectory: at('tmpfs'),
  });
  return {
    at,
    write,
    list: (path = 'nodes/a/volumes') =>
      readdirSync(at(path), { recursive: true, encoding: 'utf8' }).toSorted(),
    finish: (startedAtMs = Infinity) =>
      removeUnwrittenCopies(root, { a: { images: [], mounts } }, startedAtMs),
  };
}

it('copies no results into a mount, and keeps only what the node wrote', () => {
  const { list, write, finish } = mountProject();
  expect(list()).toEqual(['app', 'app/.env', 'app/state', 'app/tls', 'app/tls/key', 'key']);
  write('nodes/a/volumes/app/state', 'new');
  write('nodes/a/volumes/app/wal');
  finish();
  expect(list()).toEqual(['app', 'app/state', 'app/wal']);
});

it('keeps no copy of a file that the user edited during the run', () => {
  const { list, write, finish } = mountProject();
  write('project/.env', 'edited');
  finish(0);
  expect(list()).toEqual([]);
});

it("does not follow a link to the user's files", () => {
  const { at, list, finish } = mountProject();
  rmSync(at('nodes/a/volumes/app/tls'), { recursive: true });
  symlinkSync(at('project/tls'), at('nodes/a/volumes/app/tls'));
  finish();
  expect(list('project/tls')).toEqual(['key']);
});
