import { describe, expect, test } from 'vitest';
import { parseNodeOptions } from './options.ts';

const minimal = [
  '--id=n1',
  '--cluster=c',
  '--listen-client=127.0.0.1:7001',
  '--listen-peer=[::1]:7002',
  '--data=/data/n1',
];

function refusal(...args: readonly string[]): string {
  try {
    parseNodeOptions(args);
  } catch (error) {
    return String(error);
  }
  return 'accepted';
}

describe('parseNodeOptions', () => {
  test('reads names, addresses and peers, and has defaults for the rest', () => {
    expect(parseNodeOptions([...minimal, '--peer', 'n2=10.0.0.2:70', '--peer=n3=h:71'])).toEqual({
      id: 'n1',
      cluster: 'c',
      listenClient: { host: '127.0.0.1', port: 7001 },
      listenPeer: { host: '::1', port: 7002 },
      peers: new Map([
        ['n2', { host: '10.0.0.2', port: 70 }],
        ['n3', { host: 'h', port: 71 }],
      ]),
      voters: ['n1', 'n2', 'n3'],
      dataDirectory: '/data/n1',
      requiresData: false,
      snapshotEvery: 10_000,
      keepEntries: 1000,
      segmentBytes: 4_194_304,
      powerLoss: false,
      groups: 1,
      leaseDriftBound: null,
      heartbeatMs: 50,
      electionMs: 300,
    });
  });

  test('reports each error in one line with the flag, the value and what is allowed', () => {
    for (const [args, line] of [
      [['--dta=x'], "Unknown option '--dta'; allowed: --id, --cluster, --listen-client"],
      [['n1'], "Unexpected argument 'n1'"],
      [minimal.slice(1), '--id is missing'],
      [[...minimal, '--id='], '--id is missing'],
      [[...minimal, '--listen-peer=7002'], '--listen-peer 7002: expected HOST:PORT'],
      [[...minimal, '--listen-peer=h:70000'], '--listen-peer h:70000: expected HOST:PORT'],
      [[...minimal, '--peer=n2'], '--peer n2: expected ID=HOST:PORT'],
      [[...minimal, '--peer=n1=h:1'], '--peer n1=h:1: this is the node itself'],
      [[...minimal, '--peer=n2=h:1', '--peer=n2=h:2'], '--peer n2=h:2: n2 is listed twice'],
      [[...minimal, '--heartbeat-ms=0'], '--heartbeat-ms 0: expected an integer of milliseconds'],
      [[...minimal, '--heartbeat-ms=1e3'], '--heartbeat-ms 1e3: expected an integer of milliseconds'],
      [[...minimal, '--snapshot-every=0'], '--snapshot-every 0: expected an integer from 1 to 999999'],
      [
        [...minimal, '--segment-bytes=511'],
        '--segment-bytes 511: expected an integer from 512 to 1073741824',
      ],
      [[...minimal, '--segment-bytes=4k'], '--segment-bytes 4k: expected an integer from 512 to 1073741824'],
      [[...minimal, '--lease-drift-bound=0.9'], '--lease-drift-bound 0.9: expected a number from 1 to 99'],
      [[...minimal, '--voters=n1,n2'], '--voters n1,n2: n2 is not listed in any --peer'],
      [[...minimal, '--voters=n1,'], '--voters n1,: an empty name is not listed in any --peer'],
      [[...minimal, '--voters=n1,n1'], '--voters n1,n1: a node is listed twice'],
      [[...minimal, '--election-ms=50'], '--election-ms 50: must be more than --heartbeat-ms 50'],
      [[...minimal, '--keep-entries=-1'], '--keep-entries -1: expected an integer from 0 to 999999'],
    ] as const) {
      const found = refusal(...args);
      expect(found).toContain(`UsageError: ${line}`);
      expect(found).not.toContain('\n');
    }
  });
});
