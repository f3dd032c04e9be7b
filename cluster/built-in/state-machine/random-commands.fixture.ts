// Random commands with few keys, sessions, values and sequence numbers, so that they collide. Timestamps may decrease, as they
// can across leaders.

import * as fc from '../../../checkers/fast-check.fixture.ts';
import type { Json } from '../../../checkers/json.ts';
import type { Command, Condition, Operation, RegisterCommand } from './command.ts';

const key = fc.constantFrom('a', 'b', '__proto__');
const value = fc.constantFrom<Json[]>(0, 1, '1', null, [], [1], { a: 1 });
const atMs = fc.nat(200);
const session = fc.integer({ min: 1, max: 6 });

const changes = [
  fc.record({ op: fc.constant('write' as const), key, value }),
  fc.record(
    { op: fc.constant('append' as const), key, value, limit: fc.nat(40) },
    { requiredKeys: ['op', 'key', 'value'] },
  ),
  fc.record({ op: fc.constant('add' as const), key, amount: fc.maxSafeInteger() }),
] as const;
const condition: fc.Arbitrary<Condition> = fc.oneof(
  fc.record({ key, value }),
  fc.record({ key, version: fc.nat(20) }),
  fc.record({ key, absent: fc.constant(true as const) }),
);
const operations = fc.array<Operation>(
  fc.oneof(fc.record({ op: fc.constantFrom('read', 'delete'), key }), ...changes),
  { maxLength: 4 },
);
const command: fc.Arbitrary<RegisterCommand> = fc.oneof(
  ...changes,
  fc.record({ op: fc.constant('cas' as const), key, from: value, to: value }),
  fc.record({
    op: fc.constant('txn' as const),
    if: fc.array(condition, { maxLength: 2 }),
    then: operations,
    else: operations,
  }),
);
const sequence = fc.oneof(fc.nat(8), fc.nat(100));
const once = fc.record(
  { op: fc.constant('once' as const), atMs, session, sequence, command, keep: fc.nat(10) },
  { requiredKeys: ['op', 'atMs', 'session', 'sequence', 'command'] },
);

export const randomCommand: fc.Arbitrary<Command> = fc.oneof(
  { weight: 2, arbitrary: command },
  { weight: 4, arbitrary: once },
  { weight: 1, arbitrary: fc.record({ op: fc.constant('open-session' as const), atMs, idleMs: fc.nat(50) }) },
  { weight: 1, arbitrary: fc.record({ op: fc.constant('close-session' as const), atMs, session }) },
);

export const randomCommands = fc.array(randomCommand, { maxLength: 60 });
