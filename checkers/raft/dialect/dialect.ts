// Works out from a whole run how its store uses the paper's names, since implementations differ where the paper is silent. A rule
// relies only on what the run bears out.

import { DefaultMap } from '../collections.ts';
import { groupOf, type RaftEvent } from '../events.ts';
import { Backlogs } from '../members/backlogs.ts';
import { ChangeSurvey, type LoggedChange } from '../members/logged-changes.ts';
import { eventsPerSlice, type Sliced } from '../slices.ts';
import { type ElectionHabits, ElectionSurvey } from './election-habits.ts';
import { type ReplyHabits, ReplySurvey } from './reply-habits.ts';
import { type Spelling, SpellingSurvey } from './spelling.ts';

export type Dialect = Spelling &
  ElectionHabits &
  ReplyHabits & {
    readonly loggedChanges: readonly LoggedChange[];
    readonly hasConfigurations: boolean;
    /** Some entry is a configuration, or has a field that is named after members. */
    readonly mentionsMembers: boolean;
    readonly backlogs: Backlogs;
  };

/** By the name of the group. If there is only one, all events belong to it. */
export function* dialectsOf(events: Iterable<RaftEvent>): Sliced<ReadonlyMap<string, Dialect>> {
  const dialects = yield* survey(events, groupOf);
  // A store with one group may name it only in its requests.
  return dialects.size === 2 && dialects.get('')?.showsLogs === false
    ? yield* survey(events, () => '')
    : dialects;
}

function* survey(
  events: Iterable<RaftEvent>,
  groupFor: typeof groupOf,
): Sliced<ReadonlyMap<string, Dialect>> {
  const surveys = new DefaultMap<string, Survey>(() => new Survey());
  let count = 0;
  for (const event of events) {
    const group = groupFor(event);
    if (group !== undefined) surveys.of(group).add(event);
    else for (const each of surveys.values()) each.add(event);
    if (++count % eventsPerSlice === 0) yield;
  }
  if (surveys.size === 0) surveys.of('');
  return new Map([...surveys].map(([group, each]) => [group, each.result()]));
}

class Survey {
  readonly #spelling = new SpellingSurvey();
  readonly #elections = new ElectionSurvey();
  readonly #replies = new ReplySurvey();
  readonly #changes = new ChangeSurvey();
  readonly #backlogs = new Backlogs();

  add(event: RaftEvent): void {
    this.#elections.add(event);
    if (event.kind === 'start') return this.#replies.addStart(event.node);
    this.#spelling.add(event.message);
    this.#replies.add(event);
    this.#changes.add(event);
    this.#backlogs.add(event);
  }

  result(): Dialect {
    const elections = this.#elections.result();
    for (const entry of this.#changes.resolveFields()) this.#backlogs.addConfiguration(entry);
    return {
      ...this.#spelling.result(),
      ...elections,
      ...this.#replies.result(),
      loggedChanges: this.#changes.result(elections.voters.size),
      hasConfigurations: this.#changes.hasConfigurations,
      mentionsMembers: this.#changes.mentionsMembers,
      backlogs: this.#backlogs,
    };
  }
}
