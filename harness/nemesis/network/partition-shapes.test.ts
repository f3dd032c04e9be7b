import { describe, expect, it } from 'vitest';
import { Stream } from '../../core/random.ts';
import { grudgeJson, refuses } from './grudges.ts';
import { parseShape, planPartition, shapeNames } from './partition-shapes.ts';

const names = (n: number) => Array.from({ length: n }, (_, i) => `n${i + 1}`);
const random = (seed: number) => Stream.of(seed).source();

describe('partition shapes', () => {
  it('every shape cuts links on 3, 4, 5 and 7 nodes, and is the same for the same stream', () => {
    for (const n of [3, 4, 5, 7]) {
      for (const shape of shapeNames) {
        const plan = () => planPartition(shape, names(n), 'n2', random(n));
        expect(plan().grudge.size, `${shape} on ${n}`).toBeGreaterThan(0);
        expect(plan()).toEqual(plan());
      }
    }
  });

  it('uses a bridge instead of a ring on three nodes', () => {
    const { grudge, note } = planPartition('majorities-ring', names(3), undefined, random(1));
    expect([...grudge.values()].map((refused) => refused.size)).toEqual([1, 1]);
    expect(note).toBe('a ring cuts no links on three nodes, so a bridge was used instead');
    expect(planPartition('majorities-ring', names(5), undefined, random(1)).note).toBeUndefined();
  });

  it('one-way cuts one direction of a minority, most often of the leader', () => {
    const notes = Array.from({ length: 200 }, (_, seed) => {
      const { grudge, note } = planPartition('one-way', names(5), 'n3', random(seed));
      for (const [receiver, refused] of grudge) {
        for (const sender of refused) expect(refuses(grudge, sender, receiver)).toBe(false);
      }
      return note ?? '';
    });
    const leader = notes.filter((note) => /^the leader n3 is (deaf|mute)$/.test(note)).length;
    expect(leader).toBeGreaterThan(100);
    expect(notes.filter((note) => note.endsWith('deaf')).length).toBeGreaterThan(60);
    expect(notes.filter((note) => note.endsWith('mute')).length).toBeGreaterThan(60);
    expect(notes.some((note) => /^n\d, n\d are/.test(note))).toBe(true);
    expect(notes.some((note) => /n\d, n\d, n\d/.test(note))).toBe(false);
  });

  it('groups by name are cut from each other', () => {
    const shape = parseShape([['n1'], ['n2', 'n3']]);
    const { grudge, note } = planPartition(shape ?? 'halves', names(3), undefined, random(1));
    expect(grudgeJson(grudge)).toEqual({ n1: ['n2', 'n3'], n2: ['n1'], n3: ['n1'] });
    expect(note).toBe('n1 is cut off from n2, n3');
  });

  it('a recorded grudge is described by direction', () => {
    const { note } = planPartition({ n1: ['n3'], n2: ['n3'] }, names(3), undefined, random(1));
    expect(note).toBe('n1, n2 receive nothing from n3');
  });

  it('other values are not shapes', () => {
    expect([undefined, 'thirds', 3, null, ['n1'], [[1]]].map((value) => parseShape(value))).toEqual(
      Array.from({ length: 6 }, () => undefined),
    );
  });
});
