// Restarts all nodes so that two candidates campaign in one term, and crashes a voter between their requests. If it does not persist
// its vote, it votes for both.

import type { Node, NodeName } from '../../core/environment.ts';
import { linksOf } from '../../core/links.ts';
import type { Stream } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { anySystem, startsTooSlowly } from '../../facts/fault-traits.ts';
import { chooseNodes, runningLeaders, runningNodes } from '../choose-nodes.ts';
import { callKey, type FaultContext, type FaultType, nodeNames, recordIntent } from '../fault-context.ts';
import { injectionsOn, scheduled } from '../fault-schedule.ts';
import { type Fault, type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { changeNet } from '../network/change-net.ts';
import { cutLinks } from '../network/cut-links.ts';
import { halves } from '../network/grudges.ts';
import { type Details, failed, joinOutcomes, skipped } from '../outcomes.ts';
import { parseTargets, type TargetSpec } from '../targets.ts';
import { MessageQueue } from '../triggers/message-queue.ts';
import { pollIntervalMs } from '../triggers/triggers.ts';
import { type Action, actOnNodes } from './act-on-nodes.ts';
import { crashBetweenVotes } from './crash-between-votes.ts';
import { crashDuringStartup } from './process-faults.ts';
import { startProcess } from './start-process.ts';

const [injectCall, healCall] = ['crash-voter', 'end-crash-voter'] as const;

/** Shorter than most election timeouts. Some servers need seconds of CPU time for each start. */
const maxUptimeMs = 100;
const maxCrashes = 3;
/** About half of the rounds fail, because a candidate has a short log or two campaign at once. */
const maxRounds = 8;
/** No round begins after this, so that the call ends within its timeout. */
const maxAimingMs = 8_000;

const description: FaultDescription = {
  name: injectCall,
  about: 'crashes a voter between two competing vote requests, to expose votes that were not persisted',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 3,
  targets: 'nodes',
  effect: 'kills',
  storeOwes: 'recovery',
  onRunningCluster: startsTooSlowly,
  band: { name: injectCall, from: [injectCall], to: [healCall], colour: '#D7A0E9' },
};

export const crashVoter: FaultType = { description, make };

/** Calls: `{f: 'crash-voter', value: targets}` and `{f: 'end-crash-voter'}`. */
function make(context: FaultContext): Fault {
  const { environment, timer } = context;
  const links = cutLinks(context, injectCall);
  const stream = context.stream.fork(`nemesis/${injectCall}`);
  let invocations = 0;

  async function start(spec: TargetSpec, signal: AbortSignal): Promise<FaultOutcome> {
    if (links.areCut()) return skipped('it is already active');
    const startedAt = timer.now();
    const draws = stream.fork(callKey(context, invocations++));
    const { nodes: targets, ...choice } = await chooseNodes(
      context,
      spec,
      draws.fork('targets').source(),
      signal,
    );
    const chosen: Details = { targets, ...choice };
    const candidates = nodeNames(environment).filter((name) => !targets.includes(name));
    if (targets.length === 0 || candidates.length < 2) return skipped('it needs two candidates', chosen);
    const refused = await recordIntent(context, { f: injectCall, targets });
    if (refused !== undefined) return refused;
    if (signal.aborted) return skipped('interrupted', chosen);
    const outcome = context.canAimBetweenMessages()
      ? await crashOnMessages(context, links, Array.isArray(spec) ? targets : [], signal)
      : await crashOnTimer(context, links, targets, draws, signal);
    // Otherwise the next call would find the partition still active.
    if (outcome.status === 'skipped') await heal();
    return { ...outcome, evidence: { ...chosen, ...outcome.evidence, ms: elapsedMs(timer, startedAt) } };
  }

  async function stop(signal: AbortSignal): Promise<FaultOutcome> {
    const healed = await heal();
    const act = (node: Node, timeoutSignal: AbortSignal) => startProcess(node, context, timeoutSignal);
    const {
      seen,
      nothingLeft: _,
      ...started
    } = await actOnNodes(context, environment.nodes, { action: 'start', act }, signal);
    const outcome = joinOutcomes([
      ['links', { ...healed }],
      ['nodes', started],
    ]);
    return { ...outcome, evidence: { healed: healed.evidence['links'] ?? {}, programs: seen } };
  }

  async function heal(): Promise<FaultOutcome> {
    if (!links.areCut()) return skipped('no link is cut');
    const outcome = await changeNet(timer, () => links.heal(), 'not every link could be verified as healed');
    if (outcome.status === 'applied') links.forget();
    return outcome;
  }

  return {
    ...description,
    nemesis: {
      fs: [injectCall, healCall],
      restoreOrder: restoreOrder.net,
      async invoke({ f, value }, signal) {
        if (f === healCall) return stop(signal);
        const spec = parseTargets(value);
        return spec === undefined ? failed(`unknown targets ${JSON.stringify(value)}`) : start(spec, signal);
      },
      restore: () => stop(new AbortController().signal),
    },
    ...scheduled(context, stream, injectionsOn(injectCall, { one: 1 }), { f: healCall }),
  };
}

type Links = ReturnType<typeof cutLinks>;

const unverified = 'the partition could not be verified on every link';

function killAll(context: FaultContext, signal: AbortSignal): ReturnType<typeof actOnNodes> {
  const act = (node: Node) => node.signal('SIGKILL');
  return actOnNodes(context, context.environment.nodes, { action: 'kill', act }, signal);
}

/** Starts the nodes that `killed` has ended together, so that they campaign in the same term. */
async function restartAll(
  context: FaultContext,
  killed: Awaited<ReturnType<typeof killAll>>,
  start: Action['act'],
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const { nodes } = context.environment;
  const dead = nodes.filter(({ name }) => Object(killed.seen[name]).status === 'applied');
  const started = await actOnNodes(context, dead, { action: 'start', act: start }, signal);
  const { seen, nothingLeft: _, ...outcome } = killed.status === 'applied' ? started : killed;
  // Reports would show what is named `nodes` or `links` as down or cut off, while all nodes are running and can reach a majority.
  return { ...outcome, evidence: { programs: seen } };
}

/** Separates the candidates, and kills the voters at random times after their start. */
async function crashOnTimer(
  context: FaultContext,
  links: Links,
  voters: readonly NodeName[],
  draws: Stream,
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const { environment, system, timer } = context;
  const candidates = nodeNames(environment).filter((name) => !voters.includes(name));
  const cut = await changeNet(timer, () => links.cut(halves(candidates), []), unverified);
  if (cut.status !== 'applied') return cut;
  const start = async (node: Node, timeoutSignal: AbortSignal): Promise<Details> => {
    const random = draws.fork(node.name).source();
    const schedule = { count: 1 + random.integer(maxCrashes), maxUptimeMs };
    const isVoter = voters.includes(node.name);
    const seen = isVoter ? await crashDuringStartup(node, context, schedule, timeoutSignal, random) : {};
    await system.start(node, environment.nodes);
    return seen;
  };
  const outcome = await restartAll(context, await killAll(context, signal), start, signal);
  const unaimed = 'it could not follow Raft messages as they were sent';
  return { ...outcome, evidence: { cut: cut.evidence['links'] ?? {}, ...outcome.evidence, unaimed } };
}

/** Slows the links, so that there is time to act between two messages, and repeats the election until it goes the right way. */
async function crashOnMessages(
  context: FaultContext,
  links: Links,
  wanted: readonly NodeName[],
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const { environment, system, timer, linkRules } = context;
  const startedAt = timer.now();
  for (let round = 1; ; round++) {
    // The last leader has the longest log, so no voter refuses it for that.
    const leaders = await runningLeaders(context, signal);
    const nodes = runningNodes(context).toSorted(
      (a, b) => Number(leaders.includes(b.name)) - Number(leaders.includes(a.name)),
    );
    await links.release();
    const free = linksOf(nodeNames(environment)).filter((link) => linkRules.holder(link) === undefined);
    await environment.net.shape(free, { kind: 'delay', delayMs: 1.5 * pollIntervalMs });
    const killed = await killAll(context, signal);
    // Only now, because the last round's rival may campaign until it is killed.
    using messages = new MessageQueue(context, signal);
    const outcome = await restartAll(
      context,
      killed,
      (node) => system.start(node, environment.nodes),
      signal,
    );
    if (outcome.status !== 'applied') return outcome;
    const crashed = await crashBetweenVotes({ context, messages, links, nodes, wanted, signal });
    if (typeof crashed === 'object') {
      const { voters: targets, ...election } = crashed;
      return { ...outcome, evidence: { targets, ...election, ...outcome.evidence } };
    }
    if (round === maxRounds || signal.aborted || elapsedMs(timer, startedAt) > maxAimingMs)
      return { ...outcome, evidence: { ...outcome.evidence, unaimed: crashed } };
  }
}
