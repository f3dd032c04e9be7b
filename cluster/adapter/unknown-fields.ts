// Warns about misspelled adapter fields. Other unknown members are allowed, because adapters may keep their own state and helpers.

import { nearestWord } from '../../harness/core/nearest-word.ts';
import type { Store } from './adapter.ts';

const fields: readonly string[] =
  `name ports usualPorts packages dockerfile versions canDowngrade settings version dataFiles syncsLater
  usualFaults neverLogged logFiles files setUp join start prepare prepareLeader isComplete faults leads
  status leave rejoin finishRejoin members transferLeadership takeSnapshot logEnd connect disconnect
  answeredBy client clientsFollowLeader definite read write cas objects image context finishJoin
  alwaysReconnect leaderless`.split(/\s+/);

/** Names that other tools use for an adapter's fields. */
const synonyms: Readonly<Record<string, keyof Store>> = {
  dockerImage: 'image',
  containerImage: 'image',
  baseImage: 'image',
  isLeader: 'leads',
  compareAndSet: 'cas',
  compareAndSwap: 'cas',
};

export function unknownFieldWarnings(store: Pick<Store, 'name'>): readonly string[] {
  const unset = fields.filter((field) => !(field in store));
  const warnings: string[] = [];
  // Includes inherited members, since the runtime wraps an adapter by inheriting from it.
  for (const name in store) {
    if (fields.includes(name) || name.length < 4) continue;
    const similar = fields.filter((field) => field[0] === name[0]?.toLowerCase());
    const meant = Object.hasOwn(synonyms, name) ? synonyms[name] : nearestWord(name, similar);
    if (meant !== undefined && unset.includes(meant))
      warnings.push(
        `the adapter ${store.name} has the unknown field '${name}', which is ignored; did you mean '${meant}'?`,
      );
  }
  return warnings;
}
