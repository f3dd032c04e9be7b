import { meaningOf, refusesValue } from '../../history/error-meanings.ts';
import type { Json } from '../../json.ts';
import type { Model } from '../../model.ts';
import { allowedCalls } from '../unsupported-input.ts';
import { casRegisterCalls, deleteCall, hasArgument } from './cas-pair.ts';
import { type RegisterState, registerModel } from './register-model.ts';

/**
 * Calls are `read`, `write`, `delete` and `cas`: `cas [from, to]` writes `to` if the value is `from`, and otherwise fails. Without
 * `initial` the key is absent at first. A failed cas that reports the value it found is an observation of that value. One that
 * was refused, with false (the error `cas-mismatch`) or an error such as 412, proves that the value was not `from` at some moment
 * of the call. Any other failure means only that nothing happened.
 */
export function casRegister(initial?: Json): Model<RegisterState> {
  return registerWithCas('cas-register', casRegister, initial, {
    readsFailure: ({ f }, error) => f === 'cas' && refusesValue(error),
    checksFailuresLast: true,
  });
}

/** Like {@link casRegister}, but a cas may be refused although the value matches, as one that is built on versions does. */
export function weakCasRegister(initial?: Json): Model<RegisterState> {
  return registerWithCas('weak-cas-register', weakCasRegister, initial);
}

/**
 * Like {@link casRegister}, but a cas that failed without an error, or with one about a version, also proves
 * that the value was not `from`. Porcupine reads Jepsen's etcd logs in this way.
 */
export function strictCasRegister(initial?: Json): Model<RegisterState> {
  return registerWithCas('strict-cas-register', strictCasRegister, initial, {
    readsFailure: ({ f }, error) => f === 'cas' && (error === undefined || meaningOf(error) === 'rejected'),
  });
}

function registerWithCas(
  name: string,
  make: (initial?: Json) => Model<RegisterState>,
  initial: Json | undefined,
  refusals: Pick<Model<RegisterState>, 'readsFailure' | 'checksFailuresLast'> = {},
): Model<RegisterState> {
  const refuses = allowedCalls(name, { ...casRegisterCalls, ...deleteCall }, hasArgument);
  return registerModel({ ...refusals, name, refuses }, make, import.meta.url, initial);
}
