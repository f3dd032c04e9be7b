import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { resolveShim } from './resolve-shim.ts';

it('asks the version manager of a shim for the program, and leaves other commands alone', async () => {
  const root = await mkdtemp(join(tmpdir(), 'faultline-shim-'));
  onTestFinished(() => rm(root, { recursive: true }));
  await mkdir(join(root, 'shims'));
  const script = (file: string, text: string) =>
    writeFile(join(root, file), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  await script('manager', '[ "$1 $2" = "which python3" ] && echo "$PYENV_ROOT/versions/3.12/bin/$2"');
  const shim = `export PYENV_ROOT="/opt/pyenv"\nexec "${root}/manager" exec "$program" "$@"`;
  for (const file of ['shims/python3', 'shims/uninstalled', 'wrapper']) await script(file, shim);
  const path = `${root}/shims:${root}`;
  expect(resolveShim('python3', path)).toBe('/opt/pyenv/versions/3.12/bin/python3');
  for (const command of ['uninstalled', 'wrapper', 'missing'])
    expect(resolveShim(command, path)).toBe(command);
});
