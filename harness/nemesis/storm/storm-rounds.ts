// The rounds of one storm. Each provokes a part of the protocol that a calm cluster never runs, lets a few strikes hit it, and then
// leaves the majority alone until it serves.

import type { NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { pickWeighted } from '../../generator/parallel.ts';
import { nodeNames } from '../fault-context.ts';
import { leavesMajority, nodesAway } from './damage.ts';
import type { Ingredients } from './ingredients.ts';
import type { StormFault } from './storm-faults.ts';
import { type StormRun, Striker } from './striker.ts';

/** By kind of round, how often it comes. The last three need the fault of their name. */
const weights = { deposal: 3, chase: 2, lag: 3, transfer: 4, membership: 1.5, snapshot: 0.5 } as const;

type Kind = keyof typeof weights;

/** In elections. */
const maxWriteWait = 4;
const attemptsPerElection = 2;
/** A run without all of its faults is unknown, so a request comes first until it has succeeded, or failed this often. */
const maxOwedRounds = 5;
const maxChased = 4;
/** Small thresholds make that enough for a snapshot, and for several batches. */
const missedWrites = { min: 16, max: 80 };
/** The share of the changes that find a node away, and of the rounds that leave their damage to the next. */
const damagedShare = 1 / 3;
const unhealedShare = 1 / 5;
const cutOffShare = 1 / 2;

export class StormRounds {
  readonly #run: StormRun;
  readonly #ingredients: Ingredients;
  readonly #random: Random;
  readonly #nodes: readonly NodeName[];
  readonly #striker: Striker;

  constructor(run: StormRun, ingredients: Ingredients, random: Random) {
    this.#run = run;
    this.#ingredients = ingredients;
    this.#random = random;
    this.#nodes = nodeNames(run.context.environment);
    this.#striker = new Striker(run, ingredients, random);
  }

  /** Resolves to false if a healthy majority has not served. The storm must end then, since the next strike could free a node that is stuck. */
  async play(): Promise<boolean> {
    const { calls, changes } = this.#run;
    const kind = this.#chooseKind();
    if (kind === 'deposal' || kind === 'chase') await this.#depose(kind === 'chase');
    else if (kind === 'lag') await this.#lag();
    else if (kind === 'membership') await this.#changeMembers();
    else await this.#request(kind);
    if (!(await this.#settle())) return false;
    await changes.collectIfDone();
    if (this.#random.next() < unhealedShare) return true;
    const heals = [...calls.replace({}), ...calls.release()];
    if (heals.length === 0) return true;
    this.#arm(kind === 'lag' ? 'catch-up' : 'return');
    await calls.make(heals);
    await this.#striker.watchUntilQuiet();
    return this.#settle();
  }

  /** Most likely the one that is furthest behind its share. */
  #chooseKind(): Kind {
    const { rounds, calls, changes } = this.#run;
    const { faults, clients } = this.#ingredients;
    const mayRequest = (fault: StormFault): boolean => faults.includes(fault) && changes.open === undefined;
    const requests = (['transfer', 'membership', 'snapshot'] as const).filter(mayRequest);
    const owed = requests.filter(
      (fault) => calls.unused.includes(fault) && (rounds.get(fault) ?? 0) < maxOwedRounds,
    );
    const lags = clients === 'reads' || clients === 'turns' ? [] : (['lag'] as const);
    const kinds =
      owed.length > 0 && rounds.size > 0 ? owed : (['deposal', 'chase', ...lags, ...requests] as const);
    const needs = kinds.map((kind) => (weights[kind] / (1 + (rounds.get(kind) ?? 0))) ** 2);
    const kind = kinds[pickWeighted(needs, this.#random.next())] ?? 'deposal';
    rounds.set(kind, (rounds.get(kind) ?? 0) + 1);
    return kind;
  }

  /** What follows may be struck. */
  #arm(phase: string): void {
    this.#striker.strikesLeft = this.#random.pick(this.#ingredients.depths);
    this.#run.watch.situations.beginPhase(phase);
  }

  /** In a chase, each successor is deposed too, right after its election. Many thus never commit, and logs diverge. */
  async #depose(isChase: boolean): Promise<void> {
    const { stage, electionMs } = this.#run;
    this.#striker.strikesLeft = 0;
    await this.#striker.takeAway(await this.#leader(), 'deposal');
    for (let left = isChase ? 1 + this.#random.integer(maxChased) : 0; left > 0; left--) {
      await this.#striker.watchUntil(stage.sleep(2 * electionMs));
      await this.#striker.takeAway(await this.#leader(), 'deposal');
    }
    this.#arm('failover');
    // A write would make the old leader's peers the only ones that can win.
    await this.#striker.watchUntil(stage.sleep(2 * electionMs));
  }

  /** A follower misses many writes, and catches up once the round heals it. */
  async #lag(): Promise<void> {
    const { calls, electionMs } = this.#run;
    const leader = await this.#leader();
    this.#striker.strikesLeft = 0;
    await this.#striker.takeAway(this.#striker.otherThan(leader), 'lag');
    const writes = missedWrites.min + this.#random.integer(missedWrites.max - missedWrites.min);
    await calls.make(this.#striker.burst(leader, writes));
    for (let left = writes; left > 0 && (await calls.awaitWrite(Math.ceil(electionMs / 2)));) left--;
  }

  /** Some requests find the leader or the transfer's target away, and so can never finish. */
  async #request(fault: 'transfer' | 'snapshot'): Promise<void> {
    const { context, calls, changes, rounds, stage, electionMs } = this.#run;
    const leader = await this.#leader();
    const follower = this.#striker.otherThan(leader);
    const isOverdue = calls.unused.includes(fault) && (rounds.get(fault) ?? 0) > 2;
    const isDamaged = fault === 'transfer' && !isOverdue && this.#random.next() < damagedShare;
    if (isDamaged) {
      await this.#striker.takeAway(this.#random.pick([leader, follower]), 'absence');
      await calls.make(this.#striker.burst(leader, 1));
      await stage.sleep(1 + this.#random.integer(electionMs));
    }
    this.#arm(fault);
    if (isDamaged || isOverdue) this.#striker.strikesLeft = 0;
    const target = fault === 'transfer' ? [follower] : this.#random.pick(['primaries', 'one', 'all']);
    await calls.make([changes.begin(fault, target)]);
    await this.#striker.watchUntilQuiet(() => context.underway.size === 0);
  }

  /** A node leaves and rejoins. In between, the others may have no node to spare. */
  async #changeMembers(): Promise<void> {
    const { calls, changes } = this.#run;
    const strikeDuring = async (target?: string): Promise<void> => {
      this.#arm('membership');
      await calls.make([
        changes.begin('membership', target),
        ...this.#striker.burst(await this.#leader(), 2),
      ]);
      await this.#striker.watchUntilQuiet();
      await this.#settle();
      await calls.make([...calls.replace({}), ...calls.release()]);
      await changes.collect();
    };
    await calls.make([...calls.replace({}), ...calls.release()]);
    if (!changes.isShrunk && this.#random.next() < cutOffShare) await changes.shrinkCutOff(this.#random);
    if (!changes.isShrunk) await strikeDuring(this.#random.pick(['primaries', 'one', 'one']));
    if (changes.isShrunk) await strikeDuring();
    await changes.finish();
  }

  /** Waits for a write under the current damage. Resolves to false if one was owed and has not come. */
  async #settle(): Promise<boolean> {
    const { calls, changes, stage, electionMs } = this.#run;
    if (this.#ingredients.clients === 'reads') return this.#striker.watchUntilQuiet().then(() => true);
    const isOwed = calls.holding.size === 0 && !changes.isShrunk && leavesMajority(this.#nodes, calls.damage);
    const served = calls.awaitWrite((isOwed ? maxWriteWait : maxWriteWait / 2) * electionMs);
    if (await this.#isStruckBefore(served)) return this.#settle();
    // The reads that follow the write must find the damage still in force.
    await stage.sleep(Math.ceil(electionMs / 20));
    return (await served) || !isOwed;
  }

  /** Meanwhile, clients try a write again and again. */
  async #isStruckBefore(served: Promise<boolean>): Promise<boolean> {
    const { calls, stage, electionMs } = this.#run;
    const wait = { isOver: false };
    void served.then(() => (wait.isOver = true));
    for (let end = 'ended'; !wait.isOver;) {
      // A node that has just been elected has its calls already.
      if (end === 'ended') await calls.make(this.#striker.burst(await this.#leader(), 1, true));
      const pause = stage.sleep(Math.ceil(electionMs / attemptsPerElection));
      end = await this.#striker.watchUntil(Promise.race([served, pause]));
      if (end === 'struck') return true;
    }
    return false;
  }

  /** The best guess among the nodes that are not away. */
  async #leader(): Promise<NodeName> {
    const { context, watch, calls } = this.#run;
    const away = nodesAway(this.#nodes, calls.damage);
    const present = this.#nodes.filter((node) => !away.includes(node));
    const [center] = (await context.environment.likelyLeaders?.(present)) ?? [];
    const guess = watch.situations.leaders.at(-1) ?? center;
    return guess !== undefined && present.includes(guess) ? guess : this.#random.pick(present);
  }
}
