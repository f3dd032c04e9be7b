// The faults that an adapter defines.

import type { Node } from '../../../harness/core/environment.ts';
import type { SystemFault } from '../../../harness/core/system.ts';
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
export function findFaultError(faults: Store['faults'] = {}): string | undefined {
  const shape = "such as { failover: { about: '…', start(node) {…}, stop(node) {…} } }";
  const taken = [...faultNames, ...faultSets.map(({ name }) => name)];
  for (const [name, fault] of Object.entries(faults)) {
    if (!/^[a-z][a-z0-9-]*$/.test(name))
      return `has a fault with the invalid name '${name}'; use a name such as 'failover'`;
    if (taken.includes(name)) return `has a fault named ${name}, which is a built-in fault; rename it`;
    const { about, stop, tookEffect } = Object(fault) as Fields;
    const isComplete = typeof about === 'string' && typeof stop === 'function';
    if (!isComplete || !['undefined', 'function'].includes(typeof tookEffect))
      return `has an incomplete fault ${name}; expected an object ${shape}`;
  }
  return undefined;
}
