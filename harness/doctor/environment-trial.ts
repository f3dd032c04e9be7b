// Finds out what an environment can do: starts it with two nodes and uses each capability once, through the same interface as a run.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorMessage } from '../../checkers/error-message.ts';
import type {
  Capability,
  Environment,
  EnvironmentProvider,
  Evidence,
  LinkRule,
  Node,
} from '../core/environment.ts';
import type { SyscallFault } from '../core/syscall-faults.ts';
import { oneLine } from './doctor-check.ts';

/** `basics` covers processes, signals and link cuts, which every fault needs. */
export type Ability = Capability | 'basics';

export type Ruling =
  | { readonly verdict: 'works' }
  /** The environment claims to support it, but it did not work. */
  | { readonly verdict: 'degraded'; readonly reason: string }
  | { readonly verdict: 'not here'; readonly reason: string; readonly isUntested?: boolean };

export type Abilities = ReadonlyMap<Ability, Ruling>;

/** A program that accepts connections from peers until it is killed. */
const program = (host: string, port: number) =>
  `require('node:net').createServer((s) => s.on('error', () => {}).resume()).listen(${port}, ${JSON.stringify(host)});`;

const rules: Readonly<Record<LinkRule['kind'], LinkRule>> = {
  drop: { kind: 'drop' },
  reset: { kind: 'reset' },
  delay: { kind: 'delay', delayMs: 50 },
  limit: { kind: 'limit', bytesPerSecond: 100_000 },
  loss: { kind: 'loss', share: 0.3 },
  duplicate: { kind: 'duplicate', share: 0.3 },
  reorder: { kind: 'reorder', share: 0.3, delayMs: 20 },
};

interface TrialOptions {
  readonly signal: AbortSignal;
  readonly note: (text: string) => void;
}

/**
 * Rejects only if interrupted; other errors are part of the result. The monotonic clock is tried on separate nodes, since clocks cannot
 * jump where it is faked.
 */
export async function tryEnvironment(
  provider: EnvironmentProvider,
  wanted: readonly Capability[],
  options: TrialOptions,
): Promise<Abilities> {
  const isApart = (capability: Capability) =>
    capability === 'clock-monotonic' && provider.never?.(capability) === undefined;
  const apart = wanted.filter(isApart);
  const trial = await tryTogether(
    provider,
    wanted.filter((capability) => !isApart(capability)),
    options,
  );
  if (apart.length === 0) return trial;
  return new Map([...(await tryTogether(provider, apart, options)), ...trial]);
}

async function tryTogether(
  provider: EnvironmentProvider,
  wanted: readonly Capability[],
  { signal, note }: TrialOptions,
): Promise<Abilities> {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-doctor-'));
  try {
    const possible = wanted.filter((capability) => provider.never?.(capability) === undefined);
    const environment = await provider.up({
      nodes: ['d1', 'd2'],
      ports: ['peer'],
      directory,
      signal,
      needs: possible,
      note,
      onUnexpectedExit: () => undefined,
    });
    try {
      return await tryEach(provider, environment, wanted, signal);
    } finally {
      await environment[Symbol.asyncDispose]();
    }
  } catch (error) {
    const ruling: Ruling = { verdict: 'not here', reason: reasonOf(error) };
    return new Map<Ability, Ruling>([['basics', ruling], ...wanted.map((c) => [c, ruling] as const)]);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function tryEach(
  provider: EnvironmentProvider,
  environment: Environment,
  wanted: readonly Capability[],
  signal: AbortSignal,
): Promise<Abilities> {
  const rulings = new Map<Ability, Ruling>();
  rulings.set('basics', await ruling(() => tryBasics(environment)));
  for (const capability of wanted) {
    signal.throwIfAborted();
    const reason = provider.never?.(capability) ?? environment.lacks(capability);
    rulings.set(
      capability,
      reason === undefined
        ? await ruling(() => tryCapability(environment, capability))
        : { verdict: 'not here', reason },
    );
  }
  return rulings;
}

async function ruling(act: () => Promise<void>): Promise<Ruling> {
  try {
    await act();
    return { verdict: 'works' };
  } catch (error) {
    return { verdict: 'degraded', reason: reasonOf(error) };
  }
}

async function tryBasics({ nodes, net }: Environment): Promise<void> {
  await Promise.all(nodes.map(startProcess));
  const [one, two] = pair(nodes);
  requireVerified(await net.cut(new Map([[one.name, new Set([two.name])]])), 'a cut link');
  requireVerified(await net.heal(), 'a healed link');
  await one.signal('SIGSTOP');
  await one.signal('SIGCONT');
  await one.signal('SIGKILL');
  await startProcess(one);
}

type OfLinks = LinkRule['kind'] | 'cut-clients';

/** How each other capability is used and ended again, on one node. */
const steps: Readonly<Record<Exclude<Capability, OfLinks>, readonly ((node: Node) => Promise<unknown>)[]>> = {
  power: [({ power }) => offered(power).off(), ({ power }) => offered(power).on(), startProcess],
  freeze: [({ freezer }) => offered(freezer).freeze(), ({ freezer }) => offered(freezer).thaw()],
  cpu: [({ cpu }) => offered(cpu).limit(0.5), ({ cpu }) => offered(cpu).limit(undefined)],
  'disk-full': [({ disk }) => offered(disk).fill(), ({ disk }) => offered(disk).free()],
  'disk-read-only': [
    async (node) => (await node.state()) === 'dead' || node.signal('SIGKILL'),
    ({ disk }) => offered(disk).setReadOnly(true),
    ({ disk }) => offered(disk).setReadOnly(false),
    startProcess,
  ],
  'slow-disk': syscallFaultSteps({ kind: 'slow-disk', maxSyncMs: 10 }),
  'disk-error': syscallFaultSteps({ kind: 'disk-error', failing: 'syncs' }),
  'slow-thread': syscallFaultSteps({ kind: 'slow-thread', activity: 'thread', delayMs: 10 }),
  // It needs nothing of the machine but the simulator.
  hold: [],
  clock: [tryClock],
  'clock-monotonic': [
    ({ clock }) => offered(clock?.setMonotonicRate?.bind(clock))(1.1),
    ({ clock }) => offered(clock).reset(),
  ],
};

function syscallFaultSteps(fault: SyscallFault): readonly ((node: Node) => Promise<unknown>)[] {
  return [
    ({ syscallFaults }) => offered(syscallFaults).inject(fault),
    ({ syscallFaults }) => offered(syscallFaults).heal(fault.kind),
  ];
}

async function tryCapability({ nodes, net }: Environment, capability: Capability): Promise<void> {
  const [one, two] = pair(nodes);
  if (capability === 'cut-clients') {
    requireVerified(await net.cut(new Map(), [one.name]), 'a cut between clients and a node');
    requireVerified(await net.heal(), 'a healed link');
  } else if (capability in steps) {
    for (const step of steps[capability as keyof typeof steps]) await step(one);
  } else {
    const links = [{ from: one.name, to: two.name }];
    requireVerified(await net.shape(links, rules[capability as keyof typeof rules]), capability);
    requireVerified(await net.shape(links, undefined), `the end of ${capability}`);
  }
}

async function tryClock(node: Node): Promise<void> {
  const clock = offered(node.clock);
  const aheadMs = 100_000;
  await clock.bump(aheadMs);
  const seenMs = await clock.offsetMs();
  await clock.reset();
  const afterMs = await clock.offsetMs();
  if (Math.abs(seenMs - aheadMs) > aheadMs / 2)
    throw new Error(`the clock was set ahead by ${aheadMs} ms, but its offset was ${seenMs} ms`);
  if (Math.abs(afterMs) > aheadMs / 2)
    throw new Error(`the clock was reset, but its offset was still ${afterMs} ms`);
}

async function startProcess(node: Node): Promise<void> {
  if ((await node.state()) !== 'dead') return;
  const [interpreter] = node.argvOf('cluster/built-in/server/main.ts');
  if (interpreter === undefined) throw new Error('the environment names no interpreter');
  const { host, port } = node.listen('peer');
  await node.start({ argv: [interpreter, '-e', program(host, port)] });
}

function pair(nodes: readonly Node[]): readonly [Node, Node] {
  const [one, two] = nodes;
  if (one === undefined || two === undefined)
    throw new Error('the environment has fewer nodes than requested');
  return [one, two];
}

function requireVerified(evidence: Evidence, what: string): void {
  if (!evidence.verified) throw new Error(`${what} could not be verified: ${JSON.stringify(evidence.seen)}`);
}

function offered<T>(found: T | undefined): T {
  if (found === undefined) throw new Error('the environment claims to support it, but does not offer it');
  return found;
}

function reasonOf(error: unknown): string {
  return oneLine(errorMessage(error));
}
