// A fault that degrades links without cutting them. It affects all links of the chosen nodes in both directions, except
// those that another fault holds.

import * as v from 'valibot';
import type { Link, LinkRule } from '../../core/environment.ts';
import { linkName, linksOf, refusedLinks } from '../../core/links.ts';
import type { Random } from '../../core/random.ts';
import { slownessMs } from '../../facts/storm-conditions.ts';
import { chooseNodes } from '../choose-nodes.ts';
import { callKey, type FaultContext, nodeNames, recordIntent } from '../fault-context.ts';
import { injectionsOn, scheduled } from '../fault-schedule.ts';
import { type Fault, type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { type Details, failed, skipped } from '../outcomes.ts';
import { chooseTwoRoles, type Groups, twoRoleInjections } from '../roles/role-links.ts';
import { twoRoles } from '../roles/role-target.ts';
import { parseTargets, type TargetSpec, type Targets, targetSchema } from '../targets.ts';
import { sometimesAwaitReply } from './await-reply.ts';
import { changeNet } from './change-net.ts';
import { components } from './grudges.ts';

/** Favor the leader's links. Rarely take all links, since that leaves none for other link faults. */
const weights = { primaries: 4, one: 2, minority: 2, all: 1 };

const FALLBACK_NOTE = "other faults are using these nodes' links, so all free links were used instead";

/** A call may specify the bandwidth limit; otherwise it is random. */
const limitedCall = v.strictObject({
  targets: targetSchema,
  bytesPerSecond: v.pipe(v.number(), v.minValue(1)),
});

/** Groups of nodes, as the value of a call: only the links between the groups are affected. */
const groupsSchema = v.array(v.array(v.string()));

type LinkSpec = TargetSpec | typeof twoRoles | { readonly between: Groups };

/** Calls: `{f: 'start-NAME', value: targets}` and `{f: 'stop-NAME'}`. `start-slow` also takes `{targets, bytesPerSecond}`. */
export function linkFault(
  description: FaultDescription,
  context: FaultContext,
  kinds: readonly LinkRule[],
): Fault {
  const { environment, linkRules: rules, timer } = context;
  const { name } = description;
  const [start, stop] = [`start-${name}`, `stop-${name}`];
  const stream = context.stream.fork(`nemesis/${name}`);
  let invocations = 0;

  async function inject(
    spec: LinkSpec,
    bytesPerSecond: number | undefined,
    signal: AbortSignal,
  ): Promise<FaultOutcome> {
    if (rules.of(name) !== undefined) return skipped(`the ${name} fault is already active`);
    const random = stream.fork('harm').fork(callKey(context, invocations++)).source();
    const { links, between, ...targets } = await chooseLinks(context, spec, random, signal);
    const drawn = drawRule(name, kinds, context, random);
    const rule = bytesPerSecond === undefined ? drawn : ({ kind: 'limit', bytesPerSecond } as const);
    const isFree = (link: Link) => rules.holder(link) === undefined;
    const targetLinks = links.filter(isFree);
    // Fall back on other links, or this fault could never run alongside faults that hold many links.
    const isFallback = targetLinks.length === 0 && between === undefined;
    const free = isFallback ? linksOf(nodeNames(environment)).filter(isFree) : targetLinks;
    const notes = [targets.note ?? [], isFallback && free.length > 0 ? FALLBACK_NOTE : []].flat();
    const chosen = {
      targets: targets.nodes,
      ...(between && { between }),
      ...(targets.leaderBasis && { leaderBasis: targets.leaderBasis }),
      ...(notes.length > 0 && { note: notes.join('; ') }),
      rule: { ...rule },
      ...heldByOthers(links.filter((link) => !free.includes(link))),
    };
    if (free.length === 0)
      return skipped(
        links.length === 0 ? 'there is no such link' : 'other faults are using all links',
        chosen,
      );
    const intent = { f: start, targets: isFallback ? free.map(linkName) : targets.nodes };
    const refused = await recordIntent(context, intent);
    if (refused !== undefined) return refused;
    const moment = rule.kind === 'reset' ? await sometimesAwaitReply(context, free, random, signal) : {};
    if (signal.aborted) return skipped('interrupted', chosen);
    // Set before the change, so that a half-done one is removed as well.
    rules.set({ fault: name, rule, links: free });
    const shape = () => environment.net.shape(free, rule);
    return changeNet(timer, shape, 'the rule could not be verified on every link', { ...chosen, ...moment });
  }

  async function heal(): Promise<FaultOutcome> {
    const links = rules.of(name)?.links;
    if (links === undefined) return skipped(`no ${name} fault was active`);
    const own = links.filter((link) => rules.holder(link) === name);
    const chosen = heldByOthers(links.filter((link) => !own.includes(link)));
    const free = () => environment.net.shape(own, undefined);
    const outcome: FaultOutcome =
      own.length === 0
        ? { status: 'applied', evidence: chosen }
        : await changeNet(timer, free, 'not every link could be verified as healed', chosen);
    if (outcome.status === 'applied') rules.remove(name);
    return outcome;
  }

  function heldByOthers(links: readonly Link[]): Details {
    if (links.length === 0) return {};
    return { 'left to': Object.fromEntries(links.map((link) => [linkName(link), rules.holder(link) ?? ''])) };
  }

  const injections = [...twoRoleInjections(context, start), ...injectionsOn(start, weights)];
  return {
    ...description,
    nemesis: {
      fs: [start, stop],
      restoreOrder: restoreOrder.net,
      async invoke(call, signal) {
        if (call.f === stop) return heal();
        const limited = v.safeParse(limitedCall, call.value);
        if (limited.success && description.needs?.includes('limit'))
          return inject(limited.output.targets, limited.output.bytesPerSecond, signal);
        const groups = v.safeParse(groupsSchema, call.value);
        const spec =
          call.value === twoRoles
            ? twoRoles
            : (parseTargets(call.value) ?? (groups.success ? { between: groups.output } : undefined));
        return spec === undefined
          ? failed(`unknown targets ${JSON.stringify(call.value)}`)
          : inject(spec, undefined, signal);
      },
      restore: heal,
    },
    ...scheduled(context, stream, injections, { f: stop }, { duringChanges: 'strikes' }),
  };
}

/** During a storm, `delay` is a fraction of an election. */
function drawRule(
  name: string,
  kinds: readonly LinkRule[],
  { storm }: FaultContext,
  random: Random,
): LinkRule {
  if (name !== 'delay' || storm.conditions === undefined) return random.pick(kinds);
  const delayMs = slownessMs(storm.conditions, 'link', random.next());
  return { kind: 'delay', delayMs, jitterMs: Math.floor(delayMs / 2) };
}

async function chooseLinks(
  context: FaultContext,
  spec: LinkSpec,
  random: Random,
  signal: AbortSignal,
): Promise<Targets & { readonly links: readonly Link[]; readonly between?: Groups }> {
  if (spec === twoRoles || (typeof spec === 'object' && 'between' in spec)) {
    const between = spec === twoRoles ? chooseTwoRoles(context, random) : spec.between;
    return { nodes: between.flat(), between, links: refusedLinks(components(between)) };
  }
  const targets = await chooseNodes(context, spec, random, signal);
  return { ...targets, links: linksOf(nodeNames(context.environment), targets.nodes) };
}
