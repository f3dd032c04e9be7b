// The nodes that a node uses, as far as the adapter or the Compose file shows. Pure.

import type { Dependency } from '../../../harness/core/system.ts';
import type { NodeLayout } from './layout.ts';

/** Those that it waits for, and those whose host name is in its command or environment. */
export function dependenciesOf(user: NodeLayout, nodes: readonly NodeLayout[]): readonly Dependency[] {
  const { entrypoint = [], cmd = [], env = {}, hiddenNames = {} } = user.service?.container ?? {};
  // Neither the scheme of a URL nor a part of a path, such as /var/db, is a host name.
  const words = new Set(
    [...entrypoint, ...cmd, ...Object.values(env)]
      .join(' ')
      .toLowerCase()
      .replaceAll(/\w*:?\/\//g, ' ')
      .match(/(?<![\w./-])[\w.-]+/g),
  );
  return nodes.flatMap((other): Dependency | [] => {
    const wait = user.waitsFor.get(other.name);
    if (wait === 'healthy' || wait === 'ready') return { node: other.name, condition: 'healthy' };
    if (wait !== undefined) return { node: other.name, condition: 'started' };
    const names = hostNames(other).filter((name) => !hiddenNames[other.name]?.includes(name));
    return other !== user && names.some((name) => words.has(name)) ? { node: other.name } : [];
  });
}

function hostNames({ name, service }: NodeLayout): readonly string[] {
  return [name.toLowerCase(), ...(service?.aliases[name] ?? []), ...(service?.staticAddresses ?? [])];
}
