// Invalid requests and flags, and both sides of each limit.

import { maxNesting } from '../../../../../checkers/json.ts';
import { type ApiRequest, ensureCode } from '../api-client.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import type { FeatureCheck } from '../feature-check.ts';

const text = (length: number): string => 'x'.repeat(length);
const nested = (levels: number): Buffer => Buffer.from('['.repeat(levels) + ']'.repeat(levels));
const reads = (count: number, key = 'k'): object => ({
  then: Array.from({ length: count }, () => ({ op: 'read', key })),
});

/** By the code that each must get. */
const requests = (): Readonly<Record<string, readonly ApiRequest[]>> => ({
  ok: [
    ['GET /ping'],
    ['GET /registers/k?consistency=linearizable'],
    [`PUT /registers/${text(1_024)}`, text(65_534)],
    ['PUT /registers/deep', nested(maxNesting - 20)],
    ['POST /txn', reads(128)],
    ['POST /snapshot'],
  ],
  'too-large': [
    [`GET /registers/${text(1_025)}`],
    ['PUT /registers/k', text(65_535)],
    ['POST /sessions', text(65_535)],
    ['POST /txn', reads(129)],
    ['POST /txn', reads(1, text(1_025))],
  ],
  'not-found': [
    ['GET /'],
    ['POST /register'],
    ['GET /registers/k/other'],
    ['GET /registers/k?other=1'],
    ['POST /txn/k', {}],
    ['POST /sessions/k'],
    ['POST /transfer?to=n1'],
  ],
  'method-not-allowed': [
    ['POST /registers/k', 1],
    ['PUT /registers/k/add', 1],
    ...[
      'status',
      'metrics',
      'ping',
      'snapshot',
      'txn',
      'sessions',
      'sessions/1',
      'membership',
      'transfer',
    ].map((path): ApiRequest => [`PUT /${path}`, {}]),
  ],
  'bad-request': [
    ['GET /registers/%ff'],
    ['GET /registers/k?consistency=weak'],
    ['GET /registers/k?consistency=stale&consistency=stale'],
    ['GET /registers/k?session=1&sequence=1'],
    ['PUT /registers/k?consistency=stale', 1],
    ['PUT /registers/k?session=1', 1],
    ['PUT /registers/k?session=1&sequence=-1', 1],
    ['PUT /registers/k'],
    ['PUT /registers/k', Buffer.from('1e999')],
    ['PUT /registers/k', nested(maxNesting - 19)],
    ['POST /registers/k/cas', { from: 1 }],
    ['POST /registers/k/add', 0.5],
    ['POST /sessions', []],
    ['POST /sessions', { idleMs: 1 }],
    ['POST /txn', { then: [{ op: 'swap', key: 'k' }] }],
    ['POST /txn', { then: [{ op: 'append', key: 'k', value: 1, limit: 1 }] }],
    ['POST /txn', reads(1, '')],
    ['POST /membership', { add: 'n9', address: 'nowhere' }],
    ['POST /snapshot', { keepEntries: -1 }],
  ],
  'unknown-node': [
    ['POST /transfer', { to: 'n9' }],
    ['POST /membership', { promote: 'n9' }],
    ['POST /membership', { remove: 'n9' }],
    ['POST /membership', { voters: ['n1', 'n9'] }],
  ],
  'bad-membership': [
    ['POST /membership', { voters: [] }],
    ['POST /membership', { voters: ['n1', 'n1'] }],
  ],
});

const invalidFlags: readonly string[] = [
  '--id=',
  '--election-ms=50',
  '--snapshot-every=0',
  '--groups=17',
  '--lease-drift-bound=0.9',
  '--listen-peer=n1',
  '--listen-peer=n1:65536',
  '--peer=n9',
  '--peer=n1=n1:1',
  '--peer=n2=n2:1',
  '--voters=n1,n9',
  '--voters=n1,n1',
];

async function rejectsRequests(cluster: CheckedCluster): Promise<void> {
  const { api } = cluster;
  for (const [code, alike] of Object.entries(requests()))
    for (const request of alike) ensureCode(await api.ask(cluster.anyNode(), request), code);
  await api.succeeds('n1', ['GET /registers/k'], {});
}

async function rejectsFlags(cluster: CheckedCluster): Promise<void> {
  cluster.kill('n1');
  for (const flag of invalidFlags) {
    cluster.note(`n1 starts with ${flag}`);
    cluster.startAmong(cluster.nodes, 'n1', flag);
    await cluster.awaitExit('n1', 254, new RegExp(`^${flag.split('=')[0]} `));
  }
  const extremes = [
    '--snapshot-every=1',
    '--keep-entries=999999',
    '--lease-drift-bound=1',
    '--peer=n9=spare:65535',
  ];
  cluster.startAmong(cluster.nodes, 'n1', '--voters=n1,n2,n3', ...extremes);
  await cluster.settle();
}

export const badInputChecks: readonly FeatureCheck[] = [
  { claim: 'a request is refused exactly if it is invalid', run: rejectsRequests },
  { claim: 'a node rejects exactly the invalid flags', run: rejectsFlags },
];
