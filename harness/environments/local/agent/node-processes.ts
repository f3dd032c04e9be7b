// Manages each node's process tree. A signal counts as successful once the operating system shows its effect.

import { rmSync, statSync } from 'node:fs';
import { type Ledger, markVariable } from '../../../core/clean-up/ledger.ts';
import { isPlainStop } from '../../../core/crash-logs/exit-kind.ts';
import { crashLog } from '../../../core/crash-logs/process-log.ts';
import type { NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { acceptsConnections } from '../../../core/process/accepts-connections.ts';
import {
  eventually,
  killGroup,
  liveProcesses,
  liveProcessesWithVariable,
  type ProcessIdentity,
  type ProcessRow,
  send,
  stateOf,
} from '../../../core/process/os-process.ts';
import { stateAfter } from '../../../core/process/running-node.ts';
import { signalProcesses } from '../../../core/process/signal-processes.ts';
import { type GroupLeader, spawnGroup } from '../../../core/process/spawn-group.ts';
import { addSecrets } from '../../../core/secrets/known-secrets.ts';
import type { AskOf, ExitEvent, ReplyTo } from '../agent-protocol.ts';
import { findForeignListener } from './find-foreign-listener.ts';
import { loopback } from './free-ports.ts';
import { type OutputTail, tailOutput } from './tail-output.ts';

interface NodeProcess {
  readonly node: NodeName;
  readonly identity: ProcessIdentity;
  /** The value of {@link nodeVariable} in its environment. */
  readonly mark: string;
  /** The node's directory. */
  readonly directory: string;
  readonly output: OutputTail;
  /** The harness has sent a terminating signal. */
  exitExpected: boolean;
  /** The leader has exited; its children may still be alive. */
  hasExited: boolean;
}

interface Listeners {
  /** Called between the node's last process and its next. */
  onStart(node: NodeName): void;
  onExit(exit: ExitEvent): void;
}

/** Marks a node's processes, including orphans that have left its process group. */
const nodeVariable = 'FAULTLINE_NODE';

/** How long processes may take to disappear after SIGKILL. */
const killTimeoutMs = 5_000;

export class NodeProcesses {
  /** Each node's latest process, kept after it exits because its children may still be alive. */
  readonly #latest = new Map<NodeName, NodeProcess>();
  readonly #ledger: Ledger;
  readonly #listeners: Listeners;

  constructor(ledger: Ledger, listeners: Listeners) {
    this.#ledger = ledger;
    this.#listeners = listeners;
  }

  /** The living processes of each node. */
  get processes(): ReadonlyMap<NodeName, readonly ProcessIdentity[]> {
    return new Map([...this.#latest].map(([node, nodeProcess]) => [node, processesOf(nodeProcess)]));
  }

  /** `ports` are the ports on which the process will listen. */
  async start(ask: AskOf<'start'>, ports: ReadonlyMap<string, number>): Promise<ProcessIdentity> {
    const { node } = ask;
    const previous = this.#latest.get(node);
    // The controller reads the process table itself, so it may see an exit first. Stopping the process waits for its report.
    if (previous?.hasExited === false && stateOf(previous.identity) !== 'dead') {
      throw new EnvironmentError(`${node}: its process is already running (PID ${previous.identity.pid})`, {
        node,
      });
    }
    if (previous !== undefined) await stopProcess(previous);
    previous?.output.drain();
    for (const [name, port] of ports) {
      if (await acceptsConnections({ host: loopback, port })) {
        throw new EnvironmentError(`${node}: its port ${port} (${name}) is in use by another process`, {
          node,
        });
      }
    }
    this.#listeners.onStart(node);
    return this.#spawn(ask);
  }

  /** `port` is the client port, which must stop responding. */
  async signal({ node, signal, timeoutMs }: AskOf<'signal'>, port: number): Promise<void> {
    const nodeProcess = this.#latest.get(node);
    const fail = (reason: string) => new EnvironmentError(`${node}: ${reason}`, { node });
    if (nodeProcess === undefined || nodeProcess.hasExited)
      throw fail(`cannot send ${signal}: its process is not running`);
    const terminates = stateAfter[signal] === 'dead';
    if (terminates) nodeProcess.exitExpected = true;
    const find = () => processesOf(nodeProcess);
    const isDone =
      (await signalProcesses(find, signal, timeoutMs)) &&
      (!terminates || (await eventually(() => nodeProcess.hasExited, timeoutMs)));
    const state = stateOf(nodeProcess.identity);
    if (!isDone || state !== stateAfter[signal]) {
      const states = find().map((row) => `${row.pid} ${stateOf(row)}`);
      throw fail(
        `${signal} was sent, but ${timeoutMs} ms later its process is ${state} (${states.join(', ')})`,
      );
    }
    const foreign = signal === 'SIGCONT' ? undefined : findForeignListener(port, find());
    if (foreign !== undefined) {
      throw fail(
        `${signal} did not reach its server: ${foreign} is listening on port ${port}, but is not a descendant of the command that \`start\` returned and does not share its environment`,
      );
    }
  }

  /** Kills all processes without waiting. Called when the agent exits. */
  killAll(): void {
    for (const nodeProcess of this.#latest.values()) {
      nodeProcess.exitExpected = true;
      killGroup(nodeProcess.identity);
      for (const { pid } of processesOf(nodeProcess)) send(pid, 'SIGKILL');
      nodeProcess.output.drain();
    }
  }

  async end(): Promise<ReplyTo<'end'>> {
    const leftovers = await Promise.all(
      [...this.#latest.values()].map(async (nodeProcess) => {
        nodeProcess.exitExpected = true;
        return (await stopProcess(nodeProcess))
          ? []
          : [`${nodeProcess.node}: PID ${nodeProcess.identity.pid}`];
      }),
    );
    return { leftovers: leftovers.flat() };
  }

  async #spawn({
    node,
    argv,
    launcher,
    env,
    workingDirectory,
    logFile,
    secrets,
  }: AskOf<'start'>): Promise<ProcessIdentity> {
    addSecrets(secrets);
    const output = tailOutput(logFile);
    const logStart = statSync(logFile).size;
    const mark = `${process.env[markVariable]}.${node}`;
    const starting = spawnGroup({
      argv,
      launcher,
      env: { ...process.env, ...env, [nodeVariable]: mark },
      workingDirectory,
      logFile: output.path,
      talk: 'none',
    });
    rmSync(output.path);
    const leader = await starting.catch(({ message }: Error) => {
      output.close();
      throw new EnvironmentError(`${node}: ${message}`, { node });
    });
    const { identity } = leader;
    const recorded = this.#ledger.record(`${node}'s process`, { kind: 'end-group', ...identity });
    const nodeProcess: NodeProcess = {
      node,
      identity,
      mark,
      directory: workingDirectory,
      output,
      exitExpected: false,
      hasExited: false,
    };
    this.#latest.get(node)?.output.close();
    this.#latest.set(node, nodeProcess);
    this.#watchExit(nodeProcess, leader, logFile, logStart, recorded).catch((error: unknown) => {
      process.stderr.write(`${node}: after its process exited: ${String(error)}\n`);
    });
    await recorded;
    return identity;
  }

  async #watchExit(
    nodeProcess: NodeProcess,
    leader: GroupLeader,
    logFile: string,
    logStart: number,
    recorded: Promise<string>,
  ): Promise<void> {
    const { code, signal } = await leader.ended;
    nodeProcess.output.drain();
    nodeProcess.hasExited = true;
    const { node, identity, exitExpected: expected } = nodeProcess;
    const lastWords = expected && isPlainStop({ code, signal }) ? '' : crashLog(logFile, logStart);
    this.#listeners.onExit({ event: 'exit', node, pid: identity.pid, code, signal, expected, lastWords });
    if (processesOf(nodeProcess).length === 0) await this.#ledger.settle(await recorded);
  }
}

function processesOf({ identity, mark, directory }: NodeProcess): readonly ProcessRow[] {
  return liveProcesses(identity, liveProcessesWithVariable(nodeVariable, mark, directory, identity));
}

async function stopProcess(nodeProcess: NodeProcess): Promise<boolean> {
  const areGone = await signalProcesses(() => processesOf(nodeProcess), 'SIGKILL', killTimeoutMs);
  return areGone && eventually(() => nodeProcess.hasExited, killTimeoutMs);
}
