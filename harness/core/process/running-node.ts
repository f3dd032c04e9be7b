// Shared behavior for nodes whose processes are started and stopped by other tooling.

import type { Address, NodeName, PortName, ProcessState, Signal, UnexpectedExit } from '../environment.ts';
import { EnvironmentError } from '../errors.ts';

export interface RunningNodeParts {
  readonly portNumber: (port: PortName) => number;
  /** The address at which other nodes reach a node. */
  readonly addressOf: (node: NodeName) => string;
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
  readonly note: (text: string) => void;
}

/** How long each signal may take to have a visible effect. */
export type SignalLimits = Readonly<Record<Signal, number>>;

export const stateAfter: Readonly<Record<Signal, ProcessState>> = {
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
  /** The next exit is caused by a fault. */
  protected endIsExpected = false;
  readonly #parts: RunningNodeParts;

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

  /**
   * Reports an exit that no fault caused. `lastWords` gives the
   * log's tail, or undefined if the exit should be ignored.
   */
  protected async ended(
    code: number | null,
    restartPolicy: string | undefined,
    lastWords: () => Promise<string | undefined>,
  ): Promise<void> {
    const isExpected = this.endIsExpected;
    this.endIsExpected = false;
    if (isExpected) return;
    if (restartPolicy !== undefined) {
      const status = code === null ? 'unexpectedly' : `with exit code ${code}`;
      this.#parts.note(`${this.name} exited ${status}; its restart policy is "${restartPolicy}"`);
    }
    const tail = await lastWords();
    if (tail !== undefined)
      this.#parts.onUnexpectedExit({
        node: this.name,
        code,
        signal: null,
        lastWords: tail,
        ...(restartPolicy !== undefined && { restartedBy: restartPolicy }),
      });
  }

  protected error(reason: string): EnvironmentError {
    return new EnvironmentError(`${this.name}: ${reason}`, { node: this.name });
  }
}
