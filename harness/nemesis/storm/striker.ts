// Strikes at the moments of one storm, and gives the clients calls that would show the effect. A round allows only a few strikes, since
// each makes for new rare moments, and one too many repairs or hides what the others have done.

import type { Call } from '../../../checkers/history/operation.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { burstCall } from '../../facts/storm-conditions.ts';
import { type FaultContext, nodeNames } from '../fault-context.ts';
import type { FaultStage } from '../nemesis.ts';
import { sidesOf } from '../triggers/moment.ts';
import type { Changes } from './changes.ts';
import { nodesAway } from './damage.ts';
import type { Ingredients } from './ingredients.ts';
import type { RoundOrder } from './round-order.ts';
import type { StormCalls } from './storm-calls.ts';
import type { SeenMoment, StormWatch } from './storm-watch.ts';
import type { Purpose, StrikeChooser } from './strikes.ts';

/** What the storms of a run share. */
export interface StormRun {
  readonly context: FaultContext;
  readonly stage: FaultStage;
  readonly electionMs: number;
  readonly majorityTimeoutMs: number;
  readonly calls: StormCalls;
  readonly changes: Changes;
  readonly watch: StormWatch;
  readonly chooser: StrikeChooser;
  readonly order: RoundOrder;
}

/** In elections. */
const quietTime = 1 / 2;
const looksPerQuietTime = 4;
const maxMomentWait = 1 / 2;
/** Each moment is struck with a chance of one in this many, so the strike falls within about one write. */
const momentsPerWrite = 8;
/** Without any, the nodes' logs stay equal, so that each of them can be elected. */
const writesInFlight = [0, 0, 0, 1, 2, 4, 4];
/** At each strike, for each sender. */
const releaseShare = 1 / 3;
/** They leave an isolated leader with unreplicated entries. */
const writesWhileAway = [0, 0, 1, 2, 4];

export class Striker {
  /** How many more strikes at rare moments the round allows. */
  strikesLeft = 0;
  /** The node that was last taken away, or else struck. */
  subject: NodeName;
  readonly #run: StormRun;
  readonly #ingredients: Ingredients;
  readonly #random: Random;
  readonly #nodes: readonly NodeName[];

  constructor(run: StormRun, ingredients: Ingredients, random: Random) {
    this.#run = run;
    this.#ingredients = ingredients;
    this.#random = random;
    this.#nodes = nodeNames(run.context.environment);
    this.subject = random.pick(this.#nodes);
  }

  /** Resolves at the end, at a strike, or at an election. A new leader gets calls at once, which may find it before its first commit. */
  async watchUntil(end: Promise<unknown>): Promise<'struck' | 'elected' | 'ended'> {
    const { watch, calls, context } = this.#run;
    const mayCrash = this.#ingredients.faults.includes('power');
    for (;;) {
      let isDue = false;
      const moment = await watch.next(({ chance, event, isSuspect }) => {
        isDue ||= (this.strikesLeft > 0 || (isSuspect && mayCrash)) && this.#random.next() < chance;
        return isDue || event === 'election';
      }, end);
      if (moment === undefined) return 'ended';
      if (isDue && (await this.#strike(moment, moment.node, moment.purpose))) {
        watch.situations.noteStrike(moment);
        this.strikesLeft = Math.max(0, this.strikesLeft - 1);
        return 'struck';
      }
      if (moment.event !== 'election') continue;
      const writes = 1 + this.#random.integer(2);
      await calls.make(this.burst(moment.node, writes, true), context.triggers.strikeAt(moment, 'after'));
      return 'elected';
    }
  }

  /** Resolves once nothing new has happened for a while. */
  async watchUntilQuiet(isDone = (): boolean => false): Promise<void> {
    const { stage, electionMs, watch } = this.#run;
    const lookMs = Math.ceil((quietTime * electionMs) / looksPerQuietTime);
    for (let quietLooks = 0; quietLooks < looksPerQuietTime && !isDone();) {
      const before = watch.situations.kindsInPhase;
      const end = await this.watchUntil(stage.sleep(lookMs));
      // After its last strike, the round is left to `settle`.
      if (end === 'struck' && this.strikesLeft === 0) return;
      quietLooks = end === 'struck' || watch.situations.kindsInPhase > before ? 0 : quietLooks + 1;
    }
  }

  async strikeAmidWrites(node: NodeName, purpose: 'deposal' | 'lag' | 'restart'): Promise<void> {
    const { watch, calls, stage, electionMs } = this.#run;
    const client = this.#random.pick(this.#nodes);
    const writes = this.#random.pick(writesInFlight);
    await calls.make(this.burst(client, writes));
    const isDue = ({ exact }: SeenMoment): boolean =>
      !exact?.isCut && this.#random.integer(momentsPerWrite) === 0;
    const moment = await watch.next(isDue, stage.sleep(Math.ceil(maxMomentWait * electionMs)));
    await this.#strike(moment, node, purpose, writes === 0);
  }

  /** Clients follow the history, so that a list of the same calls gets the same load. */
  burst(node: NodeName, count: number, probes = false): readonly Call[] {
    const { clients } = this.#ingredients;
    const writes = clients === 'reads' ? 0 : count;
    if (clients === 'turns' || (writes === 0 && !probes)) return [];
    return [{ f: burstCall, value: { node, writes, ...(probes && { probes }) } }];
  }

  otherThan(node: NodeName): NodeName {
    return this.#random.pick(this.#nodes.filter((other) => other !== node));
  }

  /** Resolves to whether any strike was possible. */
  async #strike(
    moment: SeenMoment | undefined,
    node: NodeName,
    purpose: Purpose,
    isQuiet = false,
  ): Promise<boolean> {
    const { context, calls, chooser, watch, stage, electionMs } = this.#run;
    const [nodes, random] = [this.#nodes, this.#random];
    const isTest = purpose === 'promise' && moment?.isSuspect === true;
    const { faults } = this.#ingredients;
    const occasion = {
      situation: purpose === moment?.purpose ? moment.situation : purpose,
      sides: moment === undefined ? (['after'] as const) : sidesOf(moment),
      hasMessage: moment?.to !== undefined,
    };
    const choice = chooser.choose(
      { ...occasion, purpose, faults, preferred: isTest ? ['power'] : calls.unused },
      random,
    );
    const peer =
      [moment?.to, moment?.node].find((each) => each !== undefined && each !== node) ?? this.otherThan(node);
    const leader = watch.situations.leaders.findLast((each) => each !== node) ?? peer;
    const strike = choice?.kind.draw({ nodes, node, peer, leader, random });
    const replacing = strike?.damage === undefined ? [] : calls.replace(strike.damage);
    const own = [...replacing, ...(strike?.calls ?? [])];
    if (choice === undefined || own.length === 0) return false;
    this.subject = nodesAway(nodes, strike?.damage ?? {})[0] ?? strike?.victim ?? node;
    const released = calls.release([...calls.holding].filter(() => random.next() < releaseShare));
    const bursts =
      replacing.length > 0 ? this.burst(node, isQuiet ? 0 : random.pick(writesWhileAway), true) : [];
    await calls.make(
      [...own, ...released, ...bursts],
      moment && context.triggers.strikeAt(moment, choice.when),
    );
    const isCampaign = (seen: SeenMoment): boolean => seen.node === node && seen.event.endsWith('vote');
    if (strike?.awaitsCampaign) await watch.next(isCampaign, stage.sleep(2 * electionMs));
    return true;
  }
}
