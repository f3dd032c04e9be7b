// `faultline init hashicorp-raft`: the Go server is linearizable, and a bug injected into it is found. Its modules come
// from the Debian package golang-github-hashicorp-raft-boltdb-dev.

import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

const modules = '/usr/share/gocode';
// In CI a missing package is an error, not a reason to skip.
const hasModules =
  existsSync(join(modules, 'src/github.com/hashicorp/raft-boltdb')) || process.env['CI'] !== undefined;
const canRun = hasModules && process.platform === 'linux';
if (!canRun)
  process.stderr.write(
    'skipped: the server in Go needs Linux, golang-go and golang-github-hashicorp-raft-boltdb-dev\n',
  );

let place: Workplace;
beforeEach(async () => {
  place = await workplace();
  const { exitCode, stdout } = await place.start('init', 'hashicorp-raft');
  expect(stdout).toContain('Next: npx faultline test register --system ./hashicorp-raft/store.mjs --nodes 3');
  expect(exitCode).toBe(exitCodes.valid);
});
afterEach(() => place[Symbol.asyncDispose]());

const test = ['test', 'register', '--system', './hashicorp-raft/store.mjs', '--nodes', '3'];
const run = (...flags: readonly string[]) =>
  place.startWith({ GO111MODULE: 'off', GOPATH: modules }, ...test, ...flags);

describe.skipIf(!canRun)('the Go server', { timeout: 400_000 }, () => {
  it('is linearizable while its leader is killed', async () => {
    // Shorter faults can end before a failover does.
    const long = ['--nemesis', 'kill:leader', '--nemesis-interval', '5s', '--time-limit', '15s'];
    const { exitCode, stdout } = await run('--env', 'sim', '--seed', '1', '--rate', '50', ...long);
    expect(stdout).toMatch(/^VALID: .* is linearizable/);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('serves stale reads if reads do not wait for earlier writes', async () => {
    const path = join(place.path, 'hashicorp-raft/server.go');
    const source = await readFile(path, 'utf8');
    const changed = source.replace(/\tif err := s\.Barrier.*?\n\t\}\n/s, '');
    expect(changed).not.toBe(source);
    await writeFile(path, changed);
    const { exitCode, stdout } = await run('--nemesis', 'none', '--time-limit', '60s', '--fail-fast');
    expect(stdout).toMatch(/^INVALID: /);
    expect(exitCode).toBe(exitCodes.violation);
  });
});
