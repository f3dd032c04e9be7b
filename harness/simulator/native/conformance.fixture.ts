// Compares what the probes of testdata/conformance.c print on the real kernel and in the simulator.

import { expect } from 'vitest';

/** What the simulator prints where it differs from Linux, or where Linux depends on the host. The manual lists these. */
const differences = {
  kernelVersion: '6.1.0',
  ioUring: '[Function not implemented]',
  priorityInheritance: '[Function not implemented]',
  missingCpu: '0 0 1',
  missingOptions: '[Protocol not available] 0',
  // Linux may skip a row of a long table while other processes close sockets.
  longSocketTable: '7 1 ;',
  // As on ext4; the host's temporary directory may be in memory.
  diskFeatures: '3 0 1 0 4096 [Invalid argument]',
};

function byProbe(lines: readonly string[]): Record<string, string> {
  return Object.fromEntries(lines.map((line) => line.split(': ', 2) as [string, string]));
}

export function expectConformance(realLines: readonly string[], simulatedLines: readonly string[]): void {
  const real = byProbe(realLines);
  expect(Object.keys(real)).toHaveLength(37);
  // A host may have IPv6 turned off.
  if (real['dualStack'] === 'no IPv6') real['dualStack'] = '0 0 ::ffff:127.0.0.1';
  if (real['ipv6Loopback']?.startsWith('[') === true) real['ipv6Loopback'] = '0 0 ::1 [Connection refused]';
  expect(byProbe(simulatedLines)).toEqual({ ...real, ...differences });
}
