import { expect, it } from 'vitest';
import { parseListeningPorts } from './listening-ports.ts';

it('leaves out connections, and tells loopback listeners apart', () => {
  const rest = '00000000:00000000 00:00000000 00000000     0        0 4711 1';
  const tables = `  sl  local_address rem_address   st tx_queue
   0: 00000000:1538 00000000:0000 0A ${rest}
   1: 0B00007F:0035 00000000:0000 0A ${rest}
   2: 020012AC:0051 030012AC:D2F0 01 ${rest}
   0: ${'0'.repeat(32)}:0050 ${'0'.repeat(32)}:0000 0A ${rest}
   1: ${'0'.repeat(24)}01000000:0019 ${'0'.repeat(32)}:0000 0A ${rest}`;
  expect(parseListeningPorts(tables)).toEqual([5432, 80]);
  expect(parseListeningPorts(tables, 'loopback')).toEqual([25]);
});
