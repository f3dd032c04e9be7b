// Runs one test in a new process of the simulator.

import { createInterface } from 'node:readline';
import { execa } from 'execa';

/** The simulator's exit code if another run without namespaces is using the root. */
export const rootIsBusy = 124;

export interface SimulatorCommand {
  readonly file: string;
  /** They end with the controller's command, to which a request adds its words. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

export interface RunRequest {
  readonly seed: number;
  /** The directory for the controller's files. */
  readonly out: string;
  /** The file for the simulator's summary. */
  readonly summary: string;
  readonly trace?: string;
  readonly inspection?: string;
  readonly stopAtNs?: number | undefined;
  readonly argv: readonly string[];
  readonly signal: AbortSignal;
  readonly onLine: (text: string) => void;
  readonly onSpawn?: ((pid: number, kill: () => void) => void) | undefined;
}

export interface RunOutcome {
  readonly exitCode: number;
  /** Whether the controller had made other runs before. Absent if it was started for this run alone. */
  readonly wasWarm?: boolean;
}

export async function runCold(
  { file, args, env }: SimulatorCommand,
  request: RunRequest,
): Promise<RunOutcome> {
  const { seed, out, summary, trace, argv, signal, onLine, onSpawn } = request;
  const flags = ['--seed', String(seed), '--out', out, '--summary', summary];
  if (trace !== undefined) flags.push('--trace', trace);
  if (request.inspection !== undefined) flags.push('--inspect', request.inspection);
  if (request.stopAtNs !== undefined) flags.push('--stop-at', String(request.stopAtNs));
  const child = execa(file, [...flags, ...args, ...argv], {
    env,
    extendEnv: false,
    stdin: 'ignore',
    stdout: 'ignore',
    buffer: false,
    reject: false,
    // The run ends as after Ctrl-C, with what it has recorded.
    cancelSignal: signal,
    forceKillAfterDelay: false,
  });
  if (child.pid !== undefined) onSpawn?.(child.pid, () => child.kill('SIGKILL'));
  for await (const line of createInterface({ input: child.stderr })) onLine(line);
  return { exitCode: (await child).exitCode ?? 1 };
}
