// `faultline doctor`: which faults work on this machine, and how to get the others.

import { wrappedText } from '../../reports/text/wrap-text.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { examine } from '../doctor/doctor.ts';
import { doctorLines } from '../doctor/doctor-lines.ts';
import { faultDescriptions, parseFaultNames } from '../nemesis/registry.ts';
import { environments } from '../plan/environments.ts';
import type { ArgumentsOf } from '../plan/flags/parse-args.ts';
import { defaults } from '../plan/flags/test-options.ts';
import { settings } from '../plan/settings/settings.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print, printJson } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { declinedPull } from './arguments/pull-consent.ts';
import type { doctorSyntax } from './commands.ts';

export async function doctorCommand(args: Omit<ArgumentsOf<typeof doctorSyntax>, 'env'>): Promise<number> {
  const { json, yes, out: directory, 'base-image': baseImage, ...clusterFlags } = args;
  for (const [flag, value] of Object.entries(clusterFlags))
    if (value !== undefined)
      throw new UsageError(`--${flag} describes a running cluster; add --env, or remove the flag`);
  const status = new StatusLine();
  const interruption = onInterrupt(
    () =>
      status.print(
        'Stopping and cleaning up. Press Ctrl-C again to quit immediately; then run "faultline clean".',
      ),
    () => undefined,
  );
  try {
    const diagnosis = await examine({
      environments: environments
        .map((entry) => entry.make({ workload: 'register', ...defined({ baseImage }) }, 0))
        .filter(({ attached }) => attached === undefined),
      faults: faultDescriptions,
      defaults: { environment: settings.environment.default, faults: parseFaultNames(defaults.nemesis) },
      directory,
      declinedPull(engine) {
        status.clear();
        return declinedPull(engine, { baseImage, yes });
      },
      signal: interruption.signal,
      note: (text) => status.show(text),
    });
    status.clear();
    if (json) printJson(`${JSON.stringify(diagnosis, undefined, 2)}\n`);
    else print(wrappedText(doctorLines(diagnosis, outputWidth()).join('\n'), outputWidth()));
    return diagnosis.defaultJobWorks ? exitCodes.valid : exitCodes.harnessFailure;
  } catch (error) {
    if (interruption.by() === undefined) throw error;
    return interruption.by() === 'SIGTERM' ? exitCodes.terminated : exitCodes.interrupted;
  } finally {
    status.clear();
    interruption.release();
  }
}
