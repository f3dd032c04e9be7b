// Explains results that contradict each other whatever the order: values that no client wrote, stray keys, and revisions or versions about
// which two operations disagree.

import type { History } from '../../../history/history.ts';
import type { Call } from '../../../history/operation.ts';
import { valueText } from '../../../linearizability/explain/describe-operation.ts';
import { agree, type Contradiction, type Seen } from '../facts/facts.ts';
import { isOnPage } from '../facts/omitted-keys.ts';
import { refusesKvCall } from '../reading/read-reply.ts';
import { changesOf, readRequest } from '../reading/read-request.ts';
import type { Entry, KvCall } from '../specification/kv-history.ts';
import { type Finding, type Findings, stateText, writeNoun } from './findings.ts';

export function reportContradiction(contradiction: Contradiction, found: Findings): void {
  if (contradiction.kind === 'never-written')
    return found.add('unexpected', () => neverWritten(contradiction.seen, found));
  const { kind, first, seen } = contradiction;
  const describe = { 'two-writes': twoWrites, 'two-revisions': twoRevisions, 'two-versions': twoVersions }[
    kind
  ];
  found.add('conflicting', () => describe(first, seen, found));
}

export function neverWritten(seen: Seen, found: Findings): Finding {
  const element = seen.isDelete ? `a delete of ${seen.key}` : stateText(seen.key, seen);
  const saw = `${found.actor(seen.by)} saw ${element}`;
  const request = firstRequestOf(seen, found.history);
  const finding = { shape: 'never-written', element, fault: 'unexpected' } as const;
  if (request === undefined || request > found.history.partner(seen.by))
    return {
      ...finding,
      title: 'unexpected value',
      happened: `${saw}, which no client had requested${request === undefined ? '' : ' yet'}`,
      because: ['a key changes only when a client writes it'],
      operations: [seen.by],
    };
  return {
    ...finding,
    title: 'failed write took effect',
    happened: `${saw}, though the ${found.history.f(request)} by ${found.actor(request)} had reported no effect`,
    because: ['a write that is rejected or fails must have no effect, and no other write explains this'],
    operations: [request, seen.by],
  };
}

/** The invocation of the first write that would have caused what was seen, whatever its outcome. */
function firstRequestOf(seen: Seen, history: History): number | undefined {
  for (let id = 0; id < history.length; id++) {
    const key = history.key(id) ?? '';
    if (history.type(id) !== 'invoke' || history.isNemesis(id) || !seen.key.startsWith(key)) continue;
    const call = { f: history.f(id), key, value: history.value(id) } as Call;
    if (refusesKvCall(call) !== undefined) continue;
    if (changesOf(call, readRequest(call)).some((change) => change.key === seen.key && agree(change, seen)))
      return id;
  }
  return undefined;
}

function twoWrites(first: Seen, second: Seen, found: Findings): Finding {
  const [one, other] = [first, second].map(
    (seen) => `${writeNoun(seen)} according to ${found.actor(seen.by)}`,
  );
  const element = `revision ${found.revision(second.revision as number)}`;
  return {
    shape: 'reads-disagree',
    title: 'two writes at one revision',
    happened: `${element} is ${one}, and ${other}`,
    because: ['each revision belongs to one write'],
    operations: [first.by, second.by],
    element,
    fault: 'duplicated',
  };
}

function twoRevisions(first: Seen, second: Seen, found: Findings): Finding {
  const revision = found.revision(first.revision as number);
  return {
    shape: 'appended-twice',
    title: 'write applied twice',
    happened: `${found.actor(second.by)} saw ${found.change(second)}, and ${found.actor(first.by)} at revision ${revision}`,
    because: ['only one write stored this value'],
    operations: [first.by, second.by],
    element: found.change(second),
    fault: 'unexpected',
  };
}

function twoVersions(first: Seen, second: Seen, found: Findings): Finding {
  const element = `version ${valueText(second.version)}`;
  return {
    shape: 'reads-disagree',
    title: 'wrong version',
    happened: `${found.actor(second.by)} saw ${stateText(second.key, second)} with ${element}, and ${found.actor(first.by)} with version ${valueText(first.version)}`,
    because: ['both saw the same write, which has one version'],
    operations: [first.by, second.by],
    element,
    fault: 'unexpected',
  };
}

/** The entries that a list has twice, or that lie outside its prefix or page. */
export function strayEntries({ key: prefix, entries = [], page }: KvCall): readonly Entry[] {
  const seen = new Set<string>();
  return entries.filter(
    ({ key }) => !key.startsWith(prefix) || !isOnPage(key, page) || seen.size === seen.add(key).size,
  );
}

export function strayKey({ id, key: prefix, page }: KvCall, { key }: Entry, found: Findings): Finding {
  const isRepeated = key.startsWith(prefix) && isOnPage(key, page);
  const where = key.startsWith(prefix) ? `on a page after ${page?.after}` : `under the prefix ${prefix}`;
  return {
    shape: isRepeated ? 'appended-twice' : 'never-written',
    title: 'unexpected key',
    happened: `${found.actor(id)} listed ${key} ${isRepeated ? 'twice' : where}`,
    because: ['a list has each key of its range once, and no other'],
    operations: [id],
    element: key,
    fault: isRepeated ? 'duplicated' : 'unexpected',
  };
}
