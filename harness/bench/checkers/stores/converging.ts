// Eventually consistent sets and counters: a read misses the newest adds, and in the end every node has them all.

import type { Json } from '../../../../checkers/json.ts';
import { type Choices, faked, type Generate, ok, type Request, simulated, update } from './simulate.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const MAX_LAG_ADDS = 10;
const MAX_AMOUNT = 5;

interface Replicated {
  readonly f: 'add' | 'broadcast';
  readonly readShare: number;
  readonly nextValue: () => number;
  /** An add that cannot go unnoticed if it is lost. */
  readonly lostValue: () => number;
  readonly add: (value: number) => void;
  /** The state without this many of the newest adds. */
  readonly read: (lag: number) => Json;
}

function converging(makeObject: (choices: Choices) => Replicated): Generate {
  return simulated((choices) => {
    const object = makeObject(choices);
    const read = (node: string, lag: number): Request => ({
      call: { f: 'read', node },
      execute: () => ok(object.read(lag)),
    });
    return {
      next({ client }) {
        const node = nodes[client % nodes.length]!;
        if (choices.chance(object.readShare)) return read(node, choices.below(MAX_LAG_ADDS));
        const value = object.nextValue();
        return update({ f: object.f, value, node }, () => object.add(value));
      },
      violation: () => [faked({ f: object.f, value: object.lostValue(), node: 'n1' })],
      closing: () => nodes.flatMap((node) => ['new-process', read(node, 0)] as const),
    };
  });
}

export function convergingSet(f: Replicated['f']): Generate {
  return converging(({ shape, unique }) => {
    const elements: number[] = [];
    return {
      f,
      readShare: 20 / shape.operations,
      nextValue: unique,
      lostValue: unique,
      add: (value) => void elements.push(value),
      read: (lag) => elements.slice(0, Math.max(0, elements.length - lag)),
    };
  });
}

export function convergingCounter({ hasDecrements }: { readonly hasDecrements: boolean }): Generate {
  return converging(({ shape, below, chance }) => {
    const sums = [0];
    return {
      f: 'add',
      readShare: 0.5,
      nextValue: () => (1 + below(MAX_AMOUNT)) * (hasDecrements && chance(0.5) ? -1 : 1),
      lostValue: () => MAX_AMOUNT * shape.operations,
      add: (value) => void sums.push(sums.at(-1)! + value),
      read: (lag) => sums.at(-1 - lag) ?? 0,
    };
  });
}
