// End-to-end tests of `faultline cluster` with real programs in one directory.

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
    await eventually(60_000, async () => output.includes('Ctrl-C stops the cluster.') || undefined);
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
    expect(await cluster('add')).toBe('0 n4 was added; voters: n1, n2, n3, n4');
    expect(await cluster('transfer', 'n4')).toBe('0 n4 is the leader.');
    // On a slow machine another election may follow at once, or a node may not answer in time, so the transfer is repeated.
    const handedOver = async () => {
      const status = await cluster('status');
      if (!/^n4 +leader/m.test(status)) await cluster('transfer', 'n4');
      return status;
    };
    await expect.poll(handedOver, { timeout: 20_000 }).toMatch(/^n4 +leader/m);
    expect(await cluster('remove', 'n4')).toBe('0 n4 was removed; voters: n1, n2, n3');
    expect(await cluster('remove', 'n1')).toBe('0 n1 was removed; voters: n2, n3');
    expect(await cluster('add', 'n1')).toBe('0 n1 was added; voters: n1, n2, n3');
    expect(await cluster('add', 'n4')).toMatch(/n4 was added; voters: n1, n2, n3, n4$/);
  });

  test('loses a killed, paused or isolated node and recovers it', async () => {
    const row = async (node: string): Promise<string> =>
      (await cluster('status')).split('\n').find((line) => line.startsWith(node)) ?? '';
    expect(await cluster('kill', 'n2')).toMatch(/^0 n2 was killed/);
    expect(await row('n2')).toMatch(/^n2 +unreachable/);
    expect(await cluster('start', 'n2')).toBe('0 n2 is running.');
    expect(await cluster('pause', 'n3')).toMatch(/^0 n3 is paused/);
    expect(await row('n3')).toMatch(/^n3 +unreachable/);
    expect(await cluster('start', 'n3')).toBe('0 n3 is running.');
    expect(await cluster('cut', 'n1')).toMatch(/^0 n1 is isolated from the other nodes/);
    await expect.poll(() => row('n1'), { timeout: 20_000 }).toMatch(/^n1 +pre-candidate/);
    expect(await cluster('heal', 'n1')).toBe('0 n1 is reconnected.');
    await expect.poll(() => row('n1'), { timeout: 20_000 }).toMatch(/^n1 +(?:follower|leader)/);
  });

  test('reports an error in one line', async () => {
    for (const [argv, line] of [
      [
        ['restart'],
        "cluster: unknown 'restart'; did you mean 'start'? Allowed: up, status, add, remove, transfer, kill, pause, start, cut, heal, down",
      ],
      [['remove'], 'cluster remove: the node is missing'],
      [['remove', 'n9'], 'unknown node n9; the nodes are n1, n2, n3'],
      [['add', 'n1'], 'cluster add n1: the node is already a voter'],
      [['remove', 'n7'], 'cluster remove n7: the node is not a voter'],
      [['transfer', 'n7'], 'cluster transfer n7: the node is not a voter'],
      [['status', 'n1'], 'cluster status n1: status takes no node'],
      [['status', '--nodes=3'], '--nodes is only for cluster up'],
      [['kill'], 'cluster kill: the node is missing'],
      [['kill', 'n7'], 'cluster kill n7: the node is not running'],
      [['start', 'n1'], 'cluster start n1: the node is already running'],
      [['up', '--nodes=0'], '--nodes: 0; allowed: 1 to 9'],
      [['up'], 'a cluster is already running there (PID'],
      [
        ['status', '--dir=elsewhere'],
        '--dir elsewhere: no cluster is running there; start one with: faultline cluster up',
      ],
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
    expect(await cluster('down')).toBe('0 Stopped.');
    expect((await up).exitCode).toBe(0);
    expect(output).toContain('Stopped and cleaned up.');
    expect(await readdir(place.path)).toEqual([]);
    expect(await processesIn(place.path)).toEqual([]);
  });
});
