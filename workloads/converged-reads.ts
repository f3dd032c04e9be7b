// Reads at the end of a run until all nodes agree on a value that includes everything acknowledged, since nodes that gossip
// periodically need time to converge. If they never do, the last reads show it.

import type { Op } from '../checkers/history/operation.ts';
import { canonicalJson, type Json } from '../checkers/json.ts';
import { exhausted, type OpGenerator, pending } from '../harness/generator/generator.ts';

/** How the acknowledged adds and a read are compared: the number of elements, or the sum. */
export interface Amounts {
  readonly ofAdd: (value: Json | undefined) => number;
  readonly ofRead: (value: Json | undefined) => number;
}

interface State {
  /** What all acknowledged adds amount to. */
  readonly added: number;
  /** The number of adds with an unknown outcome. */
  readonly unknown: number;
  readonly round: number;
  /** Absent until the reads begin. */
  readonly startsAt?: number;
  /** The threads that have begun to read in this round, and the results. */
  readonly asked: readonly number[];
  readonly results: ReadonlyMap<number, Json | undefined>;
}

/** The checker counts a read as final only if it starts at least a second after the last add. */
const firstPauseNanos = 1.1e9;
const pauseNanos = 0.5e9;
const minRounds = 40;
/** The part of the final timeout that is left for the reads themselves. */
const readingMs = 10_000;

/** Thread t reads from node t. */
export function convergedReads(nodes: number, key: string, amounts: Amounts, maxDelayMs = 0): OpGenerator {
  const maxRounds = Math.max(minRounds, ((maxDelayMs - readingMs) * 1e6) / pauseNanos);
  const start = { added: 0, unknown: 0, round: 1, asked: [], results: new Map() };
  return readsFrom(start, { nodes, key, amounts, maxRounds });
}

interface Plan {
  readonly nodes: number;
  readonly key: string;
  readonly amounts: Amounts;
  readonly maxRounds: number;
}

function readsFrom(state: State, plan: Plan): OpGenerator {
  const self: OpGenerator = {
    next(context) {
      const { asked, results, startsAt, round } = state;
      if (startsAt === undefined) {
        const first = context.time + firstPauseNanos;
        return pending(readsFrom({ ...state, startsAt: first }, plan), first);
      }
      if (results.size === plan.nodes && (isConverged(state, plan) || round >= plan.maxRounds))
        return exhausted;
      if (results.size === plan.nodes) {
        const startsAt = context.time + pauseNanos;
        const next = readsFrom({ ...state, round: round + 1, startsAt, asked: [], results: new Map() }, plan);
        return pending(next, startsAt);
      }
      const thread = context.free.find(
        (free) => typeof free === 'number' && free < plan.nodes && !asked.includes(free),
      );
      if (typeof thread !== 'number') return pending(self, Infinity);
      const op = { time: startsAt, thread, call: { f: 'read', key: plan.key } };
      return { kind: 'op', op, rest: readsFrom({ ...state, asked: [...asked, thread] }, plan) };
    },
    update({ threadOf }, event) {
      if (event.type === 'invoke') return self;
      if (event.f === 'add') return readsFrom(withAdd(state, event, plan.amounts), plan);
      const thread = threadOf(event.process);
      if (typeof thread !== 'number' || !state.asked.includes(thread)) return self;
      const value = event.type === 'ok' ? event.value : undefined;
      return readsFrom({ ...state, results: new Map([...state.results, [thread, value]]) }, plan);
    },
  };
  return self;
}

function withAdd(state: State, { type, value }: Op, { ofAdd }: Amounts): State {
  if (type === 'ok') return { ...state, added: state.added + ofAdd(value) };
  return type === 'info' ? { ...state, unknown: state.unknown + 1 } : state;
}

function isConverged({ results, added, unknown }: State, { amounts }: Plan): boolean {
  const [first, ...others] = [...results.values()].map(textOf);
  const amount = amounts.ofRead([...results.values()][0]);
  return others.every((other) => other === first) && (unknown > 0 || amount === added);
}

/** Nodes may have the elements of a set in any order. */
function textOf(value: Json | undefined): string {
  if (!Array.isArray(value)) return canonicalJson(value ?? null);
  return value
    .map((element: Json) => canonicalJson(element))
    .sort()
    .join();
}
