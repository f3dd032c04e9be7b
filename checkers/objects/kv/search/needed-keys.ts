// Which keys must change before the urgent step can be done. This guides the search, and proves nothing.

import type { Configuration } from './configuration.ts';
import type { KeyTransitions } from './key-transitions.ts';
import type { Access, Key, Step } from './steps.ts';

/** The keys on which the urgent step waits, then the keys on which the atomic lists of their current states wait, and so on. */
export function neededKeys(at: Configuration, transitions: KeyTransitions): ReadonlySet<Key> {
  const isBlocked = (access: Access): boolean => transitions.read(access, access.key.state) === undefined;
  const { accesses } = at.component.byDeadline[at.urgent] as Step;
  const keys = new Set<Key>();
  for (const access of accesses) if (isBlocked(access)) keys.add(access.key);
  if (keys.size === 0) for (const { key } of accesses) keys.add(key);
  for (const key of keys) {
    for (
      let access = key.first;
      access !== undefined && access.step.invokedAt < at.frontier;
      access = access.next
    ) {
      if (access.step.accesses.length === 1 || isBlocked(access)) continue;
      for (const other of access.step.accesses) if (isBlocked(other)) keys.add(other.key);
    }
  }
  return keys;
}

export function touches({ accesses }: Step, keys: ReadonlySet<Key>): boolean {
  for (const { key } of accesses) if (keys.has(key)) return true;
  return false;
}
