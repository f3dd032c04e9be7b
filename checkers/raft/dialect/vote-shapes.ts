// Whether all vote requests have one shape: as their voters got them, they differ only in terms, positions, IDs, senders and
// receivers. A store may have any names for these, so a member holds a term, for example, if it changes exactly when the term does.

import type { Json } from '../../json.ts';
import { DefaultMap } from '../collections.ts';
import type { VoteRequest } from '../events.ts';
import { embeddedJson } from '../reading/embedded-json.ts';
import { groupNames, idNames, normalizedName } from '../reading/members.ts';

export interface OriginalRequest {
  readonly from: string;
  readonly to: string;
  /** Everything that the voter can see of it, before any mapping. */
  readonly content: Json;
}

const numberMeanings = ['term', 'lastIndex', 'lastTerm'] as const;
const meanings = [...numberMeanings, 'sender', 'receiver'] as const;
type Meaning = (typeof meanings)[number];
type Scalar = string | number | boolean;

const otherIdNames = ['seq', 'sequence', 'nonce', 'uuid', 'rid', 'xid', 'callid', 'traceid', 'spanid'];
const progressNames = ['time', 'timestamp', 'ts', 'sentat', 'deadline', 'commit', 'commitindex'];
const headerNames = ['contentlength', 'date', 'grpctimeout', 'secwebsocketkey', 'traceparent', 'xrequestid'];
/** These may change with every request, so only their names identify them. */
const incidentalNames = new Set([
  ...idNames,
  ...groupNames,
  ...otherIdNames,
  ...progressNames,
  ...headerNames,
]);
const senderName = /candidate|from|src|source|sender|node|server|peer|addr/i;

/** One value of each request. Two series determine each other if they always repeat the value of the same earlier request. */
class Series {
  readonly #firstRequests = new Map<Scalar | undefined, number>();

  get varies(): boolean {
    return this.#firstRequests.size > 1;
  }

  /** Returns the number of the first request that had this value. */
  add(value: Scalar | undefined, request: number): number {
    const first = this.#firstRequests.get(value) ?? request;
    this.#firstRequests.set(value, first);
    return first;
  }
}

interface Member {
  readonly series: Series;
  /** What it may hold. */
  readonly meanings: Set<Meaning>;
}

export class VoteShapes {
  readonly #known = new DefaultMap<Meaning, Series>(() => new Series());
  /** By path. */
  readonly #members = new Map<string, Member>();
  #count = 0;
  #hasOneShape = true;

  /** Must get each request once, in order. Returns it, with `hasSoleShape` as long as that holds. */
  add(request: VoteRequest, original: OriginalRequest): VoteRequest {
    if (!this.#hasOneShape) return request;
    this.#learn(request, original);
    this.#hasOneShape = this.#explainsAllChanges();
    return this.#hasOneShape ? { ...request, hasSoleShape: true } : request;
  }

  #learn({ term, last }: VoteRequest, { from, to, content }: OriginalRequest): void {
    const values = new Map(scalarsIn(content));
    for (const path of values.keys()) if (!this.#members.has(path)) this.#addMember(path);
    const number = this.#count++;
    const known = { term, lastIndex: last?.index, lastTerm: last?.term, sender: from, receiver: to };
    const firsts = new Map(meanings.map((each) => [each, this.#known.of(each).add(known[each], number)]));
    for (const [path, member] of this.#members) {
      const value = values.get(path);
      const first = member.series.add(value, number);
      for (const meaning of member.meanings)
        if (firsts.get(meaning) !== first) member.meanings.delete(meaning);
      // A mark changes with the sender too, if one node has sent only pre-votes and another only votes.
      const mayBeSender = senderName.test(path.slice(path.lastIndexOf('/'))) || String(value).includes(from);
      if (!mayBeSender || typeof value === 'boolean') member.meanings.delete('sender');
    }
  }

  /** The earlier requests have omitted it, perhaps as a zero. */
  #addMember(path: string): void {
    const series = new Series();
    if (this.#count > 0) series.add(undefined, 0);
    const unchanged = meanings.filter((meaning) => !this.#known.of(meaning).varies);
    this.#members.set(path, { series, meanings: new Set(unchanged) });
  }

  /** Each number explains only one member, since a mark may happen to change together with the term. */
  #explainsAllChanges(): boolean {
    const unused = new Set<Meaning>(numberMeanings);
    const changing = [...this.#members.values()].filter(({ series }) => series.varies);
    for (const member of changing) {
      if (member.meanings.has('sender') || member.meanings.has('receiver')) continue;
      const meaning = [...unused].find((each) => member.meanings.has(each));
      if (meaning === undefined) return false;
      unused.delete(meaning);
    }
    return true;
  }
}

function* scalarsIn(json: Json | undefined, path = ''): Generator<[path: string, value: Scalar]> {
  const value = typeof json === 'string' ? (embeddedJson(json) ?? json) : json;
  if (value === undefined || value === null) return;
  if (typeof value !== 'object') {
    yield [path, value];
    return;
  }
  const members = Object.entries(value);
  // An empty variant of a union may be the mark.
  if (members.length === 0) yield [path, '{}'];
  for (const [name, member] of members)
    if (!isIncidental(name, member)) yield* scalarsIn(member, `${path}/${name}`);
}

function isIncidental(name: string, value: Json | undefined): boolean {
  return (
    (typeof value === 'string' || typeof value === 'number') && incidentalNames.has(normalizedName(name))
  );
}
