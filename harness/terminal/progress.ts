// The progress of a run on stderr: one line that is redrawn on a terminal, plain lines with timestamps elsewhere.

import { styleText } from 'node:util';
import { groupedDigits } from '../../checkers/grouped-digits.ts';
import { isSimulated } from '../../reports/model/run-facts.ts';
import { plural } from '../../reports/text/safe-text.ts';
import { insidePlace } from '../environments/simulator/orders.ts';
import type { PlanSummary } from '../run/finished-run.ts';
import { OperationCounts } from '../run/operation-counts.ts';
import type { RunObserver } from '../run/test-plan.ts';
import { StatusLine } from './status-line.ts';
import { isLive } from './terminal.ts';

const FRAME_MS = 100;
const LINE_MS = 10_000;

export interface Progress extends RunObserver {
  /** Ends the display. */
  end(): void;
  say(text: string): void;
}

/** `isVerbose`: a line for each step of the run and each fault, on a terminal too. */
export function progress(plan: PlanSummary, stream: NodeJS.WriteStream, isVerbose: boolean): Progress {
  return isLive(stream) && !isVerbose ? liveProgress(plan, stream) : plainProgress(plan, stream, isVerbose);
}

function heading(plan: PlanSummary): string {
  const faults = plan.faults.map((fault) => fault.name).join(', ') || 'no faults';
  const mutant = plan.mutant === undefined ? '' : ` · mutant ${plan.mutant}`;
  return `${plan.workload} on ${plural(plan.nodes.length, 'node')} (${plan.environment}) · ${faults} · seed ${plan.seed}${mutant}`;
}

function numbers({ operations, ended: { ok, fail, info }, rates }: OperationCounts): string {
  const open = operations - ok - fail - info;
  return `${groupedDigits(ok)} ok, ${groupedDigits(fail)} failed, ${groupedDigits(info)} unknown, ${rates.at(-2) ?? 0}/s, ${open} in flight`;
}

/** Printed once if the run's clocks are not those of this machine. */
const simulatedTimes = 'times on the left are real, those in [ ] simulated, as in the report';

function plainProgress(plan: PlanSummary, stream: NodeJS.WriteStream, isVerbose: boolean): Progress {
  const begun = performance.now();
  const counts = new OperationCounts(plan.faults);
  const say = (text: string) => {
    stream.write(`${((performance.now() - begun) / 1000).toFixed(1).padStart(6)} s  ${text}\n`);
  };
  // In the simulation of machines all times are simulated, and the folder is not the user's.
  const isInside = insidePlace() !== undefined;
  const isSim = isSimulated({ plan }) && !isInside;
  const sayOfRun = (text: string) => say(isSim ? `[${counts.seconds.toFixed(1)} s] ${text}` : text);
  const sayNumbers = () => {
    if (counts.operations > 0) sayOfRun(numbers(counts));
  };
  say(heading(plan));
  if (isSim) say(simulatedTimes);
  let timer: NodeJS.Timeout | undefined = setInterval(sayNumbers, LINE_MS).unref();
  return {
    say,
    note: say,
    folder(path) {
      if (!isInside) say(`run directory ${path}`);
    },
    stage(name) {
      if (isVerbose) say(name);
    },
    op(op) {
      const event = counts.add(op);
      if (isVerbose && event !== undefined) sayOfRun(event);
    },
    end() {
      if (timer !== undefined) sayNumbers();
      clearInterval(timer);
      timer = undefined;
    },
  };
}

function liveProgress(plan: PlanSummary, stream: NodeJS.WriteStream): Progress {
  const counts = new OperationCounts(plan.faults);
  const line = new StatusLine(stream);
  const limit = plan.timeLimitMs / 1000;
  const clock = isSimulated({ plan }) ? ' (simulated)' : '';
  let stage = 'start';
  const draw = () => {
    const seconds = Math.floor(counts.seconds);
    const time = `${seconds} s${seconds <= limit ? ` of ${limit} s` : ''}${clock}`;
    const facts = [stage === 'operations' ? time : `${stage} …`, numbers(counts), ...counts.faults];
    line.show(counts.operations > 0 ? facts.join(' · ') : `${stage} …`);
  };
  stream.write(`${styleText('bold', heading(plan), { stream })}\n`);
  const timer = setInterval(draw, FRAME_MS).unref();
  const say = (text: string) => line.print(text);
  return {
    say,
    note: say,
    stage(name) {
      stage = name;
      draw();
    },
    op: (op) => void counts.add(op),
    end() {
      clearInterval(timer);
      line.clear();
    },
  };
}
