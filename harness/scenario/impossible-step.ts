// A step that cannot happen, such as a kill of a dead node, and the arguments that make one so.

import type { NodeName } from '../core/environment.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import { shown } from '../generator/validate.ts';

export class ImpossibleStep extends Error {
  override name = 'ImpossibleStep';
}

/** One name or several, as a list. Throws ImpossibleStep unless each is a node's. */
export function parseNodes(given: unknown, all: readonly NodeName[]): readonly NodeName[] {
  const names: readonly unknown[] = Array.isArray(given) ? given : [given];
  if (names.length === 0) throw new ImpossibleStep('the list of nodes is empty');
  return names.map((name) => {
    if (name instanceof Promise) throw new ImpossibleStep('it got a promise for a node; add `await`');
    if (typeof name !== 'string') throw new ImpossibleStep(`expected a node's name, but got ${shown(name)}`);
    if (all.includes(name)) return name;
    throw new ImpossibleStep(`there is no node '${name}'; ${allowedInstead(name, all)}`);
  });
}
