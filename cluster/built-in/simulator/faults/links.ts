// Link rules that a fault sets and removes, independently of the nemesis.

import type { Link, LinkRule } from '../../../../harness/core/environment.ts';
import type { World } from '../world/world.ts';

/** `unheard`: messages from the node are lost. `deaf`: messages to the node are lost. */
export type Direction = 'cut' | 'unheard' | 'deaf';

/**
 * Sets a rule, by default a cut, on the links between these nodes and all others that have none yet. Returns a function that removes
 * it.
 */
export function cut(
  world: World,
  side: readonly string[],
  how: Direction = 'cut',
  rule: LinkRule = { kind: 'drop' },
): () => void {
  const { network } = world;
  const links = linksAcross(world, side, how).filter((link) => network.rule(link) === undefined);
  for (const link of links) network.setRule(link, rule);
  return () => {
    for (const link of links) if (network.rule(link) === rule) network.setRule(link, undefined);
  };
}

/** Also takes over links that another fault holds, which could heal them later. */
export function cutPermanently(world: World, name: string, how: Direction): void {
  for (const link of linksAcross(world, [name], how)) world.network.setRule(link, { kind: 'drop' });
}

function linksAcross({ machines }: World, side: readonly string[], how: Direction): readonly Link[] {
  const others = machines.map(({ name }) => name).filter((name) => !side.includes(name));
  return side.flatMap((name) =>
    others.flatMap((other): readonly Link[] => [
      ...(how === 'deaf' ? [] : [{ from: name, to: other }]),
      ...(how === 'unheard' ? [] : [{ from: other, to: name }]),
    ]),
  );
}

/** The leader with the highest term, if several nodes claim leadership. */
export function latestLeader({ machines }: World): World['machines'][number] | undefined {
  const termOf = ({ watched }: World['machines'][number]): number =>
    watched?.replica?.role === 'leader' ? watched.replica.raft.term : 0;
  return machines.filter((machine) => termOf(machine) > 0).toSorted((a, b) => termOf(b) - termOf(a))[0];
}
