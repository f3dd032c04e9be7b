// The checks that cannot be repeated on a run of format 1, because it lacks the facts that today's rules need. Their stored results take
// the place of those facts. The history, Raft's messages, crashes and logs are always checked again. Pure.

import { elementsOf, isObject, type Members, membersOf } from './members.ts';

/** Undefined without results. A check that had nothing to report is null. */
export function recordedChecksOf(run: Members, results: Members): Members | undefined {
  const { parts, excused } = membersOf(results['result']);
  if (!isObject(parts)) return undefined;
  const verdict = membersOf(run['verdict']);
  const itemsOf = (...kinds: readonly unknown[]) =>
    elementsOf(verdict['checklist']).filter((item) => kinds.includes(membersOf(item)['kind']));
  const events = elementsOf(verdict['excused'] ?? excused).map(membersOf);
  const details: Readonly<Record<string, Members>> = {
    actions: { checklist: itemsOf('action', 'property') },
    liveness: { excused: events.filter(({ signature }) => signature === 'did not recover') },
    nodes: {
      checklist: itemsOf('node'),
      excused: events.filter(({ sentence }) =>
        /^\S+ (?:did not (?:come back|catch up)|may (?:fail|not have caught))/.test(String(sentence)),
      ),
    },
  };
  return Object.fromEntries(
    unrepeatableChecks(run).map((name) => [
      name,
      isObject(parts[name]) ? { ...parts[name], ...details[name] } : null,
    ]),
  );
}

function unrepeatableChecks(run: Members): readonly string[] {
  const [, minor = Infinity] = /^0\.(\d+)\./.exec(String(membersOf(run['versions'])['faultline'])) ?? [];
  return [
    // Control runs, and properties that are tried on every node, came with 0.5.0 and 0.4.0.
    ...(Number(minor) < 5 ? ['actions'] : []),
    // Up to 0.10.0, other rules chose how many laps a run and its control run made.
    'liveness',
    'nodes',
    // Only a pinned test's thresholds counted exactly the calls without a mark.
    ...(membersOf(run['plan'])['isPinned'] === true ? [] : ['costs']),
  ];
}
