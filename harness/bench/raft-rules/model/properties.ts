// The properties that the checker must have on the model. Each one derives its whole trial from a seed.

import type { Breach } from '../../../../checkers/raft/rule-names.ts';
import { type Random, Stream } from '../../../core/random.ts';
import { type CheckedExecution, checkExecution } from './check-execution.ts';
import { mayHideSmallerMajority, packetsBetweenOthers, packetsLongBefore } from './distant-packets.ts';
import { type Bug, bugNames, bugs } from './raft/bugs.ts';
import { execute, type Scenario } from './raft/cluster.ts';
import { drawHabits, type Habit } from './raft/habits.ts';
import { drawMemberHabits } from './raft/members.ts';
import { damageSome, drawDamage } from './wire/damage.ts';
import {
  baselinesOf,
  describeSpelling,
  drawSpelling,
  fullSpelling,
  memberMentions,
  type Spelling,
} from './wire/spellings.ts';

export interface Counterexample {
  readonly problem: string;
  readonly breach: Breach;
  readonly foundIn: CheckedExecution;
  readonly missedIn?: CheckedExecution;
}

/** A trial is vacuous if it does not meet the property's premise. */
export type Property = (seed: number) => 'holds' | 'vacuous' | Counterexample;

function randomFor(seed: number, purpose: string): Random {
  return Stream.of(seed).fork(purpose).source();
}

export function correctScenario(seed: number): Scenario {
  return { seed, habits: drawHabits(randomFor(seed, 'habits')) };
}

export function changingScenario(seed: number): Scenario {
  return { seed, habits: [...correctScenario(seed).habits, ...drawMemberHabits(randomFor(seed, 'members'))] };
}

export function withBug({ seed, habits }: Scenario, bug = randomFor(seed, 'bug').pick(bugNames)): Scenario {
  return { seed, bug, habits: [...new Set([...habits, ...(bugs[bug].needs ?? [])])] };
}

function checkInDrawnSpelling(scenario: Scenario, choices: Partial<Spelling> = {}): CheckedExecution {
  const spelling = drawSpelling(randomFor(scenario.seed, 'spelling'), scenario);
  return checkExecution(execute(scenario), { ...spelling, ...choices });
}

/** A model with a bug is correct too, until the bug takes effect. */
function falseBreachIn(checked: CheckedExecution): Counterexample | undefined {
  const { firstEffectAt = Infinity } = checked.execution;
  const isBeforeEffect = (index: number) => (checked.sightings[index]?.origin ?? 0) < firstEffectAt;
  // Files are merged in no true order, so the checker may have seen the bug's effects in another node's file.
  if (checked.spelling.view !== 'network' && firstEffectAt < Infinity) return undefined;
  const breach = checked.breaches.find(({ at, causes }) => [at, ...causes].every(isBeforeEffect));
  return breach && { problem: 'false breach', breach, foundIn: checked };
}

export const acceptsCorrectModel: Property = (seed) => accepts(correctScenario(seed));

export const acceptsChangingMembers: Property = (seed) => accepts(changingScenario(seed));

export const acceptsMentionsOfMembers: Property = (seed) =>
  accepts(changingScenario(seed), { memberMention: randomFor(seed, 'mention').pick(memberMentions) });

function accepts(scenario: Scenario, choices: Partial<Spelling> = {}): ReturnType<Property> {
  const readable = checkInDrawnSpelling(scenario, choices);
  const { execution, spelling } = readable;
  const damage = drawDamage(randomFor(scenario.seed, 'damage'), execution.trace);
  return falseBreachIn(readable) ?? falseBreachIn(checkExecution(execution, spelling, damage)) ?? 'holds';
}

export const findsBugInEverySpelling: Property = (seed) => {
  const spelled = checkInDrawnSpelling(withBug(correctScenario(seed)));
  const { execution, spelling } = spelled;
  if (spelled.breaches.length > 0) return falseBreachIn(spelled) ?? 'holds';
  for (const baseline of baselinesOf(spelling, execution.scenario)) {
    const foundIn = checkExecution(execution, baseline);
    const [breach] = foundIn.breaches;
    if (breach !== undefined)
      return (
        falseBreachIn(foundIn) ?? { problem: 'hidden by the spelling', breach, foundIn, missedIn: spelled }
      );
  }
  return 'vacuous';
};

export const keepsDoubtLocal: Property = (seed) => {
  const foundIn = checkInDrawnSpelling(withBug(correctScenario(seed)));
  const [breach] = foundIn.breaches;
  if (breach === undefined || falseBreachIn(foundIn) !== undefined) return 'vacuous';
  const random = randomFor(seed, 'damage');
  const trials = Object.entries({
    'hidden by earlier messages': damageSome(random, packetsLongBefore(foundIn, breach), 0.1),
    "hidden by other nodes' messages": damageSome(random, packetsBetweenOthers(foundIn, breach), 0.1),
  }).filter(([, damage]) => damage.packets.size > 0);
  for (const [problem, damage] of trials) {
    const missedIn = checkExecution(foundIn.execution, foundIn.spelling, damage);
    if (missedIn.breaches.some(({ rule }) => rule === breach.rule)) continue;
    // A leader's own vote is certain only if its majority needed it.
    const restsOnMajority =
      breach.fitsFewerMembers ?? ['old-term-committed', 'two-votes'].includes(breach.rule);
    if (restsOnMajority && mayHideSmallerMajority(foundIn.execution, damage)) return 'vacuous';
    return { problem, breach, foundIn, missedIn };
  }
  return trials.length > 0 ? 'holds' : 'vacuous';
};

/** Habits change the execution, so they cannot be compared seed by seed. Some seed must show the bug instead. */
export function firstSeedThatShows(bug: Bug, habits: readonly Habit[], maxSeed: number): number | undefined {
  for (let seed = 1; seed <= maxSeed; seed++) {
    const execution = execute(withBug({ seed, habits }, bug));
    if (execution.firstEffectAt === undefined) continue;
    const checked = checkExecution(execution, fullSpelling);
    const isFound = checked.breaches.some(({ rule }) => bugs[bug].rules.includes(rule));
    if (isFound && falseBreachIn(checked) === undefined) return seed;
  }
  return undefined;
}

export function describeCounterexample({ problem, breach, foundIn, missedIn }: Counterexample): string {
  const { seed, habits, bug } = foundIn.execution.scenario;
  return [
    `seed ${seed}: ${problem}`,
    `${breach.rule} at event ${breach.at}: ${breach.fact}`,
    `bug: ${bug ?? 'none'}; habits: ${habits.join(' ') || 'none'}`,
    `found in: ${describeRecording(foundIn)}`,
    ...(missedIn === undefined ? [] : [`missed in: ${describeRecording(missedIn)}`]),
  ].join('\n  ');
}

function describeRecording({ spelling, damage }: CheckedExecution): string {
  const unreadable = damage === undefined ? '' : `; ${damage.packets.size} unreadable (${damage.disguise})`;
  return describeSpelling(spelling) + unreadable;
}
