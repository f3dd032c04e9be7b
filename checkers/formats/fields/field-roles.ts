// Recognizes by name the extra fields and columns that change what an operation means.

import type { Json } from '../../json.ts';
import { isResultColumn, plainName } from '../table/table-columns.ts';

export type FieldRole =
  /** What the call returned. */
  | 'result'
  /** The value of a read, under a name that could also hold something else. */
  | 'data'
  /** False if the call had no effect. */
  | 'success'
  /** True if the call did not complete normally. */
  | 'failure'
  /** False if the call got no answer. */
  | 'completion'
  /** A status code or word. */
  | 'status'
  /** False if a read found no value. */
  | 'presence'
  /** A precondition, previous value or option that no model supports. */
  | 'modifier'
  /** The argument of an increment. */
  | 'amount'
  /** The key. */
  | 'key'
  /** May identify the object together with the key. */
  | 'scope'
  /** May be the key. */
  | 'object'
  /** May be the key, but often identifies the request or the client. */
  | 'identifier';

const unansweredWords =
  'timed_?out|timeout|unknown|indeterminate|indefinite|ambiguous|pending|uncertain|incomplete|in_doubt|maybe|info';

const patterns: readonly (readonly [FieldRole, RegExp])[] = [
  ['result', /^(?:res|reply|retval)$/],
  ['data', /^(?:value|val|v|out|data|payload|body|got|observed|actual|values|elements|items|messages)$/],
  [
    'success',
    /^(?:is_|was_|cas_)?(?:ok|success|successful|succeeded|applied|accepted|acknowledged|written|stored|committed|swapped|exchanged|matched|acquired|granted|locked|released|unlocked|enqueued|pushed)$/,
  ],
  [
    'failure',
    new RegExp(`^(?:is_|was_)?(?:failed|aborted|rejected|rolled_back|conflict|${unansweredWords})$`),
  ],
  [
    'completion',
    /^(?:is_|was_|has_)?(?:completed?|finished|done|answered|responded|acked|known|definite|certain)$/,
  ],
  ['status', /^(?:output_)?(?:outcome|state|(?:http_)?status(?:_code)?|http_code)$/],
  ['presence', /^(?:(?:is_|was_|key_|out_|output_|got_)?(?:exists|present|found|hit)|has_value)$/],
  [
    'modifier',
    /^(?:(?:only_)?if_\w+|nx|xx|cas|(?:pre)?cond(?:ition)?|compare|(?:expect|expected|prev|previous|old)(?:_(?:val|value|version|rev|revision|etag|exist|kv|index))?|ttl(?:_\w+)?|expir(?:y|es?|ation)(?:_\w+)?|priority)$/,
  ],
  ['amount', /^(?:amount|delta|by|step)$/],
  ['key', /^(?:key|k|reg|register|obj|object)(?:_(?:name|id))?$/],
  ['scope', /^(?:table|bucket|namespace|collection|keyspace|column|field)(?:_(?:name|id))?$/],
  [
    'object',
    /^(?:path|file|znode|doc|document|item|record|row|cell|slot|entity|resource|account|var|variable|addr|address|lock|mutex|queue|stack|list|set|counter|topic|stream|partition)(?:_(?:name|id|key))?$/,
  ],
  ['identifier', /^(?:id|name)$/],
];

const roles = new Map<string, FieldRole | undefined>();
const maxCachedNames = 1000;

/** Undefined for a field that no verdict depends on. */
export function roleOf(name: string): FieldRole | undefined {
  if (!roles.has(name)) {
    if (roles.size === maxCachedNames) roles.clear();
    const plain = plainName(name);
    const role = patterns.find(([, pattern]) => pattern.test(plain))?.[0];
    roles.set(name, role ?? (isResultColumn(name) ? 'result' : undefined));
  }
  return roles.get(name);
}

/** Whether a field of this name holds a version or revision of the stored data. */
export function isVersionName(name: string): boolean {
  return /^(?:(?:mod|key|object|row|doc|resource|new|current|base)_?)?(?:version|revision|rev|e_?tag|generation)(?:_id)?$|^modify_?index$/.test(
    plainName(name),
  );
}

const acquires = ['acquire', 'lock'];
const releases = ['release', 'unlock'];

/** Functions that may decline to do anything, and then return false. */
export const conditionalCalls: ReadonlySet<string> = new Set([
  'cas',
  ...acquires,
  ...releases,
  'enqueue',
  'push',
  'transfer',
  'create',
  'update',
]);

/** Recorders with one struct for all operations write these flags as false for the other functions. */
const callsByFlag: Readonly<Record<string, readonly string[]>> = {
  swapped: ['cas'],
  exchanged: ['cas'],
  matched: ['cas'],
  acquired: acquires,
  granted: acquires,
  locked: acquires,
  released: releases,
  unlocked: releases,
  enqueued: ['enqueue'],
  pushed: ['push'],
};

export const readCalls: ReadonlySet<string> = new Set(['read', 'get', 'contains', 'poll']);

/** Whether the field says that a call of `f` had no effect. */
export function reportsNoEffect(name: string, value: Json, f: string): boolean {
  if (roleOf(name) !== 'success' || !isFalse(value)) return false;
  const flag = plainName(name).replace(/^(?:is|was)_/, '');
  if (flag.startsWith('cas_')) return f === 'cas';
  if (Object.hasOwn(callsByFlag, flag)) return callsByFlag[flag]?.includes(f) === true;
  return !readCalls.has(f) || /^(?:ok|succe)/.test(flag);
}

/** Whether the field reports an error, after which the outcome may be unknown. */
export function reportsError(name: string, value: Json, f: string): boolean {
  const role = roleOf(name);
  if (role === 'failure') return isTrue(value);
  if (role !== 'status' || typeof value === 'object') return false;
  const status = String(value);
  if (status === '404') return !readCalls.has(f) && f !== 'delete';
  return /^[45]\d\d$|fail|error|abort|reject|conflict|mismatch|time[d_ -]*out|unknown|^false$/i.test(status);
}

/** Whether the field says that the call got no answer, and not only that it failed. */
export function saysUnanswered(name: string, value: Json): boolean {
  if (roleOf(name) === 'completion') return isFalse(value);
  return new RegExp(`(?:^|_)(?:${unansweredWords})$`).test(plainName(name)) && isTrue(value);
}

function isTrue(value: Json): boolean {
  return value === true || (typeof value === 'string' && /^(?:true|t|yes)$/i.test(value));
}

/** Whether the value means false, including the spellings of tables and databases. */
export function isFalse(value: Json): boolean {
  return value === false || value === 0 || (typeof value === 'string' && /^(?:false|f|no|0)$/i.test(value));
}
