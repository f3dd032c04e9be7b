// An upgrade's pair of versions. It is separate from the fault because verdicts for recorded histories need it too.

import type { Json } from '../../checkers/json.ts';
import type { Upgrade, VersionPair } from '../api/run.ts';

export type { Upgrade, VersionPair } from '../api/run.ts';

export function pairsOf(upgrade: Upgrade): readonly VersionPair[] {
  return upgrade.roles ?? [upgrade];
}

export function parseVersionPair(value: Json | undefined): VersionPair | undefined {
  const { from, to, role } = Object(value) as Readonly<Record<string, Json | undefined>>;
  if (typeof from !== 'string' || typeof to !== 'string') return undefined;
  return { from, to, ...(typeof role === 'string' && { role }) };
}

/** The entry of `--nemesis`, such as `upgrade:db:15..16`. */
export function upgradeEntry({ role, from, to }: VersionPair): string {
  return `upgrade:${role === undefined ? '' : `${role}:`}${from}..${to}`;
}

/** Formats fault names for display, such as `upgrade from 1.4 to 1.5, kill`. */
export function faultsText(names: readonly string[], upgrade: Upgrade | undefined): string {
  const versions = (upgrade === undefined ? [] : pairsOf(upgrade))
    .map(({ role, from, to }) => `${role === undefined ? '' : ` of ${role}`} from ${from} to ${to}`)
    .join(' and');
  const text = names.map((name) => (name === 'upgrade' ? `${name}${versions}` : name)).join(', ');
  return text === '' ? 'no faults' : text;
}
