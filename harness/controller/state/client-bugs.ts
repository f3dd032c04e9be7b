// Bugs in a user's client code that show up in call outcomes. They are reported next to the verdict.

import { faultSpans } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { OpError } from '../../../checkers/history/operation.ts';
import { isRead } from '../../../checkers/history/reads.ts';
import { plural } from '../../../checkers/plural.ts';
import type { HarnessProblem } from '../../api/run.ts';
import { failedAssertionCode } from '../../core/failed-assertion.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';

/** The error code for such an outcome. The message includes the location in the user's file. */
const clientBugCode = 'client-mistake';
const shown = 10;

export class ClientBugs {
  readonly #counts = new Map<string, { readonly message: string; count: number }>();

  /** Returns a note for the first occurrence of each bug. */
  add({ code, message = '' }: OpError): string | undefined {
    if (code !== clientBugCode && code !== failedAssertionCode) return undefined;
    // Deduplicate by location, since keys and values can differ each time.
    const key = /\([^()]+:\d+\)/.exec(message)?.[0] ?? message;
    const known = this.#counts.get(key);
    if (known !== undefined) known.count++;
    else this.#counts.set(key, { message, count: 1 });
    return known === undefined && this.#counts.size <= shown ? noteOn(message) : undefined;
  }

  notes(): readonly string[] {
    return [...this.#counts.values()]
      .toSorted((a, b) => b.count - a.count)
      .slice(0, shown)
      .map(({ message, count }) => `${noteOn(message)} (${plural(count, 'call')} without a result)`);
  }
}

const noteOn = (message: string): string => `bug in client code: ${message}`;

/**
 * A read whose assertion fails hides its result from the checker. Adapters also use assertions to reject error replies, so one
 * fails the run only if nothing explains such a reply: no fault has been injected yet, and the node has answered a read before.
 */
export function hiddenReadProblems(
  history: History,
  { faults, reads }: Pick<PlanSummary, 'faults' | 'reads'>,
): readonly HarnessProblem[] {
  const end = faultSpans(history, faults)[0]?.startIndex ?? history.length;
  const answering = new Set<string | undefined>();
  for (let index = 0; index < end; index++) {
    if (!isRead({ f: history.f(index) }, reads)) continue;
    if (history.type(index) === 'ok') answering.add(history.node(index));
    const { code, message = '' } = history.error(index) ?? {};
    if (code !== failedAssertionCode || !answering.has(history.node(index))) continue;
    const advice = 'return the value, throw an ordinary error, or make the assertion an `always` property';
    return [{ stage: 'operations', message: `${noteOn(message)}; ${advice}` }];
  }
  return [];
}
