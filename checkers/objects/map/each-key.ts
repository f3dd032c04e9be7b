// Each key of a linearizable map is a linearizable register. Most violations of a map show in one key, which is much faster to check.

import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { type Subhistory, subhistoryOf } from '../../linearizability/subhistory.ts';
import { pushTo } from '../../push-to.ts';
import { casRegister } from '../register/cas-register-model.ts';
import { effectsOf } from './map-calls.ts';
import { membersOf } from './map-members.ts';

export function keysAsRegisters(operations: readonly Operation[], initial: Json): Subhistory<unknown>[] {
  const initialValues = new Map(membersOf(initial));
  return Array.from(registersOf(operations), ([key, calls]) =>
    subhistoryOf<unknown>(casRegister(initialValues.get(key) ?? null), calls),
  );
}

function registersOf(operations: readonly Operation[]): Map<string, Operation[]> {
  const registers = new Map<string, Operation[]>();
  for (const operation of operations) {
    const { needs, leaves } = effectsOf(operation);
    const add = (key: string, call: Operation['call'], value?: Json): void =>
      pushTo(registers, key, {
        ...operation,
        call,
        ...(operation.result && { result: value === undefined ? {} : { value } }),
      });
    if (leaves.length === 0) for (const [key, value] of needs) add(key, { f: 'read' }, value);
    for (const [at, [key, value]] of leaves.entries()) {
      const from = needs[at];
      add(key, from === undefined ? { f: 'write', value } : { f: 'cas', value: [from[1], value] });
    }
  }
  return registers;
}
