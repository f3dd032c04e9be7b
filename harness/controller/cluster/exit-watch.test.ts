import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { systemDefaults } from '../../core/system-defaults.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import type { Supervisor } from '../../nemesis/process/restart-crashed.ts';
import { judgedRun } from '../../verdict/record/judged-run.ts';
import type { RunState } from '../state/run-state.ts';
import type { TestPlan } from '../state/test-plan.ts';
import { ExitWatch } from './exit-watch.ts';

it.each([1, 3])('on-failure:%i supervises that many exits, and no more', async (limit) => {
  const summary = { nodes: ['app'], faults: [], environment: 'sim' };
  const system = { ...systemDefaults, ports: [], restartsAfter: () => true, maxRestarts: () => limit };
  const exits: RecordedExit[] = [];
  const state = {
    exits,
    observer: {},
    warn() {},
    judgedSoFar: () => judgedRun(summary, History.of([]), { exits }, true),
  };
  const watch = new ExitWatch({ summary, system } as unknown as TestPlan, state as unknown as RunState);
  let nowNanos = 0;
  let restarts = 0;
  watch.starting.clear();
  watch.beginOperations({
    clock: { now: () => nowNanos },
    supervisor: {
      restartByPolicy: () => {
        restarts++;
      },
      restart: () => false,
    } as unknown as Supervisor,
    conditionsOf: () => [],
    usedBy: () => [],
    awaitFaultCall: () => undefined,
    isHealthy: async () => true,
  });
  for (let count = 0; count <= limit; count++) {
    nowNanos += 60e9;
    watch.onExit({ node: 'app', code: 1, signal: null, lastWords: 'giving up' });
  }
  await watch.endOperations();
  expect(exits.map(({ isSupervised = false }) => isSupervised)).toEqual([...Array(limit).fill(true), false]);
  expect(restarts).toBe(limit);
});
