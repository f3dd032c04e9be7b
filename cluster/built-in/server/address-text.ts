// Addresses as HOST:PORT, in flags and memberships.

import type { Address } from '../../../harness/core/environment.ts';

/** `undefined` if the text is not an address. IPv6 hosts are in brackets. */
export function parseAddress(text: string): Address | undefined {
  const [, bracketed, plain, port] = /^(?:\[([^\]]+)\]|([^:\s]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  return host === undefined || Number(port) > 65_535 ? undefined : { host, port: Number(port) };
}

export function isAddressText(text: string): boolean {
  return text.length <= 300 && parseAddress(text) !== undefined;
}

export function addressText({ host, port }: Address): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}
