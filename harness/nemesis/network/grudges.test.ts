import { describe, expect, it } from 'vitest';
import * as fc from '../../../checkers/fast-check.fixture.ts';
import type { Grudge } from '../../core/environment.ts';
import { Stream } from '../../core/random.ts';
import { bridge, grudgeJson, halves, isolateOne, majoritiesRing, oneWay, refuses } from './grudges.ts';

const names = (n: number) => Array.from({ length: n }, (_, i) => `n${i + 1}`);
const sizes = fc.constantFrom(3, 4, 5, 7);
const shuffled = fc.tuple(sizes, fc.nat()).map(([n, seed]) => Stream.of(seed).source().shuffle(names(n)));

/** The nodes that a node hears, itself included. */
function hears(nodes: readonly string[], grudge: Grudge, node: string): string[] {
  return nodes.filter((other) => !refuses(grudge, node, other)).sort();
}

function isSymmetric(nodes: readonly string[], grudge: Grudge): boolean {
  return nodes.every((a) => nodes.every((b) => refuses(grudge, a, b) === refuses(grudge, b, a)));
}

describe('grudges, as literal examples', () => {
  it('majoritiesRing: with four or five nodes, each hears only its neighbors', () => {
    expect(grudgeJson(majoritiesRing(names(4)))).toEqual({ n1: ['n3'], n2: ['n4'], n3: ['n1'], n4: ['n2'] });
    expect(grudgeJson(majoritiesRing(names(5)))).toEqual({
      n1: ['n3', 'n4'],
      n2: ['n4', 'n5'],
      n3: ['n1', 'n5'],
      n4: ['n1', 'n2'],
      n5: ['n2', 'n3'],
    });
  });

  it('majoritiesRing: on three nodes nothing is cut', () => {
    expect([1, 2, 3].map((n) => majoritiesRing(names(n)).size)).toEqual([0, 0, 0]);
  });
});

describe('grudges, as properties for 3, 4, 5 and 7 nodes', () => {
  it('halves: each node hears exactly its own half, and the halves differ by at most one node', async () => {
    await fc.assert(
      fc.property(sizes, fc.nat(), (n, seed) => {
        const nodes = names(n);
        const grudge = halves(Stream.of(seed).source().shuffle(nodes));
        const groups = new Set(nodes.map((node) => hears(nodes, grudge, node).join()));
        expect(groups.size).toBe(2);
        const counts = [...groups].map((group) => group.split(',').length).sort((a, b) => a - b);
        expect(counts).toEqual([Math.floor(n / 2), Math.ceil(n / 2)]);
      }),
    );
  });

  it('isolateOne: it hears only itself, and the others hear all but it', async () => {
    await fc.assert(
      fc.property(shuffled, (nodes) => {
        const alone = nodes[0] as string;
        const grudge = isolateOne(nodes, alone);
        expect(hears(nodes, grudge, alone)).toEqual([alone]);
        for (const node of nodes.slice(1)) expect(hears(nodes, grudge, node)).toEqual(nodes.slice(1).sort());
      }),
    );
  });

  it('majoritiesRing: each node hears a different majority, and links are symmetric', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 4, max: 16 }), fc.nat(), (n, seed) => {
        const nodes = Stream.of(seed).source().shuffle(names(n));
        const grudge = majoritiesRing(nodes);
        const views = nodes.map((node) => hears(nodes, grudge, node));
        const majority = Math.floor(n / 2) + 1;
        const least = n % 4 === 3 ? majority + 1 : majority;
        expect(views.map((view) => view.length)).toEqual(nodes.map(() => least));
        expect(new Set(views.map((view) => view.join())).size).toBe(n);
        expect(isSymmetric(nodes, grudge)).toBe(true);
        expect(least).toBeLessThan(n);
      }),
    );
  });

  it('bridge: one node hears all, and without it there are two separate groups', async () => {
    await fc.assert(
      fc.property(shuffled, (nodes) => {
        const grudge = bridge(nodes);
        const middles = nodes.filter((node) => hears(nodes, grudge, node).length === nodes.length);
        expect(middles).toHaveLength(1);
        const rest = nodes.filter((node) => node !== middles[0]);
        const groups = new Set(rest.map((node) => hears(rest, grudge, node).join()));
        expect(groups.size).toBe(2);
        expect([...groups].flatMap((group) => group.split(',')).sort()).toEqual([...rest].sort());
      }),
    );
  });

  it('oneWay: deaf and mute are the reverse of each other', async () => {
    await fc.assert(
      fc.property(shuffled, fc.nat(), (nodes, k) => {
        const set = nodes.slice(0, 1 + (k % (nodes.length - 1)));
        const deaf = oneWay(nodes, set, 'deaf');
        const mute = oneWay(nodes, set, 'mute');
        for (const a of nodes) {
          for (const b of nodes) {
            expect(refuses(deaf, a, b)).toBe(set.includes(a) && !set.includes(b));
            expect(refuses(mute, a, b)).toBe(refuses(deaf, b, a));
          }
        }
      }),
    );
  });
});
