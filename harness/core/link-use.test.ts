import { describe, expect, it } from 'vitest';
import { LinkUse, likelyLeaders, whyUnused } from './link-use.ts';

const used = (...times: number[]) => {
  const use = new LinkUse();
  for (const time of times) use.carried(time);
  return use;
};

describe('a link', () => {
  it.each<[string, LinkUse, number, boolean]>([
    ['never carried anything', used(), 1_000, false],
    ['carries something all the time', used(0, 100, 200, 900), 1_000, true],
    ['carried only a greeting at the start', used(0, 20), 1_000, false],
    ['carries a write now and then', used(0, 3_000), 5_000, true],
    ['was given up long ago', used(0, 3_000), 7_000, false],
    ['began to be used just now', used(0), 50, true],
  ])('that %s', (_, use, nowMs, inUse) => {
    expect(use.isInUse(nowMs)).toBe(inUse);
  });

  it('stays in use while a fault silences it', () => {
    const use = used(0, 1_000);
    use.setBlocked(true, 1_100);
    use.setBlocked(true, 2_000);
    expect(use.isInUse(20_000)).toBe(true);
    use.setBlocked(false, 20_000);
    expect(use.isInUse(20_500)).toBe(true);
    expect(use.isInUse(25_000)).toBe(false);
  });

  it('must be used again after a process restarts', () => {
    const use = used(0, 10_000);
    use.restart();
    use.carried(11_000);
    expect(use.isInUse(12_000)).toBe(false);
  });
});

describe('the links that a rule targets', () => {
  const links = [
    { from: 'n10', to: 'n2' },
    { from: 'n2', to: 'n10' },
    { from: 'n1', to: 'n2' },
  ];

  it('are unused when none is in use, and the nodes are named', () => {
    const unused = 'n1, n2 and n10 were not using the links between them';
    expect(whyUnused('drop', links, [])).toBe(unused);
    expect(whyUnused('delay', links, [{ from: 'n3', to: 'n4' }])).toBe(unused);
  });

  it('are in use if any one is, and an empty set is not reported', () => {
    expect(whyUnused('drop', links, [{ from: 'n1', to: 'n2' }])).toBeUndefined();
    expect(whyUnused('drop', [], [])).toBeUndefined();
  });

  it("between a leader's standbys count for a delay, but not for a cut", () => {
    const standbys = [{ from: 'n2', to: 'n3' }];
    const ofLeader = [
      { from: 'n1', to: 'n2' },
      { from: 'n1', to: 'n3' },
    ];
    expect(whyUnused('delay', standbys, ofLeader)).toBeUndefined();
    expect(whyUnused('drop', standbys, ofLeader)).toBe('n2 and n3 were not using the links between them');
  });
});

describe('the likely leader', () => {
  const talk = (ageMs: number, ...pairs: readonly string[]) =>
    pairs.map((pair) => ({ from: `n${pair[0]}`, to: `n${pair[1]}`, ageMs }));

  it.each([
    [
      'exchanges messages with the others, which have none among themselves',
      ['n2'],
      talk(90, '21', '32', '24'),
    ],
    ['is unknown while the others talk too', [], talk(90, '21', '23', '31')],
    ['is unknown of two nodes', [], talk(90, '12', '21')],
    ['is no node of the past', ['n1'], [...talk(5_000, '21', '23'), ...talk(90, '12', '31')]],
  ])('%s', (_, expected, links) => {
    expect(likelyLeaders(links)).toEqual(expected);
  });
});
