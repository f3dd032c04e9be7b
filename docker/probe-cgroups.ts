// Tries the faults that depend on cgroups, before any process starts. A rootless engine has only the controllers that were delegated
// to its user, and what an engine reports about itself does not show which.

import type { Capability } from '../harness/core/environment.ts';
import type { DockerNode } from './docker-node.ts';

type ProbedNode = Pick<DockerNode, 'host' | 'freezer' | 'cpu'>;

interface Probe {
  readonly capability: Capability;
  /** Completes "the engine cannot …". */
  readonly action: string;
  readonly run: (node: ProbedNode) => Promise<void>;
}

const probedShare = 0.5;

const probes: readonly Probe[] = [
  {
    capability: 'freeze',
    action: 'freeze containers',
    async run({ freezer }) {
      await freezer.freeze();
      await freezer.thaw();
    },
  },
  {
    capability: 'cpu',
    action: "limit a container's CPU",
    async run({ cpu }) {
      const { share } = await cpu.limit(probedShare);
      await cpu.limit(undefined);
      if (share !== probedShare) throw new Error('it accepted a limit, but did not apply it');
    },
  },
];

/** Returns the reason for each needed capability that an engine lacks. */
export async function probeCgroups(
  nodes: readonly ProbedNode[],
  needs: readonly Capability[],
): Promise<ReadonlyMap<Capability, string>> {
  const missing = new Map<Capability, string>();
  const onePerEngine = new Map(nodes.map((node) => [node.host, node]));
  for (const { capability, action, run } of probes.filter((probe) => needs.includes(probe.capability)))
    for (const [host = 'the engine', node] of onePerEngine)
      await run(node).catch((error: Error) =>
        missing.set(capability, `${host} cannot ${action} (${error.message})`),
      );
  return missing;
}
