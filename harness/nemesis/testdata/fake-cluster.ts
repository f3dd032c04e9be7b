// A simulated cluster in memory for tests: nodes with states, links with rules, leaders, and virtual time. It can be set to ignore
// calls, to fail and to hang.

import { systemDefaults } from '../../core/system-defaults.ts';
import { exitConditions } from '../../facts/recorded-facts.ts';
import type { Json } from '../../../checkers/json.ts';
import { nanosPerMs, type Timer } from '../../core/time/clock.ts';
import type {
  Command,
  Environment,
  Evidence,
  Grudge,
  Link,
  LinkRule,
  Net,
  Node,
  NodeClock,
  NodeName,
  ProcessState,
  Signal,
} from '../../core/environment.ts';
import type { SyscallFaults } from '../../core/syscall-faults.ts';
import { linkName, linksOf, refusedLinks } from '../../core/links.ts';
import { Stream } from '../../core/random.ts';
import type { LeaderClaim, RoleSystem, SystemDefinition } from '../../core/system.ts';
import { basicContext, type FaultContext } from '../fault-context.ts';
import { wholeFiles } from '../../core/whole-files.ts';
import { type NodeStates, nodeStates } from '../process/node-states.ts';

/** Virtual time: advances to the next sleeper when no other work is left. */
export class FakeTimer implements Timer {
  #now = 0;
  #sleepers: { at: number; wake: () => void }[] = [];

  now(): number {
    return this.#now;
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal?.aborted === true) return resolve();
      const wake = () => {
        this.#sleepers = this.#sleepers.filter((other) => other !== sleeper);
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      const sleeper = { at: this.#now + ms * nanosPerMs, wake };
      this.#sleepers = [...this.#sleepers, sleeper].sort((a, b) => a.at - b.at);
      signal?.addEventListener('abort', wake);
      setImmediate(() => this.#advance());
    });
  }

  #advance(): void {
    const next = this.#sleepers[0];
    if (next === undefined) return;
    this.#now = Math.max(this.#now, next.at);
    next.wake();
    if (this.#sleepers.length > 0) setImmediate(() => this.#advance());
  }
}

/** The clock of a node. Its rate and its offset change at once. */
export class FakeClock implements NodeClock {
  rate = 1;
  readonly #node: FakeNode;
  readonly #timer: FakeTimer;
  #anchor = { at: 0, offsetMs: 0 };
  #strobing = false;

  constructor(node: FakeNode, timer: FakeTimer) {
    this.#node = node;
    this.#timer = timer;
  }

  get aheadMs(): number {
    return this.#anchor.offsetMs + ((this.#timer.now() - this.#anchor.at) / nanosPerMs) * (this.rate - 1);
  }

  bump(byMs: number): Promise<void> {
    return this.#node.act(`clock bump ${byMs} ms`, () => this.#set(this.aheadMs + byMs));
  }

  setRate(rate: number): Promise<void> {
    return this.#node.act(`clock rate ${rate}`, () => this.#set(this.aheadMs, rate));
  }

  /** The wall clock changes with it. */
  setMonotonicRate(rate: number): Promise<void> {
    return this.setRate(rate);
  }

  async strobe({ deltaMs, periodMs, durationMs }: Parameters<NodeClock['strobe']>[0]): Promise<void> {
    let step = 0;
    await this.#node.act('clock strobe', () => {
      step = deltaMs;
    });
    this.#strobing = true;
    const end = this.#timer.now() + durationMs * nanosPerMs;
    for (let away = false; this.#strobing && (away || this.#timer.now() < end); away = !away) {
      this.#set(this.aheadMs + (away ? -step : step));
      await this.#timer.sleep(periodMs);
    }
    this.#strobing = false;
  }

  reset(): Promise<void> {
    return this.#node.act('clock reset', () => {
      this.#strobing = false;
      this.#set(0, 1);
    });
  }

  async offsetMs(): Promise<number> {
    this.#node.reach();
    return this.aheadMs;
  }

  #set(offsetMs: number, rate = this.rate): void {
    this.#anchor = { at: this.#timer.now(), offsetMs };
    this.rate = rate;
  }
}

export class FakeNode implements Node {
  readonly name: NodeName;
  readonly dataDirectory = '/nowhere';
  readonly logFiles = [];
  program: ProcessState = 'running';
  machine: 'up' | 'frozen' | 'off' = 'up';
  share: number | undefined;
  full = false;
  readOnly = false;
  /** Those of the latest context. */
  states: NodeStates | undefined;
  /** The program exits when its disk is full or read-only, and does not start on such a disk. */
  needsItsDisk = false;
  /** Ignores all calls without an error. */
  stubborn = false;
  /** Calls never end. */
  hangs = false;
  /** The program does not start on data that have changed. */
  data: Buffer = Buffer.alloc(100, 'data');
  wasDamaged = false;
  readonly received: (Signal | 'start')[] = [];
  readonly clock: FakeClock;
  readonly #journal: string[];
  #pid = 100;

  constructor(name: NodeName, journal: string[], timer: FakeTimer) {
    this.name = name;
    this.#journal = journal;
    this.clock = new FakeClock(this, timer);
  }

  readonly power = {
    off: () => {
      if (this.machine === 'off') throw new Error(`${this.name} is off already`);
      return this.act('power off', () => this.#become('off', 'dead'));
    },
    on: () => {
      if (this.machine !== 'off') throw new Error(`${this.name} is on already`);
      return this.act('power on', () => this.#become('up', 'dead'));
    },
  };

  readonly freezer = {
    freeze: () => {
      this.reach();
      return this.act('freeze', () => this.#become('frozen', 'paused'));
    },
    thaw: () => this.act('thaw', () => this.#become('up', 'running')),
  };

  readonly cpu = {
    limit: async (share: number | undefined): Promise<Json> => {
      this.reach();
      await this.act(share === undefined ? 'unlimit' : 'limit', () => {
        this.share = share;
      });
      return { share: this.share ?? null };
    },
  };

  readonly disk = {
    fill: () => this.#fill(true),
    free: () => this.#fill(false),
    setReadOnly: async (readOnly: boolean): Promise<Json> => {
      this.reach();
      if (this.program !== 'dead') throw new Error(`${this.name} is not dead`);
      // The machine is recreated, as containers are.
      if (this.share !== undefined) throw new Error(`${this.name} would lose its limit`);
      await this.act(readOnly ? 'read-only' : 'writable', () => {
        this.readOnly = readOnly;
      });
      return { writable: !this.readOnly };
    },
  };

  readonly #syscallFaults = new Set<string>();
  readonly syscallFaults: SyscallFaults = {
    takeRarePlaces: () => [],
    hasUsedDisk: () => this.data.length > 0,
    syncsRegularly: () => true,
    logBytesAtFirstError: () => undefined,
    inject: async ({ kind }) => {
      await this.act(kind, () => void this.#syscallFaults.add(kind));
      if (!this.#syscallFaults.has(kind)) throw new Error(`${kind} was rejected`);
    },
    heal: async (kind) => {
      await this.act(`end-${kind}`, () => void this.#syscallFaults.delete(kind));
      if (this.#syscallFaults.has(kind)) throw new Error(`the end of ${kind} was rejected`);
      return 1;
    },
  };

  readonly files = wholeFiles({
    paths: () => ['log'],
    read: () => Buffer.from(this.data),
    replace: (_, bytes) => {
      this.data = bytes;
      this.wasDamaged = true;
    },
  });

  /** Whether a fault has marked the node in a way that explains an exit. */
  get excused(): boolean {
    return exitConditions.some((condition) => this.states?.has(this.name, condition));
  }

  argvOf = nowhere;
  listen = nowhere;
  endpoint = nowhere;
  peer = nowhere;

  async wipe(): Promise<void> {}

  async start(_command: Command): Promise<void> {
    if (this.program !== 'dead') throw new Error(`${this.name} runs already`);
    this.received.push('start');
    this.#pid++;
    await this.act('start', () => {
      this.#become('up', 'running');
      this.#suffer();
    });
  }

  async signal(signal: Signal): Promise<void> {
    if (this.program === 'dead') throw new Error(`${this.name} has no program for ${signal}`);
    if (this.machine === 'frozen' && signal !== 'SIGCONT') throw new Error(`${this.name} is frozen`);
    this.received.push(signal);
    const state = signal === 'SIGSTOP' ? 'paused' : signal === 'SIGCONT' ? 'running' : 'dead';
    await this.act(signal, () => this.#become('up', state));
  }

  async state(): Promise<ProcessState> {
    return this.program;
  }

  pid(): number | undefined {
    return this.program === 'dead' ? undefined : this.#pid;
  }

  /** Throws if the machine cannot run commands. */
  reach(): void {
    if (this.machine !== 'up') throw new Error(`${this.name} cannot be reached: it is ${this.machine}`);
  }

  async act(what: string, effect: () => void): Promise<void> {
    this.#journal.push(`${what} ${this.name}`);
    if (this.hangs) await new Promise(() => {});
    if (!this.stubborn) effect();
  }

  /** Everything that is not in its normal state. */
  get activeFaults(): readonly string[] {
    return [
      this.program !== 'running' && this.program,
      this.machine !== 'up' && this.machine,
      this.share !== undefined && 'slow',
      this.full && 'full',
      this.readOnly && 'read-only',
      this.excused && !this.wasDamaged && 'excused',
      this.#isDamaged && 'damaged',
      (Math.abs(this.clock.aheadMs) >= 1 || this.clock.rate !== 1) && 'wrong time',
      ...this.#syscallFaults,
    ].flatMap((problem) => (problem === false ? [] : [`${this.name}: ${problem}`]));
  }

  get #isDamaged(): boolean {
    return !this.data.equals(Buffer.alloc(100, 'data'));
  }

  #become(machine: FakeNode['machine'], program: ProcessState): void {
    this.machine = machine;
    this.program = program;
  }

  async #fill(full: boolean): Promise<Json> {
    this.reach();
    await this.act(full ? 'fill' : 'free', () => {
      this.full = full;
      this.#suffer();
    });
    return { writable: !this.full };
  }

  #suffer(): void {
    if (!this.#isDamaged && !(this.needsItsDisk && (this.full || this.readOnly))) return;
    this.program = 'dead';
    this.#journal.push(`${this.excused ? 'exited' : 'ENDED UNEXCUSED'} ${this.name}`);
  }
}

function nowhere(): never {
  throw new Error('no programs and no ports here');
}

/** The evidence comes from the rules that are actually active. */
export class FakeNet implements Net {
  /** By link, such as `n1→n2`: `silent` if it is cut, otherwise the kind of its rule. */
  readonly rules = new Map<string, string>();
  /** Nodes whose clients are cut off. */
  readonly clientsCut = new Set<NodeName>();
  /** Cuts are ignored without an error, as with the wrong iptables back end. */
  cutsDoNothing = false;
  /** Only the first rule is set, then it throws. */
  breaksHalfWay = false;
  healsDoNothing = false;
  shapesDoNothing = false;
  hangs = false;
  /** The reason why the system does not use the links. */
  unused: string | undefined;
  readonly #nodes: readonly NodeName[];
  readonly #journal: string[];

  constructor(nodes: readonly NodeName[], journal: string[]) {
    this.#nodes = nodes;
    this.#journal = journal;
  }

  async cut(grudge: Grudge, clients: readonly NodeName[] = []): Promise<Evidence> {
    const what = clients.length === 0 ? 'cut' : `cut with clients of ${clients.join()}`;
    const { seen, ...evidence } = await this.#impose(what, refusedLinks(grudge), 'silent', this.cutsDoNothing);
    if (!this.cutsDoNothing) for (const name of clients) this.clientsCut.add(name);
    const ofClients = clients.map((name) => [`clients→${name}`, this.cutsDoNothing ? 'passes' : 'silent']);
    return { ...evidence, seen: { ...seen, ...Object.fromEntries(ofClients) } };
  }

  shape(links: readonly Link[], rule: LinkRule | undefined): Promise<Evidence> {
    const what = `${rule?.kind ?? 'free'} ${links.map(linkName).join()}`;
    return this.#impose(what, links, rule?.kind ?? 'passes', this.shapesDoNothing);
  }

  async heal(): Promise<Evidence> {
    this.#journal.push('heal');
    if (!this.healsDoNothing) {
      this.rules.clear();
      this.clientsCut.clear();
    }
    const { verified, seen } = this.#probe(linksOf(this.#nodes), 'passes');
    return { verified: verified && this.clientsCut.size === 0, seen };
  }

  /** `passes`, `silent`, or the kind of the rule. */
  fares(from: NodeName, to: NodeName): string {
    return this.rules.get(linkName({ from, to })) ?? 'passes';
  }

  async #impose(
    what: string,
    links: readonly Link[],
    preferred: string,
    isIgnored: boolean,
  ): Promise<Evidence> {
    this.#journal.push(what);
    if (this.hangs) await new Promise(() => {});
    for (const link of links) {
      if (!isIgnored && preferred === 'passes') this.rules.delete(linkName(link));
      else if (!isIgnored) this.rules.set(linkName(link), preferred);
      if (this.breaksHalfWay) throw new Error(`no rule could be set on ${link.to}`);
    }
    const evidence = this.#probe(links, preferred);
    return preferred === 'passes' || this.unused === undefined ? evidence : { ...evidence, unused: this.unused };
  }

  #probe(links: readonly Link[], preferred: string): Evidence {
    const seen = links.map((link) => [linkName(link), this.fares(link.from, link.to)] as const);
    return { verified: seen.every(([, fares]) => fares === preferred), seen: Object.fromEntries(seen) };
  }
}

type Group = 'pace' | 'settings' | 'run';

export type ContextOverrides = Partial<Omit<FaultContext, 'system' | Group>> & {
  readonly [Name in Group]?: Partial<FaultContext[Name]>;
} & { readonly system?: SystemDefinition };

export class FakeCluster {
  /** All effects, in order. */
  readonly journal: string[] = [];
  readonly nodes: readonly FakeNode[];
  readonly net: FakeNet;
  readonly timer = new FakeTimer();
  /** The claims to lead for each poll; the last ones are repeated. */
  claims: LeaderClaim[][] = [[]];
  readonly ready = new Set<NodeName>();
  /** The nodes that were asked in each poll. */
  readonly asked: NodeName[][] = [];

  constructor(size: number) {
    const names = Array.from({ length: size }, (_, i) => `n${i + 1}`);
    this.nodes = names.map((name) => new FakeNode(name, this.journal, this.timer));
    this.net = new FakeNet(names, this.journal);
    for (const name of names) this.ready.add(name);
  }

  node(name: NodeName): FakeNode {
    const found = this.nodes.find((node) => node.name === name);
    if (found === undefined) throw new Error(`no such node: ${name}`);
    return found;
  }

  states(): string {
    return this.nodes.map((node) => node.program).join(' ');
  }

  /** Everything in the cluster that is not in its normal state. */
  activeFaults(): readonly string[] {
    return [
      ...this.nodes.flatMap((node) => node.activeFaults),
      ...[...this.net.rules].map(([link, kind]) => `${kind} ${link}`),
      ...[...this.net.clientsCut].map((name) => `no clients at ${name}`),
    ];
  }

  hostClockMs(): number {
    return 1_800_000_000_000 + this.timer.now() / nanosPerMs;
  }

  environment(): Environment {
    return {
      name: 'fake',
      nodes: this.nodes,
      net: this.net,
      lacks: () => undefined,
      abandon() {},
      async [Symbol.asyncDispose]() {},
    };
  }

  system(): RoleSystem {
    return {
...systemDefaults,
      name: 'fake',
      ports: [],
      dataFiles: ['*'],
      description: {},
      setUp: async () => {},
      start: (node) => node.start({ argv: [] }),
      awaitReady: (node, signal) => (this.ready.has(node.name) ? Promise.resolve() : aborted(signal)),
      openClient: async () => {
        throw new Error('no clients here');
      },
      leaders: async (nodes) => {
        this.asked.push(nodes.map((node) => node.name));
        return (this.claims.length > 1 ? this.claims.shift() : this.claims[0]) ?? [];
      },
      wallClockMs: async (node) => {
        const found = this.node(node.name);
        if (found.program !== 'running') throw new Error(`${node.name} does not answer`);
        return this.hostClockMs() + found.clock.aheadMs;
      },
      stop: async () => {},
    };
  }

  context({ pace, settings, run, ...overrides }: ContextOverrides = {}): FaultContext {
    const basic = basicContext(this.environment(), this.system(), this.timer);
    const context = {
      ...basic,
      nodeStates: nodeStates(this.nodes.map((node) => node.name)),
      stream: Stream.of(7),
      hostClockMs: () => this.hostClockMs(),
      pace: { ...basic.pace, intervalMs: 10_000, ...pace },
      settings: { ...basic.settings, ...settings },
      run: { ...basic.run, ...run },
      ...overrides,
    };
    for (const node of this.nodes) node.states = context.nodeStates;
    return context;
  }
}

export const never: AbortSignal = new AbortController().signal;

function aborted(signal: AbortSignal): Promise<never> {
  return new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(new Error('not ready in time')));
  });
}
