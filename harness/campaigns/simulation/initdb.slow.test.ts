// The runs of a warm simulator share one execution of `initdb`, and none of them can tell.

import { chmod, copyFile, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import {
  canSimulate,
  compileTestBinary,
  type TestBinary,
} from '../../environments/simulator/native/simulator.fixture.ts';
import { stopWarmSimulators } from '../../environments/simulator/warm-simulators.ts';
import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { simulateStore } from './simulate-store.ts';

/** `script` runs in the data directory, as a user other than root. What it prints goes to the file `report`. */
const adapterText = (script: string): string => `
import make from './set-store.mjs';
const user = process.getuid() === 0 ? ['setpriv', '--reuid=65534', '--regid=65534', '--clear-groups'] : [];
const script = 'PATH=$0:$PATH; export EXECUTIONS=$0/executions; cd $1; { ' + ${JSON.stringify(script)} + '; } >report 2>&1';
export default {
  ...make('append', 'right'),
  async setUp({ run, data }) {
    await run(['chmod', '777', data]);
    await run([...user, 'bash', '-c', script, import.meta.dirname, data]);
  },
};`;

describe.skipIf(!canSimulate())('initdb in the simulator', { timeout: 600_000 }, () => {
  let program: TestBinary;
  let adapterCount = 0;
  const fileOf = (name: string): string => join(program.directory, name);

  beforeAll(async () => {
    program = await compileTestBinary('initdb');
    await using stores = await compileTestBinary('stores');
    await copyFile(stores.path, fileOf('stores'));
    const source = new URL('../../environments/simulator/native/testdata/set-store.mjs', import.meta.url);
    await copyFile(source, fileOf('set-store.mjs'));
    for (const name of ['postgres', 'executions']) await writeFile(fileOf(name), '');
    await chmod(fileOf('executions'), 0o666);
    await chmod(program.directory, 0o755);
  }, 600_000);
  afterEach(stopWarmSimulators);
  afterAll(() => program[Symbol.asyncDispose]());

  async function storeWith(script: string): Promise<SavedConfig> {
    const system = fileOf(`store-${adapterCount++}.mjs`);
    await writeFile(system, adapterText(script));
    return {
      system,
      workload: 'set',
      environment: 'sim',
      nodes: 1,
      nemesis: ['power'],
      timeLimitMs: 1_500,
      rate: 10,
    };
  }

  async function run(config: SavedConfig, isWarm = true) {
    await writeFile(fileOf('executions'), '');
    const { folder = '', facts } = await simulateStore({
      plan: (await planConfig(config)).plan.summary,
      out: fileOf('runs'),
      directory: program.directory,
      isWarm,
      signal: new AbortController().signal,
      onLine: () => {},
    });
    return {
      hash: facts?.hash,
      history: await readFile(join(folder, 'history.jsonl'), 'utf8'),
      report: await readFile(join(folder, 'nodes/n1/data/report'), 'utf8'),
      executions: (await readFile(fileOf('executions'))).length,
    };
  }

  it('gives the same run with a cold and a warm cache', async () => {
    const config = await storeWith(
      'initdb db; echo "exit $? after $SECONDS s"; find db -printf "%p %m %U %s %i %T@\\n"; cat db/global/control; sh -c \'echo " $$"\'',
    );
    expect((await run({ ...config, seed: 1 })).executions).toBe(1);
    const warm = await run({ ...config, seed: 2 });
    expect(warm.executions).toBe(0);
    expect(warm.report).toMatch(
      /^Success\na warning\nexit 0 after 2 s\ndb 700 .*\ndb\/global 750 .*\ndb\/global\/control 640 .*\npassword= \w+/,
    );
    expect(warm.history).toContain('power');
    expect(await run({ ...config, seed: 2 }, false)).toEqual({ ...warm, executions: 1 });
  });

  it.each([
    ['a pipe', 'initdb --pwfile=<(printf $password) db'],
    ['a file', 'printf $password >secret; initdb --pwfile=secret db'],
  ])('runs again for another password in %s', async (_, command) => {
    const config = await storeWith(
      `password=$(od -An -N4 -tx4 /dev/urandom | xargs); echo $password; ${command}; cat db/global/control`,
    );
    for (const [seed, executions] of [
      [1, 1],
      [2, 1],
      [1, 0],
    ] as const) {
      const ended = await run({ ...config, seed });
      expect(ended.report).toMatch(/^(\w{8})\n[^]*password=\1 /);
      expect(ended.executions).toBe(executions);
    }
  });

  it.each([
    ['--first-start-loss', 'initdb db', { firstStartLoss: true }],
    ['an option that it does not know', 'initdb --waldir=wal db', {}],
  ])('runs in every run with %s', async (_, command, settings) => {
    const config = { ...(await storeWith(`${command}; cat db/global/control`)), ...settings };
    const [first, second] = [await run({ ...config, seed: 1 }), await run({ ...config, seed: 2 })];
    expect([first.executions, second.executions]).toEqual([1, 1]);
    expect(second.report).not.toBe(first.report);
  });

  it('runs itself once faults have begun', async () => {
    const config = await storeWith('bash -c "sleep 1; initdb db" & true');
    await run({ ...config, nemesis: ['clock'], timeLimitMs: 4_000, seed: 1 });
    expect(await run({ ...config, nemesis: ['clock'], timeLimitMs: 4_000, seed: 1 })).toMatchObject({
      report: 'a warning\nSuccess\n',
      executions: 1,
    });
  });

  it('reports its own errors', async () => {
    const config = await storeWith(
      'initdb db >/dev/null; initdb db; echo $?; initdb --pwfile=<(printf short) other; echo $?',
    );
    expect((await run({ ...config, seed: 1 })).report).toBe(
      'a warning\nthe directory is not empty\n1\nthe password is too short\n1\n',
    );
  });
});
