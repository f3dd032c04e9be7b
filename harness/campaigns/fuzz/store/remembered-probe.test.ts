import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { RememberedProbe, readProbeFile } from './remembered-probe.ts';
import type { TrialConfig } from './search-space.ts';

const measured = { timing: { startMs: 700, latencyMs: 5 }, stretch: 2, diskCalls: { n1: 3 } };
let root = '';

function write(file: string, text: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

function memory(changes: Partial<TrialConfig> = {}): Promise<RememberedProbe | undefined> {
  const probe = { workload: 'register', system: join(root, 'project/test/store.mjs'), seed: 0, ...changes };
  return RememberedProbe.of(probe, join(root, 'project/cache'), join(root, 'project'));
}

const recall = async (changes?: Partial<TrialConfig>) => (await memory(changes))?.recall();

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'faultline-probe-'));
  write('project/test/store.mjs', 'export default { size: process.env.STORE_SIZE };');
  write('project/src/a/b/c/log.py', 'timeout = 1');
  write('bin/server', 'version 1');
  vi.stubEnv('PATH', `${root}/first:${root}/bin`);
  await (await memory())?.save(measured, [join(root, 'bin/server')]);
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

describe("a probe's result", () => {
  it('is recalled after a rebuild that changed nothing, and after more results were written', async () => {
    write('bin/server', 'version 1');
    write('project/results/run.json', '{}');
    write('project/cache/trial.json', '{}');
    write('project/output.log', 'VALID');
    expect(await recall()).toEqual(measured);
  });

  it.each([
    ['the adapter', 'project/test/store.mjs'],
    ['a source file', 'project/src/a/b/c/log.py'],
    ['a new configuration file', 'project/store.json'],
    ['the installed packages', 'project/yarn.lock'],
    ['the binary', 'bin/server'],
    ['the binary that the PATH leads to', 'first/server'],
  ])('is outdated by a change of %s', async (_, file) => {
    write(file, '// something else');
    expect(await recall()).toBeUndefined();
  });

  it('is not recalled if it would keep disk faults out of a campaign', async () => {
    await (await memory())?.save({ ...measured, diskCalls: { n1: 0 } }, []);
    expect(await recall()).toBeUndefined();
  });

  it('belongs to one test', async () => {
    expect(await recall({ nodes: 5 })).toBeUndefined();
    expect(await recall({ settings: 'sync=never' })).toBeUndefined();
  });

  it('belongs to the images that the nodes ran', async () => {
    const probe = { workload: 'register', system: 'etcd', seed: 0 };
    const of = (id: string) => RememberedProbe.of(probe, join(root, 'cache'), root, [id]);
    await (await of('sha256:1'))?.save(measured, []);
    expect(await (await of('sha256:1'))?.recall()).toEqual(measured);
    expect(await (await of('sha256:2'))?.recall()).toBeUndefined();
  });

  it('is not remembered for an adapter that reads a variable', async () => {
    vi.stubEnv('STORE_SIZE', '9');
    expect(await memory()).toBeUndefined();
  });

  it('is ignored if its file is damaged', async () => {
    writeFileSync((await memory())?.path ?? '', '{"format": 1');
    expect(await recall()).toBeUndefined();
  });

  it("is read with the store's cost", async () => {
    const saved = await readProbeFile(
      fileURLToPath(new URL('testdata/probe-with-cost.json', import.meta.url)),
    );
    expect(saved?.measured).toMatchObject({ stretch: 1, callsPerSecond: 558 });
  });

  it('is read with an election that is shorter than the failover', async () => {
    const saved = await readProbeFile(
      fileURLToPath(new URL('testdata/probe-with-election.json', import.meta.url)),
    );
    expect(saved?.measured.timing).toMatchObject({ electionMs: 3_000, failoverMs: 5_000 });
  });

  it('is read from a file of format 1', async () => {
    const saved = await readProbeFile(
      fileURLToPath(new URL('testdata/probe-format-1.json', import.meta.url)),
    );
    expect(saved?.measured).toEqual({
      timing: { startMs: 1_500, latencyMs: 20, failoverMs: 5_000, recoveryMs: 150 },
      stretch: 1,
      diskCalls: { n1: 412, n2: 398, n3: 405 },
    });
  });
});
