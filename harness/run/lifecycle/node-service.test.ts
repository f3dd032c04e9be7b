import { expect, it } from 'vitest';
import type { Op, Outcome } from '../../../checkers/history/operation.ts';
import type { Node } from '../../core/environment.ts';
import { realTime } from '../../core/time/run-time.ts';
import type { TestPlan } from '../test-plan.ts';
import { NodeService } from './node-service.ts';

const outcomes: Record<string, Outcome> = {
  ok: { type: 'ok' },
  hangs: { type: 'info', error: { code: 'Error', message: 'Command timed out' } },
  refused: { type: 'fail', error: { code: 'refused' } },
};

/** `afterHeal` lists the calls to n2, and `probe` is how n2 treats one more. */
function outageOf(afterHeal: string, probe: string, readAtN1 = 'ok') {
  const plan = {
    summary: { nodes: ['n1', 'n2'], opTimeoutMs: 5000 },
    workload: { reads: ['read'], progressCalls: ['write'] },
    system: { openClient: async () => ({ invoke: async () => outcomes[probe], close: async () => {} }) },
  } as unknown as TestPlan;
  const service = new NodeService(plan, realTime);
  const record = (node: string, calls: string) => {
    for (const [f, outcome] of calls.split(', ').map((call) => call.split(' ')))
      for (const part of [{ type: 'invoke' }, outcomes[outcome!]])
        service.observe({ index: 0, time: 0, process: 0, node, f, ...part } as Op);
  };
  record('n1', `read ${readAtN1}`);
  record('n2', 'read ok, write ok, dequeue ok');
  service.observe({ index: 0, time: 0, process: 'nemesis', type: 'invoke', f: 'kill' });
  record('n1', 'read refused');
  service.markHealed();
  record('n2', afterHeal);
  return service.findOutage({ name: 'n2' } as Node, new AbortController().signal);
}

it.each([
  ['hangs, and its driver gives up early', 'read hangs', 'hangs', 'its reads time out'],
  ['hangs after a few answers', 'read ok, read hangs, read hangs', 'hangs', 'its reads time out'],
  ['hangs only on writes', 'write hangs, read ok', 'hangs', 'its writes time out'],
  [
    'refuses the reads that every node served',
    'read refused, write ok',
    'refused',
    'its reads fail: refused',
  ],
  ['was only catching up', 'read hangs, write hangs', 'ok', undefined],
  ['has become a read-only replica', 'read ok, write refused', 'refused', undefined],
  ['blocks on an empty queue', 'dequeue hangs, dequeue hangs', 'hangs', undefined],
])('a node that %s', async (_, afterHeal, probe, outage) => {
  expect(await outageOf(afterHeal, probe)).toBe(outage);
});

it('a deposed leader may refuse reads', async () => {
  expect(await outageOf('read refused', 'refused', 'refused')).toBeUndefined();
});
