// Shows a user the shapes of unread messages, and a `raftMessage` with a case for each.

import { parseJson } from '../../json.ts';
import { groupNames, idNames, normalizedName, preVoteNames } from './members.ts';
import { recognize } from './recognize.ts';
import {
  isNamed,
  isSpareFlag,
  type Member,
  type Shape,
  type ShapeKind,
  shapesOf,
  type UnreadExample,
} from './shapes.ts';

const maxShapes = 10;

const paperMessages: Readonly<
  Record<ShapeKind, { readonly type?: string; readonly names: readonly string[] }>
> = {
  append: {
    type: 'AppendEntries',
    names: ['term', 'prevLogIndex', 'prevLogTerm', 'entries', 'leaderCommit'],
  },
  snapshot: { names: ['term', 'lastIncludedIndex', 'lastIncludedTerm'] },
  'vote request': { type: 'RequestVote', names: ['term', 'lastLogIndex', 'lastLogTerm'] },
  vote: { names: ['term', 'voteGranted'] },
  acknowledgment: { names: ['term', 'success'] },
};

/** A mapping that dropped these would change what a message means. */
const keptNames = { preVote: preVoteNames, matchIndex: ['matchindex'], id: idNames, group: groupNames };

export interface MappingHint {
  /** Such as `/vote { epoch, from }`. */
  readonly shapes: readonly string[];
  /** Statements, in which an ellipsis stands for each value that the user must fill in. */
  readonly cases: readonly string[];
}

export function mappingHint(examples: readonly UnreadExample[]): MappingHint {
  const all = shapesOf(examples).toSorted(
    (a, b) => Number(a.kind === undefined) - Number(b.kind === undefined),
  );
  const shown = all.slice(0, maxShapes);
  // A case must come before those whose members it has too.
  const mapped = shown.filter(needsCase).sort((a, b) => b.members.length - a.members.length);
  const cases = new Set(
    mapped.map((shape, i) => `if (${conditionOf(shape, mapped.slice(i + 1))}) return ${resultOf(shape)};`),
  );
  const rest = all.length > maxShapes ? [`and ${all.length - maxShapes} more`] : [];
  return { shapes: [...new Set(shown.map(describe)), ...rest], cases: [...cases] };
}

function describe({ origin, type, members, hasUnreadEntries, mayHoldSnapshot }: Shape): string {
  const names = members.map(({ path }) => path.replaceAll('?.[', '[').replaceAll('?', '').replace(/^\./, ''));
  const words = [
    origin?.isResponse && `the response to${origin.method === '' ? ' a call' : ''}`,
    origin?.method || (typeof type?.value === 'string' && type.value),
    typeof type?.value === 'number' && `type ${type.value}`,
    names.length === 0 ? '{}' : `{ ${names.join(', ')} }`,
    hasUnreadEntries && '(the terms of its entries)',
    mayHoldSnapshot && '(a part that may be a snapshot)',
  ];
  return words.filter(Boolean).join(' ');
}

/** A response with the paper's names was unread only because its request was. */
function needsCase(shape: Shape): boolean {
  if (shape.members.length === 0) return Boolean(shape.origin?.label);
  if (!shape.origin?.isResponse) return true;
  const [reply] = recognize(parseJson(shape.outline) ?? null, { request: { type: 'vote', term: 0 } });
  return reply?.outline !== undefined || reply?.term === undefined;
}

function conditionOf(shape: Shape, later: readonly Shape[]): string {
  const { type, origin } = shape;
  const tests = [
    ...(origin?.label || origin?.isResponse ? [labelTest(origin.label)] : []),
    ...(type === undefined ? [] : [`${codeFor(type)} === ${JSON.stringify(type.value)}`]),
  ];
  const rivals = later.filter((other) => other.origin?.label === origin?.label);
  return [...tests, ...(isNamed(shape) ? [] : memberTests(shape, rivals))].join(' && ');
}

function labelTest(pattern: string): string {
  if (!pattern.includes('*')) return `label === ${JSON.stringify(pattern)}`;
  return `/^${pattern.replaceAll(/[^\w *-]/g, '\\$&').replaceAll('*', '.*')}$/.test(label)`;
}

const commonNames = [
  ...idNames,
  ...groupNames,
  'type',
  'term',
  'success',
  'from',
  'to',
  'src',
  'dest',
  'time',
];

/** They must fail for the rivals, and should for the messages that were understood. */
function memberTests({ members, outline }: Shape, rivals: readonly Shape[]): readonly string[] {
  const isSet = ({ value }: Member): boolean => value !== null;
  const own = members.filter((member) => isSet(member) && !commonNames.includes(member.name));
  const missing = rivals.flatMap(
    (rival) =>
      members.filter(isSet).find(({ path }) => !rival.members.some((each) => each.path === path)) ?? [],
  );
  const tests = [...new Set([...own, ...missing])].map((member) => `${codeFor(member)} != null`);
  if (own.length > 0) return tests;
  return [
    ...tests,
    `Object.keys(m).length === ${Object.keys(parseJson(outline) ?? {}).length}`,
    ...members.map((member) => `${codeFor(member)} !== undefined`),
  ];
}

function resultOf(shape: Shape): string {
  // The responses to two calls may look alike, and `success` fits both.
  const kind = shape.origin?.isResponse && shape.kind !== undefined ? 'acknowledgment' : shape.kind;
  if (kind === undefined) return '…';
  const { type, names } = paperMessages[kind];
  const values = new Map(type === undefined ? [] : [['type', `"${type}"`]]);
  for (const name of names) values.set(name, valueNamed(shape, [normalizedName(name)]) ?? '…');
  if (shape.hasUnreadEntries || (kind === 'append' && values.get('term') === '…'))
    values.set('entries', `${values.get('entries')}?.map((entry) => ({ ...entry, term: … }))`);
  if (shape.mayHoldSnapshot) values.set('lastIncludedIndex', '…');
  if (kind === 'vote request' && shape.members.some(isSpareFlag)) values.set('preVote', '…');
  for (const [name, ownNames] of Object.entries(keptNames)) {
    const value = valueNamed(shape, ownNames);
    if (value !== undefined) values.set(name, value);
  }
  if (shape.isPreVote && !shape.origin?.isResponse) values.set('preVote', 'true');
  return `{ ${[...values].map(([name, value]) => `${name}: ${value}`).join(', ')} }`;
}

function valueNamed({ members }: Shape, names: readonly string[]): string | undefined {
  const [member] = names.flatMap((name) => members.filter((each) => each.name === name));
  return member && codeFor(member);
}

function codeFor({ path }: Member): string {
  return `m${path.slice(path.startsWith('?.[') ? 2 : 1)}`;
}
