// The Linux capabilities of a container. Pure.

/** Those that Docker grants by default, with their numbers. */
export const defaultCapabilities: ReadonlyMap<string, number> = new Map([
  ['CHOWN', 0],
  ['DAC_OVERRIDE', 1],
  ['FOWNER', 3],
  ['FSETID', 4],
  ['KILL', 5],
  ['SETGID', 6],
  ['SETUID', 7],
  ['SETPCAP', 8],
  ['NET_BIND_SERVICE', 10],
  ['NET_RAW', 13],
  ['SYS_CHROOT', 18],
  ['MKNOD', 27],
  ['AUDIT_WRITE', 29],
  ['SETFCAP', 31],
]);

/** One bit for each of the default capabilities among `names`. */
export function capabilityMask(names: readonly string[]): number {
  return [...defaultCapabilities].reduce(
    (mask, [name, bit]) => mask + (names.includes(name) ? 2 ** bit : 0),
    0,
  );
}
