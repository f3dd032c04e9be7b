// Says what a fault did, from the evidence that its call recorded: "cut n1 from n2 and n3", and not "partition".

import { sidesOf } from '../../../checkers/faults/connectivity.ts';
import type { Evidence, FaultRecord } from '../../../checkers/faults/fault-record.ts';
import { affectedTargets } from '../../../checkers/faults/fault-spans.ts';
import { messageText } from '../../../checkers/faults/trigger.ts';
import { isJsonObject, type Json } from '../../../checkers/json.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { pushTo } from '../../../checkers/push-to.ts';
import { durationText } from '../../../checkers/time-text.ts';
import { nanosPerMs } from '../../../harness/core/time/clock.ts';
import { diskFaults } from '../../../harness/facts/disk-faults.ts';

/** Every text is an imperative clause. */
export interface FaultWords {
  /** The nodes that the fault singles out. */
  readonly nodes: readonly string[];
  readonly harm: string;
  /** What the same call did after `harm`. */
  readonly next?: readonly string[];
  /** A part of the fault that its own call undid. */
  readonly selfHeal?: { readonly text: string; readonly afterNanos: number };
  /** The nodes do not answer until they are restarted or resumed. */
  readonly stopsNodes?: true;
  /** Undefined if the heal changed nothing. */
  readonly heal: (nodes: readonly string[], outcome: FaultRecord) => string | undefined;
}

/** `who` names the `nodes` in a sentence. */
type Describe = (
  who: string,
  evidence: Evidence,
  nodes: readonly string[],
) => Partial<FaultWords> & { harm: string };

/** `f` is the call that injected the fault. Only a fault that an adapter defines is described by its name. */
export function faultWords(f: string, fault: string, outcome: FaultRecord): FaultWords {
  const nodes = affectedTargets(outcome) ?? [];
  const { evidence } = outcome;
  const describe = descriptions.get(f) ?? (evidence.grudge === undefined ? byName(fault) : partition);
  const { heal = () => undefined, ...words } = describe(whoText(nodes, evidence), evidence, nodes);
  return { nodes, ...words, heal };
}

function byName(fault: string): Describe {
  return (who, _, nodes) => ({
    harm: `inject the fault "${fault}"${nodes.length === 0 ? '' : ` on ${who}`}`,
    heal: () => `end the fault "${fault}"`,
  });
}

/** For a call that began and was never confirmed. If it recorded no targets, its `argument` may name them. */
export function attemptText(
  f: string,
  fault: string,
  outcome: FaultRecord,
  argument: Json | undefined,
): string {
  const targets = outcome.evidence.targets ?? textsOf(argument);
  const { harm, next = [] } = faultWords(f, fault, {
    ...outcome,
    // It was tried on all of them, whatever became of each.
    evidence: { ...outcome.evidence, targets, nodes: {} },
  });
  return `try to ${[harm, ...next].join(' and ')}`;
}

function whoText(nodes: readonly string[], { program }: Evidence): string {
  const names = nodes.length === 0 ? 'a node' : list(nodes);
  return program === undefined ? names : `${program} on ${names}`;
}

/** `%` stands for the nodes. */
function onNodes(harm: string, heal?: string, more: Partial<FaultWords> = {}): Describe {
  return (who, evidence) => ({
    harm: harm.replace('%', () => who),
    heal: (healed) => heal?.replace('%', () => whoText(healed, evidence)),
    ...more,
  });
}

const stopping = (harm: string, heal: string): Describe => onNodes(harm, heal, { stopsNodes: true });
const healNetwork = (): string => 'heal the network';

/** The node stays down until the others have converged, which may take seconds. */
const corrupt: Describe = (who, evidence, [node = '']) => {
  const { ms, readyMs = 0 } = evidence.nodes?.[node] ?? {};
  const afterMs = ms === undefined ? 0 : ms - readyMs;
  return {
    harm: `kill ${who} and corrupt a file`,
    selfHeal: { text: `restart ${who}`, afterNanos: afterMs * nanosPerMs },
    heal: (healed) => `repair ${list(healed)}`,
  };
};

const partition: Describe = (_, { grudge, candidates: [rival] = [] }) => {
  const cut = { ...cutWords(grudge), heal: healNetwork };
  if (rival === undefined) return cut;
  return { ...cut, harm: `cut the leader's link to ${rival} until ${rival} is elected, then ${cut.harm}` };
};

function cutWords(grudge: Evidence['grudge'] = {}): Pick<FaultWords, 'nodes' | 'harm'> {
  if (Object.keys(grudge).length === 0) return { nodes: [], harm: 'cut links' };
  const [alone, others] = sidesOf({ grudge }) ?? [];
  if (alone && others) return { nodes: alone, harm: `cut ${list(alone)} from ${list(others)}` };
  const receivers = new Map<string, string[]>();
  for (const [to, from] of Object.entries(grudge)) if (from.length > 0) pushTo(receivers, list(from), to);
  const blocked = [...receivers].map(([from, to]) => `${from} to ${list(to)}`);
  return { nodes: [], harm: `cut the links from ${blocked.join(' and from ')}` };
}

/** The sender and the receiver of each link in evidence such as `{"n1→n2": …}`. */
export function linksIn(links: Json | undefined): readonly (readonly string[])[] {
  return namesIn(links).map((link) => link.split('→'));
}

/** `%` stands for the links. If other faults hold its targets' links, the fault takes the remaining ones. */
function onLinks(harm: string | ((rule: NonNullable<Evidence['rule']>) => string), heal: string): Describe {
  return (who, { links, between = [], rule = {} }, nodes) => {
    const ends = linksIn(links).flat();
    const isElsewhere = ends.length > 0 && !ends.some((node) => nodes.includes(node));
    const groups = between.map((group) => list(group));
    const where = isElsewhere
      ? `between ${list([...new Set(ends)].toSorted())}`
      : groups.length > 0
        ? `between ${groups.join(' and ')}`
        : `to and from ${who}`;
    const text = typeof harm === 'string' ? harm : harm(rule);
    return { harm: text.replace('%', () => where), heal: () => heal, ...(isElsewhere && { nodes: [] }) };
  };
}

const delay = onLinks(
  ({ delayMs }) =>
    `delay messages %${delayMs === undefined ? '' : ` by ${durationText(delayMs * nanosPerMs)}`}`,
  'end the delay',
);

const crashVoter: Describe = (who, { cut, programs, candidates }) => {
  if (cut === undefined)
    return {
      nodes: [],
      harm: `kill and restart ${list(appliedIn(programs)) || 'the nodes'}`,
      next:
        candidates === undefined
          ? []
          : [`kill and restart ${who} between the vote requests of ${list(candidates)}`],
      heal: healNetwork,
    };
  const grudge = new Map<string, string[]>();
  for (const [from = '', to = ''] of linksIn(cut)) pushTo(grudge, to, from);
  const restarted = appliedIn(programs);
  return {
    ...cutWords(Object.fromEntries(grudge)),
    next: [
      `kill and restart ${restarted.length === 0 ? 'the nodes' : list(restarted)}`,
      `kill and restart ${who} again during its startup`,
    ],
    heal: healNetwork,
  };
};

const catchUp: Describe = (who) => ({
  harm: `cut ${who} from the other nodes`,
  heal(_, { evidence: { restarted, struck } }) {
    const [first, later] = [appliedIn(restarted?.killed), appliedIn(struck?.killed)];
    const reconnect =
      first.length === 0 ? `reconnect ${who}` : `kill and restart ${list(first)} before reconnecting ${who}`;
    if (later.length > 0) return `${reconnect} and then kill and restart ${list(later)}`;
    return struck?.strike === 'cut-again' ? `${reconnect} and then briefly cut it off again` : reconnect;
  },
});

const addBack: FaultWords['heal'] = (_, { evidence: { rejoined = [] } }) =>
  rejoined.length === 0 ? undefined : `add ${list(rejoined)} back as a new member`;

const remove: Describe = (who) => ({ harm: `remove ${who} from the cluster`, heal: addBack });

/** Without a leader that can be cut off, the call removes a node in the ordinary way. */
const removeWhileCutOff: Describe = (who, evidence, nodes) => {
  const { isolated: leader, voters, ms } = evidence;
  if (leader === undefined && voters !== undefined) return remove(who, evidence, nodes);
  return {
    nodes: [],
    harm: `cut the leader${leader === undefined ? '' : ` ${leader}`} from the other nodes`,
    next: [`ask ${leader ?? 'it'} to remove ${who}`],
    selfHeal: { text: healNetwork(), afterNanos: Number(ms) * nanosPerMs },
    heal: addBack,
  };
};

const resetClock = (): string => 'reset the clocks';

const bumpClock: Describe = (who, evidence, nodes) => {
  const byAmount = Map.groupBy(nodes, (node) => evidence.nodes?.[node]?.byMs);
  const jumps = [...byAmount].map(([byMs = 0, skewed]) => {
    const clocks = `the ${skewed.length === 1 ? 'clock' : 'clocks'} of ${list(skewed)}`;
    return `${clocks} ${byMs < 0 ? 'back' : 'forward'} by ${durationText(Math.abs(byMs) * nanosPerMs)}`;
  });
  const isKnown = jumps.length > 0 && !byAmount.has(undefined);
  return {
    harm: isKnown ? `set ${jumps.join(' and ')}` : `make the clock of ${who} jump`,
    heal: resetClock,
  };
};

const changeVersion: Describe = (who, { version }) => ({
  harm: `restart ${who} with ${version === undefined ? 'another version' : `version ${version}`}`,
});

const stormClients = new Map([
  ['light', ' with few calls'],
  ['bursts', ' with calls in bursts'],
  ['idle', ' with almost idle clients'],
  ['reads', ' with clients that only read'],
  ['turns', ' with clients that write only after a successful read'],
]);

const storm: Describe = (_, { conditions }) => ({
  nodes: [],
  harm: `begin a storm${stormClients.get(conditions?.clients ?? '') ?? ''}`,
  heal: () => 'end the storm',
});

/** `group 2`, or `a group` if the call recorded no number. */
const numbered = (noun: string, number: number | undefined): string =>
  number === undefined ? `a ${noun}` : `${noun} ${number}`;

/** By the call that injects the fault. */
const descriptions: ReadonlyMap<string, Describe> = new Map(
  Object.entries<Describe>({
    'start-storm': storm,
    'start-partition': partition,
    'start-reset': onLinks('reset connections %', 'stop resetting connections'),
    'start-slow': onLinks('limit the bandwidth %', 'restore the bandwidth'),
    'start-delay': delay,
    'start-long-delay': delay,
    'start-loss': onLinks('drop some packets %', 'stop dropping packets'),
    'start-duplicate': onLinks('duplicate some packets %', 'stop duplicating packets'),
    'start-reorder': onLinks('reorder some packets %', 'stop reordering packets'),
    hold: (who, { held = { event: 'message' } as const }) => ({
      harm: `delay ${messageText(held)} that ${who} sends`,
      heal: () => `deliver what was delayed from ${who}`,
    }),
    kill: stopping('kill %', 'restart %'),
    terminate: stopping('terminate %', 'restart %'),
    pause: stopping('pause %', 'resume %'),
    freeze: stopping('freeze %', 'thaw %'),
    'power-off': stopping('cut the power of %', 'restart %'),
    'crash-loop': onNodes('keep killing and restarting %', 'let % run'),
    'crash-voter': crashVoter,
    isolate: catchUp,
    'isolate-then-kill-receiver': catchUp,
    'isolate-then-kill-sender': catchUp,
    'isolate-then-cut-again': catchUp,
    'limit-cpu': onNodes('limit the CPU of %', 'restore the CPU of %'),
    'slow-down-thread': onNodes('delay threads of %', 'stop delaying threads'),
    ...Object.fromEntries(
      diskFaults.map(({ inject, heal }) => [inject.action, onNodes(inject.step, heal.step)]),
    ),
    corrupt,
    upgrade: changeVersion,
    downgrade: changeVersion,
    'take-snapshot': onNodes('make % take a snapshot'),
    'install-snapshot': onNodes('kill % and restart it after the other nodes have taken snapshots'),
    'transfer-leader': (who) => ({ nodes: [], harm: `transfer the leadership to ${who}` }),
    shrink: remove,
    'shrink-twice': remove,
    'shrink-cut-off': removeWhileCutOff,
    'move-shard': (_, { shard, to }) => ({
      harm: `move ${numbered('shard', shard)} to ${numbered('group', to)}`,
      heal: () => `move ${numbered('shard', shard)} back`,
    }),
    'leave-group': (_, { group }) => ({
      harm: `move all shards out of ${numbered('group', group)}`,
      heal: () => 'move the shards back',
    }),
    'stop-group': (_, { group }) => ({
      harm: `stop ${numbered('group', group)}`,
      heal: () => `restart ${numbered('group', group)}`,
    }),
    'bump-clock': bumpClock,
    'strobe-clock': onNodes('make the clock of % jump back and forth', resetClock()),
    'rate-clock': onNodes('make the clock of % drift', resetClock()),
    'rate-monotonic': onNodes('change the speed of all clocks of %', resetClock()),
  }),
);

function namesIn(byName: Json | undefined): readonly string[] {
  return isJsonObject(byName) ? Object.keys(byName) : [];
}

function appliedIn(byNode: Evidence['nodes'] = {}): readonly string[] {
  return Object.keys(byNode).filter((node) => byNode[node]?.status === 'applied');
}

function textsOf(names: Json | undefined): readonly string[] {
  return Array.isArray(names) ? names.filter((name) => typeof name === 'string') : [];
}
