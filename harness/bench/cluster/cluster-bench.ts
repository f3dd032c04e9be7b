// Compares the register with etcd on this machine: three nodes each, the same HTTP client code, real syncs. Other load on the
// machine slows both, so the two take turns, and the result is the median of the ratios.
//   npm run bench:cluster -- --connections 1,64 --turns 5 --seconds 2

import { spawnSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { median } from '../../../checkers/median.ts';
import { parseScriptFlags, reportUsageErrors, wholeFlag } from '../../core/process/script-flags.ts';
import { type Load, type LoadResult, mixes, runLoad } from './load.ts';
import { etcd, register, startCluster } from './measured-cluster.ts';

const flags = {
  connections: { type: 'string', default: '64' },
  turns: { type: 'string', default: '3' },
  seconds: { type: 'string', default: '2' },
} as const;

/**
 * Node.js optimizes code while it runs, so each cluster gets a few seconds of load before it is
 * measured.
 */
const warmUp: Load = { mix: 'mixed', connections: 64, warmUpMs: 0, measureMs: 10_000 };

// Signals do not reach the nodes, which have their own process groups. The benchmark stops them after the current measurement.
const interruption = new AbortController();
for (const [signal, exitCode] of Object.entries({ SIGINT: 130, SIGTERM: 143 })) {
  process.on(signal, () => {
    process.exitCode = exitCode;
    interruption.abort();
  });
}

await reportUsageErrors(async () => {
  const values = parseScriptFlags(process.argv.slice(2), flags);
  const connections = values.connections.split(',').map((each) => wholeFlag('connections', each));
  const turns = wholeFlag('turns', values.turns);
  const measureMs = 1_000 * wholeFlag('seconds', values.seconds);
  const hasEtcd = spawnSync('etcd', ['--version']).error === undefined;
  if (!hasEtcd) print('etcd is not installed (apt-get install etcd-server): only the register is measured.');
  const directory = await mkdtemp(join(tmpdir(), 'faultline-bench-'));
  try {
    await using registerCluster = await startCluster(register, directory);
    await using etcdCluster = hasEtcd ? await startCluster(etcd, directory) : undefined;
    const clusters = [registerCluster, ...(etcdCluster === undefined ? [] : [etcdCluster])];
    for (const cluster of clusters) await runLoad(cluster.dialect, cluster.nodes, warmUp);
    printRow(['', '', 'per second', 'p50 ms', 'p99 ms', 'failed']);
    for (const mix of mixes) {
      for (const each of connections) {
        const load = { mix, connections: each, warmUpMs: 500, measureMs };
        const results = clusters.map((): LoadResult[] => []);
        for (let turn = 0; turn < turns; turn += 1) {
          for (const [i, { dialect, nodes }] of clusters.entries()) {
            if (interruption.signal.aborted) return;
            results[i]?.push(await runLoad(dialect, nodes, load));
          }
        }
        for (const [i, { dialect }] of clusters.entries())
          printRow([`${mix} ${each}`, dialect.name, ...figures(results[i] ?? [])]);
        const [registerResults = [], etcdResults] = results;
        if (etcdResults === undefined) continue;
        const ratios = registerResults.map(
          ({ perSecond }, i) => perSecond / (etcdResults[i]?.perSecond ?? Number.NaN),
        );
        const range = ` (${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)})`;
        printRow(['', 'ratio', median(ratios).toFixed(2), range]);
      }
    }
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
});

function figures(results: readonly LoadResult[]): readonly string[] {
  const of = (name: keyof LoadResult): number => median(results.map((result) => result[name]));
  return [of('perSecond').toFixed(0), of('p50Ms').toFixed(1), of('p99Ms').toFixed(1), `${of('failures')}`];
}

function printRow(cells: readonly string[]): void {
  print(cells.map((cell) => cell.padStart(12)).join(''));
}

function print(text: string): void {
  process.stdout.write(`${text}\n`);
}
