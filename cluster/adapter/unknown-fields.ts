// Warns about misspelled adapter fields. Other unknown members are allowed, because adapters may keep their own state and helpers.

import { nearestWord } from '../../harness/core/nearest-word.ts';
import { actionFields, ignoredPropertyWarnings } from './actions/declared-steps.ts';
import type { Store } from './adapter.ts';

/** An object, so that the compiler notices a field that is missing here. */
const knownFields: Readonly<Record<keyof Store, true>> = {
  name: true,
  ports: true,
  usualPorts: true,
  packages: true,
  image: true,
  dockerfile: true,
  context: true,
  egress: true,
  versions: true,
  canDowngrade: true,
  settings: true,
  version: true,
  dataFiles: true,
  syncsLater: true,
  leaderless: true,
  usualFaults: true,
  neverLogged: true,
  logFiles: true,
  files: true,
  setUp: true,
  join: true,
  start: true,
  prepare: true,
  finishJoin: true,
  prepareLeader: true,
  isComplete: true,
  faults: true,
  leads: true,
  status: true,
  leave: true,
  rejoin: true,
  finishRejoin: true,
  members: true,
  transferLeadership: true,
  takeSnapshot: true,
  logEnd: true,
  connect: true,
  disconnect: true,
  alwaysReconnect: true,
  answeredBy: true,
  client: true,
  clientsFollowLeader: true,
  definite: true,
  read: true,
  write: true,
  cas: true,
  objects: true,
};
export const adapterFields: readonly string[] = Object.keys(knownFields);
const commonFields = [...adapterFields, 'roles', 'compose', 'clients'];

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
  const fields = 'actions' in store ? [...commonFields, ...actionFields] : commonFields;
  const unset = fields.filter((field) => !(field in store));
  const warnings = [...ignoredPropertyWarnings(store)];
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
