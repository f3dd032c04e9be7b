// The documented shape of each adapter field.
// A shape is about types. A wrong value of the right type, such as a reserved port name, is an error in validate-adapter.ts.

import type { ActionFields } from '../../harness/api/adapter-actions.ts';
import { valueBytesRange } from '../../harness/facts/large-values/large-keys.ts';
import type { Store } from './adapter.ts';
import { restartPolicies } from './nodes/restart-policy.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Shape {
  /** Completes the words "expected …". */
  readonly expected: string;
  readonly matches: (value: unknown, owner: Pick<Partial<Store>, 'client'>) => boolean;
}
export type Shapes = Readonly<Record<string, Shape>>;

type ShapedField = Exclude<keyof Store, 'name' | 'faultline' | 'own'> | keyof ActionFields;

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

const aFunction: Shape = { expected: 'a function', matches: isFunction };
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

/** The compiler notices a field that is missing here. */
export const fieldShapes: Readonly<Record<ShapedField, Shape>> = {
  start: aFunction,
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
  debian: { expected: '12 or 13', matches: (value) => value === 12 || value === 13 },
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
  restart: {
    expected: `one of ${restartPolicies.join(', ')}`,
    matches: (value) => restartPolicies.some((policy) => policy === value),
  },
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
  leads: aFunction,
  status: aFunction,
  leave: aFunction,
  rejoin: aFunction,
  finishRejoin: aFunction,
  members: aFunction,
  transferLeadership: aFunction,
  takeSnapshot: aFunction,
  logEnd: aFunction,
  connect: aFunction,
  disconnect: aFunction,
  read: aFunction,
  write: aFunction,
  cas: aFunction,
  delete: {
    expected: 'a function, or true if the client process or objects.register has that call',
    matches: (value) => isFunction(value) || typeof value === 'boolean',
  },
  maxValueBytes: {
    expected: `an integer of at least ${valueBytesRange.min}, such as 1_000_000`,
    matches: (value) => Number.isSafeInteger(value) && Number(value) >= valueBytesRange.min,
  },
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
  state: {
    expected: 'a function, since each run needs its own, such as () => ({ accepted: [] })',
    matches: isFunction,
  },
  actions: steps,
  always: steps,
  eventually: steps,
  outageErrors: errors("['no leader', 429]"),
};

const { ports: _, ...inheritedShapes } = fieldShapes;
/** validate-roles.ts checks the fields that only a role has, and its `ports`, which may also be numbers. */
export const roleFieldShapes: Shapes = inheritedShapes;

export function isRecord(value: unknown): value is Fields {
  return Object.prototype.toString.call(value) === '[object Object]';
}
