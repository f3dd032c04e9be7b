// The documented shape of each adapter field.
// A shape is about types. A wrong value of the right type, such as a reserved port name, is an error in validate-adapter.ts.

import { valueBytesRange } from '../../harness/facts/large-values/large-keys.ts';
import type { Store } from './adapter.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Shape {
  /** Completes the words "expected …". */
  readonly expected: string;
  readonly matches: (value: unknown, owner: Fields) => boolean;
}
export type Shapes = Readonly<Record<string, Shape>>;

/** These have always been reserved, so validate-adapter.ts checks them, with or without a pin. */
export const firstFunctions = ['start', 'connect', 'disconnect', 'read', 'write', 'cas', 'leads'] as const;
type PinOnlyField = 'delete' | 'maxValueBytes';
type ShapedField =
  | Exclude<keyof Store, 'name' | 'faultline' | 'own' | PinOnlyField | (typeof firstFunctions)[number]>
  | 'actions'
  | 'always'
  | 'eventually'
  | 'outageErrors';

const isString = (value: unknown): boolean => typeof value === 'string';
const isFunction = (value: unknown): boolean => typeof value === 'function';
const isPattern = (value: unknown): boolean => value instanceof RegExp || isString(value);
const isListOf = (value: unknown, matches: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(matches);
const isRecordOf = (value: unknown, matches: (member: unknown) => boolean): boolean =>
  typeof value === 'object' &&
  value !== null &&
  !(Symbol.iterator in value) &&
  Object.values(value).every(matches);

export const aFunction: Shape = { expected: 'a function', matches: isFunction };
const aBoolean: Shape = { expected: 'true or false', matches: (value) => typeof value === 'boolean' };
const aString = (example: string): Shape => ({
  expected: `a string, such as '${example}'`,
  matches: isString,
});
const strings = (example: string): Shape => ({
  expected: `a list of strings, such as ['${example}']`,
  matches: (value) => isListOf(value, isString),
});
const errors = (example: string): Shape => ({
  expected: `a list of strings, numbers and regular expressions, such as ${example}`,
  matches: (value) => isListOf(value, (one) => isPattern(one) || typeof one === 'number'),
});
const steps: Shape = {
  expected: "named functions or test programs, such as { async 'a name'(app, context, signal) { … } }",
  matches: (value) =>
    isRecordOf(
      value,
      (body) => isFunction(body) || (isRecord(body) && ('command' in body || 'violation' in body)),
    ),
};

/** The compiler notices a field of `Store` that is missing here. */
export const fieldShapes: Readonly<Record<ShapedField, Shape>> = {
  ports: strings('admin'),
  usualPorts: {
    expected: 'port numbers by name, such as { client: 6379 }',
    matches: (value) =>
      isRecordOf(value, (port) => typeof port === 'number' || isString(port) || port === undefined),
  },
  localhostPorts: {
    expected: 'a function, such as (number) => ({ client: 8100 + number })',
    matches: isFunction,
  },
  packages: strings('redis-server'),
  image: aString('my-store:1.4'),
  dockerfile: aString('./Dockerfile'),
  context: aString('..'),
  egress: aBoolean,
  versions: strings('1.4'),
  canDowngrade: aBoolean,
  settings: {
    expected: 'lists of values by name, such as { snapshotEntries: [1000, 10] }',
    matches: (value) => isRecordOf(value, Array.isArray),
  },
  version: strings("redis-server', '--version"),
  dataFiles: strings('*.wal'),
  syncsLater: aBoolean,
  leaderless: aBoolean,
  fixedPrimary: aBoolean,
  raft: aBoolean,
  raftMessage: aFunction,
  protoFiles: strings('proto/raft.proto'),
  availableWithMajority: aBoolean,
  strictCas: aBoolean,
  usualFaults: strings('kill:all'),
  neverLogged: {
    expected: "a list of strings and regular expressions, such as ['panic:', /assertion .* failed/]",
    matches: (value) => isListOf(value, isPattern),
  },
  logFiles: aFunction,
  files: aFunction,
  setUp: aFunction,
  join: aFunction,
  prepare: aFunction,
  afterEveryStart: aFunction,
  finishJoin: aFunction,
  prepareLeader: aFunction,
  isComplete: aFunction,
  status: aFunction,
  leave: aFunction,
  rejoin: aFunction,
  finishRejoin: aFunction,
  members: aFunction,
  transferLeadership: aFunction,
  takeSnapshot: aFunction,
  logEnd: aFunction,
  answeredBy: aFunction,
  client: aFunction,
  faults: {
    expected: "faults by name, such as { failover: { about: '…', start(node) {…}, stop(node) {…} } }",
    matches: (value) => isRecordOf(value, (fault) => isFunction(Reflect.get(Object(fault), 'start'))),
  },
  alwaysReconnect: aBoolean,
  clientsFollowLeader: aBoolean,
  definite: errors("['READONLY', 503]"),
  objects: {
    expected:
      "functions by object, such as { set: { add, read } }, or with client their names, such as { set: ['add', 'read'] }",
    matches: (value, { client }) =>
      isRecordOf(value, (calls) =>
        isFunction(client) ? isListOf(calls, isString) : isRecordOf(calls, isFunction),
      ),
  },
  actions: steps,
  always: steps,
  eventually: steps,
  outageErrors: errors("['no leader', 429]"),
};

/** Without a pin, a member with one of these names is the adapter's own, whatever its shape. */
export const pinOnlyShapes: Readonly<Record<PinOnlyField, Shape>> = {
  delete: {
    expected: 'a function, or true if the client process or objects.register has that call',
    matches: (value) => isFunction(value) || typeof value === 'boolean',
  },
  maxValueBytes: {
    expected: 'an integer of at least 16, such as 1_000_000',
    matches: (value) => Number.isSafeInteger(value) && Number(value) >= valueBytesRange.min,
  },
};

const { ports: _, ...inheritedFields } = fieldShapes;
/** The fields that the first roles did not have, and those that a role shares with its adapter. */
export const roleFieldShapes: Shapes = {
  ...inheritedFields,
  restart: aString('unless-stopped'),
  standIn: aBoolean,
};

/** The fields that are set, but do not have their shape. */
export function misshapenFields(owner: object, shapes: Shapes = fieldShapes): readonly string[] {
  const fields = owner as Fields;
  return Object.entries(shapes)
    .filter(([field, { matches }]) => fields[field] !== undefined && !matches(fields[field], fields))
    .map(([field]) => field);
}

export function isRecord(value: unknown): value is Fields {
  return Object.prototype.toString.call(value) === '[object Object]';
}
