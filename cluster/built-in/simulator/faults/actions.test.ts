import { expect, test } from 'vitest';
import { Stream } from '../../../../harness/core/random.ts';
import { World } from '../world/world.ts';
import { failSyncs } from './actions.ts';

test('a process that is paused while its disk fails exits when it resumes, which is not a crash', async () => {
  const world = new World({ seed: 1, nodes: ['a'], ports: [] });
  const machine = world.machine('a');
  const unexpected: string[] = [];
  const happened: string[] = [];
  machine.onUnexpectedExit = ({ lastWords }) => unexpected.push(lastWords);
  machine.start(async ({ host: { clock, disk } }) => {
    const file = await disk.open('/data/log');
    for (;;) {
      await file.sync();
      await new Promise<void>((resolve) => clock.timer(1, resolve));
    }
  });
  await world.time.pass(50);
  const context = { world, stream: Stream.of(1), crash: 'power', pauseMs: 1, untilUs: Infinity } as const;
  failSyncs({ ...context, happened: (what) => happened.push(what) })('a', '');
  machine.pause();
  await world.time.pass(1_000);
  machine.resume();
  await world.time.pass(1_000);
  expect(happened).toEqual(['a loses power after failed disk syncs']);
  expect(unexpected).toEqual([]);
  expect(machine.state()).toBe('running');
});
