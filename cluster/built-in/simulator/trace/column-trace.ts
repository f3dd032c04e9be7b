// Records a simulation as a trace with one column per node, for readers who do not know the bug.

import type { NodeId, Role, Term } from '../../raft/messages.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import { columnLines } from './column-layout.ts';

/** A row that has been added, and can still be changed. */
export interface Row {
  readonly atUs: number;
  /** Name of a node. Undefined for rows that are about no particular node. */
  readonly column: string | undefined;
  text: string;
  /** Long sequences of expected events are folded, because readers look for the unexpected ones. */
  isTypical: boolean;
  /** A later row replaces this one. */
  isDropped: boolean;
}

interface Seen {
  readonly pid: number | undefined;
  readonly role: Role;
  readonly term: Term;
  readonly votedFor: NodeId | null;
}

/**
 * How many rows stay visible as context at the start and end of a sequence, and the minimum number
 * to fold.
 */
const [keptFirst, keptLast, minFolded] = [2, 5, 8];

export class ColumnTrace {
  readonly #world: World;
  readonly #rows: Row[] = [];
  readonly #seen = new Map<string, Seen>();
  /** By term and candidate. The row of a successful election replaces its votes. */
  readonly #votes = new Map<string, Map<string, Row>>();
  readonly #decided = new Set<string>();
  #zeroUs: number | undefined;

  /** Records all changes of roles, terms and votes from now on. */
  constructor(world: World) {
    this.#world = world;
    world.observe((machine) => this.#observe(machine));
  }

  /** Sets the zero of the displayed times, in microseconds since the start of the simulation. Only the first call counts. */
  beginsAt(us: number): void {
    this.#zeroUs ??= us;
  }

  /** Adds a row about one node, or without a node about the whole cluster. */
  add(column: string | undefined, text: string, isTypical = false): Row {
    const row = { atUs: this.#world.time.nowUs, column, text, isTypical, isDropped: false };
    this.#rows.push(row);
    return row;
  }

  /** Formats a simulated time, given in microseconds since the start of the simulation. */
  timeText(us: number): string {
    return `${((us - (this.#zeroUs ?? 0)) / 1e6).toFixed(3)} s`;
  }

  /** The lines between two simulated times in microseconds, without line breaks. */
  lines(untilUs = Infinity, fromUs = 0): readonly string[] {
    const rows = this.#rows.filter((row) => row.atUs >= fromUs && row.atUs <= untilUs && !row.isDropped);
    const layoutRows: { time: string; cells: Map<string, string> | string }[] = [];
    for (const { atUs, column, text } of this.#folded(rows)) {
      const time = this.timeText(atUs);
      const cells = layoutRows.at(-1)?.time === time ? layoutRows.at(-1)?.cells : undefined;
      if (column === undefined) layoutRows.push({ time, cells: text });
      // Rows of several nodes with the same kind of event at the same time become one row.
      else if (
        cells instanceof Map &&
        !cells.has(column) &&
        kindOf([...cells.values()].join()) === kindOf(text)
      )
        cells.set(column, text);
      else layoutRows.push({ time, cells: new Map([[column, text]]) });
    }
    return columnLines(
      this.#world.machines.map(({ name }) => name),
      layoutRows,
    );
  }

  #folded(rows: readonly Row[]): readonly Row[] {
    const shown: Row[] = [];
    for (let begin = 0, end = 0; begin < rows.length; begin = end + 1) {
      for (end = begin; rows[end]?.isTypical === true;) end += 1;
      const hidden = rows.slice(begin + keptFirst, Math.max(begin, end - keptLast));
      const [first] = hidden;
      if (first === undefined || hidden.length < minFolded) shown.push(...rows.slice(begin, end + 1));
      else {
        const until = this.timeText(hidden.at(-1)?.atUs ?? 0);
        const text = `normal operation until ${until} (${hidden.length} events)`;
        shown.push(...rows.slice(begin, begin + keptFirst), { ...first, column: undefined, text });
        shown.push(...rows.slice(end - keptLast, end + 1));
      }
    }
    return shown;
  }

  #observe(machine: Machine): void {
    const raft = machine.watched?.replica?.raft;
    if (raft === undefined) return;
    const { name } = machine;
    const { role, term, votedFor } = raft;
    const pid = machine.pid();
    const before = this.#seen.get(name);
    const isSame = before?.pid === pid && before?.term === term;
    if (isSame && before?.role === role && before.votedFor === votedFor) return;
    this.#seen.set(name, { pid, role, term, votedFor });
    if (before !== undefined && before.pid !== pid) {
      const covered = machine.watched?.replica?.snapshotIndex ?? 0;
      const from = covered === 0 ? '' : `, snapshot of entries 1 to ${covered}`;
      const vote = votedFor === null ? 'no vote' : `vote for ${votedFor}`;
      this.add(name, `restarted: term ${term}, ${vote}${from}`);
      if (role === 'follower') return;
    } else if (votedFor !== null && votedFor !== name && !(isSame && before?.votedFor === votedFor)) {
      this.#voted(name, term, votedFor);
    }
    if (isSame && before?.role === role) return;
    // The row of the candidate already shows the later term that a follower adopts.
    if (role === 'follower' && (before === undefined || before.role === 'follower')) return;
    if (role === 'leader') this.#elected(name, term);
    else this.add(name, describeRole(role, term, before?.role));
  }

  #voted(name: string, term: Term, candidate: NodeId): void {
    const election = `${term} ${candidate}`;
    if (this.#decided.has(election)) return;
    const row = this.add(name, `votes for ${candidate} in term ${term}`);
    this.#votes.set(election, (this.#votes.get(election) ?? new Map<string, Row>()).set(name, row));
  }

  #elected(name: string, term: Term): void {
    const election = `${term} ${name}`;
    this.#decided.add(election);
    const votes = this.#votes.get(election) ?? new Map<string, Row>();
    for (const vote of votes.values()) vote.isDropped = true;
    const voters = [name, ...votes.keys()].sort();
    this.add(name, `LEADER of term ${term}, elected by ${voters.join(', ')}`);
  }
}

/** The first word of a row's text. */
function kindOf(text: string): string {
  return /^\S+/.exec(text)?.[0] ?? text;
}

function describeRole(role: Exclude<Role, 'leader'>, term: Term, before: Role | undefined): string {
  if (before === 'leader') return `steps down, term ${term}`;
  switch (role) {
    case 'candidate':
      return `candidate in term ${term}`;
    case 'pre-candidate':
      return 'election timeout: sends pre-votes';
    case 'follower':
      return `follower, term ${term}`;
  }
}
