// The rounds of one storm. Each provokes a part of the protocol that a calm cluster never runs, lets a few strikes hit it, and then
// leaves the majority alone until it serves. Its damage stays in force for the next. Rounds prefer the node that was struck last, since
// what has gone wrong in it shows only once it is needed, restarts or leads.

import type { Json } from '../../../checkers/json.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { nodeNames } from '../fault-context.ts';
import { isolate, isolateMinority, leavesMajority, nodesAway } from './damage.ts';
import type { Ingredients } from './ingredients.ts';
import { type RoundKind, roundKinds } from './round-order.ts';
import { type StormRun, Striker } from './striker.ts';

const requests = ['transfer', 'membership', 'snapshot'] as const;

/** In elections. */
const maxWriteWait = 4;
const attemptsPerElection = 2;
/** A run without all of its faults is unknown, so a request comes first until it has succeeded, or failed this often. */
const maxOwedRounds = 5;
const maxChased = 4;
/** Small thresholds make that enough for a snapshot, and for several batches. */
const manyWrites = { min: 16, max: 80 };
/** A strike ends the damage that is in force, so only this share of the requests under damage are struck. */
const struckShare = 1 / 3;
/** Of the transfers, which are asked of a leader that has just been cut off. */
const cutOffShare = 1 / 3;
/** Changes of members take these in turn. With `cut-off`, an isolated leader is asked for a removal that it cannot commit. */
const removals = ['absent', 'leader', 'cut-off', 'absent', 'cut-off', 'leader', 'any'] as const;
/** From this size on, a cluster can replace a member while another is away. */
const minNodesToSpareTwo = 5;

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

  /** Shows which kinds of moments are ordinary. */
  async sampleCalm(): Promise<void> {
    const { calls, watch, stage, electionMs } = this.#run;
    const pauseMs = Math.ceil(electionMs / 8);
    await stage.sleep(pauseMs);
    watch.situations.isCalm = true;
    for (const node of this.#nodes) {
      await calls.make(this.#striker.burst(node, 2, true));
      await stage.sleep(pauseMs);
    }
    watch.situations.isCalm = false;
  }

  /** Resolves to false if a healthy majority has not served. The storm must end then, since the next strike could free a node that is stuck. */
  async play(): Promise<boolean> {
    const { calls, changes, order } = this.#run;
    const [last, kind, before] = [order.last, this.#chooseKind(), calls.damage];
    this.#striker.strikesLeft = 0;
    if (kind === 'deposal' || kind === 'chase') await this.#depose(kind === 'chase');
    else if (kind === 'lag')
      await this.#striker.strikeAmidWrites(this.#striker.otherThan(await this.#leader()), 'lag');
    else if (kind === 'writes') await this.#writeMany();
    else if (kind === 'restart') await this.#restart();
    else if (kind === 'membership') await this.#changeMembers();
    else if (kind === 'return') await this.#return(last === 'writes' || last === 'snapshot');
    else await this.#request(kind);
    // A log that a snapshot has just emptied is a case of its own.
    const needsWrite = kind !== 'snapshot' || calls.damage !== before;
    if (needsWrite && !(await this.#settle())) return false;
    await changes.collectIfDone();
    if (!calls.isDamaged) await changes.compareMembers();
    return kind !== 'return' || this.#relyOnSubject();
  }

  #chooseKind(): RoundKind {
    const { order, calls, changes } = this.#run;
    const { faults, clients } = this.#ingredients;
    const isPossible = (kind: RoundKind): boolean => {
      if (kind === 'writes') return clients !== 'reads' && clients !== 'turns';
      if (kind === 'restart') return faults.includes('kill') || faults.includes('power');
      return requests.every(
        (fault) => fault !== kind || (faults.includes(fault) && changes.open === undefined),
      );
    };
    const owed = requests.filter(
      (fault) => isPossible(fault) && calls.unused.includes(fault) && order.countOf(fault) < maxOwedRounds,
    );
    return order.next(roundKinds.filter(isPossible), owed, calls.isDamaged, this.#random);
  }

  /** What follows may be struck. */
  #arm(phase: string): void {
    this.#striker.strikesLeft = this.#random.pick(this.#ingredients.depths);
    this.#run.watch.situations.beginPhase(phase);
  }

  /** In a chase, each successor is deposed too, right after its election. Many thus never commit, and logs diverge. */
  async #depose(isChase: boolean): Promise<void> {
    const { stage, electionMs } = this.#run;
    await this.#striker.strikeAmidWrites(await this.#leader(), 'deposal');
    for (let left = isChase ? 1 + this.#random.integer(maxChased) : 0; left > 0; left--) {
      await this.#striker.watchUntil(stage.sleep(2 * electionMs));
      await this.#striker.strikeAmidWrites(await this.#leader(), 'deposal');
    }
    this.#arm('failover');
    // A write would make the old leader's peers the only ones that can win.
    await this.#striker.watchUntil(stage.sleep(2 * electionMs));
  }

  async #writeMany(): Promise<void> {
    const { calls, electionMs } = this.#run;
    const writes = manyWrites.min + this.#random.integer(manyWrites.max - manyWrites.min);
    await calls.make(this.#striker.burst(await this.#leader(), writes));
    for (let left = writes; left > 0 && (await calls.awaitWrite(Math.ceil(electionMs / 2)));) left--;
  }

  async #restart(): Promise<void> {
    const { damage, isDamaged } = this.#run.calls;
    const { subject } = this.#striker;
    await this.#striker.strikeAmidWrites(
      subject === damage.stopped?.node ? await this.#leader() : subject,
      'restart',
    );
    if (!isDamaged) this.#arm('restart');
  }

  /** A long catch-up is rare, and takes many writes to set up, so it is always struck. */
  async #return(isFarBehind: boolean): Promise<void> {
    const { calls } = this.#run;
    this.#arm(isFarBehind ? 'catch-up' : 'return');
    if (isFarBehind) this.#striker.strikesLeft ||= 1;
    await calls.make(calls.heal());
    await this.#striker.watchUntilQuiet();
  }

  /** The majority serves without a follower that is stuck, and the next leader would free it. So one write must go through it. */
  async #relyOnSubject(): Promise<boolean> {
    const { calls, changes } = this.#run;
    const { faults, clients } = this.#ingredients;
    if (calls.isDamaged || changes.isShrunk || clients === 'reads' || !faults.includes('partition'))
      return true;
    const grudge = isolateMinority(this.#nodes, [await this.#leader(), this.#striker.subject], this.#random);
    await calls.make(calls.replace({ grudge }));
    if (!(await this.#settle())) return false;
    if (calls.damage.grudge === grudge) await calls.make(calls.replace({}));
    return true;
  }

  /** The leader gets an unreplicated entry, and has not yet stepped down. */
  async #cutOffUnawares(leader: NodeName): Promise<void> {
    const { calls, stage, electionMs } = this.#run;
    const grudge = isolate(this.#nodes, leader, this.#random);
    await calls.make([...calls.replace({ grudge }), ...this.#striker.burst(leader, 1)]);
    this.#striker.subject = leader;
    await stage.sleep(1 + this.#random.integer(Math.ceil(electionMs / 2)));
  }

  /** A transfer from or to a node that is cut off can never finish. */
  async #request(fault: 'transfer' | 'snapshot'): Promise<void> {
    const { context, calls, changes, order } = this.#run;
    const [leader, { subject }] = [await this.#leader(), this.#striker];
    const isOverdue = calls.unused.includes(fault) && order.countOf(fault) > 2;
    const mayCutOff = !calls.isDamaged && !isOverdue && this.#ingredients.faults.includes('partition');
    if (fault === 'transfer' && mayCutOff && this.#random.next() < cutOffShare)
      await this.#cutOffUnawares(leader);
    this.#armUnlessDamaged(fault);
    const handsOver = fault === 'transfer' && !calls.isDamaged;
    // The strike costs no further election, since a transfer has one anyway.
    if (handsOver) this.#striker.strikesLeft ||= 1;
    if (isOverdue) this.#striker.strikesLeft = 0;
    const stopped = calls.damage.stopped?.node;
    const candidates = this.#nodes.filter((node) => node !== leader && node !== stopped);
    const successor = candidates.includes(subject) ? subject : this.#random.pick(candidates);
    const target = fault === 'transfer' ? [successor] : this.#random.pick(['all', 'all', [successor]]);
    if (handsOver) this.#striker.subject = this.#striker.otherThan(successor);
    await calls.make([changes.begin(fault, target)]);
    await this.#striker.watchUntilQuiet(() => context.underway.size === 0);
  }

  #armUnlessDamaged(phase: string): void {
    this.#arm(phase);
    if (this.#run.calls.isDamaged && this.#random.next() >= struckShare) this.#striker.strikesLeft = 0;
  }

  /** A node leaves and rejoins. A node that is away may be the one, and a large cluster may do without it meanwhile. */
  async #changeMembers(): Promise<void> {
    const { context, calls, changes, order } = this.#run;
    const [absence, removal] = [calls.damage, removals[order.countOf('membership') % removals.length]];
    const [away, ...others] = nodesAway(this.#nodes, absence);
    const canSpare = others.length === 0 && this.#nodes.length >= minNodesToSpareTwo;
    const mayStayAway = away !== undefined && canSpare && removal !== 'cut-off';
    const removesAbsent =
      removal === 'absent' && away !== undefined && !canSpare && absence.stopped === undefined;
    const strikeDuring = async (target?: Json): Promise<void> => {
      this.#armUnlessDamaged('membership');
      await calls.make([
        changes.begin('membership', target),
        ...this.#striker.burst(await this.#leader(), 2),
      ]);
      await this.#striker.watchUntilQuiet();
      await this.#settle();
      if (!mayStayAway || calls.damage !== absence || context.underway.size > 0)
        await calls.make(calls.heal());
      await changes.collect();
    };
    if (!mayStayAway && !removesAbsent) await calls.make(calls.heal());
    if (!changes.isShrunk && removal === 'cut-off') await changes.shrinkCutOff(this.#random);
    const present = this.#nodes.filter((node) => node !== away);
    if (!changes.isShrunk)
      await strikeDuring(removesAbsent ? [away] : removal === 'leader' ? 'primaries' : present);
    if (changes.isShrunk) await strikeDuring();
    if (changes.isShrunk) await calls.make(calls.heal());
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
