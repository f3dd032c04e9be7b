// Restarts all nodes so that two partitioned halves start elections, while repeatedly crashing the node that bridges them.
// If that node does not persist its vote, it votes for both candidates, and two leaders are elected in the same term.

import type { Node } from '../../../core/environment.ts';
import { elapsedMs } from '../../../core/time/clock.ts';
import {
  callKey,
  chooseNodes,
  type Details,
  type FaultContext,
  type FaultType,
  failed,
  joinOutcomes,
  nodeNames,
  recordIntent,
  skipped,
} from '../fault-context.ts';
import { injectionsOn, scheduled } from '../fault-schedule.ts';
import { anySystem, startsTooSlowly } from '../fault-traits.ts';
import { type Fault, type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { changeNet } from '../network/change-net.ts';
import { cutLinks } from '../network/cut-links.ts';
import { halves } from '../network/grudges.ts';
import { parseTargets, type TargetSpec } from '../targets.ts';
import { actOnNodes } from './act-on-nodes.ts';
import { crashDuringStartup } from './process-faults.ts';
import { startProcess } from './start-process.ts';

const [injectCall, healCall] = ['crash-voter', 'end-crash-voter'] as const;

/** Shorter than most election timeouts. Some servers need seconds of CPU time for each start. */
const maxUptimeMs = 100;
const maxCrashes = 3;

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
  const { environment, system, timer } = context;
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
    const cut = () => links.cut(halves(candidates), []);
    const { status, reason, evidence } = await changeNet(
      timer,
      cut,
      'the partition could not be verified on every link',
    );
    if (status !== 'applied') return { status, ...(reason !== undefined && { reason }), evidence };
    // Restart both candidates together, so that they campaign in the same term.
    const kill = { action: 'kill', act: (node: Node) => node.signal('SIGKILL') } as const;
    const killed = await actOnNodes(context, environment.nodes, kill, signal);
    const act = async (node: Node, timeoutSignal: AbortSignal): Promise<Details> => {
      const random = draws.fork(node.name).source();
      const schedule = { count: 1 + random.integer(maxCrashes), maxUptimeMs: maxUptimeMs };
      const isVoter = targets.includes(node.name);
      const seen = isVoter ? await crashDuringStartup(node, context, schedule, timeoutSignal, random) : {};
      await system.start(node, environment.nodes);
      return seen;
    };
    const dead = environment.nodes.filter(({ name }) => Object(killed.seen[name]).status === 'applied');
    const started = await actOnNodes(context, dead, { action: 'start', act }, signal);
    const { seen, nothingLeft: _, ...outcome } = killed.status === 'applied' ? started : killed;
    // Otherwise the next call would find the partition still active.
    if (outcome.status === 'skipped') await heal();
    return {
      ...outcome,
      // Avoid the names `nodes` and `links`, which reports would show as down or cut off. All nodes are running and can
      // reach a majority.
      evidence: { ...chosen, cut: evidence['links'] ?? {}, programs: seen, ms: elapsedMs(timer, startedAt) },
    };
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
