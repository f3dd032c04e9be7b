// End-to-end tests of `faultline cluster` with real programs in one folder.

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventually, processesIn, type Workplace, workplace } from '../end-to-end/compiled-tool.fixture.ts';
import { runIn } from '../end-to-end/tool-in-process.fixture.ts';

describe('a cluster for experiments', () => {
  let place: Workplace;
  let up: ReturnType<Workplace['start']>;
  let output = '';

  beforeAll(async () => {
    place = await workplace();
    up = place.start('cluster', 'up', '--nodes=3', '--snapshot-every=20');
    up.stdout.on('data', (chunk: Buffer) => {
      output += chunk.toString();
    });
    await eventually(60_000, async () => output.includes('Ctrl-C ends it.') || undefined);
  });

  afterAll(async () => {
    up.kill('SIGTERM');
    await up;
    await place[Symbol.asyncDispose]();
  });

  async function cluster(...argv: readonly string[]): Promise<string> {
    const { stdout, stderr, exitCode } = await runIn(place.path, ['cluster', ...argv]);
    return `${exitCode} ${stdout}${stderr}`;
  }

  test('prints the addresses of its nodes and a command to copy', async () => {
    expect(output).toMatch(/^n3 {2}http:\/\/127\.0\.0\.1:\d+/m);
    const [, url = ''] = /curl (http:\S+)$/m.exec(output) ?? [];
    expect(await (await fetch(url, { method: 'PUT', body: '"hello"' })).json()).toEqual({ written: true });
    expect(await (await fetch(url)).json()).toEqual({ value: 'hello' });
  });

  test('shows added and removed nodes and leadership transfers in its status', async () => {
    expect(await cluster('status')).toMatch(/^0 NODE.*\nn1 .*\nn2 .*\nn3 [^\n]*$/);
    expect(await cluster('add')).toBe('0 n4 votes: n1, n2, n3, n4');
    expect(await cluster('transfer', 'n4')).toBe('0 n4 leads.');
    // On a slow machine another election may follow at once, or a node may not answer in time, so the transfer is repeated.
    const handedOver = async () => {
      const status = await cluster('status');
      if (!/^n4 +leader/m.test(status)) await cluster('transfer', 'n4');
      return status;
    };
    await expect.poll(handedOver, { timeout: 20_000 }).toMatch(/^n4 +leader/m);
    expect(await cluster('remove', 'n4')).toBe('0 n4 is removed; left: n1, n2, n3');
    expect(await cluster('remove', 'n1')).toBe('0 n1 is removed; left: n2, n3');
    expect(await cluster('add', 'n1')).toBe('0 n1 votes: n1, n2, n3');
    expect(await cluster('add', 'n4')).toMatch(/n4 votes: n1, n2, n3, n4$/);
  });

  test('loses a killed, paused or isolated node and recovers it', async () => {
    const row = async (node: string): Promise<string> =>
      (await cluster('status')).split('\n').find((line) => line.startsWith(node)) ?? '';
    expect(await cluster('kill', 'n2')).toMatch(/^0 n2 is dead/);
    expect(await row('n2')).toMatch(/^n2 +silent/);
    expect(await cluster('start', 'n2')).toBe('0 n2 runs.');
    expect(await cluster('pause', 'n3')).toMatch(/^0 n3 stands still/);
    expect(await row('n3')).toMatch(/^n3 +silent/);
    expect(await cluster('start', 'n3')).toBe('0 n3 runs.');
    expect(await cluster('cut', 'n1')).toMatch(/^0 n1 and the others do not hear each other/);
    await expect.poll(() => row('n1'), { timeout: 20_000 }).toMatch(/^n1 +pre-candidate/);
    expect(await cluster('heal', 'n1')).toBe('0 n1 and the others hear each other.');
    await expect.poll(() => row('n1'), { timeout: 20_000 }).toMatch(/^n1 +(?:follower|leader)/);
  });

  test('reports an error in one line', async () => {
    for (const [argv, line] of [
      [
        ['restart'],
        "cluster: unknown 'restart'; did you mean 'start'? Allowed: up, status, add, remove, transfer, kill, pause, start, cut, heal, down",
      ],
      [['remove'], 'cluster remove: the node is missing'],
      [['remove', 'n9'], 'no node n9; there are n1, n2, n3'],
      [['add', 'n1'], 'cluster add n1: it votes already'],
      [['remove', 'n7'], 'cluster remove n7: it does not vote'],
      [['transfer', 'n7'], 'cluster transfer n7: it does not vote'],
      [['status', 'n1'], 'cluster status n1: status takes no node'],
      [['status', '--nodes=3'], '--nodes: only with cluster up'],
      [['kill'], 'cluster kill: the node is missing'],
      [['kill', 'n7'], 'cluster kill n7: it does not run'],
      [['start', 'n1'], 'cluster start n1: it runs already'],
      [['up', '--nodes=0'], '--nodes: 0; allowed: 1 to 9'],
      [['up'], 'a cluster runs there, of process'],
      [['status', '--dir=elsewhere'], '--dir elsewhere: no cluster runs there; see faultline cluster up'],
      [
        [],
        'cluster: the action is missing: up, status, add, remove, transfer, kill, pause, start, cut, heal, down',
      ],
    ] as const) {
      const output = await cluster(...argv);
      expect(output).toMatch(/^254 faultline: [^\n]+$/);
      expect(output).toContain(line.replace('elsewhere:', `${join(place.path, 'elsewhere')}:`));
    }
  });

  test('ends on request and leaves no processes or files', async () => {
    expect(await cluster('down')).toBe('0 Ended.');
    expect((await up).exitCode).toBe(0);
    expect(output).toContain('Ended; nothing is left.');
    expect(await readdir(place.path)).toEqual([]);
    expect(await processesIn(place.path)).toEqual([]);
  });
});
