// Inspects a host through ssh without changing it, and ends the run that holds it.

import { execa } from 'execa';
import type { NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import { type HostFacts, parseFacts } from './host-facts.ts';
import { endOfScript, type HostProcess, hostFunctions } from './host-script.ts';
import { explainSsh, rootCommand, type SshSettings, sshArguments } from './ssh-command.ts';

const timeoutMs = 60_000;
const noRun = { mark: '', owner: '' };

/** Throws EnvironmentError if it cannot be reached. */
export async function lookAtHost(
  host: NodeName,
  program: HostProcess,
  settings: SshSettings,
): Promise<HostFacts> {
  return parseFacts(await linesOf(host, `${hostFunctions(noRun, program)}\nprint_facts`, settings));
}

/**
 * Ends the run as if its connection were lost. Returns its owner, or undefined if there is no run. `mark` restricts this to
 * one run.
 */
export async function endRunOn(
  host: NodeName,
  settings: SshSettings,
  mark = '*',
): Promise<string | undefined> {
  const command = `for file in "$held"/${mark}.sh; do [ ! -e "$file" ] || { end_run; break; }; done`;
  return (await linesOf(host, `${hostFunctions(noRun, {})}\n${command}`, settings))[0];
}

const heals = `for file in "$held"/*; do
  case \${file##*/} in
    firewall-*) echo 'remove the firewall rules' ;;
    undo-paused) echo 'resume the process' ;;
    undo-ended) echo 'start the process' ;;
  esac
done`;

/** What {@link endRunOn} would do. Empty if there is no run. Changes nothing. */
export async function healsOn(host: NodeName, settings: SshSettings): Promise<readonly string[]> {
  const command = `[ ! -d "$held" ] || { echo "end the run of $(cat "$held/owner")"; ${heals}; }`;
  return [...new Set(await linesOf(host, `${hostFunctions(noRun, {})}\n${command}`, settings))];
}

async function linesOf(host: NodeName, script: string, settings: SshSettings): Promise<readonly string[]> {
  const args = [...sshArguments(settings, 'none'), '--', host, rootCommand];
  const done = await execa('ssh', args, {
    input: `${script}\necho done\n${endOfScript}\n`,
    reject: false,
    timeout: timeoutMs,
  });
  const lines = done.stdout.split('\n');
  if (lines.pop() === 'done') return lines;
  const why = done.code === 'ENOENT' ? 'ssh is not installed on this machine' : explainSsh(host, done.stderr);
  throw new EnvironmentError(`${host}: ${why}`, { node: host });
}
