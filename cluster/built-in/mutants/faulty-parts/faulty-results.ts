// Commands that are executed or answered at the wrong time.

import { sameValue } from '../../../../checkers/json.ts';
import { correctServerRules, type ServerRules } from '../../server/server-rules.ts';
import type { Command } from '../../state-machine/command.ts';
import { RegisterMap } from '../../state-machine/register.ts';

/** Executes repeated commands of a session again. */
export const executeAgain: ServerRules['apply'] = (machine, command) =>
  machine.apply(command.op === 'once' ? command.command : command);

/** For a command that is not applied yet, the result that it would have now. */
export const speculativeResult: ServerRules['resultOf'] = (command, applied, register) => {
  if (applied !== undefined) return applied;
  if (command.op === 'open-session') return { kind: 'session-opened', session: 0 };
  if (command.op === 'close-session') return { kind: 'session-closed' };
  const speculative = new RegisterMap(register.entries(), register.version);
  return speculative.apply(command.op === 'once' ? command.command : command);
};

/** Writes that replace a client's cas and are answered like a successful cas. */
const decided = new WeakSet<Command>();

export const decideOnArrival: ServerRules['commandFor'] = (requested, register) => {
  if (requested.op !== 'cas' || !sameValue(register.read(requested.key).value, requested.from))
    return requested;
  const write: Command = { op: 'write', key: requested.key, value: requested.to };
  decided.add(write);
  return write;
};

export const decidedResult: ServerRules['resultOf'] = (command, applied, register) =>
  decided.has(command) ? { kind: 'swapped' } : correctServerRules.resultOf(command, applied, register);
