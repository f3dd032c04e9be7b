// Sorts unread messages by their shape, and guesses the kind of each. Only advice rests on that guess.

import { isJsonObject, type Json, parseJson } from '../../json.ts';
import type { Origin } from '../events.ts';
import { readLabel } from './labels.ts';
import { normalizedName, preVoteNames, typeNames } from './members.ts';

export type UnreadExample = {
  readonly outline: string;
  readonly origin?: Origin | undefined;
  /** The parts that were not read, if the rest of an append was. */
  readonly hasUnreadEntries?: true | undefined;
  readonly mayHoldSnapshot?: true | undefined;
};

export interface Member {
  /** As code, such as `?.body?.term`. */
  readonly path: string;
  readonly name: string;
  readonly value: Json | undefined;
}

export type ShapeKind = 'append' | 'snapshot' | 'vote request' | 'vote' | 'acknowledgment';

export interface Shape extends UnreadExample {
  readonly members: readonly Member[];
  readonly type: Member | undefined;
  readonly kind: ShapeKind | undefined;
  readonly isPreVote: boolean;
}

/** Examples that differ only in omitted members become one shape, if their method or their type says that they are one. */
export function shapesOf(examples: readonly UnreadExample[]): readonly Shape[] {
  const shapes = new Map<string, Shape>();
  const calls = new Set(examples.filter(isAnswer).map(({ origin }) => origin?.method));
  for (const example of examples) {
    const isCall = calls.has(example.origin?.method);
    const members = membersOf(parseJson(example.outline), '');
    const key = keyOf(shapeOf(example, members, isCall));
    const known = shapes.get(key);
    const byPath = new Map([...(known?.members ?? []), ...members].map((member) => [member.path, member]));
    shapes.set(key, shapeOf({ ...known, ...example }, [...byPath.values()], isCall));
  }
  return [...shapes.values()];
}

/** A reply that is posted by itself gets only a receipt, which has no room for both a term and an outcome. */
function isAnswer({ origin, outline }: UnreadExample): boolean {
  const values = membersOf(parseJson(outline), '').map(({ value }) => value);
  return origin?.isResponse === true && values.includes(0) && values.includes(false);
}

function keyOf(shape: Shape): string {
  const { origin, type, members } = shape;
  const isOneKind = isNamed(shape) || (origin?.isResponse && namesKind(origin.method));
  return JSON.stringify([origin, type?.value, isOneKind || members.map(({ path }) => path).sort()]);
}

/** Whether `raftMessage` can tell it from other messages by its type or its label alone. */
export function isNamed({ type, origin }: Shape): boolean {
  if (type === undefined) return namesKind(origin?.label ?? '');
  return typeof type.value !== 'string' || !readLabel(normalizedName(type.value)).isNeutral;
}

function namesKind(label: string): boolean {
  return readLabel(normalizedName(label)).kind !== undefined;
}

/** `isCall`: its method is answered in responses. */
function shapeOf(example: UnreadExample, members: readonly Member[], isCall: boolean): Shape {
  const type = members.findLast(isType);
  const envelopes = new Set(members.map(({ path }) => path.slice(0, path.lastIndexOf('?.'))));
  const words = [example.origin?.method, ...envelopes, JSON.stringify(type?.value)].join();
  const label = readLabel(normalizedName(words));
  const names = members.map(({ name }) => name).join(' ');
  const isReply = example.origin?.isResponse ?? (label.isReply || (!isCall && looksLikeReply(members)));
  const family =
    example.hasUnreadEntries || example.mayHoldSnapshot ? 'append' : (label.kind ?? familyByNames(names));
  const kinds = isReply ? replyKinds : requestKinds;
  return { ...example, members, type, kind: family && kinds[family], isPreVote: label.isPreVote };
}

const requestKinds = { vote: 'vote request', append: 'append', snapshot: 'snapshot' } as const;
const replyKinds = { vote: 'vote', append: 'acknowledgment', snapshot: 'acknowledgment' } as const;

function familyByNames(names: string): keyof typeof requestKinds | undefined {
  const families = (['vote', 'append', 'snapshot'] as const).filter((family) =>
    familyWords[family].test(names),
  );
  return families.length === 1 ? families[0] : undefined;
}

const familyWords = {
  vote: /vote|grant|candidate/,
  append: /prev(?!ote)|commit|match/,
  snapshot: /snap|included/,
};

/** A number under a single letter may be a term. */
function isType({ name, value }: Member): boolean {
  if (!typeNames.includes(name)) return false;
  return typeof value === 'string' ? value !== '' : typeof value === 'number' && name.length > 1;
}

function looksLikeReply(members: readonly Member[]): boolean {
  if (members.some(({ value }) => Array.isArray(value))) return false;
  const flags = members.filter(isSpareFlag);
  if (!members.some(({ name }) => name.includes('candidate'))) return flags.length > 0;
  // A vote may name its candidate too.
  return flags.some(({ name }) => /grant|success|accept|reject|^(?:ok|yes|voted?)$/.test(name));
}

/** A boolean that may be the outcome in a reply, or mark a request as a pre-vote. */
export function isSpareFlag({ name, value }: Member): boolean {
  return value === false && !preVoteNames.includes(name) && !/done|transfer|force|heartbeat/.test(name);
}

function membersOf(object: Json | undefined, outer: string): readonly Member[] {
  return Object.entries(isJsonObject(object) ? object : {}).flatMap(([name, value]) => {
    const path = `${outer}?.${/^[a-z_$][\w$]*$/i.test(name) ? name : `[${JSON.stringify(name)}]`}`;
    // JSON-RPC puts its argument into a list.
    const inner =
      name === 'params' && Array.isArray(value)
        ? membersOf((value as readonly Json[])[0], `${path}?.[0]`)
        : membersOf(value, path);
    return inner.length > 0 ? inner : { path, name: normalizedName(name), value };
  });
}
