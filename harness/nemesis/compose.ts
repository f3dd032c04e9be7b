// Combines several faults into one nemesis, which routes calls, applies timeouts and restores the faults in the right
// order.

import { errorMessage } from '../../checkers/error-message.ts';
import { type Timer, withTimeout } from '../core/time/clock.ts';
import type { FaultOutcome, Nemesis } from './nemesis.ts';
import { failed, skipped } from './outcomes.ts';

/** A fault, or a nemesis without a schedule. */
export interface NamedNemesis {
  readonly name: string;
  readonly nemesis: Nemesis;
}

export interface ComposeOptions {
  readonly timer: Timer;
  /** The timeout for one call or restore, for parts that do not set their own. */
  readonly timeoutMs: number;
  /** Added to every timeout: the longest grace period that a node has for stopping. */
  readonly stopGraceMs?: number;
}

export function composeNemesis(named: readonly NamedNemesis[], options: ComposeOptions): Nemesis {
  const parts = named
    .map(({ name, nemesis }) => ({ name, nemesis, run: oneByOne(nemesis, options) }))
    .sort((a, b) => (a.nemesis.restoreOrder ?? Infinity) - (b.nemesis.restoreOrder ?? Infinity));
  let restoring: Promise<FaultOutcome> | undefined;

  /** Restores the parts sequentially, since each depends on the earlier ones. A failure does not stop the rest. */
  async function restoreAll(): Promise<FaultOutcome> {
    const outcomes: [string, FaultOutcome][] = [];
    for (const { name, nemesis, run } of parts)
      outcomes.push([name, await run('restore', () => nemesis.restore())]);
    const evidence = Object.fromEntries(outcomes.map(([name, outcome]) => [name, { ...outcome }]));
    const failures = outcomes.filter(([, { status }]) => status === 'failed');
    if (failures.length > 0) {
      const reasons = failures.map(([name, { reason }]) => `${name}: ${reason ?? 'failed'}`);
      return failed(reasons.join('; '), evidence);
    }
    if (outcomes.some(([, { status }]) => status === 'applied')) return { status: 'applied', evidence };
    return skipped('there was nothing to heal', evidence);
  }

  return {
    fs: named.flatMap(({ nemesis }) => nemesis.fs),
    async invoke(call, signal) {
      // Marks the start of a phase in the history, so that a recorded history can be checked without its run.
      if (call.f === 'phase') return { status: 'applied', evidence: {} };
      const part = parts.find(({ nemesis }) => nemesis.fs.includes(call.f));
      if (part === undefined) return failed(`no fault handles "${call.f}"`);
      const { trigger } = call;
      const outcome = await part.run(call.f, (late) => part.nemesis.invoke(call, late), signal);
      return trigger === undefined ? outcome : { ...outcome, evidence: { ...outcome.evidence, trigger } };
    },
    restore() {
      restoring ??= restoreAll().finally(() => {
        restoring = undefined;
      });
      return restoring;
    },
  };
}

type Work = (signal: AbortSignal) => Promise<FaultOutcome>;

/**
 * Runs one call at a time. A call that timed out is still awaited before the next one, so that it cannot take effect after
 * a restore.
 */
function oneByOne(nemesis: Nemesis, { timer, timeoutMs, stopGraceMs = 0 }: ComposeOptions) {
  const limitMs = (nemesis.timeoutMs ?? timeoutMs) + stopGraceMs;
  let running: { readonly what: string; readonly end: Promise<unknown> } | undefined;
  return async (what: string, work: Work, signal?: AbortSignal): Promise<FaultOutcome> => {
    const before = running;
    if (before !== undefined) {
      const ended = await withTimeout(timer, limitMs, () => before.end.then(() => ({})), signal);
      if (ended === undefined && what !== 'restore') return failed(`"${before.what}" is still running`);
    }
    const outcome = await withTimeout(
      timer,
      limitMs,
      (late) => {
        const end = work(late).catch((error: unknown) => failed(errorMessage(error)));
        const current = { what, end };
        running = current;
        return end.finally(() => {
          if (running === current) running = undefined;
        });
      },
      signal,
    );
    if (outcome !== undefined) return outcome;
    const incomplete = `"${what}" may be incomplete`;
    return signal?.aborted === true
      ? skipped(`interrupted; ${incomplete}`)
      : failed(`did not finish within ${limitMs} ms; ${incomplete}`);
  };
}
