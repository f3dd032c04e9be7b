// The rows of the table of excuses that have no rule, because they cover all events of their kind.

import type { Excuse } from './excuse.ts';

export const slowShutdown = {
  id: 'slow-shutdown',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A shutdown that needed SIGKILL',
    nodes: 'A node that is being stopped, except one of the built-in register at the end of a run',
    howLong: 'The whole run',
    why: 'A shutdown may wait for peers or clients.',
  },
} as const satisfies Excuse;

export const loggedException = {
  id: 'logged-exception',
  level: ({ exception }) =>
    exception?.kind === 'bug' || exception?.kind === 'dead-thread' ? 'warning' : 'detail',
  effect: 'valid',
  text: {
    what: 'A logged exception, other than a failed assertion',
    nodes: 'Every node',
    howLong:
      'The whole run. It is listed if it first appears after a fault, and still occurs after the last heal.',
    why: 'Servers log the errors that they handle.',
  },
} as const satisfies Excuse;

export const unknownLeader = {
  id: 'unknown-leader',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A fault for the leader that only hit random nodes',
    nodes: 'A system without `leads`, if nothing else showed its leader at any time',
    howLong: 'The whole run, unless you have named that target',
    why: 'The system may have no leader.',
  },
} as const satisfies Excuse;

export const noFailover = {
  id: 'no-failover',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A test with partitions that has not been through a failover',
    nodes: 'A system of three or more nodes, without `leaderless: true` or `fixedPrimary: true`',
    howLong:
      'Unless the first failover ran out of time, or the leader was cut off for 20 s. In a gate or a campaign, one run with a failover is enough.',
    why: 'No partition cut off a known leader for long, or that leader kept serving.',
  },
} as const satisfies Excuse;

export const majorityOutage = {
  id: 'majority-outage',
  level: 'detail',
  effect: 'valid',
  text: {
    what: 'A healthy majority that serves nothing',
    nodes: 'A system with `fixedPrimary: true` or `availableWithMajority: false`',
    howLong: 'Until the last heal',
    why: 'You have declared that it needs one particular node, or all of them.',
  },
} as const satisfies Excuse;

export const undeclaredMajority = {
  id: 'undeclared-majority',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'A healthy majority that serves nothing',
    nodes: 'A system that declares neither `fixedPrimary` nor `availableWithMajority`',
    howLong: 'Until the last heal',
    why: 'It may need one particular node, or may have failed to replace it.',
  },
} as const satisfies Excuse;

export const unreadDeletes = {
  id: 'unread-keys',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A run in which no deleted key was read',
    nodes: 'Every node',
    howLong: 'The whole run',
    why: 'A short run may not get to a delete.',
  },
} as const satisfies Excuse;

export const uncheckedLargeValues = {
  id: 'unchecked-large-values',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'Large values that were refused, or could not be read back',
    nodes: 'Every node',
    howLong: 'The whole run',
    why: 'A store may limit the size of a value, or of its data.',
  },
} as const satisfies Excuse;

export const unshownReplication = {
  id: 'unshown-replication',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A run in which one node served all calls, no node returned a write to another, or a write crossed a partition',
    nodes: 'A system of several nodes without roles',
    howLong:
      'The whole run, unless it had a failover, or Raft’s messages show replication. In a gate or a campaign, one run with a failover is enough.',
    why: 'Standbys need not serve, and a driver may choose the node itself.',
  },
} as const satisfies Excuse;

export const recurringExits = {
  id: 'recurring-exits',
  level: 'detail',
  effect: 'valid',
  text: {
    what: 'Errors in the closing lap, as long as each kind of call also succeeds',
    nodes: 'Every node',
    howLong:
      'If an accepted crash or a planned exit recurs after the last heal, or a crash has already made the run invalid',
    why: 'Each exit causes errors, and the system never has its recovery timeout to get over them.',
  },
} as const satisfies Excuse;

export const turnedOff = {
  id: 'turned-off',
  level: 'detail',
  effect: 'valid',
  text: {
    what: 'What an addition would have shown',
    nodes: 'Every node',
    howLong: 'If `--without` names it',
    why: 'A correct store may not be sized for it.',
  },
} as const satisfies Excuse;

export const undeclaredRaft = {
  id: 'undeclared-raft',
  level: 'detail',
  effect: 'stall',
  text: {
    what: 'A breach of Raft’s rules',
    nodes: 'A store without `raft: true` or `raft: false`',
    howLong: 'The whole run',
    why: 'It may use the paper’s names for another protocol.',
  },
} as const satisfies Excuse;

export const staleTerm = {
  id: 'stale-term',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A node that keeps sending requests of an old term',
    nodes: 'A Raft store',
    howLong: 'The whole run. It is listed if it goes on for 5 s without a fault, and outlasts the last one.',
    why: 'Raft is safe under any delay, and its rules and the recovery are still checked.',
  },
} as const satisfies Excuse;

export const unseenRaft = {
  id: 'unseen-raft',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A run in which Raft’s messages cannot be seen',
    nodes: 'A Raft store in an environment that does not show its traffic, or a built-in or bundled one',
    howLong: 'The whole run. In a gate or a campaign, one run that checks the rules is enough.',
    why: 'The store’s author can do nothing about it.',
  },
} as const satisfies Excuse;

export const idleRaftRules = {
  id: 'idle-raft-rules',
  level: 'detail',
  effect: 'valid',
  text: {
    what: 'A rule of Raft that had no case to decide',
    nodes: 'A Raft store',
    howLong: 'The whole run. In a gate or a campaign, one run with a case is enough.',
    why: 'Some rules apply only after a restart or a change of leader.',
  },
} as const satisfies Excuse;

export const unreadRaft = {
  id: 'unread-raft',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'Messages of Raft that were not recorded or not understood, or votes that cannot be told from pre-votes',
    nodes: 'A Raft store',
    howLong: 'Only those messages',
    why: 'The other messages break no rule.',
  },
} as const satisfies Excuse;

export const raftDoubt = {
  id: 'raft-doubt',
  level: 'detail',
  effect: 'valid',
  text: {
    what: 'A case that Raft’s messages do not decide, and that suggests no breach',
    nodes: 'A Raft store',
    howLong: 'Only that case',
    why: 'A correct store sends the same messages whenever one is unread, or its members change.',
  },
} as const satisfies Excuse;

export const absentKeyError = {
  id: 'absent-key-error',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'An error that a `cas` or a `delete` gets whenever its key is absent, and that no other change gets',
    nodes: 'Every node',
    howLong: 'The whole run',
    why: 'The adapter passes on the store’s answer as an error.',
  },
} as const satisfies Excuse;

export const unaimedFault = {
  id: 'unaimed-fault',
  level: 'detail',
  effect: 'valid',
  text: {
    what: 'A `crash-voter` fault that never struck between two vote requests',
    nodes: 'Every node, if its messages cannot be read, or no election went that way',
    howLong: 'The whole run',
    why: 'The system did nothing wrong: the fault missed its moment.',
  },
} as const satisfies Excuse;

export const unreadSetting = {
  id: 'unread-setting',
  level: 'warning',
  effect: 'valid',
  text: {
    what: 'A setting that was given, and that the adapter never read',
    nodes: 'Every node',
    howLong: 'The whole run',
    why: 'An adapter may need it only in other tests.',
  },
} as const satisfies Excuse;

export const tolerated = {
  id: 'tolerated',
  level: 'detail',
  effect: 'valid',
  text: {
    what:
      'What a check notes without forbidding it, such as an outage during a fault, a finding that ' +
      '`--allow` accepts, or a node that another has replaced',
    nodes: 'Every node',
    howLong: 'The whole run',
    why: 'A system may fail while it is disturbed, and a standby need not serve.',
  },
} as const satisfies Excuse;

/** These are about what the test did not show, and not about what the system did. Reports list them as not checked. */
export const gapExcuses: readonly Excuse[] = [
  unknownLeader,
  noFailover,
  unshownReplication,
  unaimedFault,
  unreadDeletes,
  uncheckedLargeValues,
  recurringExits,
  turnedOff,
  unseenRaft,
  idleRaftRules,
  unreadRaft,
  raftDoubt,
  unreadSetting,
];

export const listedExcuses = [
  slowShutdown,
  loggedException,
  unknownLeader,
  unreadDeletes,
  uncheckedLargeValues,
  recurringExits,
  turnedOff,
  noFailover,
  unshownReplication,
  majorityOutage,
  undeclaredMajority,
  unaimedFault,
  undeclaredRaft,
  staleTerm,
  unseenRaft,
  idleRaftRules,
  unreadRaft,
  raftDoubt,
  absentKeyError,
  unreadSetting,
  tolerated,
] as const;
