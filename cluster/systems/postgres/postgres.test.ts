import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import type { StoreNode } from '../../adapter/adapter.ts';
import { postgres } from './postgres.ts';

it('starts the server without the lock file of its previous process', async () => {
  const data = await mkdtemp(join(tmpdir(), 'faultline-postgres-'));
  onTestFinished(() => rm(data, { recursive: true }));
  await mkdir(join(data, 'db'));
  for (const name of ['PG_VERSION', 'postmaster.pid']) await writeFile(join(data, 'db', name), '1');
  // It stands in for the server, and lists its data directory.
  await writeFile(join(data, 'postgres'), '#!/bin/sh\nls "$2"\n', { mode: 0o755 });
  const node = { data, listen: { client: '127.0.0.1:5432' } } as unknown as StoreNode;
  const [file = '', ...args] = postgres().start(node) as string[];
  const { stdout } = await execa(file, args, { env: { PATH: `${data}:${process.env['PATH']}` } });
  expect(stdout).toBe('PG_VERSION');
});
