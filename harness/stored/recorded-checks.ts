// The checks that cannot be repeated on a run of format 1, because it lacks the facts that today's rules need. Their stored results take
// the place of those facts. The history, Raft's messages, crashes and logs are always checked again. Pure.

import { elementsOf, isObject, type Members, membersOf } from './members.ts';

/** Undefined if every check can be repeated. A check that had nothing to report is null. */
export function recordedChecksOf(run: Members, results: Members): Members | undefined {
  const { parts, excused } = membersOf(results['result']);
  const names = unrepeatableChecks(run);
  if (!isObject(parts) || names.length === 0) return undefined;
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
    names.map((name) => [name, isObject(parts[name]) ? { ...parts[name], ...details[name] } : null]),
  );
}

function unrepeatableChecks(run: Members): readonly string[] {
  const [, minor = Infinity] = /^0\.(\d+)\./.exec(String(membersOf(run['versions'])['faultline'])) ?? [];
  return [
    // Control runs, and properties that are tried on every node, came with 0.5.0 and 0.4.0.
    ...(Number(minor) < 5 ? ['actions'] : []),
    // Laps have been sampled as they are today since 0.9.0.
    ...(Number(minor) < 9 ? ['liveness', 'nodes'] : []),
    // Only a pinned test's thresholds counted exactly the calls without a mark.
    ...(membersOf(run['plan'])['isPinned'] === true ? [] : ['costs']),
  ];
}
