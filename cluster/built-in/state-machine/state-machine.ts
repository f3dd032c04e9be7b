// The replicated state machine: registers and client sessions. Deterministic: the same commands in the same order give
// the same results and state on every node. Its only clock is the time in the commands.

import type { Command } from './command.ts';
import { Digest } from './digest.ts';
import { RegisterMap, type RegisterResult } from './register.ts';
import { type SessionResult, Sessions } from './sessions.ts';

export type CommandResult = RegisterResult | SessionResult;

export class StateMachine {
  readonly registers: RegisterMap;
  readonly sessions: Sessions;

  constructor(registers = new RegisterMap(), sessions = new Sessions()) {
    this.registers = registers;
    this.sessions = sessions;
  }

  apply(command: Command): CommandResult {
    return 'atMs' in command
      ? this.sessions.apply(command, (inner) => this.registers.apply(inner))
      : this.registers.apply(command);
  }

  /**
   * 16 hexadecimal digits, equal on replicas that applied the same commands. The cost depends on what has changed since
   * the last call.
   */
  hash(): string {
    return new Digest().add(this.registers.hash()).add(this.sessions.hash()).hex;
  }
}
