// Scalability: throughput grows with the number of clients, up to a limit that holds under further load. Also measures
// clusters of 1 to 7 nodes, and reads from one node versus all.

import { simEnvironment } from '../../../../cluster/built-in/simulator/simulated-environment.ts';
import { calmProfile } from '../../../../cluster/built-in/simulator/world/profile.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { figuresOf } from '../figures.ts';
import type { LoadPhase, LoadResult } from '../load.ts';
import { medianOf, valueText } from '../measured-values.ts';
import { fitScalability } from '../scalability-law.ts';
import type { Assessment, Experiment, ExperimentResult, Guarantee, Plot, Setting } from '../scorecard.ts';
import { assessUnmeasured, notTestedText } from './conclusions.ts';

/** The cost model for simulated nodes: each message, timer and completed write takes this much CPU time. */
const EVENT_US = 250;
/**
 * The number of runs, each with a new cluster: clusters differ from each other, and a machine's
 * speed drifts over minutes.
 */
const SHORT_RUNS = 3;
const RUNS = 5;
const REPEATS_IN_RUN = 2;
const SIMULATED_REPEATS = 6;
const manyClients = 64;
const maxClients = 256;
const clientCounts = [1, 2, 4, 8, 16, 32, 64, 128, maxClients];
/** The built-in register with its keys divided among several Raft groups, whose leaders share the work. */
const sharded = 'register-sharded';
const shardedLabel = `${maxClients} clients, 4 Raft groups`;
const clusterSizes = [1, 3, 5, 7];
/** The minimum rate with the most clients, as a fraction of the best rate. */
const MIN_RETAINED_FRACTION = 0.8;
/** The minimum ratio of the best rate to a single client's rate. */
const MIN_GROWTH = 2;
/** The minimum ratio of the rate when all nodes serve requests to a single node's rate. */
const MIN_GAIN = 1.2;
/** The CPU utilization at which the machine counts as the bottleneck. */
const SATURATED_UTILIZATION = 0.9;

export const scaling: Guarantee = {
  name: 'scaling',
  title: 'Scales with clients, nodes and read replicas',
  leftOut: ({ environment }) =>
    traitsOf(environment).hasVirtualTime ? undefined : 'clusters of other sizes',
  experiments(isShort, setting) {
    const isSimulated = traitsOf(setting.environment).hasVirtualTime;
    const ms = isSimulated ? 200 : 250;
    const sizes = isShort && !isSimulated ? [] : clusterSizes;
    const runs = isSimulated ? 1 : isShort ? SHORT_RUNS : RUNS;
    return Array.from({ length: runs }, (_, run) => [
      experiment('clients', run, setting, (nodes) => [...clientPhases(ms), ...readPhases(ms, nodes)]),
      ...sizes.map((size) =>
        experiment(`nodes-${size}`, run, { ...setting, nodes: size }, () => [
          { label: `${size} ${size === 1 ? 'node' : 'nodes'}`, ms, clients: manyClients },
        ]),
      ),
      ...(isSimulated && setting.system === 'register'
        ? [
            experiment(
              'groups',
              run,
              setting,
              () => [{ label: shardedLabel, ms, clients: maxClients }],
              sharded,
            ),
          ]
        : []),
    ]).flat();
  },
  assess: assessScaling,
};

function experiment(
  name: string,
  run: number,
  { environment, seed, nodes }: Setting,
  phases: (nodes: number) => readonly LoadPhase[],
  system?: string,
): Experiment {
  const profile = { ...calmProfile, eventUs: EVENT_US };
  const repeats = traitsOf(environment).hasVirtualTime ? SIMULATED_REPEATS : REPEATS_IN_RUN;
  return {
    name: `scaling-${name}${run === 0 ? '' : `-again-${run}`}`,
    config: {
      ...(traitsOf(environment).hasVirtualTime ? { environment: simEnvironment({ seed, profile }) } : {}),
      ...(nodes === undefined ? {} : { nodes }),
      ...(system === undefined ? {} : { system }),
    },
    load: (size) => ({
      // A few clients are faster at the leader, so each repeat begins at another node.
      phases: Array.from({ length: repeats }, (_, repeat) =>
        phases(size).map((phase) => ({ ...phase, first: run * repeats + repeat })),
      ).flat(),
    }),
  };
}

function clientsLabel(clients: number): string {
  return `${clients} ${clients === 1 ? 'client' : 'clients'}`;
}

function clientPhases(ms: number): readonly LoadPhase[] {
  return clientCounts.map((clients) => ({
    label: clientsLabel(clients),
    // A small number of clients needs longer to complete enough operations.
    ms: clients <= 8 ? 2 * ms : ms,
    clients,
  }));
}

/** Compares reads at one node with reads at all nodes. */
function readPhases(ms: number, nodes: number): readonly LoadPhase[] {
  if (nodes === 1) return [];
  const reads = { ms, clients: manyClients, readsOnly: true };
  return [
    { ...reads, label: 'reads at all nodes' },
    ...Array.from({ length: nodes }, (_, node) => ({ ...reads, label: 'reads at one node', node })),
  ];
}

function assessScaling(results: readonly ExperimentResult[]): Assessment {
  const main = results.filter(({ name }) => name.startsWith('scaling-clients'));
  const problem = assessUnmeasured(main.length === 0 ? [] : [...main, ...results.filter(wasRun)]);
  if (problem !== undefined) return problem;
  const loads = results.flatMap((result) => result.loads ?? []);
  const groups = figuresOf(loads, labelOf, ({ perSecond }) => perSecond);
  const growth = loads.filter(({ label }) => clientCounts.map(clientsLabel).includes(label));
  const byClients = growthByClients(growth);
  const byNodes = growthByNodes(groups);
  const limits = main.flatMap(limitOf).slice(0, 1);
  const law = fitScalability(growth);
  const isLimitedBySystem = !byClients.isSeen && limits.length === 0;
  return {
    standing: isLimitedBySystem ? 'broken' : byClients.isSeen && byNodes.isSeen ? 'held' : 'not-shown',
    sentence: [byClients.sentence, ...byNodes.sentences, ...limits].join('. ').concat(notTestedText(results)),
    plot: {
      title: 'Successful operations per second, by phase',
      unit: 'per second',
      groups,
      ...(law === undefined
        ? {}
        : { growth: { points: growth.map(({ clients, perSecond }) => ({ clients, perSecond })), law } }),
    },
  };
}

function growthByClients(loads: readonly LoadResult[]) {
  const counts = [...new Set(loads.map(({ clients }) => clients))];
  const medians = counts.map((clients) =>
    medianOf(loads.filter((each) => each.clients === clients).map(({ perSecond }) => perSecond)),
  );
  const [single = 0, best, last = 0] = [medians[0], Math.max(...medians), medians.at(-1)];
  const rates = [
    `${rateText(single)} with one client`,
    `${rateText(best)} with ${counts[medians.indexOf(best)]}`,
  ];
  return {
    isSeen: last / best >= MIN_RETAINED_FRACTION && best / single >= MIN_GROWTH,
    sentence: [...rates, ...(last === best ? [] : [`${rateText(last)} with ${counts.at(-1)}`])].join(', '),
  };
}

/** Whether more nodes that answer reads, or more leaders that share the keys, raise the rate of the same cluster. */
function growthByNodes(groups: Plot['groups']) {
  const rateOf = (name: string) => medianOf(groups.find(({ label }) => label === name)?.values ?? []);
  const one = ['the leader', 'a follower']
    .map((place) => ({ place, rate: rateOf(`reads at ${place}`) }))
    .filter(({ rate }) => rate > 0)
    .toSorted((a, b) => b.rate - a.rate)[0];
  const comparisons = [
    {
      what: 'Reads',
      few: one?.rate ?? NaN,
      where: `at ${one?.place}`,
      many: rateOf('reads at all nodes'),
      everywhere: 'at all nodes',
    },
    {
      what: 'Keys',
      few: rateOf(`${maxClients} clients`),
      where: 'in one Raft group',
      many: rateOf(shardedLabel),
      everywhere: 'in 4',
    },
  ].filter(({ few, many }) => few > 0 && many > 0);
  const isSeen = comparisons.some(({ few, many }) => many / few >= MIN_GAIN);
  return {
    isSeen,
    sentences: [
      ...comparisons.map(
        ({ what, few, where, many, everywhere }) =>
          `${what} ${where}: ${rateText(few)}, ${everywhere}: ${rateText(many)}`,
      ),
      ...(isSeen
        ? []
        : [
            comparisons.length === 0
              ? 'Throughput with more serving nodes was not measured'
              : 'More serving nodes did not measurably raise throughput',
          ]),
    ],
  };
}

function rateText(value: number): string {
  return valueText(value, 'per second');
}

function wasRun({ conclusion }: ExperimentResult): boolean {
  return conclusion !== 'refused';
}

function labelOf({ label, atLeader }: LoadResult): string {
  return atLeader === undefined ? label : `reads at ${atLeader ? 'the leader' : 'a follower'}`;
}

/** Explains that the bottleneck was the machine rather than the system, if it was. */
function limitOf({ processors }: ExperimentResult): readonly string[] {
  if (processors === undefined) return [];
  const { cores, machine, clients } = processors;
  if (machine >= SATURATED_UTILIZATION)
    return [`All ${cores} cores of this machine were busy, which limits throughput`];
  return clients >= SATURATED_UTILIZATION
    ? ['The client process was CPU-bound, which limits throughput']
    : [];
}
