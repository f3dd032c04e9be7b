// The faults that an adapter defines.

import type { Node } from '../../../harness/core/environment.ts';
import type { SystemFault } from '../../../harness/core/system.ts';
import { stormFault } from '../../../harness/facts/storm-conditions.ts';
import { faultNames, faultSets } from '../../../harness/nemesis/registry.ts';
import type { Store, StoreNode } from '../adapter.ts';

type Fields = Readonly<Record<string, unknown>>;

export function systemFaults(
  faults: NonNullable<Store['faults']>,
  viewOf: (node: Node) => StoreNode,
): Readonly<Record<string, SystemFault>> {
  return Object.fromEntries(
    Object.entries(faults).map(([name, fault]): [string, SystemFault] => [
      name,
      {
        about: fault.about,
        start: async (node, signal) => fault.start(viewOf(node), signal),
        stop: async (node, signal) => fault.stop(viewOf(node), signal),
        ...(fault.tookEffect && {
          tookEffect: async (node, signal) => (await fault.tookEffect?.(viewOf(node), signal)) === true,
        }),
      },
    ]),
  );
}

/** A clause without its subject, or `undefined` if all are valid. */
export function findFaultError(faults: unknown): string | undefined {
  if (faults === undefined) return undefined;
  const shape = "such as { failover: { about: '…', start(node) {…}, stop(node) {…} } }";
  if (typeof faults !== 'object' || faults === null) return `has invalid faults; expected an object ${shape}`;
  // Released versions allowed this name.
  const taken = [...faultNames.filter((name) => name !== stormFault), ...faultSets.map(({ name }) => name)];
  for (const [name, fault] of Object.entries(faults as Fields)) {
    if (!/^[a-z][a-z0-9-]*$/.test(name))
      return `has a fault with the invalid name '${name}'; use a name such as 'failover'`;
    if (taken.includes(name)) return `has a fault named ${name}, which is a built-in fault; rename it`;
    const { about, start, stop, tookEffect } = Object(fault) as Fields;
    const isComplete = typeof about === 'string' && typeof start === 'function' && typeof stop === 'function';
    if (!isComplete || !['undefined', 'function'].includes(typeof tookEffect))
      return `has an incomplete fault ${name}; expected an object ${shape}`;
  }
  return undefined;
}
