import { expect, it } from 'vitest';
import { durationMs } from '../../../docker/compose/compose-config.ts';
import type { Node } from '../../../harness/core/environment.ts';
import { type OciConfig, parseImageConfig } from '../../../harness/core/images/image-config.ts';
import { containerConfig } from '../../../harness/core/images/node-container.ts';
import { awaitHealthy } from './health-check.ts';

const seconds = 1e9;

/** The times of the first three checks, in seconds. */
async function checkTimes(Healthcheck: OciConfig['Healthcheck'], listensAtMs: number, maxIntervalMs: number) {
  const times: number[] = [];
  let nowMs = 0;
  const node = {
    time: { now: () => nowMs * 1e6, sleep: async (ms: number) => void (nowMs += ms) },
    image: { config: parseImageConfig({ Healthcheck }), exec: () => ({}) },
    listeningPorts: async () => (nowMs < listensAtMs ? [] : [5432]),
    run: async () => {
      if (times.push(nowMs / 1000) < 3) throw new Error('not yet');
    },
  } as unknown as Node;
  await awaitHealthy(node, ['check'], maxIntervalMs, new AbortController().signal);
  return times;
}

it.each([
  [{}, Infinity, Infinity, [30, 60, 90]],
  [{}, Infinity, 15_000, [15, 30, 45]],
  [{ Interval: 0.1 * seconds }, Infinity, Infinity, [0.1, 0.2, 0.3]],
  [{ Interval: 20 * seconds, StartPeriod: 8 * seconds }, Infinity, Infinity, [5, 10, 30]],
  [{ StartPeriod: 60 * seconds, StartInterval: 2 * seconds }, Infinity, Infinity, [2, 4, 6]],
  [{}, 4_000, Infinity, [4, 4.6, 5.5]],
])('checks %j of a node that listens after %d ms, at least every %d ms, at %j s', async (...row) => {
  const [healthcheck, listensAtMs, maxIntervalMs, expected] = row;
  expect(await checkTimes(healthcheck, listensAtMs, maxIntervalMs)).toEqual(expected);
});

it("a service's timing overrides the image's member by member", () => {
  const image = parseImageConfig({ Healthcheck: { Interval: 5 * seconds, StartPeriod: 9 * seconds } });
  const healthTiming = { intervalMs: durationMs('1m30.5s') ?? 0 };
  expect(containerConfig(image, { images: [], healthTiming }).healthTiming).toEqual({
    intervalMs: 90_500,
    startPeriodMs: 9_000,
  });
});

it('reports why it waits, until the check passes', async () => {
  let [nowMs, checks] = [0, 0];
  const node = {
    time: { now: () => nowMs * 1e6, sleep: async (ms: number) => void (nowMs += ms) },
    image: { config: parseImageConfig({}), exec: () => ({}) },
    listeningPorts: async () => (nowMs < 1_000 ? [] : [5432]),
    run: async () => {
      if (++checks < 2) throw new Error('no such role');
    },
  } as unknown as Node;
  const errors = new Set<string | undefined>();
  await awaitHealthy(node, ['check'], Infinity, new AbortController().signal, (text) => errors.add(text));
  expect([...errors]).toEqual([
    'it does not listen yet, so its healthcheck has to wait',
    'its healthcheck has not passed: no such role',
    undefined,
  ]);
});
