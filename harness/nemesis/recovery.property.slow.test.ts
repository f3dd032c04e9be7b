// The restore undoes any combination of faults.

import { describe, expect, it } from 'vitest';
import * as fc from '../../checkers/fast-check.fixture.ts';
import type { Call } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import { Stream } from '../core/random.ts';
import { any } from '../generator/parallel.ts';
import { invocations, simulate } from '../generator/simulate.ts';
import { composeNemesis } from './compose.ts';
import { shapeNames } from './network/partition-shapes.ts';
import { faultDescriptions, faultNames, makeFault } from './registry.ts';
import { targetWords } from './targets.ts';
import { FakeCluster, never } from './testdata/fake-cluster.ts';

const size = 5;
const targets = fc.oneof(
  fc.constantFrom<Json>(...targetWords),
  fc.subarray(['n1', 'n2', 'n3', 'n4', 'n5'], { minLength: 1 }),
);

const call: fc.Arbitrary<Call> = fc
  .constantFrom(
    ...faultDescriptions.flatMap(({ band, name }) =>
      name === 'monotonic' ? [] : [...band.from, ...band.to],
    ),
  )
  .chain((f) => {
    if (f === 'start-partition') return fc.constantFrom(...shapeNames).map((value) => ({ f, value }));
    if (f === 'start-storm') return fc.constant({ f, value: { electionMs: 300, clients: 'steady' } });
    return targets.map((value) => ({ f, value }));
  });

/** `clock` and `monotonic` exclude each other. */
const together = faultNames.filter((name) => name !== 'monotonic');

function allFaults(cluster: FakeCluster, seed: number, cutClients = false) {
  const context = cluster.context({ stream: Stream.of(seed), settings: { cutClients } });
  const faults = together.map((name) => makeFault(name, context));
  return { faults, nemesis: composeNemesis(faults, { timer: cluster.timer, timeoutMs: 30_000 }) };
}

describe('recovery', () => {
  it('restores the cluster after any sequence of calls, none of which fails', async () => {
    await fc.assert(
      fc.property(
        fc.array(call, { maxLength: 30 }),
        fc.nat({ max: 1_000 }),
        fc.subarray(['n1', 'n2', 'n3', 'n4', 'n5']),
        fc.boolean(),
        async (calls, seed, needing, cutClients) => {
          const cluster = new FakeCluster(size);
          cluster.claims = [[{ node: 'n2', term: 3 }]];
          for (const name of needing) cluster.node(name).needsItsDisk = true;
          const { nemesis } = allFaults(cluster, seed, cutClients);
          for (const each of calls) {
            const outcome = await nemesis.invoke(each, never);
            expect(outcome.status, `${JSON.stringify(each)}: ${JSON.stringify(outcome)}`).not.toBe('failed');
          }
          const outcome = await nemesis.restore();
          expect(outcome.status, JSON.stringify(outcome)).not.toBe('failed');
          expect(cluster.activeFaults()).toEqual([]);
          expect(cluster.journal.filter((entry) => entry.startsWith('ENDED UNEXCUSED'))).toEqual([]);
          expect((await nemesis.restore()).status).toBe('skipped');
        },
      ),
      { numRuns: 150 },
    );
  }, 120_000);

  it('the recovery calls of the faults are sufficient without the restore', async () => {
    await fc.assert(
      fc.property(fc.array(call, { maxLength: 20 }), fc.nat({ max: 1_000 }), async (calls, seed) => {
        const cluster = new FakeCluster(size);
        const { faults, nemesis } = allFaults(cluster, seed);
        for (const each of calls) await nemesis.invoke(each, never);
        for (const { recovery } of faults) {
          for (const { f, value } of invocations(simulate(recovery))) {
            await nemesis.invoke({ f, ...(value === undefined ? {} : { value }) }, never);
          }
        }
        expect(cluster.activeFaults()).toEqual([]);
      }),
      { numRuns: 60 },
    );
  }, 120_000);

  it("after every call, each link has the active fault's rule", async () => {
    const ofNet = call.filter(({ f }) => /^(start|stop)-(partition|delay|reset|slow|loss)$/.test(f));
    await fc.assert(
      fc.property(fc.array(ofNet, { maxLength: 25 }), fc.nat({ max: 1_000 }), async (calls, seed) => {
        const cluster = new FakeCluster(size);
        const { nemesis } = allFaults(cluster, seed);
        const cut = new Set<string>();
        const shaped = new Map<string, string[]>();
        for (const each of calls) {
          const { status, evidence } = await nemesis.invoke(each, never);
          const kind = each.f.replace(/^(start|stop)-/, '');
          const links = Object.keys(evidence['links'] ?? {});
          if (status !== 'applied') continue;
          if (each.f === 'start-partition') {
            if (evidence['replaces'] === true) cut.clear();
            for (const [link, seen] of Object.entries(evidence['links'] ?? {}))
              if (seen === 'silent') cut.add(link);
          } else if (each.f === 'stop-partition') cut.clear();
          else if (each.f.startsWith('start-')) shaped.set(kind === 'slow' ? 'limit' : kind, links);
          else shaped.delete(kind === 'slow' ? 'limit' : kind);
          for (const { name: from } of cluster.nodes) {
            for (const { name: to } of cluster.nodes) {
              if (from === to) continue;
              const link = `${from}→${to}`;
              const kinds = [...shaped].filter(([, held]) => held.includes(link)).map(([name]) => name);
              const preferred = cut.has(link) ? 'silent' : (kinds[0] ?? 'passes');
              expect(cluster.net.fares(from, to), `${link} after ${JSON.stringify(each)}`).toBe(preferred);
            }
          }
        }
      }),
      { numRuns: 150 },
    );
  }, 120_000);

  it('the combined schedules of all faults do not fail and are restored', async () => {
    for (let seed = 0; seed < 4; seed++) {
      const cluster = new FakeCluster(size);
      const { faults, nemesis } = allFaults(cluster, seed);
      const ops = invocations(simulate(any(...faults.map(({ generator }) => generator)), { maxOps: 120 }));
      for (const { f, value } of ops) {
        const outcome = await nemesis.invoke({ f, ...(value === undefined ? {} : { value }) }, never);
        expect(outcome.status, `seed ${seed}: ${f} ${JSON.stringify(outcome)}`).not.toBe('failed');
      }
      await nemesis.restore();
      expect(cluster.activeFaults(), `seed ${seed}`).toEqual([]);
    }
  }, 120_000);
});
