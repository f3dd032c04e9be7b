import { type Context, earlier, exhausted, type Next, type OpGenerator, pending } from './generator.ts';

/** Generators that run in parallel; undefined where one is exhausted. */
export type Parallel = readonly (OpGenerator | undefined)[];

interface ParallelOptions {
  readonly context: Context;
  /** Modified in place, also by `ask`: pass a copy. */
  readonly generators: (OpGenerator | undefined)[];
  /** The indexes to ask, in this order. The others wait for an event. */
  readonly order: Iterable<number>;
  readonly ask: (generator: OpGenerator, index: number) => Next;
  /** The generator that contains all of them. Returned while none of them changed, which lets outer generators skip work. */
  readonly self: OpGenerator;
  /** Rebuilds the parent from changed children. `chosen` is the index of the child whose op was executed. */
  readonly rebuild: (generators: Parallel, chosen?: number) => OpGenerator;
}

/**
 * Runs generators in parallel: the op that can start first is chosen. A tie goes to the thread that comes first in
 * `context.free`, so that generators with separate threads get calls in proportion to their number of threads. On the same
 * thread it goes to the generator that was asked first.
 */
export function soonest({ context, generators, order, ask, self, rebuild }: ParallelOptions): Next {
  let best: { next: Extract<Next, { kind: 'op' }>; index: number; time: number; rank: number } | undefined;
  let until: number | undefined = Infinity;
  let changed = false;
  for (const index of order) {
    const generator = generators[index];
    if (generator === undefined) continue;
    const next = ask(generator, index);
    if (next.kind === 'exhausted') {
      generators[index] = undefined;
    } else if (next.kind === 'pending') {
      generators[index] = next.rest;
      until = earlier(until, next.until);
    } else {
      if (next.kept !== undefined) generators[index] = next.kept;
      const time = Math.max(next.op.time, context.time);
      const rank = context.free.indexOf(next.op.thread);
      if (best === undefined || time < best.time || (time === best.time && rank < best.rank))
        best = { next, index, time, rank };
    }
    changed ||= generators[index] !== generator;
    if (best?.rank === 0 && best.time === context.time) break;
  }
  // A pending generator may still have an op before one that is planned for later.
  const wakeTime = earlier(until, best?.time ?? Infinity);
  if (best !== undefined && (best.time === context.time || wakeTime === best.time)) {
    const { next, index } = best;
    if (changed) {
      const rest = rebuild(generators.with(index, next.rest), index);
      return { kind: 'op', op: next.op, rest, kept: rebuild(generators) };
    }
    generators[index] = next.rest;
    return { kind: 'op', op: next.op, rest: rebuild(generators, index) };
  }
  if (generators.every((generator) => generator === undefined)) return exhausted;
  return pending(changed ? rebuild(generators) : self, wakeTime);
}

/** `generators` after an event; the same array if none of them changed. */
export function updateAll<Part extends OpGenerator | undefined>(
  generators: readonly Part[],
  context: Context,
  event: Parameters<OpGenerator['update']>[1],
): readonly (Part | OpGenerator)[] {
  let updated: (Part | OpGenerator)[] | undefined;
  for (let i = 0; i < generators.length; i++) {
    const generator = generators[i]?.update(context, event);
    if (generator === undefined || generator === generators[i]) continue;
    updated ??= [...generators];
    updated[i] = generator;
  }
  return updated ?? generators;
}
