// An upgrade's pair of versions. It is separate from the fault because verdicts for recorded histories need it too.

import type { Json } from '../../../../checkers/json.ts';

export interface VersionPair {
  readonly from: string;
  readonly to: string;
}

export function parseVersionPair(value: Json | undefined): VersionPair | undefined {
  const { from, to } = Object(value) as { readonly from?: Json; readonly to?: Json };
  return typeof from === 'string' && typeof to === 'string' ? { from, to } : undefined;
}

/** Formats fault names for display, such as `upgrade from 1.4 to 1.5, kill`. */
export function faultsText(names: readonly string[], pair: VersionPair | undefined): string {
  const versions = pair === undefined ? '' : ` from ${pair.from} to ${pair.to}`;
  const text = names.map((name) => (name === 'upgrade' ? `${name}${versions}` : name)).join(', ');
  return text === '' ? 'no faults' : text;
}
