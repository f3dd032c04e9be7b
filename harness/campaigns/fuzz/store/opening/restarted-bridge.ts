// Paxos's form of `crash-voter`. Two proposers that cannot hear each other compete for the node between them. If it forgets a promise
// in a restart, it accepts the proposals of both.

import { aimAt, firstAim, type OpeningSearch } from './aims.ts';
import { leaderlessLoad, repeated, type Script, strike } from './parts.ts';

/** The calls that have waited for the bridge arrive together, so it crashes soon after its first write. */
const uptimesMs = [0, 40, 75, 10, 50, 90, 25];
/** A round of Paxos takes milliseconds, so a crash meets two competing ones only if many keys are busy. A fifth as many hardly ever do. */
const clientsPerNode = 20;

export function restartedBridge(
  crashes: readonly string[],
  maxRounds: number,
): (search: OpeningSearch) => Script {
  return (search) => {
    const { nodeNames } = search;
    const middle = Math.floor(nodeNames.length / 2);
    const cut = aimAt(search, 'partition', [nodeNames.slice(0, middle), nodeNames.slice(middle + 1)]);
    const bridge = nodeNames.slice(middle, middle + 1);
    const crash = firstAim(search, crashes, (_, fault) => aimAt(search, fault, bridge));
    if (cut === undefined || crash === undefined) return { steps: [] };
    const restart = (round: number) => [uptimesMs[round % uptimesMs.length] as number, ...strike(crash)];
    return {
      steps: strike(cut, ...repeated(search, restart, maxRounds)),
      ...leaderlessLoad,
      concurrency: clientsPerNode * nodeNames.length,
    };
  };
}
