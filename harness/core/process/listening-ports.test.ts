import { expect, it } from 'vitest';
import { parseListeningPorts } from './listening-ports.ts';

it('leaves out connections, and tells loopback listeners apart', () => {
  const tables = `  sl  local_address rem_address   st tx_queue
   0: 00000000:1538 00000000:0000 0A 00000000:00000000
   1: 0B00007F:0035 00000000:0000 0A 00000000:00000000
   2: 020012AC:0051 030012AC:D2F0 01 00000000:00000000
   0: ${'0'.repeat(32)}:0050 ${'0'.repeat(32)}:0000 0A 00000000:00000000
   1: ${'0'.repeat(24)}01000000:0019 ${'0'.repeat(32)}:0000 0A 00000000:00000000`;
  expect(parseListeningPorts(tables)).toEqual([5432, 80]);
  expect(parseListeningPorts(tables, 'loopback')).toEqual([25]);
});
