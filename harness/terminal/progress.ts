// The progress of a run on stderr: one line that is redrawn on a terminal, plain lines with timestamps elsewhere.

import { styleText } from 'node:util';
import { plural } from '../../checkers/plural.ts';
import { isSimulated } from '../../reports/model/operations/run-facts.ts';
import { singleLine } from '../../reports/text/safe-text.ts';
import type { RunObserver } from '../controller/state/test-plan.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import type { NemesisEvent } from '../run-directory/operation-counts.ts';
import { simulationDirectory } from '../simulator/commands.ts';
import { testedSystem } from '../verdict/conclude.ts';
import { heartbeat } from './heartbeat.ts';
import { RunStatus } from './run-status.ts';
import { quietMs, StartErrors } from './start-errors.ts';
import { StatusLine } from './status-line.ts';
import { isLive } from './terminal.ts';

const FRAME_MS = 100;
const LINE_MS = 10_000;
const START_ERROR_MS = 5_000;
const SLOW_START_MS = 2_000;
/** A simulation can inject thousands of faults per second of real time. */
const MAX_SIMULATED_EVENTS = 100;

export interface Progress extends RunObserver {
  /** Ends the display. */
  end(): void;
  say(text: string): void;
}

/** `isVerbose`: plain lines on a terminal too, including every stage and every skipped fault. */
export function progress(plan: PlanSummary, stream: NodeJS.WriteStream, isVerbose: boolean): Progress {
  return isLive(stream) && !isVerbose ? liveProgress(plan, stream) : plainProgress(plan, stream, isVerbose);
}

/** Also passes to `relay` why the start takes long: the work on images, and the errors of nodes that are not ready. */
export function relayingStart(display: Progress, relay: ((text: string) => void) | undefined): Progress {
  if (relay === undefined) return display;
  const relayError = startErrorLog(relay);
  let stage = '';
  let pending: string | undefined;
  const relayPending = (): void => {
    if (stage === 'environment up' && pending !== undefined) relay(pending);
    pending = undefined;
  };
  return {
    ...display,
    stage(name) {
      stage = name;
      display.stage?.(name);
    },
    note(text) {
      // Only the latest note is passed on, and only if the start is still slow by then.
      if (pending === undefined) setTimeout(relayPending, SLOW_START_MS).unref();
      pending = text;
      display.note?.(text);
    },
    startError(node, text) {
      relayError(node, text);
      display.startError?.(node, text);
    },
  };
}

function heading(plan: PlanSummary): string {
  const faults = plan.faults.map((fault) => fault.name).join(', ') || 'no faults';
  const mutant = plan.mutant === undefined ? '' : ` · mutant ${plan.mutant}`;
  const test = plan.scenario === undefined ? plan.workload : `scenario ${singleLine(plan.scenario.name)}`;
  return `${test} on ${plural(plan.nodes.length, 'node')} (${plan.environment}) · system: ${singleLine(testedSystem(plan))} · ${faults} · seed ${plan.seed}${mutant}`;
}

/** The time is the report's. */
function logLine(text: string, seconds: number): string {
  return `${seconds.toFixed(1).padStart(6)} s  ${singleLine(text)}`;
}

/** Returns a function that logs phases and faults. */
function eventLog(isSimulation: boolean, say: (line: string) => void): (event: NemesisEvent) => void {
  let events = 0;
  return ({ text, seconds, isRoutine }) => {
    if (isRoutine) return;
    if (!isSimulation || ++events <= MAX_SIMULATED_EVENTS) say(logLine(text, seconds));
    else if (events === MAX_SIMULATED_EVENTS + 1) say('later faults are not logged; --verbose logs all');
  };
}

/** Logs the faults of a run in the Linux simulator after it has ended, because printing from inside would change the run. */
export function logSimulatedFaults(
  { plan, history }: Pick<TestRun, 'plan' | 'history'>,
  say: (text: string) => void,
): void {
  const status = new RunStatus(plan, true);
  const log = eventLog(true, say);
  for (let index = 0; index < history.length; index++) {
    // A node's last success shows when a kill struck.
    const isNeeded = history.isNemesis(index) || history.type(index) === 'ok';
    const event = isNeeded ? status.add(history.op(index)) : undefined;
    if (event !== undefined) log(event);
  }
}

function plainProgress(plan: PlanSummary, stream: NodeJS.WriteStream, isVerbose: boolean): Progress {
  const write = (line: string): void => {
    beat?.postpone();
    stream.write(`${line}\n`);
  };
  const say = (text: string) => write(singleLine(text));
  // Inside the Linux simulator the directory is temporary, and every write is part of the replayed run.
  const isInside = simulationDirectory() !== undefined;
  const isSim = isSimulated({ plan }) && !isInside;
  const status = new RunStatus(plan, isSim);
  const beat = isInside ? undefined : heartbeat((elapsed) => say(`${status.activity} … ${elapsed}`));
  let lastTotals = '';
  const sayTotals = () => {
    const { totals, counts } = status;
    if (counts.operations === 0 || totals === lastTotals) return;
    lastTotals = totals;
    const phase = status.isClosing ? ` · ${status.activity}` : '';
    // If a fault with an earlier time is yet to be logged, a time in the same column would seem to go back.
    write(isInside || counts.isInjecting ? `so far: ${totals}` : logLine(totals + phase, counts.seconds));
  };
  const sayEvent = isVerbose
    ? ({ text, seconds }: NemesisEvent) => write(logLine(text, seconds))
    : eventLog(isSim, write);
  say(heading(plan));
  let hasEnded = false;
  // Only an operation starts it, so that an idle simulation costs nothing.
  let timer: NodeJS.Timeout | undefined;
  const sayTotalsLater = (): void => {
    if (timer !== undefined) return;
    timer = setTimeout(() => {
      timer = undefined;
      sayTotals();
    }, LINE_MS).unref();
    beat?.postpone();
  };
  return {
    say,
    note: say,
    ...(!isInside && { startError: startErrorLog((text) => hasEnded || say(text)) }),
    folder(path) {
      if (!isInside) say(`run directory ${path}`);
    },
    stage(name) {
      status.stage = name;
      if (isVerbose) say(name);
    },
    onWaitFor(what) {
      status.awaited = what;
    },
    op(op) {
      const event = status.add(op);
      if (event !== undefined && (isVerbose || !isInside)) sayEvent(event);
      if (!hasEnded) sayTotalsLater();
    },
    end() {
      beat?.[Symbol.dispose]();
      if (!hasEnded) sayTotals();
      clearTimeout(timer);
      hasEnded = true;
    },
  };
}

/** Logs an error when it changes, but not more often than every few seconds. */
function startErrorLog(say: (text: string) => void): StartErrors['set'] {
  const errors = new StartErrors();
  let last = { text: '', at: Number.NEGATIVE_INFINITY };
  let timer: NodeJS.Timeout | undefined;
  const log = (): void => {
    const text = errors.shown;
    if (text === undefined || text === last.text || performance.now() - last.at < START_ERROR_MS) return;
    last = { text, at: performance.now() };
    say(`still starting: ${text}`);
  };
  return (node, error) => {
    errors.set(node, error);
    log();
    // A call that hangs brings no further error.
    clearTimeout(timer);
    timer = setTimeout(log, quietMs + FRAME_MS).unref();
  };
}

function liveProgress(plan: PlanSummary, stream: NodeJS.WriteStream): Progress {
  const status = new RunStatus(plan, isSimulated({ plan }));
  const line = new StatusLine(stream);
  const errors = new StartErrors();
  let step: string | undefined;
  const draw = () => {
    const error = status.stage === 'system up' ? errors.shown : undefined;
    line.show(error === undefined ? (step ?? status.line(line.width)) : `still starting: ${error}`);
  };
  stream.write(`${styleText('bold', heading(plan), { stream })}\n`);
  const timer = setInterval(draw, FRAME_MS).unref();
  const say = (text: string) => line.print(text);
  return {
    say,
    note: say,
    startError: errors.set,
    onStep(text) {
      step = text;
      draw();
    },
    stage(name) {
      step = undefined;
      status.stage = name;
      draw();
    },
    onWaitFor(what) {
      status.awaited = what;
    },
    op: (op) => void status.add(op),
    end() {
      clearInterval(timer);
      line.clear();
    },
  };
}
