// The calls that an adapter supports, by object. Register calls are top-level functions, and the rest are in `objects`.

import type { Store, StoreFunction } from '../adapter.ts';

export type StoreCalls<Connection> = Readonly<
  Record<string, Readonly<Record<string, StoreFunction<Connection>>>>
>;

export function callsOf<Connection>(store: Store<Connection>): StoreCalls<Connection> {
  const { objects = {} } = store;
  const others = Object.entries(objects).map(([object, functions]) => [
    object,
    Object.fromEntries(
      Object.entries(functions).map(([f, does]) => [
        f,
        (...given: Parameters<StoreFunction<Connection>>) =>
          (does as StoreFunction<Connection>).apply(store, given),
      ]),
    ),
  ]);
  const register = registerCalls(store);
  const calls = { ...(register && { register }), ...Object.fromEntries(others) } as StoreCalls<Connection>;
  const remove = store.delete;
  if (typeof remove !== 'function') return calls;
  return {
    ...calls,
    register: { ...calls['register'], delete: (at, { key }, signal) => remove.call(store, at, key, signal) },
  };
}

function registerCalls<Connection>(store: Store<Connection>): StoreCalls<Connection>[string] | undefined {
  if (store.read === undefined || store.write === undefined) return undefined;
  return {
    read: (at, { key }, signal) => store.read?.(at, key, signal),
    write: (at, { key, value }, signal) => store.write?.(at, key, value as number, signal),
    ...(store.cas && {
      cas: (at, { key, value }, signal) => {
        const [from, to] = value as [number, number];
        return store.cas?.(at, key, from, to, signal);
      },
    }),
  };
}
