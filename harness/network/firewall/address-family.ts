// IPv4 and IPv6, which have separate firewalls. Pure.

export type Family = 'v4' | 'v6';

export const families: readonly Family[] = ['v4', 'v6'];

function familyOf(address: string): Family {
  return address.includes(':') ? 'v6' : 'v4';
}

export function ofFamily(addresses: readonly string[], family: Family): string[] {
  return addresses.filter((address) => familyOf(address) === family);
}

/** The canonical form: an IPv6 address can be written in several ways. */
export function canonical(address: string): string {
  return familyOf(address) === 'v4' ? address : new URL(`http://[${address}]`).hostname.slice(1, -1);
}
