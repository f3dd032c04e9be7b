// Sends commands to the simulator from a process on its `controller` machine. Opening the file executes the command at the current
// virtual time, and the file's contents are the reply.

import { readFileSync } from 'node:fs';
import { EnvironmentError } from '../core/errors.ts';

export const insideVariable = 'FAULTLINE_SIMULATION';

/** Set if the controller serves several runs. */
export const servingVariable = 'FAULTLINE_SERVES_RUNS';

/** Holds the simulation's path mappings, as JSON. */
export const mappingsVariable = 'FAULTLINE_PATH_MAPPINGS';

/** The simulator wakes the controller with it. A process without a handler ignores it. */
export const alarmSignal = 'SIGWINCH';

/** In the simulation: the directory for runs, as the launcher has set it. Undefined outside. */
export function simulationDirectory(): string | undefined {
  return process.env[insideVariable];
}

/** A random integer that the simulation's seed determines. */
export function randomBelow(limit: number): number {
  return Number(BigInt(sendCommand('random').trim()) % BigInt(limit));
}

export function sendCommand(...args: readonly (string | number)[]): string {
  return answerTo(args, (path) => readFileSync(path, 'utf8'));
}

/** For a command whose reply is not text. */
export function fetchBytes(...args: readonly (string | number)[]): Buffer {
  return answerTo(args, (path) => readFileSync(path));
}

function answerTo<Answer>(args: readonly (string | number)[], read: (path: string) => Answer): Answer {
  try {
    return read(`/sim/${args.join(' ')}`);
  } catch (error) {
    throw new EnvironmentError(`the simulator rejected the command "${args.join(' ')}"`, {
      cause: error,
    });
  }
}
