// Migrates what a run recorded of its control run. Pure.

import { elementsOf, type Members, membersOf, omit } from './members.ts';

/** Up to 0.11.0, it counted errors by their text, and kept its end apart if a node had exited. `writes` are the run's `progressCalls`. */
export function migrateControl(stored: Members, writes: readonly unknown[]): Members {
  if (stored['errorShares'] === undefined) return stored;
  const { failures, afterCrash = failures, calls, slowMs } = { ...stored, ...membersOf(stored['afterExit']) };
  const signatures = elementsOf(afterCrash).map(String);
  const silent = signatures.flatMap((text) =>
    text.startsWith('all calls fail') ? writes : (/^"(.*)" is /.exec(text)?.[1] ?? []),
  );
  const usual = (laps: string): Members =>
    usualCallsOf(membersOf(calls)[laps], membersOf(slowMs), silent.map(String));
  return {
    ...omit(stored, 'failures', 'calls', 'errorShares', 'slowMs', 'afterCrash', 'afterExit', 'listed'),
    closing: usual('closing'),
    late: usual('late'),
    refusedSteps: signatures,
  };
}

/** A kind of call is its function, and whether it only reads. A kind that no node answered is missing from the tally. */
function usualCallsOf(tally: unknown, medians: Members, silent: readonly string[]): Members {
  const services = elementsOf(tally).map(membersOf);
  const kinds = [
    ...Object.keys(medians),
    ...services.map(({ call }) => String(call).replace(/ \w+$/, '')),
    ...silent,
  ].flatMap((f) => [true, false].map((reads) => ({ f, kind: `${f} ${reads}` })));
  const entries = kinds.map(({ f, kind }) => {
    const own = services.filter(({ call }) => call === kind);
    const sum = (count: string): number => own.reduce((total, service) => total + Number(service[count]), 0);
    const refusedShare = silent.includes(f) ? 1 : (sum('calls') - sum('answers')) / Math.max(1, sum('calls'));
    return [kind, { refusedShare, ...(f in medians && { medianMs: medians[f] }) }];
  });
  return Object.fromEntries(entries);
}
