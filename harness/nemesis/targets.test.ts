import { describe, expect, it } from 'vitest';
import { Stream } from '../core/random.ts';
import { chooseTargets, parseTargets, targetWords } from './targets.ts';

const names = (n: number) => Array.from({ length: n }, (_, i) => `n${i + 1}`);
const random = (seed: number) => Stream.of(seed).source();

describe('targets', () => {
  it('each word stands for a number of nodes', () => {
    const counts = [1, 2, 3, 4, 5, 7].map((n) =>
      targetWords.map((word) => chooseTargets(word, names(n), ['n1'], random(n)).nodes.length),
    );
    expect(counts).toEqual([
      // one, minority, majority, minority-third, primaries, all
      [1, 1, 1, 1, 1, 1],
      [1, 1, 2, 1, 1, 2],
      [1, 1, 2, 1, 1, 3],
      [1, 1, 3, 1, 1, 4],
      [1, 2, 3, 1, 1, 5],
      [1, 3, 4, 2, 1, 7],
    ]);
  });

  it('primaries are all nodes that claim leadership, or a random node with a note', () => {
    expect(chooseTargets('primaries', names(5), ['n4', 'n2'], random(1))).toEqual({ nodes: ['n2', 'n4'] });
    const none = chooseTargets('primaries', names(5), [], random(1));
    expect(none.nodes).toHaveLength(1);
    expect(none.note).toBe('no leader is known, so a random node was chosen');
  });

  it('a follower is a node that does not claim leadership, if there is one', () => {
    for (let seed = 1; seed <= 10; seed++) {
      expect(chooseTargets('follower', names(2), ['n1'], random(seed))).toEqual({ nodes: ['n2'] });
    }
    expect(chooseTargets('follower', names(1), ['n1'], random(1))).toEqual({ nodes: ['n1'] });
  });

  it('followers are all nodes that do not claim leadership, or all but one if none does', () => {
    expect(chooseTargets('followers', names(3), ['n2'], random(1))).toEqual({ nodes: ['n1', 'n3'] });
    const unknown = chooseTargets('followers', names(5), [], random(1));
    expect(unknown.nodes).toHaveLength(4);
    expect(unknown.note).toBe('no leader is known, so one node was left out');
  });

  it('named nodes keep the order of the cluster, and unknown names are noted', () => {
    expect(chooseTargets(['n3', 'n1'], names(3), [], random(1))).toEqual({ nodes: ['n1', 'n3'] });
    expect(chooseTargets(['n3', 'n9'], names(3), [], random(1))).toEqual({
      nodes: ['n3'],
      note: 'no such node: n9',
    });
  });

  it('other values are not targets', () => {
    expect(parseTargets('majority')).toBe('majority');
    expect(parseTargets(['n1', 'n2'])).toEqual(['n1', 'n2']);
    expect(parseTargets(undefined, 'all')).toBe('all');
    expect([parseTargets('most'), parseTargets(3), parseTargets([1]), parseTargets(undefined)]).toEqual([
      undefined,
      undefined,
      undefined,
      undefined,
    ]);
  });
});
