// Labels calls to an adapter's functions, so that an uncaught error can be traced to a line in the adapter.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { clientCode } from '../../harness/core/client-code.ts';
import type { Store } from './adapter.ts';
import { withMembers } from './with-members.ts';

const functions = [
  'connect',
  'disconnect',
  'answeredBy',
  'read',
  'write',
  'cas',
  'delete',
  'leads',
  'status',
  'logEnd',
  'prepare',
  'isComplete',
] as const;

type AnyFunction = (...values: unknown[]) => unknown;

const places = new WeakMap<object, string>();

/** The source location of a call's function, such as `(my-store.mjs:5)`; empty if unknown. */
export function placeOfCall(store: object, object: string, f: string): string {
  const { objects, [f]: own } = store as {
    objects?: Record<string, Record<string, object>>;
    [f: string]: unknown;
  };
  return places.get(Object(objects?.[object]?.[f] ?? own)) ?? '';
}

export function labelCalls(store: Store, file: string): Store {
  const source = readFileSync(file, 'utf8');
  const labelled = (name: string, call: AnyFunction): AnyFunction => {
    const start = source.indexOf(call.toString());
    const line = start < 0 ? '' : `:${source.slice(0, start).split('\n').length}`;
    const place = `(${basename(file)}${line})`;
    const labelledCall: AnyFunction = (...values) =>
      clientCode.run(`${name} ${place}`, () => call.apply(store, values));
    places.set(labelledCall, place);
    return labelledCall;
  };
  const own = functions.flatMap((name) => {
    const call = store[name] as AnyFunction | undefined;
    return typeof call === 'function' ? [[name, labelled(name, call)]] : [];
  });
  const declared = store.objects;
  const objects = Object.entries(declared ?? {}).map(([object, calls]) => [
    object,
    Array.isArray(calls)
      ? calls
      : Object.fromEntries(
          Object.entries(calls).map(([name, call]) => [name, labelled(name, call as AnyFunction)]),
        ),
  ]);
  return withMembers(store, {
    ...Object.fromEntries(own),
    ...(declared && { objects: Object.fromEntries(objects) }),
  });
}
