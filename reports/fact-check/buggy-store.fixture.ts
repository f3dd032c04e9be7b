// Generates the history of a store with one bug, under faults that take time to inject and heal, skip nodes and replace each other.

import type { NewOp } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import { randomNumbers } from '../../checkers/random-numbers.ts';
import type { LeaderLine } from '../../harness/facts/leader-claims.ts';
import type { FaultBand } from '../../harness/nemesis/nemesis.ts';
import type { ObjectUnderTest, Request, Response } from './buggy-objects.fixture.ts';

export const nodes = ['n1', 'n2', 'n3'];
export const bands: readonly FaultBand[] = [
  { name: 'partition', from: ['start-partition'], to: ['stop-partition'], colour: '#808080' },
  { name: 'kill', from: ['kill'], to: ['start'], colour: '#808080' },
  { name: 'pause', from: ['pause'], to: ['resume'], colour: '#808080' },
  { name: 'power', from: ['power-off'], to: ['power-on'], colour: '#808080' },
  { name: 'clock', from: ['bump-clock'], to: ['reset-clock'], colour: '#808080' },
];

const bugs = ['stale', 'rollback', 'split-brain', 'dropped', 'repeated', 'false-failure', 'corrupt'] as const;
const steps = 220;
const clients = 4;

/** Each `yield` lets the other clients and the nemesis run. */
type Actor = Generator<undefined, void>;

export class BuggyStore {
  readonly ops: NewOp[] = [];
  readonly leaders: LeaderLine[] = [{ time: 0, wallMs: 0, node: 'n1', term: 1 }];
  readonly #object: ObjectUnderTest;
  readonly #random: () => number;
  readonly #bug: (typeof bugs)[number];
  /** All versions of each object, the newest last. With a split brain, each node has its own. */
  readonly #versions = new Map<string, unknown[]>();
  readonly #states = new Map(nodes.map((node) => [node, 'running']));
  #time = 0;
  #unique = 0;
  #isEnding = false;

  constructor(object: ObjectUnderTest, seed: number) {
    this.#object = object;
    this.#random = randomNumbers(seed);
    this.#bug = bugs[seed % bugs.length] ?? 'stale';
    if (object.setUp !== undefined) this.#run([this.#call(999, 'n1', object.keys?.[0], object.setUp)]);
    this.#run([this.#nemesis(), ...Array.from({ length: clients }, (_, thread) => this.#client(thread))]);
    this.#time += 2e9;
    if (object.checkers.some((spec) => 'level' in spec && spec.level === 'eventual'))
      this.#run(nodes.map((node, i) => this.#finalReads(1000 + i, node)));
  }

  #below = (limit: number): number => Math.floor(this.#random() * limit);

  #pick<T>(items: readonly T[]): T {
    return items[this.#below(items.length)] as T;
  }

  #run(actors: readonly Actor[]): void {
    const running = new Set(actors);
    for (let step = 0; running.size > 0; step++) {
      this.#time += 1e3 * (1 + this.#below(40_000));
      if (step === steps) this.#isEnding = true;
      const actor = this.#pick([...running]);
      if (actor.next().done === true) running.delete(actor);
    }
  }

  *#client(thread: number): Actor {
    for (let process = thread; !this.#isEnding;) {
      const key = this.#object.keys && this.#pick(this.#object.keys);
      const node = nodes[thread % nodes.length] as string;
      const draw = { below: this.#below, unique: () => ++this.#unique, process };
      yield* this.#call(process, node, key, this.#object.draw(draw, this.#versionsOf(node, key).at(-1)));
      if (this.ops.findLast((op) => op.process === process)?.type === 'info') process += clients;
    }
  }

  *#finalReads(process: number, node: string): Actor {
    for (const key of this.#object.keys ?? []) yield* this.#call(process, node, key, { f: 'read' });
  }

  *#call(process: number, node: string, key: string | undefined, request: Request): Actor {
    const { f, value } = request;
    const call = {
      process,
      node,
      f,
      ...(key !== undefined && { key }),
      ...(value !== undefined && { value }),
    };
    this.ops.push({ ...call, type: 'invoke', time: this.#time });
    yield;
    const isUp = this.#states.get(node) === 'running';
    const {
      result = value,
      refused,
      found,
    } = isUp ? this.#respond(node, key, request) : ({ refused: true } as Response);
    yield;
    const time = this.#time;
    if (f !== 'read' && this.#below(25) === 0) this.ops.push({ ...call, type: 'info', time });
    else if (refused)
      this.ops.push({ ...call, type: 'fail', time, error: { code: 'refused' }, ...(found && { found }) });
    else this.ops.push({ ...call, type: 'ok', time, ...(result !== undefined && { value: result }) });
  }

  #versionsOf(node: string, key: string | undefined): unknown[] {
    const name = `${this.#bug === 'split-brain' && node === 'n2' ? node : ''}/${key}`;
    const versions = this.#versions.get(name) ?? [this.#object.initial()];
    this.#versions.set(name, versions);
    return versions;
  }

  #respond(node: string, key: string | undefined, request: Request): Response {
    const bug = request !== this.#object.setUp && this.#below(6) === 0 ? this.#bug : undefined;
    const versions = this.#versionsOf(node, key);
    const age = bug === 'stale' || bug === 'rollback' ? 1 + this.#below(6) : 0;
    const state = structuredClone(versions[Math.max(0, versions.length - 1 - age)]);
    const response = this.#object.apply(state, request);
    if (bug === 'repeated') this.#object.apply(state, request);
    if (bug !== 'stale' && bug !== 'dropped') versions.push(state);
    if (bug === 'false-failure') return { refused: true };
    if (bug !== 'corrupt' || request.f === 'txn' || request.f === 'send') return response;
    const { result } = response;
    return {
      ...response,
      result: typeof result === 'number' ? result + 3 : Array.isArray(result) ? result.toReversed() : result,
    };
  }

  *#nemesis(): Actor {
    while (!this.#isEnding) {
      const injected = [this.#pick(bands), this.#pick(bands)];
      for (const [i, { from }] of injected.entries())
        yield* this.#fault(from[0] ?? '', i > 0 && injected[0] === injected[1]);
      for (const { to } of new Set(injected)) yield* this.#fault(to[0] ?? '', false);
    }
  }

  /** The state of a node changes at some time between the invocation and the completion. */
  *#fault(f: string, isRepeated: boolean): Actor {
    for (let pause = this.#below(8); pause > 0; pause--) yield;
    this.ops.push({ type: 'invoke', process: 'nemesis', f, time: this.#time });
    yield;
    const value = f.endsWith('-partition') ? this.#partition(f, isRepeated) : this.#actOnNodes(f);
    yield;
    this.ops.push({ type: 'info', process: 'nemesis', f, time: this.#time, value });
    if (this.#below(2) === 0) this.#elect();
  }

  #partition(f: string, replaces: boolean): Json {
    const alone = this.#pick(nodes);
    const grudge = { [alone]: nodes.filter((node) => node !== alone) };
    return {
      status: 'applied',
      evidence: f === 'stop-partition' ? {} : { grudge, note: `${alone} is alone`, replaces },
    };
  }

  #actOnNodes(f: string): Json {
    const isHeal = bands.some(({ to }) => to.includes(f));
    const targets = isHeal ? nodes : [...new Set([this.#pick(nodes), this.#pick(nodes)])];
    const isClock = f.endsWith('-clock');
    const stopped = f === 'pause' || f === 'resume' ? 'paused' : 'dead';
    const seen = targets.map((node) => {
      const was = this.#states.get(node) ?? '';
      if (isClock) return [node, { status: 'applied', byMs: -5000 }] as const;
      if (was !== (isHeal ? stopped : 'running')) return [node, { status: 'skipped', was }] as const;
      const now = isHeal ? 'running' : stopped;
      this.#states.set(node, now);
      return [node, { status: 'applied', was, now }] as const;
    });
    const isApplied = seen.some(([, { status }]) => status === 'applied');
    const evidence = {
      targets,
      nodes: Object.fromEntries(seen),
      ...(isClock && { 'clock-offsets': {} }),
      nothingLeft: isHeal && !isApplied,
    };
    return { status: isApplied ? 'applied' : 'skipped', evidence };
  }

  /** Half of the deposed leaders keep their claim. */
  #elect(): void {
    const last = this.leaders.findLast(({ term }) => term !== undefined);
    const line = { time: this.#time, wallMs: 0 };
    if (last?.node !== undefined && this.#below(2) === 0) this.leaders.push({ ...line, node: last.node });
    this.leaders.push({ ...line, node: this.#pick(nodes), term: (last?.term ?? 0) + 1 });
  }
}
