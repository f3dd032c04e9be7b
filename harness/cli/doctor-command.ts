// `faultline doctor`: which faults work on this machine, and how to get the others.

import { wrappedText } from '../../reports/text/wrap-text.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { examine } from '../doctor/doctor.ts';
import { doctorLines } from '../doctor/doctor-lines.ts';
import { environments } from '../plan/environments.ts';
import { settings } from '../plan/settings/settings.ts';
import type { TestConfig } from '../plan/test-config.ts';
import { defaults } from '../plan/test-options.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { faultDescriptions, parseFaultNames } from '../run/nemesis/registry.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { print } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import { outputWidth } from '../terminal/terminal.ts';

/** The defaults of a run. */
const makers: readonly { make(config: TestConfig, seed: number): EnvironmentProvider }[] = environments;

/** `directory` is the folder of runs. */
export async function doctorCommand({
  json,
  out: directory,
}: {
  readonly json: boolean;
  readonly out: string;
}): Promise<number> {
  const status = new StatusLine();
  const interruption = onInterrupt(
    () =>
      status.print(
        'Stopping and cleaning up. Press Ctrl-C again to quit at once; then run "faultline clean".',
      ),
    () => undefined,
  );
  try {
    const diagnosis = await examine({
      environments: makers
        .map((maker) => maker.make({ workload: 'register' }, 0))
        .filter(({ attached }) => attached === undefined),
      faults: faultDescriptions,
      defaults: { environment: settings.environment.default, faults: parseFaultNames(defaults.nemesis) },
      directory,
      signal: interruption.signal,
      note: (text) => status.show(text),
    });
    status.clear();
    if (json) process.stdout.write(`${JSON.stringify(diagnosis, undefined, 2)}\n`);
    else print(wrappedText(doctorLines(diagnosis).join('\n'), outputWidth()));
    return diagnosis.defaultJobWorks ? exitCodes.valid : exitCodes.harnessFailure;
  } catch (error) {
    if (interruption.by() === undefined) throw error;
    return interruption.by() === 'SIGTERM' ? exitCodes.terminated : exitCodes.interrupted;
  } finally {
    status.clear();
    interruption.release();
  }
}
