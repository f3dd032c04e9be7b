// Gives a verdict to a test in which a simulated node of the built-in register loops for ever.

import { spawnSync } from 'node:child_process';
import { liveness } from '../../../checkers/faults/liveness.ts';
import type { RunState } from '../../controller/state/run-state.ts';
import { stoppedSimulation } from '../../core/crash-logs/register-node-place.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { watchSimulatedNodes } from '../../core/stuck-code/watch-stuck-code.ts';
import type { Progress } from '../../terminal/progress.ts';

export function convictStuckNodes(state: RunState, display: Progress, isJson: boolean): void {
  watchSimulatedNodes((place) => {
    display.end();
    return reportStuckNode(state, place, isJson);
  });
}

/** Returns the exit code. This process is paused inside the loop, so others check the run and write its reports. */
function reportStuckNode(state: RunState, place: string, isJson: boolean): number {
  const sentence = `${stoppedSimulation} at ${place}, by an endless loop`;
  state.saveUnfinished({ check: liveness, rule: stoppedSimulation, sentence });
  const { path = '' } = state.directory;
  const main = scriptPath('harness/cli/main.ts');
  spawnSync(process.execPath, [main, 'report', path], { stdio: ['ignore', 'ignore', 'inherit'] });
  const argv = [main, 'check', path, ...(isJson ? ['--json'] : [])];
  return spawnSync(process.execPath, argv, { stdio: 'inherit' }).status ?? exitCodes.harnessFailure;
}
