import { expect, test } from 'vitest';
import type { Program } from './machine.ts';
import { World } from './world.ts';

test('a cancelled timer does not fire, even if it was due while the program was paused', async () => {
  const world = new World({ seed: 1, nodes: ['a'], ports: [] });
  const machine = world.machine('a');
  const notes: string[] = [];
  const program: Program = ({ host: { clock } }) => {
    const later = clock.timer(20, () => notes.push('later'));
    clock.timer(10, () => {
      notes.push('sooner');
      later.cancel();
    });
    clock.timer(30, () => notes.push('last'));
  };
  machine.start(program);
  world.time.after(5_000, () => machine.pause());
  world.time.after(100_000, () => machine.resume());
  await world.time.run(() => notes.includes('last'));
  expect(notes).toEqual(['sooner', 'last']);
  expect(world.time.nowUs).toBe(100_000);
});

test('a program that crashed is restarted, but one that a signal has ended is left to its sender', () => {
  const machine = new World({ seed: 1, nodes: ['a'], ports: [] }).machine('a');
  machine.start(() => {});
  expect(machine.restart('kill')).toBe(true);
  machine.kill();
  expect(machine.restart('kill')).toBe(false);
  expect(machine.restart('power')).toBe(false);
  expect(machine.state()).toBe('dead');
});
