// Runs the user's kubectl, with their configuration and permissions.

import { execa } from 'execa';
import { EnvironmentError } from '../../../core/errors.ts';

export interface KubectlSettings {
  /** Defaults come from the current context. */
  readonly namespace?: string;
  readonly context?: string;
}

const timeoutMs = 60_000;

export function kubectlCommand({ namespace, context }: KubectlSettings): readonly [string, ...string[]] {
  return [
    'kubectl',
    ...(context === undefined ? [] : [`--context=${context}`]),
    ...(namespace === undefined ? [] : [`--namespace=${namespace}`]),
  ];
}

/** Returns kubectl's output. Throws EnvironmentError with its error message. */
export function kubectl(settings: KubectlSettings, ...args: readonly string[]): Promise<string> {
  return kubectlWithInput(settings, '', args);
}

export async function kubectlWithInput(
  settings: KubectlSettings,
  input: string,
  args: readonly string[],
): Promise<string> {
  const [program, ...options] = kubectlCommand(settings);
  const done = await execa(program, [...options, ...args], { input, reject: false, timeout: timeoutMs });
  if (done.exitCode === 0) return done.stdout;
  if (done.code === 'ENOENT') throw new EnvironmentError('kubectl is not installed on this machine');
  throw new EnvironmentError(`kubectl ${args[0]}: ${explainKubectl(done.stderr) || done.shortMessage}`);
}

/** The last message that kubectl printed. */
export function explainKubectl(stderr: string): string {
  const lines = stderr.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('If you don'));
  return lines.at(-1)?.trim() ?? '';
}
