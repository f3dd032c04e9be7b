// What all nodes have in common whose programs other tooling starts and stops.

import type { Address, NodeName, PortName, ProgramState, Signal, UnexpectedExit } from '../environment.ts';
import { EnvironmentError } from '../errors.ts';

export interface RunningNodeParts {
  readonly portNumber: (port: PortName) => number;
  /** For the programs of the other nodes. */
  readonly addressOf: (node: NodeName) => string;
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
  readonly note: (text: string) => void;
}

/** How long it may take until the effect of each signal is visible. */
export type SignalLimits = Readonly<Record<Signal, number>>;

export const stateAfter: Readonly<Record<Signal, ProgramState>> = {
  SIGKILL: 'dead',
  SIGTERM: 'dead',
  SIGINT: 'dead',
  SIGSTOP: 'paused',
  SIGCONT: 'running',
};

export abstract class RunningNode {
  readonly name: NodeName;
  readonly dataDirectory = '';
  readonly logFiles = [];
  /** The next end of the program is the effect of a fault. */
  protected endIsExpected = false;
  readonly #parts: RunningNodeParts;
  #exitsAreExcused = false;

  constructor(name: NodeName, parts: RunningNodeParts) {
    this.name = name;
    this.#parts = parts;
  }

  listen(port: PortName): Address {
    return { host: '0.0.0.0', port: this.#parts.portNumber(port) };
  }

  peer(name: NodeName, port: PortName): Address {
    return { host: this.#parts.addressOf(name), port: this.#parts.portNumber(port) };
  }

  argvOf(): never {
    throw this.error('Faultline cannot run its own processes on a node that other tooling started');
  }

  wipe(): Promise<void> {
    return Promise.reject(this.error("Faultline never deletes a running cluster's data"));
  }

  excuseExits(excused: boolean): void {
    this.#exitsAreExcused = excused;
  }

  /**
   * Reports an end that no fault has caused. With a restart policy it is no finding. `lastWords`: the end of the log; undefined if the end
   * does not count.
   */
  protected async ended(
    code: number | null,
    restartPolicy: string | undefined,
    lastWords: () => Promise<string | undefined>,
  ): Promise<void> {
    const isExpected = this.endIsExpected || this.#exitsAreExcused;
    this.endIsExpected = false;
    if (isExpected) return;
    if (restartPolicy !== undefined) {
      const how = code === null ? 'unexpectedly' : `with exit code ${code}`;
      return this.#parts.note(`${this.name} exited ${how}; its restart policy is "${restartPolicy}"`);
    }
    const words = await lastWords();
    if (words !== undefined)
      this.#parts.onUnexpectedExit({ node: this.name, code, signal: null, lastWords: words });
  }

  protected error(reason: string): EnvironmentError {
    return new EnvironmentError(`${this.name}: ${reason}`, { node: this.name });
  }
}
