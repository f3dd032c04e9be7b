// Bugs in the execution of transactions.

import type { Command } from '../state-machine/command.ts';
import { executeAll } from '../state-machine/operation.ts';
import type { RegisterMap } from '../state-machine/register.ts';
import {
  applyOutOfOrder,
  readOldCopy,
  readOnArrival,
  readOnArrivalUnlessOverwritten,
  readOutOfOrder,
  readUncommitted,
  recordRolledBack,
  rollBackSome,
  snapshotResults,
} from './faulty-parts/transaction-reads.ts';
import type { MutantDefinitions } from './mutant.ts';

export const transactionMutants = {
  'half-transaction': {
    about: 'each node skips the first change of one transaction in ten at random',
    nemesis: [],
    serverRules: {
      apply(machine, command, host) {
        const [first, ...others] = command.op === 'txn' ? command.then : [];
        if (command.op !== 'txn' || first === undefined || host.random() >= 0.1)
          return machine.apply(command);
        return machine.apply({ ...command, then: [{ op: 'read', key: first.key }, ...others] });
      },
    },
  },
  'no-fence': {
    about: 'every tenth transaction is executed although its conditions do not hold',
    nemesis: [],
    serverRules: {
      commandFor: (requested, register) =>
        requested.op === 'txn' && register.version % 10 === 0 ? { ...requested, if: [] } : requested,
    },
  },
  'early-conditions': {
    about:
      'the leader checks the conditions of a transaction when the request arrives, before its place in the log is known',
    nemesis: [],
    serverRules: { commandFor: decideEarly },
  },
  'lost-update': {
    about:
      'a transaction returns what it read when its request arrived, although others may have written since',
    nemesis: [],
    workload: 'append',
    serverRules: { commandFor: readOnArrival, resultOf: snapshotResults },
  },
  'write-skew': {
    about:
      'a transaction returns what it read when its request arrived, and aborts only on write-write conflicts',
    nemesis: [],
    workload: 'append',
    serverRules: { commandFor: readOnArrivalUnlessOverwritten, resultOf: snapshotResults },
  },
  'long-fork': {
    about: 'each node shows transactions that have no key in common in a different order',
    nemesis: [],
    workload: 'append',
    serverRules: { apply: applyOutOfOrder, found: readOutOfOrder },
  },
  'stale-snapshot': {
    about: 'reads use a snapshot that is refreshed only every 20 changes',
    nemesis: [],
    workload: 'append',
    serverRules: { found: readOldCopy },
  },
  'aborted-read': {
    about: 'a leader returns what a transaction wrote before it was rolled back (dirty read)',
    nemesis: [],
    workload: 'append',
    serverRules: { commandFor: recordRolledBack, found: readUncommitted },
    unmasking: { serverRules: { commandFor: rollBackSome } },
  },
} satisfies MutantDefinitions;

function decideEarly(requested: Command, register: RegisterMap): Command {
  if (requested.op !== 'txn') return requested;
  const [{ branch }] = executeAll(requested, (key) => register.content(key), 0);
  // No client can write the empty key.
  return { ...requested, if: branch === 'then' ? [] : [{ key: '', value: null }] };
}
