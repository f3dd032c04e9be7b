import { expect, it } from 'vitest';
import { nanosPerMs } from '../../core/time/clock.ts';
import { WriteWait } from '../../nemesis/await-write.ts';
import type { FaultContext } from '../../nemesis/fault-context.ts';
import { faultSequence, followTimetable } from '../../scenario/listed-steps.ts';
import type { Script } from '../../scenario/script.ts';
import { interpreted } from '../interpreter/interpreted.fixture.ts';
import { VirtualTime } from '../interpreter/virtual-time.fixture.ts';
import { Executor } from './executor.ts';

/** Each invocation as `ms thread f`. A client's call takes 10 ms. */
async function play(run: Script['run']) {
  const time = new VirtualTime();
  const nodes = ['n1', 'n2'];
  using executor = new Executor(
    { replaces: 'run', run },
    {
      context: {} as FaultContext,
      clients: nodes,
      clock: time,
      timers: time,
      writeWait: new WriteWait({ nodes, writes: ['write'], timeoutMs: 500 }),
      onEnd: () => {},
    },
  );
  const ops: string[] = [];
  const { problem } = await interpreted({
    time,
    plan: executor.generator,
    subscribe: (notify) => executor.subscribe(notify),
    invoke: () => new Promise((resolve) => time.after(10, () => resolve({ type: 'ok' }))),
    record(op) {
      executor.observe(op);
      if (op.type === 'invoke') ops.push(`${Math.floor(op.time / nanosPerMs)} ${op.process} ${op.f}`);
    },
  });
  return { ops, problem };
}

it('makes each call of a timetable at its time, or once its thread is free', async () => {
  const { ops } = await play((stage) =>
    followTimetable(stage, [
      { atMs: 30, f: 'kill' },
      { atMs: 5, thread: 0, f: 'late' },
      { atMs: 2, thread: 0, f: 'first' },
      { atMs: 6, thread: 1, f: 'beside' },
      { atMs: 1, thread: 7, f: 'no such thread' },
    ]),
  );
  expect(ops).toEqual(['2 0 first', '6 1 beside', '12 0 late', '30 nemesis kill']);
});

it('holds a sequence back until a write that began during the wait is acknowledged, or the wait times out', async () => {
  const wait = { pauseMs: 0, f: 'await-write' };
  const sequence = faultSequence([wait, { pauseMs: 5, f: 'kill' }, wait, { pauseMs: 0, f: 'start' }], 0);
  const { ops } = await play(async (stage) => {
    await Promise.all([sequence.run(stage), followTimetable(stage, [{ atMs: 100, thread: 0, f: 'write' }])]);
  });
  // Each wait ends at the next whole millisecond.
  expect(ops).toEqual(['100 0 write', '116 nemesis kill', '617 nemesis start']);
});

it('makes the steps that a script has left behind, and no later ones', async () => {
  const { ops } = await play(async (stage) => {
    void stage
      .make({ on: { node: 'n2' }, call: { f: 'a' } })
      .then(() => stage.make({ on: 0, call: { f: 'c' } }));
    void stage.make({ on: { node: 'n2' }, call: { f: 'b' } });
  });
  expect(ops).toEqual(['0 1 a', '10 1 b']);
});

it('ends the run with the error of a script', async () => {
  const { problem } = await play(() => Promise.reject(new Error('broken list')));
  expect(String(problem)).toContain('broken list');
});
