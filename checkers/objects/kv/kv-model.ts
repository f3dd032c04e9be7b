// One key of a key-value store as a model, with which the timeline shows the key's state after each operation. Verdicts do not depend on it.

import { meaningOf } from '../../history/error-meanings.ts';
import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { isKeyWrite, type Reply } from './kv-calls.ts';
import { refusesKvCall, replyOf } from './reading/read-reply.ts';
import { hasCondition, readRequest } from './reading/read-request.ts';
import type { Version } from './specification/kv-history.ts';

interface KeyState {
  /** Undefined: the key is absent. */
  readonly value: Json | undefined;
  /** Undefined until a write or a read has returned it. */
  readonly version: Version | undefined;
}

const absent: KeyState = { value: undefined, version: undefined };

export function kv(): Model<KeyState> {
  return {
    name: 'kv',
    keyed: true,
    init: () => absent,
    step,
    key: ({ value = null, version = null }) => canonicalJson([value, version]),
    describe,
    // A get can reveal the version of a write whose reply was lost.
    isObserver: ({ f }, result) =>
      f === 'get'
        ? versionOf(replyOf(f, result?.value)) === undefined
        : !isKeyWrite(f) || result?.mismatch === true,
    readsFailure: ({ f, value }, error) =>
      (f === 'create' || f === 'update' || hasCondition(value)) && meaningOf(error) === 'rejected',
    refuses: (call, answer) => refusesKvCall(call, answer),
  };
}

function step(state: KeyState, call: Call, result: Result | undefined): Step<KeyState> {
  const { f } = call;
  if (f !== 'get' && !isKeyWrite(f)) return legal(state);
  const reply = replyOf(f, result?.value, call.value);
  const wrong = illegal(() => `the key was ${describe(state)}`);
  if (f === 'get') {
    if (result === undefined) return legal(state);
    if (!sameValue(reply.value, state.value)) return wrong;
    return legal(
      state.value === undefined ? state : { ...state, version: state.version ?? versionOf(reply) },
    );
  }
  const holds = conditionHolds(state, call);
  if (result?.mismatch === true || reply.isRejected === true) return holds === true ? wrong : legal(state);
  if (holds === false) return result === undefined ? legal(state) : wrong;
  if (f === 'delete') return reply.deleted === (state.value === undefined) ? wrong : legal(absent);
  const version = reply.version ?? reply.revision;
  const isOlder = typeof version === 'number' && typeof state.version === 'number' && version < state.version;
  return isOlder ? wrong : legal({ value: readRequest(call).value, version });
}

function versionOf({ version, modRevision }: Reply): Version | undefined {
  return modRevision ?? version;
}

/** Undefined if it depends on a version that no client has seen. */
function conditionHolds({ value, version }: KeyState, call: Call): boolean | undefined {
  const { ifVersion, ifRevision } = readRequest(call);
  const expected = ifVersion ?? ifRevision;
  if (expected === undefined) return call.f !== 'create' || value === undefined;
  if (value === undefined) return expected === 0 ? undefined : false;
  return version === undefined ? undefined : String(version) === String(expected);
}

function describe({ value, version }: KeyState): string {
  if (value === undefined) return 'absent';
  return `${canonicalJson(value)}${version === undefined ? '' : ` at version ${canonicalJson(version)}`}`;
}
