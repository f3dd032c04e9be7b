// IPv4 and IPv6, which have separate firewalls.

import { isIPv4 } from 'node:net';

export type Family = 'v4' | 'v6';

export const families: readonly Family[] = ['v4', 'v6'];

export function ofFamily(addresses: readonly string[], family: Family): string[] {
  return addresses.filter((address) => isIPv4(address) === (family === 'v4'));
}

/** The canonical form: an IPv6 address can be written in several ways. */
export function canonical(address: string): string {
  return isIPv4(address) ? address : new URL(`http://[${address}]`).hostname.slice(1, -1);
}
