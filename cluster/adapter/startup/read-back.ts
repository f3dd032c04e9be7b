// Waits until a read shows the smoke check's write, and tells a wrong adapter from a lost write and a lagging replica.

import type { Call } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { AdapterError, EnvironmentError } from '../../../harness/core/errors.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import type { FirstCalls } from './first-calls.ts';

/** For stores that answer reads from replicas that lag. */
const visibleMs = 5_000;
const pollMs = 50;

/** A write that a node has acknowledged. */
export interface Canary {
  readonly adapter: string;
  readonly node: string;
  readonly key: string;
  readonly calls: FirstCalls & { readonly look: Call };
  readonly read: (key: string) => Promise<Json | undefined>;
  readonly write: (key: string) => Promise<unknown>;
  /** Whether a replica that lacks the write could return this value. */
  readonly mayBeStale: (value: Json | undefined) => boolean;
}

export interface ReadBackReport {
  /** Called if the store has lost the first write, and kept a second one, which shows that the adapter is right. */
  readonly onLoss?: (sentence: string) => void;
  /** The error to report if the start times out before the check has ended. */
  suspicion?: AdapterError | EnvironmentError | undefined;
}

/** Throws AdapterError if neither the write nor a second one can be read. */
export async function readBack(
  { adapter, node, key, calls, read, write, mayBeStale }: Canary,
  report: ReadBackReport,
  time: RunTime,
  signal: AbortSignal,
): Promise<void> {
  const { change, look, shows, expected } = calls;
  const describeMiss = (ofKey: string, value: Json | undefined): string =>
    `${node} acknowledged the ${change.f} of 1 to ${ofKey}, but ${look.f} returns ${JSON.stringify(value) ?? 'nothing'}`;
  const explain = (miss: string, alternative: string): string =>
    `${miss}: either the adapter's ${look.f} or ${change.f} is wrong, or ${alternative}; expected ${expected}`;

  /** Undefined once a read shows the write. Otherwise, what it returns instead. */
  async function awaitChange(ofKey: string): Promise<string | undefined> {
    const startedAt = performance.now();
    // It outlasts later empty results, since a queue returns each value only once.
    let wrong: string | undefined;
    for (let value = await read(ofKey); !shows(value); value = await read(ofKey)) {
      const miss = describeMiss(ofKey, value);
      if (!mayBeStale(value) || calls.isMalformed?.(value) === true) wrong = miss;
      report.suspicion =
        wrong === undefined
          ? new EnvironmentError(explain(miss, 'the store needs a longer --start-timeout'), { node })
          : new AdapterError(adapter, explain(wrong, 'the store changed the value'));
      if (performance.now() - startedAt > visibleMs) return wrong ?? miss;
      await time.sleep(pollMs, signal);
    }
    report.suspicion = undefined;
    return undefined;
  }

  const miss = await awaitChange(key);
  if (miss === undefined) return;
  const seen = `${miss} ${visibleMs / 1000} s later, with no fault active`;
  const secondKey = `${key}-2`;
  // As with the first key, whose absence a cache may have kept.
  await read(secondKey);
  await write(secondKey);
  if ((await awaitChange(secondKey)) !== undefined)
    throw new AdapterError(adapter, explain(seen, `the store lost the ${change.f}`));
  // A replica that was slow to start has it by now.
  if ((await awaitChange(key)) !== undefined)
    report.onLoss?.(
      `lost write before the test: ${seen}, while a later ${change.f} to ${secondKey} was read back`,
    );
}
