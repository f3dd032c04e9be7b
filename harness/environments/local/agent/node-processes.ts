// Manages each node's process tree. A signal counts as successful once the operating system shows its effect.

import { statSync } from 'node:fs';
import { type Ledger, markVariable } from '../../../core/clean-up/ledger.ts';
import type { NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { acceptsConnections } from '../../../core/process/accepts-connections.ts';
import {
  eventually,
  killGroup,
  liveProcesses,
  livingWithVariable,
  type ProcessIdentity,
  type ProcessRow,
  send,
  stateOf,
} from '../../../core/process/os-process.ts';
import { crashLog } from '../../../core/process/process-log.ts';
import { stateAfter } from '../../../core/process/running-node.ts';
import { type GroupLeader, spawnGroup } from '../../../core/process/spawn-group.ts';
import type { AskOf, ExitEvent, ReplyTo } from '../agent-protocol.ts';
import { findStranger } from './find-stranger.ts';
import { loopback } from './free-ports.ts';
import { signalProcesses } from './signal-processes.ts';

interface Program {
  readonly node: NodeName;
  readonly identity: ProcessIdentity;
  /** The value of {@link nodeVariable} in its environment. */
  readonly mark: string;
  /** The node's directory. */
  readonly directory: string;
  /** The harness has sent a terminating signal. */
  exitExpected: boolean;
  /** The leader has exited; its children may still be alive. */
  over: boolean;
}

/** Marks a node's processes, including orphans that have left its process group. */
const nodeVariable = 'FAULTLINE_NODE';

/** How long processes may take to disappear after SIGKILL. */
const killTimeoutMs = 5_000;

export class NodeProcesses {
  /** Each node's latest process, kept after it exits because its children may still be alive. */
  readonly #programs = new Map<NodeName, Program>();
  readonly #ledger: Ledger;
  readonly #onExit: (exit: ExitEvent) => void;

  constructor(ledger: Ledger, onExit: (exit: ExitEvent) => void) {
    this.#ledger = ledger;
    this.#onExit = onExit;
  }

  /** The living processes of each node. */
  get processes(): ReadonlyMap<NodeName, readonly ProcessIdentity[]> {
    return new Map([...this.#programs].map(([node, program]) => [node, processesOf(program)]));
  }

  /** `ports` are those on which the program will listen. */
  async start(ask: AskOf<'start'>, ports: ReadonlyMap<string, number>): Promise<ProcessIdentity> {
    const { node } = ask;
    const former = this.#programs.get(node);
    if (former?.over === false) {
      throw new EnvironmentError(`${node}: its process is already running (PID ${former.identity.pid})`, {
        node,
      });
    }
    if (former !== undefined) await stopProcess(former);
    for (const [name, port] of ports) {
      if (await acceptsConnections({ host: loopback, port })) {
        throw new EnvironmentError(`${node}: its port ${port} (${name}) is in use by another process`, {
          node,
        });
      }
    }
    return this.#spawn(ask);
  }

  /** `port` is the client port, which must stop responding. */
  async signal({ node, signal, limitMs }: AskOf<'signal'>, port: number): Promise<void> {
    const program = this.#programs.get(node);
    const fail = (reason: string) => new EnvironmentError(`${node}: ${reason}`, { node });
    if (program === undefined || program.over)
      throw fail(`cannot send ${signal}: its process is not running`);
    const ends = stateAfter[signal] === 'dead';
    if (ends) program.exitExpected = true;
    const find = () => processesOf(program);
    const isDone =
      (await signalProcesses(find, signal, limitMs)) &&
      (!ends || (await eventually(() => program.over, limitMs)));
    const state = stateOf(program.identity);
    if (!isDone || state !== stateAfter[signal]) {
      const states = find().map((row) => `${row.pid} ${stateOf(row)}`);
      throw fail(
        `${signal} was sent, but ${limitMs} ms later its process is ${state} (${states.join(', ')})`,
      );
    }
    const stranger = signal === 'SIGCONT' ? undefined : findStranger(port, find());
    if (stranger !== undefined) {
      throw fail(
        `${signal} did not reach its server: ${stranger} is listening on port ${port}, but is not a descendant of the command that \`start\` returned and does not share its environment`,
      );
    }
  }

  /** Kills all programs without waiting; for the exit of the agent. */
  killAll(): void {
    for (const program of this.#programs.values()) {
      program.exitExpected = true;
      killGroup(program.identity);
      for (const { pid } of processesOf(program)) send(pid, 'SIGKILL');
    }
  }

  async end(): Promise<ReplyTo<'end'>> {
    const ended = await Promise.all(
      [...this.#programs.values()].map(async (program) => {
        program.exitExpected = true;
        return (await stopProcess(program)) ? [] : [`${program.node}: PID ${program.identity.pid}`];
      }),
    );
    return { leftovers: ended.flat() };
  }

  async #spawn({
    node,
    argv,
    launcher,
    env,
    workingDirectory,
    logFile,
  }: AskOf<'start'>): Promise<ProcessIdentity> {
    const logStart = statSync(logFile, { throwIfNoEntry: false })?.size ?? 0;
    const mark = `${process.env[markVariable]}.${node}`;
    const leader = await spawnGroup({
      argv,
      launcher,
      env: { ...env, [nodeVariable]: mark },
      workingDirectory,
      logFile,
      talk: 'none',
    }).catch(({ message }: Error) => {
      throw new EnvironmentError(`${node}: ${message}`, { node });
    });
    const { identity } = leader;
    const recorded = this.#ledger.record(`${node}'s process`, { kind: 'end-group', ...identity });
    const program: Program = {
      node,
      identity,
      mark,
      directory: workingDirectory,
      exitExpected: false,
      over: false,
    };
    this.#programs.set(node, program);
    this.#follow(program, leader, logFile, logStart, recorded).catch((error: unknown) => {
      process.stderr.write(`${node}: after its process exited: ${String(error)}\n`);
    });
    await recorded;
    return identity;
  }

  async #follow(
    program: Program,
    leader: GroupLeader,
    logFile: string,
    logStart: number,
    recorded: Promise<string>,
  ): Promise<void> {
    const { code, signal } = await leader.ended;
    program.over = true;
    const { node, identity, exitExpected: expected } = program;
    const lastWords = expected ? '' : crashLog(logFile, logStart);
    this.#onExit({ event: 'exit', node, pid: identity.pid, code, signal, expected, lastWords });
    if (processesOf(program).length === 0) await this.#ledger.settle(await recorded);
  }
}

function processesOf({ identity, mark, directory }: Program): readonly ProcessRow[] {
  return liveProcesses(identity, livingWithVariable(nodeVariable, mark, directory, identity));
}

async function stopProcess(program: Program): Promise<boolean> {
  const areGone = await signalProcesses(() => processesOf(program), 'SIGKILL', killTimeoutMs);
  return areGone && eventually(() => program.over, killTimeoutMs);
}
