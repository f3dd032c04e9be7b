// Parses the bodies of requests. Each function throws Refusal for an invalid one.

import * as v from 'valibot';
import { canonicalJson, type Json, maxNesting } from '../../../../checkers/json.ts';
import { type Transaction, transactionShape } from '../../state-machine/command.ts';
import { isAddressText } from '../address-text.ts';
import type { HttpRequest } from '../host.ts';
import { errorReply, type MembershipChange, type Reply } from '../request.ts';

export const maxBodyBytes = 64 * 1024;
const maxKeyLength = 1024;
/** Leaves room for the commands, replies and snapshots that wrap values and also need canonical JSON. */
const maxValueNesting = maxNesting - 20;
const maxVoters = 15;
/** The limit for each list of a transaction, whose steps may read large values. */
const maxSteps = 128;

export class Refusal extends Error {
  readonly reply: Reply;
  constructor(...reply: Parameters<typeof errorReply>) {
    super(reply[0]);
    this.reply = errorReply(...reply);
  }
}

const utf8 = new TextDecoder('utf-8', { fatal: true });

export function parseBody({ body, tooLarge }: HttpRequest): Json {
  if (tooLarge) throw new Refusal('too-large', `allowed are ${maxBodyBytes} bytes`);
  let value: Json;
  try {
    value = JSON.parse(utf8.decode(body)) as Json;
    // Numbers that a double cannot represent (1e999) must not be stored as another value.
    canonicalJson(value);
  } catch {
    throw new Refusal('bad-request', 'the body is not JSON, or has a number that a double cannot hold');
  }
  if (isDeeper(value, maxValueNesting)) {
    throw new Refusal('bad-request', `the body is nested deeper than ${maxValueNesting} levels`);
  }
  return value;
}

function isDeeper(value: Json | undefined, levels: number): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return levels === 0 || Object.values(value).some((inner) => isDeeper(inner, levels - 1));
}

interface BodyKind<Shape extends v.GenericSchema> {
  readonly shape: Shape;
  /** Describes the expected form, for error messages. */
  readonly expected: string;
  /** The value to use if the body is empty. */
  readonly defaultValue?: v.InferOutput<Shape>;
}

function kindOf<const Shape extends v.GenericSchema>(kind: BodyKind<Shape>): BodyKind<Shape> {
  return kind;
}

export function parseAs<Shape extends v.GenericSchema>(
  http: HttpRequest,
  { shape, expected, defaultValue }: BodyKind<Shape>,
): v.InferOutput<Shape> {
  if (defaultValue !== undefined && http.body.length === 0 && !http.tooLarge) return defaultValue;
  const body = parseBody(http);
  const parsed = v.safeParse(shape, body);
  // An empty list would pass as an object without members.
  if (parsed.success && !Array.isArray(body)) return parsed.output;
  throw new Refusal('bad-request', `the body is ${expected}`);
}

const value = v.custom<Json>((given) => given !== undefined);
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const node = v.pipe(v.string(), v.regex(/^[\w.-]{1,64}$/));
const idleMs = v.pipe(count, v.minValue(10), v.maxValue(24 * 60 * 60 * 1000));

export const casBody = kindOf({
  shape: v.strictObject({ from: value, to: value }),
  expected: '{"from": VALUE, "to": VALUE}',
});
export const addBody = kindOf({ shape: v.pipe(v.number(), v.safeInteger()), expected: 'an integer' });
export const sessionBody = kindOf({
  shape: v.strictObject({ idleMs: v.optional(idleMs, 60_000) }),
  expected: '{"idleMs": NUMBER}, from 10 to 86400000',
  defaultValue: { idleMs: 60_000 },
});
export const transferBody = kindOf({
  shape: v.strictObject({ to: v.exactOptional(node) }),
  expected: '{"to": NODE}',
  defaultValue: {},
});
export const snapshotBody = kindOf({
  shape: v.strictObject({ keepEntries: v.exactOptional(count) }),
  expected: '{"keepEntries": NUMBER}, 0 or more',
  defaultValue: {},
});

/**
 * `add`: a learner, which does not vote; its peers use the address. `promote`: a learner becomes a voter, once it has caught
 * up. `joined`: removes the node only if this is its number in `joins` of the status (0 if it has none), so that a late
 * request cannot remove a node that was added since. `voters`: replaces all voters in one joint change.
 */
const membershipBody = kindOf({
  shape: v.union([
    v.strictObject({ add: node, address: v.pipe(v.string(), v.check(isAddressText)) }),
    v.strictObject({ promote: node }),
    v.strictObject({ remove: node, joined: v.exactOptional(count) }),
    v.strictObject({ voters: v.pipe(v.array(node), v.maxLength(maxVoters)) }),
  ]),
  expected:
    '{"add": NODE, "address": "HOST:PORT"}, {"promote": NODE}, {"remove": NODE[, "joined": N]} or {"voters": [NODE, …]}',
});

export function membershipChangeOf(http: HttpRequest): MembershipChange {
  const body = parseAs(http, membershipBody);
  if ('add' in body) return { op: 'add-node', node: body.add, address: body.address };
  if ('promote' in body) return { op: 'promote-node', node: body.promote };
  if ('voters' in body) return { op: 'set-voters', voters: body.voters };
  const { remove, ...joined } = body;
  return { op: 'remove-node', node: remove, ...joined };
}

/**
 * `{"if": [CONDITION, …], "then": [OPERATION, …], "else": [OPERATION, …]}`, as in register/command.ts. Absent lists are
 * empty.
 */
export function transactionOf(http: HttpRequest): Transaction {
  const body = parseBody(http);
  const isObject = typeof body === 'object' && body !== null && !Array.isArray(body) && !('op' in body);
  const given = isObject ? { op: 'txn', if: [], then: [], else: [], ...(body as object) } : body;
  const parsed = v.safeParse(transactionShape, given);
  if (!parsed.success) {
    const path = v.getDotPath(parsed.issues[0]);
    const wrong = path === null || path === 'op' ? '' : `; ${path} is not valid`;
    throw new Refusal(
      'bad-request',
      `a transaction is {"if": [CONDITION, …], "then": [OPERATION, …], "else": [OPERATION, …]}${wrong}`,
    );
  }
  for (const name of ['if', 'then', 'else'] as const) {
    const steps = parsed.output[name];
    if (steps.length > maxSteps) throw new Refusal('too-large', `${name} has more than ${maxSteps} items`);
    for (const step of steps) {
      if ('limit' in step) throw new Refusal('bad-request', 'an append does not take a limit');
      if (step.key === '') throw new Refusal('bad-request', `${name} has an empty key`);
      rejectLongKey(step.key);
    }
  }
  return parsed.output;
}

export function rejectLongKey({ length }: string): void {
  if (length > maxKeyLength)
    throw new Refusal('too-large', `a key of ${length}; the limit is ${maxKeyLength}`);
}
