// Raft's rules by their names in results and in `--allow`. Those that a status sample can break too have the name of its invariant.

interface RuleText {
  /** The rule, as a clause. */
  readonly rule: string;
  /** Where the paper states it. */
  readonly section: string;
}

export const raftRules = {
  'two-votes': { rule: 'a node votes once in a term, also across restarts', section: '§5.2' },
  'vote-for-older-log': {
    rule: 'a node refuses its vote to a candidate whose log is less up to date than its own',
    section: '§5.4.1',
  },
  'leader-without-majority': {
    rule: 'a leader needs the votes of a majority in its own term',
    section: '§5.2',
  },
  'two-leaders': { rule: 'a term has at most one leader', section: '§5.2' },
  'term-decreased': { rule: 'a node rejects requests from terms before its own', section: '§5.1' },
  'term-lost': { rule: 'a node stores its term before it answers', section: 'figure 2' },
  'commit-without-majority': {
    rule: 'a leader commits an entry only once a majority has stored it',
    section: '§5.3',
  },
  'old-term-committed': {
    rule: 'a leader counts replicas only for entries of its own term',
    section: '§5.4.2',
  },
  'committed-entry-lost': { rule: 'every later leader has all committed entries', section: '§5.4' },
  'unmatched-commit': {
    rule: 'a follower commits only entries that it has matched with the leader',
    section: '§5.3',
  },
  'unmatched-append': {
    rule: 'a follower refuses entries unless it has the one before them',
    section: '§5.3',
  },
  diverged: { rule: 'logs with the same index and term are identical up to that entry', section: '§5.3' },
  'entries-forgotten': {
    rule: 'a node keeps the entries that it has acknowledged, unless a later leader overwrites them',
    section: '§5.3',
  },
} as const satisfies Readonly<Record<string, RuleText>>;

export type RaftRuleName = keyof typeof raftRules;

export const raftRuleNames = Object.keys(raftRules) as readonly RaftRuleName[];

export type Breach = {
  readonly rule: RaftRuleName;
  /** What the messages show, as a clause that can stand alone. */
  readonly fact: string;
  readonly node: string;
  readonly time: number;
  /** The index of the event that shows it, and those of the earlier events that it contradicts. */
  readonly at: number;
  readonly causes: readonly number[];
  /** The log index that it is about. */
  readonly index?: number;
  readonly group?: string;
  /** What a power loss had dropped before the restart that `fact` names, as a clause. */
  readonly damage?: string;
  /** A majority of fewer members would explain it. */
  readonly fitsFewerMembers?: true;
  /** What the breach shows of the node's log, for its picture. */
  readonly stated?: {
    readonly lastIndex?: number;
    readonly commit?: number;
    /** The term of the entry at `index` that never reached it. */
    readonly lackedTerm?: number;
  };
};

/** One sentence with what happened, the rule, and its place in the paper. */
export function breachSentence({ rule: name, fact, group, damage }: Breach): string {
  const { rule, section } = raftRules[name];
  return `${group === undefined ? '' : `in group ${group}, `}${fact}, although ${rule} (Raft paper, ${section})${damage === undefined ? '' : `; ${damage}`}`;
}
