// The watchdog thread. If the main thread's event loop is blocked for too long, it reports the line that is running and
// exits the process. The run's cleanup process then stops the cluster.

import { closeSync, writeSync } from 'node:fs';
import { Session } from 'node:inspector';
import { fileURLToPath } from 'node:url';
import { workerData } from 'node:worker_threads';
import { registerNodeCalls } from '../crash-logs/register-node-place.ts';
import { exitCodes } from '../exit-codes.ts';
import { type SharedState, stuckNodeEvent } from './watch-stuck-code.ts';

const shared = workerData as SharedState;
const ownFiles = new URL('../../../', import.meta.url).href;
const advice = 'run `faultline check` on the run directory to check what was recorded';
let seen = -1;
let stuckSeconds = 0;

// Count ticks instead of measuring time, so that a suspended machine does not trigger the watchdog.
setInterval(() => {
  const [turns, limit] = [Atomics.load(shared.turns, 0), Atomics.load(shared.limitSeconds, 0)];
  stuckSeconds = turns === seen ? stuckSeconds + 1 : 0;
  seen = turns;
  if (limit > 0 && stuckSeconds === limit) stopProcess();
}, 1_000);

function stopProcess(): void {
  const onlyNodes = Atomics.load(shared.onlyNodes, 0) === 1;
  // User code may be in a system call, where the debugger cannot pause it.
  const fallback = onlyNodes
    ? undefined
    : killSoon(() => report('a synchronous call in the adapter or workload, such as execFileSync,'));
  const files = new Map<string, string>();
  const session = new Session();
  session.connectToMainThread();
  session.on('Debugger.scriptParsed', ({ params }) => files.set(params.scriptId, params.url));
  session.on('Debugger.paused', ({ params: { callFrames } }) => {
    const places = callFrames.map(
      ({ location }) =>
        `${files.get(location.scriptId)}:${location.lineNumber + 1}:${(location.columnNumber ?? 0) + 1}`,
    );
    const where = onlyNodes ? nodePlaceIn(places) : userPlaceIn(places);
    if (where === undefined) return void setImmediate(() => session.disconnect());
    const callFrameId = callFrames.at(-1)?.callFrameId ?? '';
    const evaluate = (expression: string, then?: () => void): void =>
      session.post('Debugger.evaluateOnCallFrame', { callFrameId, expression }, then);
    const abort = (): void => {
      clearTimeout(fallback);
      killSoon();
      report(where);
      // Keep Node.js from printing a message about the debugger.
      closeSync(2);
      evaluate(`process.exit(${exitCodes.harnessFailure})`);
    };
    // The listener exits if it has a verdict.
    if (onlyNodes) evaluate(`process.emit('${stuckNodeEvent}', ${JSON.stringify(where)})`, abort);
    else abort();
  });
  session.post('Debugger.enable');
  session.post('Debugger.pause');
}

function report(culprit: string): void {
  writeSync(
    2,
    `faultline: ${culprit} has blocked the event loop for ${stuckSeconds} s, so the run was aborted; ${advice}\n`,
  );
}

function killSoon(explain?: () => void): NodeJS.Timeout {
  return setTimeout(() => {
    explain?.();
    process.kill(process.pid, 'SIGKILL');
  }, 5_000);
}

/** Each place is a URL with its line and column, innermost first. */
function userPlaceIn(places: readonly string[]): string {
  const place = places.find((each) => each.startsWith('file:') && !each.startsWith(ownFiles));
  return place === undefined ? 'the adapter' : fileURLToPath(place.replace(/:\d+$/, ''));
}

function nodePlaceIn(places: readonly string[]): string | undefined {
  return registerNodeCalls(places.map((place) => ` at ${place}`).join('\n'));
}
