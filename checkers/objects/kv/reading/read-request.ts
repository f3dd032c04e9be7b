// Reads the argument of a call.

import type { Call } from '../../../history/operation.ts';
import { isJsonObject, type Json } from '../../../json.ts';
import { readableJson } from '../../../readable-json.ts';
import { isKeyWrite, kvFunctions, type Request } from '../kv-calls.ts';
import type { Change, Version } from '../specification/kv-history.ts';
import { isRevision, revision, version } from './member-values.ts';
import { FormError, type Members, type OnUnchecked, roleOf, Shape } from './members.ts';

const shapes = {
  update: new Shape('value', 'ifVersion', 'ifRevision'),
  delete: new Shape('ifVersion', 'ifRevision'),
  list: new Shape('limit', 'after', 'token', 'revision'),
  watch: new Shape('id', 'from', 'progress'),
  poll: new Shape('id'),
  none: new Shape(),
};

const nothing = {};
const ignore: OnUnchecked = () => {};

/** Throws a FormError. */
export function readRequest({ f, value }: Call, onUnchecked: OnUnchecked = ignore): Request {
  const argument = value ?? undefined;
  switch (f) {
    case 'put':
    case 'create':
      need(f, argument !== undefined, 'a value');
      return { value: argument };
    case 'update':
    case 'delete': {
      const { value: written, ifVersion, ifRevision } = membersOf(argument, shapes[f], onUnchecked);
      need(
        f,
        f === 'delete' || (written !== undefined && (ifVersion ?? ifRevision) !== undefined),
        '{value, ifVersion}',
      );
      return {
        value: written,
        ifVersion: version(ifVersion, 'ifVersion'),
        ifRevision: revision(ifRevision, 'ifRevision'),
      };
    }
    case 'batch': {
      const values = isJsonObject(argument) ? Object.values(argument) : [];
      need(f, values.length > 0, 'an object with a value for each key');
      if (values.includes(null)) throw new FormError('a batch cannot delete a key or write null');
      return { value: argument };
    }
    case 'get':
      membersOf(argument, shapes.none, onUnchecked);
      return nothing;
    case 'list': {
      const { limit, after, token, revision: at } = membersOf(argument, shapes.list, onUnchecked);
      need(f, after === undefined || typeof after === 'string', 'a key in after');
      return {
        limit: Number(revision(limit, 'limit') ?? 0) || undefined,
        after: after as string | undefined,
        token: token || undefined,
        revision: revision(at, 'revision') || undefined,
      };
    }
    case 'watch': {
      const { id, from } = membersOf(argument, shapes.watch, onUnchecked);
      // In etcd, revision 0 asks for the current one.
      return { id, revision: revision(from, 'from') || undefined };
    }
    case 'poll':
      return { id: isJsonObject(argument) ? membersOf(argument, shapes.poll, onUnchecked).id : argument };
    case 'compact':
      need(f, isRevision(argument), 'a revision');
      return nothing;
    default:
      throw new FormError(`a key-value store supports only ${kvFunctions.join(', ')}`);
  }
}

function membersOf(argument: Json | undefined, shape: Shape, onUnchecked: OnUnchecked): Members {
  if (isJsonObject(argument)) return shape.read(argument, onUnchecked);
  if (argument !== undefined) onUnchecked(readableJson(argument), 'value');
  return nothing;
}

function need(f: string, isGiven: boolean, what: string): void {
  if (!isGiven) throw new FormError(`${f === 'update' ? 'an' : 'a'} ${f} needs ${what}`);
}

/** Whether the argument of a delete names a version. */
export function hasCondition(value: Json | undefined): boolean {
  const isCondition = ([name, member]: [string, Json]): boolean =>
    member !== null && roleOf(name)?.startsWith('if') === true;
  return isJsonObject(value) && Object.entries(value).some(isCondition);
}

/** What a call writes if it takes effect. */
export function changesOf({ f, key = '' }: Call, { value }: Request): Change[] {
  if (f !== 'batch') return isKeyWrite(f) ? [{ key, value }] : [];
  return Object.entries(value as Record<string, Json>).map(([name, each]) => ({
    key: key + name,
    value: each,
  }));
}

/** The value that a `put`, `create` or `update` stores. */
export function writtenValue(call: Call): Json | undefined {
  return readRequest(call).value;
}

export function expectedVersion(call: Call): Version {
  const { ifVersion, ifRevision } = readRequest(call);
  return (ifVersion ?? ifRevision) as Version;
}
