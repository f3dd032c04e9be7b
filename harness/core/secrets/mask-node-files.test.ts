import { link, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { addSecrets } from './known-secrets.ts';
import { maskNodeFiles } from './mask-node-files.ts';

it('masks a log in place, also across its blocks, and leaves data and core files', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-logs-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const node = join(directory, 'nodes/n1');
  await mkdir(join(node, 'data'), { recursive: true });
  const text = (secret: string) => `é\0${'.'.repeat(2 ** 20 - 6)}${secret}\n${secret}`;
  const files = ['log.txt', 'core', 'data/log.txt'];
  for (const file of files) await writeFile(join(node, file), text('s3crét-77'));
  addSecrets(['s3crét-77']);
  maskNodeFiles(directory, expect.unreachable);
  const [log, ...others] = await Promise.all(files.map((file) => readFile(join(node, file), 'utf8')));
  expect(log === text('*'.repeat(10))).toBe(true);
  expect(others.map((other) => other === text('s3crét-77'))).toEqual([true, true]);
});

it("masks text files of any name and depth, but not the user's own through a link", async () => {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-logs-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await mkdir(join(directory, 'nodes/n1/logs/data'), { recursive: true });
  const files = ['nodes/n1/events.jsonl', 'nodes/n1/logs/data/app.log', '.env'].map((file) =>
    join(directory, file),
  );
  for (const file of files) await writeFile(file, 'token-77');
  await link(join(directory, '.env'), join(directory, 'nodes/n1/.env'));
  addSecrets(['token-77']);
  maskNodeFiles(directory, expect.unreachable);
  expect(await Promise.all(files.map((file) => readFile(file, 'utf8')))).toEqual([
    '********',
    '********',
    'token-77',
  ]);
});
