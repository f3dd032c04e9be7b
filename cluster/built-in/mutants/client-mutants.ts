// Bugs in client replies and command execution (§8, thesis §6.3).

import {
  decidedResult,
  decideOnArrival,
  executeAgain,
  speculativeResult,
} from './faulty-parts/faulty-results.ts';
import type { MutantDefinitions } from './mutant.ts';

const inSessions = { conditions: ['sessions'] } as const;

export const clientMutants = {
  'no-deduplication': {
    about: 'a retried command of a client session is executed again',
    nemesis: ['partition', 'kill'],
    serverRules: { apply: executeAgain },
    unmasking: inSessions,
  },
  'early-ack': {
    about: 'a leader acknowledges a command when only its own disk has it',
    nemesis: ['partition', 'kill'],
    rules: { mayAcknowledge: () => true },
    unmasking: { serverRules: { resultOf: speculativeResult } },
  },
  'false-failure': {
    about: 'a deposed leader reports pending commands as failed, although they may still be committed',
    nemesis: ['partition', 'pause', 'kill'],
    rules: { mayStillCommit: () => false },
    serverRules: { lostForwardError: () => 'not-leader' },
    unmasking: { conditions: ['slow syncs'] },
  },
  'forwarded-again': {
    about: 'a command that was forwarded to a deposed leader is forwarded to the next one too',
    nemesis: ['partition', 'kill', 'transfer'],
    serverRules: { mayForwardAgain: () => true },
  },
  'cas-decided-early': {
    about: 'a leader decides a cas when the request arrives, not when its entry is applied',
    nemesis: [],
    serverRules: { commandFor: decideOnArrival, resultOf: decidedResult },
  },
  'expiry-by-wall-clock': {
    about: 'each node expires sessions by its own wall clock',
    nemesis: ['clock', 'kill'],
    serverRules: {
      apply: (machine, command, host) =>
        machine.apply('atMs' in command ? { ...command, atMs: Math.floor(host.wall()) } : command),
    },
    unmasking: inSessions,
  },
  'random-apply': {
    about: 'each node skips one write in ten at random',
    nemesis: ['kill', 'partition'],
    serverRules: {
      apply: (machine, command, host) =>
        command.op === 'write' && host.random() < 0.1 ? { kind: 'written' } : machine.apply(command),
    },
  },
} satisfies MutantDefinitions;
