// The sequential specification of one key of a key-value store. Calls on prefixes and revisions have no effect in it: `kv-checker.ts`
// checks those.

import type { Call, Result } from '../../history/operation.ts';
import { canonicalJson, type Json, sameValue } from '../../json.ts';
import { untilTold } from '../../linearizability/any-state.ts';
import { illegal, legal, type Model, type Step } from '../../model.ts';
import { withType } from '../../object-type.ts';
import { refuseInitial } from '../unsupported-input.ts';
import { partitionByKey } from './key-partition.ts';
import {
  conditionFailed,
  expectedVersion,
  isKeyWrite,
  type Reply,
  refusesKvCall,
  replyOf,
  sameVersion,
  type Version,
  writtenValue,
} from './kv-calls.ts';
import { revisionOrder } from './revision-order.ts';

interface KeyState {
  /** Undefined: the key is absent. */
  readonly value: Json | undefined;
  /** Undefined until a write or a read has returned it. */
  readonly version: Version | undefined;
  /** The last version that is known, which the next one must exceed or differ from. A delete resets it, unless it is a revision. */
  readonly previous: Previous | undefined;
}

interface Previous {
  readonly version: Version;
  readonly value: Json | undefined;
  readonly isRevision: boolean;
}

const absent: KeyState = { value: undefined, version: undefined, previous: undefined };

export function kv(initial?: Json): Model<KeyState> {
  if (initial !== undefined)
    throw refuseInitial('key-value store', initial, 'no initial value, since it starts out empty');
  const model: Model<KeyState> = {
    name: 'kv',
    keyed: true,
    init: () => absent,
    step,
    key: ({ value = null, version = null, previous }) =>
      canonicalJson([
        value,
        version,
        previous?.version ?? null,
        previous?.value ?? null,
        previous?.isRevision ?? null,
      ]),
    describe,
    // A get can reveal the version of a write whose reply was lost.
    isObserver: ({ f }, result) =>
      f === 'get'
        ? replyOf(f, result?.value).version === undefined
        : !isKeyWrite(f) || result?.mismatch === true,
    readsFailure: ({ f }, error) => (f === 'create' || f === 'update') && error?.code === conditionFailed,
    refuses: refusesKvCall,
  };
  return withType(
    { ...model, fromAnyState: () => untilTold(model, stateBefore) },
    { monitors: [revisionOrder], partition: partitionByKey, source: { module: import.meta.url, make: kv } },
  );
}

function step(state: KeyState, call: Call, result: Result | undefined): Step<KeyState> {
  const { f } = call;
  if (f === 'get') return result === undefined ? legal(state) : read(state, replyOf(f, result.value));
  if (!isKeyWrite(f)) return legal(state);
  const holds = condition(state, call);
  if (result?.mismatch === true)
    return holds === true
      ? illegal(() => `it was refused, though the key was ${describe(state)}`)
      : legal(state);
  if (holds === false)
    return result === undefined
      ? legal(state)
      : illegal(() => `it succeeded, though the key was ${describe(state)}`);
  const reply = replyOf(f, result?.value);
  if (f === 'delete') return remove(state, reply);
  const isRevision = reply.version === undefined && reply.revision !== undefined;
  const next = { value: writtenValue(call), version: undefined, previous: state.previous };
  return withVersion(next, reply.version ?? reply.revision, isRevision);
}

/** Whether the condition of a write holds; undefined if that depends on a version that nobody has seen. */
function condition(state: KeyState, call: Call): boolean | undefined {
  if (call.f !== 'update') return call.f !== 'create' || state.value === undefined;
  if (state.value === undefined) return false;
  const expected = expectedVersion(call);
  if (state.version !== undefined) return sameVersion(state.version, expected);
  return canBeNext(state, expected) ? undefined : false;
}

function read(state: KeyState, { value, version }: Reply): Step<KeyState> {
  const isSame = version === undefined || state.version === undefined || sameVersion(version, state.version);
  if (!sameValue(value, state.value) || !isSame) return illegal(() => `the key was ${describe(state)}`);
  if (value === undefined || state.version !== undefined) return legal(state);
  return withVersion(state, version, state.previous?.isRevision === true);
}

function remove(state: KeyState, { deleted, revision }: Reply): Step<KeyState> {
  if (deleted === (state.value === undefined))
    return illegal(
      () => `it ${deleted ? 'deleted a value' : 'found nothing'}, though the key was ${describe(state)}`,
    );
  const previous = state.previous?.isRevision === true ? state.previous : undefined;
  if (state.value === undefined || revision === undefined || previous === undefined)
    return legal({ ...absent, previous });
  return revision > Number(previous.version)
    ? legal({ ...absent, previous: { version: revision, value: undefined, isRevision: true } })
    : illegal(() => `it has revision ${revision}, after revision ${previous.version}`);
}

function withVersion(state: KeyState, version: Version | undefined, isRevision: boolean): Step<KeyState> {
  if (version === undefined) return legal(state);
  if (!canBeNext(state, version))
    return illegal(
      () =>
        `it has version ${canonicalJson(version)}, after version ${canonicalJson(state.previous?.version ?? null)}`,
    );
  const { value } = state;
  return legal({ value, version, previous: { version, value, isRevision } });
}

/** An opaque version may be a hash of the value, so only a different value needs a different one. */
function canBeNext({ value, previous }: KeyState, version: Version): boolean {
  if (previous === undefined) return true;
  if (typeof version === 'number' && typeof previous.version === 'number') return version > previous.version;
  return !sameVersion(version, previous.version) || sameValue(value, previous.value);
}

/** The most permissive state in which the call could have had this result; undefined if the call says too little. */
function stateBefore(call: Call, result: Result): { state: KeyState } | undefined {
  if (result.mismatch === true) return undefined;
  const { f } = call;
  const reply = replyOf(f, result.value);
  if (f === 'get') return { state: { ...absent, value: reply.value } };
  if (f === 'update') return { state: { ...absent, value: true } };
  if (f === 'delete') return { state: { ...absent, value: reply.deleted === true ? true : undefined } };
  return isKeyWrite(f) ? { state: absent } : undefined;
}

function describe({ value, version }: KeyState): string {
  if (value === undefined) return 'absent';
  return `${canonicalJson(value)}${version === undefined ? '' : ` at version ${canonicalJson(version)}`}`;
}
