// Prepares and starts an adapter's nodes, and waits until they are ready.

import {
  assertionFile,
  assertionVariable,
} from '../../../harness/controller/observers/assertions/assertion-files.ts';
import { raftLogFile } from '../../../harness/controller/observers/raft/files/message-files.ts';
import { bypassProxies } from '../../../harness/core/bypass-proxies.ts';
import type { Command, Node, NodeName } from '../../../harness/core/environment.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { AdapterError, EnvironmentError } from '../../../harness/core/errors.ts';
import type { NodeStatus, OnStartError, SettingValues } from '../../../harness/core/system.ts';
import { type RunTime, realTime, timeoutSignal } from '../../../harness/core/time/run-time.ts';
import { raftLogVariable } from '../../../harness/facts/raft-roles.ts';
import type { Store, StoreNode } from '../adapter.ts';
import type { AdapterSoftware } from '../adapter-images.ts';
import { untilAborted } from '../clients/fresh-signal.ts';
import { type Poll, PollConnections } from '../clients/poll-connections.ts';
import { NodeVersions } from '../nodes/node-versions.ts';
import { type StartFacts, storeNode } from '../nodes/store-node.ts';
import { awaitListening } from './await-listening.ts';
import { prepareNode } from './first-start.ts';
import type { Placement } from './placement.ts';
import { type EarlierTries, smokeCheck } from './smoke-check.ts';
import { commandsOf, isCommand, isVariable, startCommand } from './start-command.ts';
import { type AdapterCall, type CallError, untilDone } from './until-done.ts';

const preparationMs = 60_000;

type Releases = Pick<AdapterSoftware, 'versions' | 'imageOf'>;
type Epoch = Pick<NodeStatus, 'generation' | 'incarnation'>;

export class StoreCluster<Connection> {
  nodes: readonly Node[] = [];
  /** Other tooling has started the nodes. */
  isAdopted = false;
  /** The nodes that are not, or may not be, cluster members. */
  readonly absences = new Map<Node, 'left' | 'rejoining'>();
  readonly versions: NodeVersions;
  /** The names of a node's processes, if it has several. */
  programs: readonly string[] = [];
  settings: SettingValues;
  /** The executables and absolute paths in the commands so far. */
  readonly commandWords = new Set<string>();
  readonly configurationFiles = new Set<string>();
  /** What happened, if the store lost the write of the smoke check. */
  lostFirstWrite: string | undefined;
  readonly #epochs = new WeakMap<Node, Epoch>();
  readonly #store: Store<Connection>;
  readonly #polls: PollConnections<Connection>;
  readonly #releases: Releases;
  readonly #ports: readonly string[];
  /** Absent if the adapter has no roles. */
  readonly #placement: Placement | undefined;
  /** The nodes whose `afterEveryStart` has not succeeded since they last started. */
  readonly #justStarted = new WeakSet<Node>();
  /** The latest `afterEveryStart` of each restarted node. A fault waits only briefly for its node, so it runs by itself. */
  readonly #restarts = new Map<Node, { readonly done: Promise<void>; readonly stop: AbortController }>();
  /** Nodes that have been ready before. After a restart, they only need to be listening. */
  readonly #haveServed = new WeakSet<Node>();
  /** Nodes that this run has wiped. Others may hold data from earlier runs. */
  readonly #wereEmptied = new WeakSet<Node>();
  readonly #haveStarted = new WeakSet<Node>();
  #isPrepared: Promise<void> | undefined;
  #haveJoined: Promise<void> | undefined;
  #leaderIsPrepared: Promise<void> | undefined;
  readonly #haveListened = new Set<NodeName>();
  /** Each node's smoke check. */
  readonly #tries = new Map<Node, EarlierTries>();
  #hasAnswered = false;
  #hasPassedCheck = false;

  constructor(store: Store<Connection>, ports: readonly string[], releases: Releases, placement?: Placement) {
    this.#placement = placement;
    this.#releases = releases;
    this.versions = new NodeVersions(releases.versions);
    this.#store = store;
    this.#polls = new PollConnections(store);
    this.#ports = ports;
    this.settings = Object.fromEntries(
      Object.entries(store.settings ?? {}).map(([name, [first = '']]) => [name, first]),
    );
  }

  servesClients(node: Node): boolean {
    return this.#placement?.servesClients(node) ?? true;
  }

  /** Whether the node has listened, and the store has completed a call. An exit after that is a crash, and not a failed start. */
  hasServed(node: NodeName): boolean {
    return this.#hasAnswered && this.#haveListened.has(node);
  }

  epochOf(node: Node): Epoch {
    return this.#epochs.get(node) ?? { generation: 0, incarnation: 0 };
  }

  /** Call this before one of the node's processes starts. */
  countStart(node: Node, isWiped = false): void {
    this.#justStarted.add(node);
    this.#restarts.get(node)?.stop.abort();
    this.#restarts.delete(node);
    const { generation, incarnation } = this.epochOf(node);
    const mayHaveLostData = isWiped || this.#store.syncsLater === true;
    this.#epochs.set(node, {
      generation: generation + Number(mayHaveLostData),
      incarnation: incarnation + 1,
    });
  }

  /** Call this after one of the node's processes has started. */
  followRestart(node: Node): void {
    if (this.#store.afterEveryStart === undefined || !this.#haveServed.has(node)) return;
    const stop = new AbortController();
    const done = this.#awaitListening(node, stop.signal).then(() => this.#afterEveryStart(node, stop.signal));
    // Whoever waits for the node gets the error.
    done.catch(() => {});
    this.#restarts.set(node, { done, stop });
  }

  viewOf(node: Node, start: Partial<StartFacts> = {}): StoreNode {
    return storeNode(node, this.nodes.length === 0 ? [node] : this.nodes, this.#ports, {
      isNew: false,
      rejoins: false,
      version: this.versions.chosen(node),
      settings: this.settings,
      isAbsent: (other) => this.absences.has(other),
      hasLocalhostPorts: this.#store.localhostPorts !== undefined,
      role: this.#placement?.role ?? '',
      roles: this.#placement?.roles() ?? new Map(),
      ...start,
    });
  }

  /** For `leads` and `status`, whose node has `connection`. */
  poll<Result>(node: Node, signal: AbortSignal, ask: Poll<Result>): Promise<Result> {
    return this.#polls.poll(this.viewOf(node), this.epochOf(node).incarnation, signal, ask);
  }

  async leads(node: Node, signal: AbortSignal): Promise<boolean> {
    return (await this.poll(node, signal, (view) => this.#store.leads?.(view, signal))) === true;
  }

  closeConnections(): void {
    this.#polls.close();
    for (const { stop } of this.#restarts.values()) stop.abort();
    this.#restarts.clear();
  }

  async setUp(node: Node, nodes: readonly Node[]): Promise<void> {
    bypassProxies(node.endpoint('client').host);
    await node.wipe();
    this.#wereEmptied.add(node);
    this.#haveServed.delete(node);
    this.#haveStarted.delete(node);
    this.absences.delete(node);
    this.versions.reset(node);
    this.nodes = nodes;
    this.#isPrepared = undefined;
    this.#haveJoined = undefined;
    this.#leaderIsPrepared = undefined;
    this.#haveListened.delete(node.name);
    this.#tries.delete(node);
    this.#hasAnswered = false;
    this.#hasPassedCheck = false;
    this.lostFirstWrite = undefined;
  }

  async start(node: Node, signal: AbortSignal = timeoutSignal(preparationMs)): Promise<void> {
    // A node whose rejoin was interrupted is empty, and must not start a cluster of its own.
    const rejoins = this.absences.get(node) === 'rejoining';
    const view = this.viewOf(node, { isNew: !this.#haveStarted.has(node), rejoins });
    await this.#useImage(node);
    if (view.isNew) {
      const joins = this.#store.join !== undefined && view.number > 1;
      if (joins) await (this.#isPrepared ??= this.#prepare(node, signal));
      const files = await prepareNode(this.#store, view, joins ? 'join' : 'setUp', signal);
      for (const file of files) this.configurationFiles.add(file);
      this.#haveStarted.add(node);
    }
    await this.#startProcesses(node, view);
    this.followRestart(node);
  }

  /** Prepares and starts a node that has left the cluster. Resolves when it serves. */
  async startAgain(node: Node, signal: AbortSignal): Promise<void> {
    this.#haveServed.delete(node);
    const view = this.viewOf(node, { isNew: true, rejoins: true });
    const step = this.#store.rejoin ? 'rejoin' : this.#store.join ? 'join' : 'setUp';
    let mayBeAdded = false;
    // The others may refuse it for a while.
    const prepareAgain = async (fresh: AbortSignal, call: AdapterCall) => {
      // Otherwise an attempt with an unknown outcome could leave a second member behind. It fails if there is none.
      if (mayBeAdded) await call('leave', () => this.#store.leave?.(view, fresh)).catch(() => {});
      fresh.throwIfAborted();
      await node.wipe();
      await this.#useImage(node);
      mayBeAdded = step !== 'setUp';
      await call(step, () =>
        prepareNode(this.#store, view, step, fresh).catch((error: Error) => {
          throw error.cause ?? error;
        }),
      );
    };
    await untilDone(this.#store, node.time ?? realTime, signal, prepareAgain, { timeoutMs: preparationMs });
    await this.#startProcesses(node, view);
    if (this.#store.afterEveryStart !== undefined) await this.#awaitListening(node, signal);
    await this.#afterEveryStart(node, signal);
    await this.#finishJoin(this.#store.finishRejoin ? 'finishRejoin' : 'finishJoin', node, view, signal);
    await this.awaitReady(node, signal);
  }

  async awaitReady(
    node: Node,
    signal: AbortSignal,
    object = 'register',
    onError?: OnStartError,
  ): Promise<void> {
    const store = this.#store;
    const time = node.time ?? realTime;
    await this.#awaitListening(node, signal, onError);
    this.#haveListened.add(node.name);
    const restart = this.#restarts.get(node);
    if (restart !== undefined) await untilAborted(signal, () => restart.done);
    if (this.#haveServed.has(node)) return this.#afterEveryStart(node, signal, onError);
    if (store.prepare !== undefined) await (this.#isPrepared ??= this.#prepare(node, signal));
    await this.#afterEveryStart(node, signal, onError);
    if (store.finishJoin !== undefined && this.#wereEmptied.has(node))
      await (this.#haveJoined ??= this.#finishFirstJoins(node, signal));
    if (store.prepareLeader !== undefined)
      await (this.#leaderIsPrepared ??= this.#prepareLeader(time, signal));
    const view = this.viewOf(node);
    if (store.isComplete !== undefined)
      await untilDone(store, time, signal, isComplete(store, view), { onError });
    const tries = {
      mayHaveWritten: !this.#wereEmptied.has(node),
      onLoss: (sentence: string) => void (this.lostFirstWrite = sentence),
      onAnswer: () => void (this.#hasAnswered = true),
    };
    this.#tries.set(node, tries);
    // In stores where only the leader takes writes, one node that serves is enough.
    const check = async (fresh: AbortSignal) => {
      if (!this.servesClients(node)) return;
      if (!this.#hasPassedCheck) await smokeCheck(store, object, view, time, fresh, tries);
      this.#hasPassedCheck = true;
    };
    // Its calls have their own timeouts, which are too long to wait for in silence.
    onError?.('its first call has not returned yet');
    try {
      await untilDone(store, time, signal, check, { timeoutMs: preparationMs, onError });
    } catch (error) {
      const hasTimedOut = Object(signal.reason).name === 'TimeoutError';
      throw (hasTimedOut && !this.#hasPassedCheck ? this.#suspicion() : undefined) ?? error;
    }
    this.#haveServed.add(node);
  }

  /** From any node, since all time out together, and only the leader may have returned a result. */
  #suspicion(): Error | undefined {
    const all = [...this.#tries.values()].flatMap(({ suspicion }) => suspicion ?? []);
    return all.find((error) => error instanceof AdapterError) ?? all[0];
  }

  async #afterEveryStart(node: Node, signal: AbortSignal, onError?: OnStartError): Promise<void> {
    const store = this.#store;
    if (store.afterEveryStart === undefined || !this.#justStarted.has(node)) return;
    const run = async (fresh: AbortSignal, call: AdapterCall) => {
      await call('afterEveryStart', () => store.afterEveryStart?.(this.viewOf(node), fresh));
    };
    await untilDone(store, node.time ?? realTime, signal, run, { timeoutMs: preparationMs, onError });
    this.#justStarted.delete(node);
  }

  async #awaitListening(node: Node, signal: AbortSignal, onError?: (text: string) => void): Promise<void> {
    if (this.#placement?.listens(node) === false) return;
    await awaitListening(node, node.time ?? realTime, signal, this.#placement?.hasFixedPort(node), onError);
  }

  async #useImage(node: Node): Promise<void> {
    const image = this.#releases.imageOf(this.versions.chosen(node));
    if (image !== undefined) await node.image?.use(image);
  }

  async #startProcesses(node: Node, view: StoreNode): Promise<void> {
    const started = commandsOf(this.#store, view, node.image !== undefined);
    const commands = isCommand(started) ? [started] : Object.values(started);
    // Paths in an image are not files on this machine.
    for (const argv of node.image === undefined ? commands : []) {
      const program = argv.find((word) => !isVariable(word));
      const isInput = (word: string) =>
        word === program || (word.startsWith('/') && !word.startsWith(view.data));
      for (const word of argv.filter(isInput)) this.commandWords.add(word);
    }
    if (!isCommand(started)) this.programs = Object.keys(started);
    this.countStart(node, view.isNew || view.rejoins);
    this.versions.recordStart(node, view.version);
    const own = startCommand(started, node.image);
    const { env, ...command } = this.#placement?.command(node, own) ?? own;
    const { incarnation } = this.epochOf(node);
    const output = {
      [assertionVariable]: assertionFile(node, incarnation),
      ...(this.#store.raft && { [raftLogVariable]: raftLogFile(node, incarnation) }),
    };
    await startProcess(this.#store, node, { ...command, env: { ...output, ...env } });
  }

  /** Resolves when the first node listens and `prepare` has returned. */
  async #prepare(node: Node, signal: AbortSignal): Promise<void> {
    const [first = node] = this.nodes;
    const time = first.time ?? realTime;
    await this.#awaitListening(first, signal);
    if (this.#store.prepare === undefined) return;
    const view = this.viewOf(first);
    await untilPrepared(this.#store, 'prepare', time, signal, () => Promise.resolve(view));
  }

  /** One at a time, since most stores refuse a membership change while another is pending. */
  async #finishFirstJoins(caller: Node, signal: AbortSignal): Promise<void> {
    await (this.#isPrepared ??= this.#prepare(caller, signal));
    for (const node of this.nodes.slice(1))
      await this.#finishJoin('finishJoin', node, this.viewOf(node, { isNew: true }), signal);
  }

  async #finishJoin(
    f: 'finishJoin' | 'finishRejoin',
    node: Node,
    view: StoreNode,
    signal: AbortSignal,
  ): Promise<void> {
    if (this.#store[f] === undefined) return;
    const time = node.time ?? realTime;
    await this.#awaitListening(node, signal);
    await untilDone(this.#store, time, signal, async (fresh, call) => {
      await call(f, () => this.#store[f]?.(view, fresh));
    });
  }

  async #prepareLeader(time: RunTime, signal: AbortSignal): Promise<void> {
    await untilPrepared(this.#store, 'prepareLeader', time, signal, async (fresh) => {
      for (const node of this.nodes) {
        // Others may not serve yet.
        if (await this.leads(node, fresh).catch(() => false)) return this.viewOf(node);
      }
      throw new EnvironmentError('there is no leader yet: leads has not returned true for any node');
    });
  }
}

/** Throws EnvironmentError if the function reports that it can never succeed. */
async function untilPrepared<Connection>(
  store: Store<Connection>,
  f: 'prepare' | 'prepareLeader',
  time: RunTime,
  signal: AbortSignal,
  find: (fresh: AbortSignal) => Promise<StoreNode>,
): Promise<void> {
  let refusal: CallError | undefined;
  await untilDone(store, time, signal, async (fresh, call) => {
    const view = await find(fresh);
    await call(f, () => store[f]?.(view, fresh)).catch((error: CallError) => {
      if (Object(error.cause).definite !== true) throw error;
      refusal = error;
    });
  });
  if (refusal !== undefined) throw new EnvironmentError(refusal.message, { cause: refusal });
}

function isComplete<Connection>(store: Store<Connection>, view: StoreNode) {
  return async (fresh: AbortSignal, call: AdapterCall): Promise<void> => {
    // An error only means that the node is not ready, even a TypeError from a reply that is still incomplete.
    const result = await call('isComplete', () => store.isComplete?.(view, fresh)).catch((error: Error) => {
      throw error.cause;
    });
    if (result) return;
    throw new EnvironmentError(
      'isComplete has not returned true. Check that the nodes announce `advertise`, not `listen` (which is 0.0.0.0 in Docker)',
    );
  };
}

async function startProcess(
  { packages }: Pick<Store, 'packages'>,
  node: Node,
  command: Command,
): Promise<void> {
  try {
    await node.start(command);
  } catch (error) {
    if (packages === undefined || node.image !== undefined || !errorText(error).includes('ENOENT'))
      throw error;
    throw new EnvironmentError(
      `${errorText(error)}. Install ${packages.join(' ')} on this machine, or use --env docker, which installs it for you`,
      { node: node.name, cause: error },
    );
  }
}
