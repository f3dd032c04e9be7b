// Refutes a map's history if one of its keys alone is no linearizable register. Most violations of a map are of this kind, and a
// register is much faster to check.

import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import type { Algorithm } from '../../linearizability/algorithm.ts';
import { decideKey } from '../../linearizability/portfolio.ts';
import { subhistoryOf } from '../../linearizability/subhistory.ts';
import { pushTo } from '../../push-to.ts';
import { casRegister } from '../register/cas-register-model.ts';
import { effectsOf } from './map-calls.ts';
import { membersOf } from './map-members.ts';

export function eachMapKey(initial: Json): Algorithm {
  const initialValues = new Map(membersOf(initial));
  return {
    name: 'each-key',
    applies: () => true,
    decide(subhistory, limits) {
      let configurations = 0;
      for (const [key, operations] of registersOf(subhistory.operations())) {
        const register = casRegister(initialValues.get(key) ?? null);
        const checked = decideKey(subhistoryOf(register, operations), limits);
        configurations += checked.configurations;
        const { decision } = checked;
        // Another key may have an earlier violation.
        if (decision.validity === 'invalid')
          return { validity: 'invalid', near: decision.near ?? decision.reached ?? 0, configurations };
        if (decision.validity === 'unknown' && decision.cause !== 'limit')
          return { ...decision, reached: undefined, configurations };
      }
      return { validity: 'unknown', cause: 'limit', bytes: 0, configurations };
    },
  };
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
