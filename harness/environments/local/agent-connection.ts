// The controller's connection to its agent, a separate process that runs the network and the node processes.

import { dirname } from 'node:path';
import { markVariable } from '../../core/clean-up/ledger.ts';
import { logTail } from '../../core/crash-logs/process-log.ts';
import { inheritedVariables } from '../../core/process/node-variables.ts';
import {
  eventually,
  killGroup,
  liveProcessesInGroup,
  type ProcessIdentity,
} from '../../core/process/os-process.ts';
import { RequestChannel } from '../../core/process/request-channel.ts';
import { bundledScriptPath } from '../../core/process/script-path.ts';
import { type ExitStatus, type GroupLeader, spawnGroup } from '../../core/process/spawn-group.ts';
import type { AgentProtocol, AskOf, ExitEvent, ReplyTo } from './agent-protocol.ts';

const exitTimeoutMs = 2_000;

export interface AgentListeners {
  onExit(exit: ExitEvent): void;
  /**
   * Called once if the agent exits unexpectedly. Returns whether this has been reported to the
   * user.
   */
  onLost(reason: string): boolean;
}

export class AgentConnection {
  readonly identity: ProcessIdentity;
  readonly #leader: GroupLeader;
  readonly #channel: RequestChannel<AgentProtocol>;
  readonly #exited: Promise<void>;
  #isStopping = false;
  #lossIsReported = false;

  private constructor(leader: GroupLeader, listeners: AgentListeners, logFile: string) {
    const { stdin, stdout } = leader.child;
    if (stdin === null || stdout === null) throw new Error('the agent was started without pipes');
    this.identity = leader.identity;
    this.#leader = leader;
    this.#channel = new RequestChannel({
      stdin,
      stdout,
      name: "the environment's agent",
      onEvent(message) {
        const isExit = (Object(message) as Partial<ExitEvent>).event === 'exit';
        if (isExit) listeners.onExit(message as ExitEvent);
        return isExit;
      },
      onLost: ({ message }) => {
        this.#lossIsReported = this.#channel.hasOpenRequests;
        if (!this.#isStopping && listeners.onLost(message)) this.#lossIsReported = true;
      },
    });
    this.#exited = this.#reportExit(leader.ended, logFile);
  }

  /**
   * The agent's standard error goes to `logFile`. All processes that it starts have `mark` in their
   * environment. `wrapper` is a command prefix that execs the agent.
   */
  static async open(
    logFile: string,
    mark: string,
    listeners: AgentListeners,
    wrapper: readonly string[] = [],
  ): Promise<AgentConnection> {
    const leader = await spawnGroup({
      argv: [...wrapper, process.execPath, bundledScriptPath('harness/environments/local/agent/main.ts')],
      // The nodes inherit them.
      env: { ...inheritedVariables(), [markVariable]: mark },
      workingDirectory: dirname(logFile),
      logFile,
      talk: 'piped',
    });
    return new AgentConnection(leader, listeners, logFile);
  }

  /** `extraMs` is the time that the request itself may take. Throws EnvironmentError. */
  async ask<Kind extends keyof AgentProtocol>(ask: AskOf<Kind>, extraMs = 0): Promise<ReplyTo<Kind>> {
    this.throwIfLost();
    return this.#channel.ask(ask, extraMs);
  }

  throwIfLost(): void {
    if (this.#channel.lost === undefined) return;
    this.#lossIsReported = true;
    throw this.#channel.lost;
  }

  /** Whether an error or `onLost` has reported the loss of the agent. */
  get lossIsReported(): boolean {
    return this.#lossIsReported;
  }

  /** Stops the agent and everything that it has started. Returns false if processes survived. */
  async end(): Promise<boolean> {
    this.#isStopping = true;
    this.#leader.child.stdin?.end();
    if (await this.#waitForExit(exitTimeoutMs)) return true;
    killGroup(this.identity);
    return this.#waitForExit(exitTimeoutMs);
  }

  /** Kills the agent without waiting. */
  kill(): void {
    this.#isStopping = true;
    killGroup(this.identity);
  }

  async #waitForExit(timeoutMs: number): Promise<boolean> {
    const hasExited = await eventually(() => liveProcessesInGroup(this.identity).length === 0, timeoutMs);
    if (hasExited) await this.#exited;
    return hasExited;
  }

  async #reportExit(exited: Promise<ExitStatus>, logFile: string): Promise<void> {
    const { code, signal } = await exited;
    const cause = this.#isStopping ? undefined : lastError(logFile);
    const status = signal ?? `exit code ${code}`;
    this.#channel.lose(`exited (${status})${cause === undefined ? '' : `: ${cause}`}; see ${logFile}`);
  }
}

/** The line of a stack trace that has the message. */
function lastError(logFile: string): string | undefined {
  return logTail(logFile, 0)
    .split('\n')
    .findLast((line) => /^\w*Error\b/.test(line));
}
