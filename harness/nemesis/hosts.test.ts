import { expect, test } from 'vitest';
import type { Environment, Node } from '../core/environment.ts';
import { Stream } from '../core/random.ts';
import { hostInjections } from './hosts.ts';

function valuesOf(hosts: readonly (string | undefined)[], what: 'nodes' | 'links') {
  const nodes = hosts.map((host, i) => ({ name: `n${i + 1}`, ...(host === undefined ? {} : { host }) }));
  const environment = { nodes: nodes as unknown as readonly Node[] } as Environment;
  return hostInjections({ environment, stream: Stream.of(1) }, 'power-off', what).map(
    ({ call }) => call.value,
  );
}

test('every host fails as a whole, first one that leaves a majority', () => {
  expect(valuesOf(['a', 'b', 'a', 'b', 'a'], 'nodes')).toEqual([
    ['n2', 'n4'],
    ['n1', 'n3', 'n5'],
  ]);
});

test('a host is cut off from all others', () => {
  const links = valuesOf(['a', 'b', 'c', 'a'], 'links');
  expect(links).toHaveLength(3);
  expect(links).toContainEqual([
    ['n1', 'n4'],
    ['n2', 'n3'],
  ]);
});

test('a single host is not a target', () => {
  expect(valuesOf(['a', 'a'], 'nodes')).toEqual([]);
  expect(valuesOf([undefined, undefined], 'links')).toEqual([]);
});
