// Prints the trace of a scenario: the steps and state of each node, the faults, and the operations of the clients.

import type { Counterexample } from '../../../../../checkers/counterexample.ts';
import type { Op } from '../../../../../checkers/history/operation.ts';
import { operationRef, referencedIds } from '../../../../../checkers/operation-reference.ts';
import type { BrokenRule } from '../../../../../cluster/built-in/simulator/oracles/raft-oracle.ts';
import { unbroken } from '../../../../../cluster/built-in/simulator/trace/column-layout.ts';
import { ColumnTrace, type Row } from '../../../../../cluster/built-in/simulator/trace/column-trace.ts';
import { watchCuts } from '../../../../../cluster/built-in/simulator/trace/watch-cuts.ts';
import type { World } from '../../../../../cluster/built-in/simulator/world/world.ts';
import { wrappedText } from '../../../../../reports/text/wrap-text.ts';
import { errorLine } from '../../../../core/crash-logs/process-log.ts';
import type { Shrunk } from '../shrink/shrink.ts';
import { runTrial } from '../trial/run-trial.ts';
import { describeOperation } from './describe-calls.ts';
import { describeCut, describeFaultStep } from './describe-faults.ts';
import { describeRule } from './describe-rules.ts';
import { describeLog, traceLogs } from './trace-logs.ts';

/** The trace continues this long after the contradiction, to show where a write was at that time. */
const aftermathUs = 100_000;
const columns = 120;
/** For a trial without a scenario, the trace starts this many microseconds before the finding. */
const lastUs = 3_000_000;

/** A row of a client operation. */
interface OperationRow {
  readonly row: Row;
  readonly op: Op;
  /** Index of the invocation. */
  readonly id: number;
}

/**
 * Lines of text: a legend, one column per node with nemesis steps across all columns, and at the end what is wrong and which
 * rule applies. Without a scenario the whole trial runs, and the trace covers its last 3 s.
 */
export async function trialTrace({
  trial,
  scenario,
}: Pick<Shrunk, 'trial'> & Partial<Pick<Shrunk, 'scenario'>>): Promise<readonly string[]> {
  let traced: { readonly world: World; readonly trace: ColumnTrace } | undefined;
  let broken: BrokenRule | undefined;
  /** When a node first exited unexpectedly. */
  let exitedUs: number | undefined;
  const operations: OperationRow[] = [];
  const openOf = new Map<Op['process'], number>();
  const op = (each: Op): void => {
    if (traced === undefined) return;
    const { world, trace } = traced;
    trace.beginsAt(world.time.nowUs - each.time / 1_000);
    if (each.process === 'nemesis') {
      // The trace shows the actual state of the network, whatever changed it.
      if (each.type === 'invoke' && !each.f.endsWith('-partition'))
        trace.add(undefined, describeFaultStep(each));
      return;
    }
    if (each.type === 'invoke') openOf.set(each.process, each.index);
    operations.push({ row: trace.add(each.node, ''), op: each, id: openOf.get(each.process) ?? each.index });
  };
  const { run, findings } = await runTrial(
    trial,
    {
      scenario,
      onWorld(world) {
        const trace = new ColumnTrace(world);
        traced = { world, trace };
        watchCuts(world, (cut) => trace.add(undefined, describeCut(cut)));
        traceLogs(world, trace);
        traceExits(world, trace, () => {
          exitedUs ??= world.time.nowUs;
        });
      },
      happened: (what) => void traced?.trace.add(undefined, what),
      onBroken(what) {
        broken = what;
        // After all other events of this moment have been traced.
        traced?.world.time.after(0, () => {
          if (traced !== undefined) traceBroken(traced.world, traced.trace, what);
        });
      },
    },
    { observer: { op } },
  );
  if (traced === undefined) return [];
  const { world, trace } = traced;
  const smallest = (run.result.counterexamples ?? []).toSorted(
    (a, b) => a.operations.length - b.operations.length,
  )[0];
  for (const each of operations) describeRow(each, smallest);
  const contradictionUs = operations.findLast(({ id }) => id === smallest?.culprit)?.row.atUs;
  const endUs = contradictionUs === undefined ? (broken?.atUs ?? exitedUs) : contradictionUs + aftermathUs;
  // The finding of a broken rule has a time, which counts from the start of the simulation and not of the trace.
  const summary =
    findings[0]?.rule !== undefined && broken !== undefined
      ? `${broken.rule}: ${broken.summary}`
      : findings[0]?.summary;
  const wrapped = (lines: readonly string[]): readonly string[] =>
    lines.flatMap((line) => wrappedText(line, columns).split('\n'));
  return [
    ...wrapped(summary === undefined ? [] : [`Finding: ${summary}`, '']),
    ...wrapped([
      `${world.machines.length} nodes replicate data with Raft. Time runs downward. Each node has a column with its steps and ` +
        "its clients' operations. Lines marked -- concern the network or several nodes.",
    ]),
    '',
    ...trace.lines(endUs, scenario === undefined && endUs !== undefined ? endUs - lastUs : 0),
    ...wrapped([
      ...(broken !== undefined && broken.atUs <= (endUs ?? Infinity)
        ? ruleLines(broken, trace.timeText(broken.atUs), smallest === undefined)
        : []),
      ...(smallest === undefined
        ? []
        : [
            '',
            "The clients' results contradict each other (lines marked *):",
            ...[...smallest.observed, ...smallest.because].map((text) => `  ${text}`),
          ]),
    ]),
  ];
}

/** Operations that the explanation names are marked, and never folded. */
function describeRow({ row, op, id }: OperationRow, counterexample: Counterexample | undefined): void {
  const text = describeOperation(op);
  const named = [...(counterexample?.observed ?? []), ...(counterexample?.because ?? [])].flatMap(
    referencedIds,
  );
  const isNamed =
    counterexample?.operations.some((operation) => operation.id === id) === true || named.includes(id);
  if (!isNamed) {
    row.text = text;
    row.isTypical = true;
    return;
  }
  const isEnd = id === counterexample?.culprit && op.type !== 'invoke';
  const mark = `(${operationRef(id)})${isEnd ? ' <== contradiction' : ''}`.replaceAll(' ', unbroken);
  row.text = `* ${text} ${mark}`;
}

/** Traces unexpected exits, which are the only visible symptom of many bugs. Exits caused by faults are not among them. */
function traceExits(world: World, trace: ColumnTrace, exited: () => void): void {
  for (const machine of world.machines) {
    const before = machine.onUnexpectedExit;
    machine.onUnexpectedExit = (exit) => {
      trace.add(machine.name, `EXITS: ${errorLine(exit.lastWords)}`);
      exited();
      before(exit);
    };
  }
}

function traceBroken(world: World, trace: ColumnTrace, { summary }: BrokenRule): void {
  trace.add(undefined, `RULE BROKEN: ${summary}. In-memory logs at this point:`);
  for (const machine of world.machines) trace.add(machine.name, describeLog(machine));
}

function ruleLines({ rule }: BrokenRule, at: string, isUnseen: boolean): readonly string[] {
  const { should, harm } = describeRule[rule];
  return [
    '',
    `The rule broken at ${at} (§ and figure numbers refer to the extended Raft paper):`,
    `  ${should}`,
    ...(isUnseen ? [`  Not visible to clients yet. ${harm}`] : []),
  ];
}
