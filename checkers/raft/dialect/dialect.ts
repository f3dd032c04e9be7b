// Works out from a whole run how its store uses the paper's names, since implementations differ where the paper is silent. A rule
// relies only on what the run bears out.

import { DefaultMap } from '../collections.ts';
import { groupOf, type RaftEvent } from '../events.ts';
import { type ElectionHabits, ElectionSurvey } from './election-habits.ts';
import { type ReplyHabits, ReplySurvey } from './reply-habits.ts';
import { type Spelling, SpellingSurvey } from './spelling.ts';

export type Dialect = Spelling & ElectionHabits & ReplyHabits;

/** By the name of the group. */
export function dialectsOf(events: Iterable<RaftEvent>): ReadonlyMap<string, Dialect> {
  const surveys = new DefaultMap<string, Survey>(() => new Survey());
  for (const event of events) {
    const group = groupOf(event);
    if (group !== undefined) surveys.of(group).add(event);
    else for (const survey of surveys.values()) survey.add(event);
  }
  if (surveys.size === 0) surveys.of('');
  return new Map([...surveys].map(([group, survey]) => [group, survey.result()]));
}

class Survey {
  readonly #spelling = new SpellingSurvey();
  readonly #elections = new ElectionSurvey();
  readonly #replies = new ReplySurvey();

  add(event: RaftEvent): void {
    this.#elections.add(event);
    if (event.kind === 'start') return;
    this.#spelling.add(event.message);
    this.#replies.add(event);
  }

  result(): Dialect {
    return { ...this.#spelling.result(), ...this.#elections.result(), ...this.#replies.result() };
  }
}
