import { meaningOf } from '../../history/error-meanings.ts';
import type { Json } from '../../json.ts';
import type { Model } from '../../model.ts';
import { withType } from '../../object-type.ts';
import { allowedCalls } from '../unsupported-input.ts';
import { casRegisterCalls, deleteCall, hasArgument } from './cas-pair.ts';
import { partitionRegister } from './partition-register.ts';
import { type RegisterState, registerModel } from './register-model.ts';

/**
 * Calls are `read`, `write`, `delete` and `cas`: `cas [from, to]` writes `to` if the value is `from`, and otherwise fails. Without
 * `initial` the key is absent at first. A cas with a mismatch is an observation of the value that it found. It is illegal
 * if that is the expected value.
 */
export function casRegister(initial?: Json): Model<RegisterState> {
  const name = 'cas-register';
  const refuses = allowedCalls(name, { ...casRegisterCalls, ...deleteCall }, hasArgument);
  return registerModel({ name, refuses }, casRegister, import.meta.url, initial);
}

/**
 * Like {@link casRegister}, but a `cas` that failed without reporting the value it found proves that the value was
 * not the expected one at some moment of the call. This applies only to mismatches: failures without an error, or with
 * one such as `cas-mismatch` or 412. Porcupine's etcd model includes this rule, Jepsen's models do not.
 */
export function strictCasRegister(initial?: Json): Model<RegisterState> {
  const model: Model<RegisterState> = {
    ...casRegister(initial),
    name: 'strict-cas-register',
    readsFailure: ({ f }, error) => f === 'cas' && (error === undefined || meaningOf(error) === 'rejected'),
  };
  const source = { module: import.meta.url, make: strictCasRegister };
  return withType(model, { initial, partition: partitionRegister, source });
}
