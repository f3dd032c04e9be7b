// The clock of a node in a container. `faultline-clock` skews any binary. libfaketime, which only reaches programs that read the clock
// through glibc, is used for the monotonic clock and wherever `faultline-clock` cannot run.

import { SkewedClock } from '../../../harness/core/clock-skew/skewed-clock.ts';
import type { Command, NodeClock, NodeName } from '../../../harness/core/environment.ts';
import { EnvironmentError, ImpossibleFaultError } from '../../../harness/core/errors.ts';
import { quoted, type Shell } from '../../../harness/core/process/shell.ts';
import { clockBinaryInContainer } from '../../../harness/network/helper/protocol.ts';
import type { ClockRequest } from './clock-request.ts';
import { FaketimeClock, faketimeEnvironment, faketimeLibrary, prepareClock } from './faketime-clock.ts';
import { commandsIn, faketimeRefusal, reasonOutOfReach } from './faketime-reach.ts';

export interface ContainerClock {
  readonly clock: NodeClock;
  /** Call it after each start of the container, before its program starts. */
  prepare(): Promise<void>;
  /** Wraps a command so that it sees this clock. Throws ImpossibleFaultError if its clock cannot be changed. */
  wrap(command: Command): Promise<Command>;
}

export const defaultClockSocket = '/run/faultline/tracer';

/** `shell` must reach the container also after it has restarted. Throws ImpossibleFaultError if there is no way to change the clock. */
export async function chooseClock(
  node: NodeName,
  shell: Shell,
  { monotonic, whyFaketime }: ClockRequest,
  socket = defaultClockSocket,
): Promise<ContainerClock> {
  const why = whyFaketime ?? (await whyCheckFails(shell));
  if (why === undefined) return patchedClock(shell, socket);
  const refuse = (reason: string) =>
    new ImpossibleFaultError('clock', `${node}: ${faketimeRefusal(reason, why)}`, { node });
  const library = await faketimeLibrary(shell);
  if (library === undefined) throw refuse('libfaketime is not installed in the node’s image');
  const options = { library, monotonic };
  return {
    clock: new FaketimeClock(shell, options),
    prepare: () => prepareClock(shell, options),
    async wrap(command) {
      const { argv, env } = command;
      for (const program of [argv[0] ?? '', ...commandsIn(argv)]) {
        const reason = await reasonOutOfReach(shell, program);
        if (reason !== undefined) throw refuse(reason);
      }
      return { ...command, env: { ...env, ...faketimeEnvironment(options) } };
    },
  };
}

async function whyCheckFails(shell: Shell): Promise<string | undefined> {
  const { stdout, status } = await shell.run(`${clockBinaryInContainer} check`);
  return status === 0 ? undefined : `faultline-clock does not work in the container (${stdout.trim()})`;
}

function patchedClock(shell: Shell, socket: string): ContainerClock {
  const run = async (...args: readonly string[]): Promise<string> => {
    const { stdout, status } = await shell.run([clockBinaryInContainer, ...args].map(quoted).join(' '));
    if (status !== 0) throw new EnvironmentError(stdout.trim());
    return stdout.trim();
  };
  const clock = new SkewedClock((command) => run('send', socket, command));
  return {
    clock,
    async prepare() {
      await run('daemon', socket);
      await clock.reapply();
    },
    wrap: async (command) => ({
      ...command,
      argv: [clockBinaryInContainer, 'run', socket, '2', ...command.argv],
    }),
  };
}
