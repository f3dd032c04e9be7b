// A node on another machine, set up by other tooling. Faults signal its process, and its configured commands restart it.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Address, Node, NodeName, PortName, ProcessState, Signal } from '../../../core/environment.ts';
import { eventually } from '../../../core/process/os-process.ts';
import { parseState } from '../../../core/process/process-states.ts';
import { RunningNode, type RunningNodeParts, stateAfter } from '../../../core/process/running-node.ts';
import { listenersAt, tcpSockets } from '../../../core/process/tcp-sockets.ts';
import type { NetNode } from '../../../network/links/net-node.ts';
import type { GuardedShell } from './guarded-shell.ts';
import type { HostFirewall } from './host-firewall.ts';

/** What changes when a node is rescheduled to another host. */
export interface HostPlace {
  readonly shell: GuardedShell;
  readonly firewall: HostFirewall;
}

export interface HostNodeParts extends RunningNodeParts {
  readonly place: HostPlace;
  /** Stops the process so that it stays down. */
  readonly stop: () => Promise<void>;
  /** Throws EnvironmentError if its data would not survive the end of its process. */
  readonly refuseEnd: () => void;
  /** For display; undefined if the process is unknown. */
  readonly program: string | undefined;
  readonly restartPolicy: string | undefined;
  /** Set if only an orchestrator can restart the process: the longest that it waits before doing so. */
  readonly maxRestartDelayMs?: number | undefined;
  readonly interrupted?: AbortSignal;
  /** Where the controller and its clients reach a port of the node. */
  readonly endpoint: (port: PortName) => Address;
}

const signalTimeoutMs = 20_000;
/** The interval for polling its state. */
const roundMs = 50;
const startTimeoutMs = 60_000;
const restartPollMs = 500;
const slowRestartMs = 12_000;

export class HostNode extends RunningNode implements Node, NetNode {
  readonly #parts: HostNodeParts;
  #place: HostPlace;
  #pids: readonly number[];
  /** The node is down, and has not come back. */
  isOff = false;

  constructor(name: NodeName, parts: HostNodeParts) {
    super(name, parts);
    this.#parts = parts;
    this.#place = parts.place;
    this.#pids = parts.place.shell.facts.pids;
  }

  get helper(): HostFirewall {
    return this.#place.firewall;
  }

  get addresses(): NetNode['addresses'] {
    return { v4: this.#place.shell.facts.server.host };
  }

  hasComeBack(place: HostPlace): void {
    this.#place = place;
    this.isOff = false;
    this.hasProcesses(place.shell.facts.pids);
  }

  get restartsItself(): boolean {
    return this.#parts.restartPolicy !== undefined;
  }

  endpoint(port: PortName): Address {
    return this.#parts.endpoint(port);
  }

  /** Starts the process with the host's own command. */
  async start(): Promise<void> {
    const { maxRestartDelayMs } = this.#parts;
    if (maxRestartDelayMs !== undefined) return this.#awaitRestart(maxRestartDelayMs + startTimeoutMs);
    await eventually(() => !this.isOff, startTimeoutMs);
    const letters = await this.#run(`start_and_wait ${startTimeoutMs / roundMs}`, 3 * startTimeoutMs);
    if (parseState(lastLine(letters)) === 'dead')
      throw this.error(`its process did not start within ${startTimeoutMs / 1000} s`);
  }

  async #awaitRestart(timeoutMs: number): Promise<void> {
    const begun = performance.now();
    let isNoted = false;
    while (this.isOff || parseState(lastLine(await this.#run('start_and_wait 0'))) === 'dead') {
      const waitedMs = performance.now() - begun;
      if (waitedMs > timeoutMs) throw this.error(`its process did not restart within ${timeoutMs / 1000} s`);
      if (waitedMs > slowRestartMs && this.#parts.interrupted?.aborted === true)
        throw this.error('it is still down; its orchestrator will restart it after a back-off');
      if (waitedMs > slowRestartMs && !isNoted) {
        isNoted = true;
        this.#parts.note(
          `waiting for ${this.name} to restart; its orchestrator backs off longer after each kill`,
        );
      }
      await sleep(restartPollMs);
    }
  }

  async signal(signal: Signal): Promise<void> {
    const wanted = stateAfter[signal];
    if (wanted === 'dead') this.#parts.refuseEnd();
    if (signal !== 'SIGCONT') await this.refuseOtherServer();
    if (wanted === 'dead') this.endIsExpected = true;
    const command = `signal_program ${signal.slice(3)} ${wanted} ${signalTimeoutMs / roundMs}`;
    const [state, ...pids] = lastLine(await this.#run(command, 3 * signalTimeoutMs)).split(' ');
    if (pids.length === 0) throw this.error(`cannot send ${signal}: its process is not running`);
    if (state === 'ambiguous')
      throw this.error(
        `${signal} was not sent: several processes have the same name (PIDs ${pids.join(', ')})`,
      );
    if (state !== wanted) throw this.error(`${signal} was sent, but its process is ${state}`);
  }

  /** Throws EnvironmentError if another process serves the client port, since signals would not affect it. */
  async refuseOtherServer(): Promise<void> {
    const { program, portNumber, addressOf } = this.#parts;
    if (program === undefined) return;
    const address = { host: addressOf(this.name), port: portNumber('client') };
    const table = await this.#run('grep -h " 0A " /proc/net/tcp /proc/net/tcp6');
    const inodes = listenersAt(address, tcpSockets(table)).map(({ inode }) => inode);
    if (inodes.length === 0) return;
    const other = otherHolder(await this.#run(`list_holders ${inodes.join(' ')}`));
    if (other === undefined) return;
    throw this.error(
      `port ${address.port} is served by ${other.name} (PID ${other.pid}), which is not a child of ${program}, so faults would not reach it. Specify both with --process ${program},${other.name}, or their systemd service with --service`,
    );
  }

  async state(): Promise<ProcessState> {
    // Without a process name, no fault can affect the process.
    if (this.#parts.program === undefined) return 'running';
    try {
      return parseState(await this.#run('find_program; echo "$letters"'));
    } catch (error) {
      if (this.isOff) return 'dead';
      throw error;
    }
  }

  pid(): number | undefined {
    return this.#pids[0];
  }

  /** Unlike after a kill, the node stays down until it is powered on. */
  readonly power = {
    off: async () => {
      await this.signal('SIGKILL');
      // It may have restarted already.
      this.endIsExpected = this.restartsItself;
      await this.#parts.stop();
    },
    on: () => this.start(),
  };

  /** Called when the guard reports the node's PIDs. */
  hasProcesses(pids: readonly number[]): void {
    const before = this.#pids;
    this.#pids = pids;
    if (before.length === 0 || before.some((pid) => pids.includes(pid))) return;
    const policy = this.#parts.restartPolicy ?? (pids.length > 0 ? 'unknown' : undefined);
    const log = '[ -z "$service" ] || journalctl -u "$service" -n 20 -o cat --no-pager 2>/dev/null';
    void this.ended(null, policy, () => this.#run(log).catch(() => ''));
  }

  async #run(script: string, timeoutMs?: number): Promise<string> {
    if (this.isOff) throw this.error('it went down and has not come back');
    return (await this.#place.shell.run(script, timeoutMs)).stdout;
  }
}

/** From the lines of `list_holders`: a process with a socket that the program does not hold. */
function otherHolder(lines: string): { readonly pid: string; readonly name: string } | undefined {
  const holders = lines.split('\n').map((line) => /^(\w+) (\d+) (\d+) (.*)$/.exec(line) ?? []);
  const served = new Set(holders.flatMap(([, whose, inode]) => (whose === 'program' ? [inode] : [])));
  const [, , , pid, name = ''] =
    holders.find(([, whose, inode]) => whose === 'other' && !served.has(inode)) ?? [];
  return pid === undefined ? undefined : { pid, name };
}

/** A script's result. Commands that it ran may have printed earlier lines. */
function lastLine(output: string): string {
  return output.replace(/\n$/, '').split('\n').at(-1) ?? '';
}
