// The top of the page: icon, word, sentence, and the basis of the verdict.

import { faultCalls, isStorm } from '../../../checkers/faults/fault-spans.ts';
import { plural } from '../../../checkers/plural.ts';
import { durationText, momentOfDay } from '../../../checkers/time-text.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { type FaultAction, faultTotals } from '../../model/faults/fault-history.ts';
import { isImported, isSimulated, okShareText } from '../../model/operations/run-facts.ts';
import { answerNotes, runWarnings } from '../../model/verdict/run-remarks.ts';
import { asTitle } from '../../model/verdict/sentence-parts.ts';
import { checkedLine, raftLine } from '../../model/verdict/verdict-parts.ts';
import { asSentence, capitalized } from '../../model/violation/describe-violation.ts';
import { rivalWriters } from '../../model/violation/rival-writers.ts';
import { withNpx } from '../../text/npx-commands.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { splitTrailingCommand } from '../../text/trailing-command.ts';
import { type Content, code, type Html, html, prose } from '../escape.ts';
import { factList } from '../fact-list.ts';
import { folded } from '../folded.ts';
import { conclusionLooks } from '../icons.ts';
import { parentLink } from '../parent-link.ts';
import type { RunView } from '../run-view.ts';
import { guarded } from '../section.ts';
import { titledVerdict, verdictHeading, warningList } from '../verdict-heading.ts';

export function banner(view: RunView): Html {
  const { verdict, result } = view.run;
  const { consistency } = result;
  const checked = checkedLine(view.run);
  const raft = raftLine(view.run);
  return html`<header class="banner ${conclusionLooks[verdict.conclusion].tone}">
<p class="eyebrow">${parentLink(view.run.watched?.parent)}${guarded(() => origin(view.run))}</p>
${checked === undefined ? verdictHeading(verdict, result.counterexamples?.[0]) : titledVerdict('valid', asTitle(verdict.reason), checked)}
${guarded(() => html`${rivalWriters(view.run).map((line) => html`<p><strong>${prose(line)}</strong></p>`)}`)}
${consistency === undefined ? undefined : html`<p>${prose(consistency.summary)} <a href="#consistency">Details</a></p>`}
${raft === undefined ? undefined : html`<p>${prose(raft)}</p>`}
${guarded(() => restOfAnswer(view.run))}
${guarded(() => warningList(runWarnings(view.run, 20)))}
${view.run.watched?.explanation === undefined ? guarded(() => totals(view)) : undefined}
${wayToCause(view.run)}
</header>`;
}

/** The page does not know where it is. Its script adds the directory to the command. */
function wayToCause(run: TestRun): Html | undefined {
  const { explanation, minimized } = run.watched ?? {};
  if (run.verdict.conclusion !== 'violation' || isImported(run) || (explanation ?? minimized))
    return undefined;
  return html`<p class="next"><strong>Find the cause</strong>: <code id="why-command">${withNpx('faultline why')}</code> <span id="why-hint" class="quiet">Add this run’s directory unless it is the latest run.</span></p>`;
}

function origin(run: TestRun): Html {
  const { plan } = run;
  const name = (text: string): Html => prose(shortened(text, 80));
  if (isImported(run))
    return html`Faultline · history ${prose(shortened(plan.name, 200))} · model ${prose(plan.model)}`;
  const scenario = plan.scenario === undefined ? '' : html` · scenario ${name(plan.scenario.name)}`;
  return html`Faultline${scenario} · workload ${name(plan.workload)} · system ${name(plan.system.name)} · environment ${name(plan.environment)}${datesText(run)}`;
}

/** Node logs of a simulated run have the simulated date, so both are shown. */
function datesText(run: TestRun): string {
  const { startedAt, madeAt } = run;
  if (startedAt === '') return '';
  if (!isSimulated(run)) return ` · ${momentOfDay(startedAt)}`;
  const simulated = `simulated date ${startedAt.slice(0, 10)}`;
  return madeAt === undefined ? ` · ${simulated}` : ` · ${momentOfDay(madeAt)} (${simulated})`;
}

function restOfAnswer(run: TestRun): Html {
  const { plan, verdict, problems } = run;
  const [advice, ...otherAdvice] = verdict.advice ?? [];
  const lines = [
    advice !== undefined &&
      html`<strong>To get a verdict</strong>: ${withCommand(advice)}${
        otherAdvice.length === 0
          ? undefined
          : folded(
              'Other options',
              html`<ul>${otherAdvice.map((line) => html`<li>${withCommand(line)}</li>`)}</ul>`,
            )
      }`,
    plan.mutant !== undefined &&
      html`<strong>Mutant ${code(plan.mutant)}</strong>: this system has an injected bug that the test should detect.`,
    plan.timeless &&
      html`<strong>No times were recorded</strong>: events are shown one millisecond apart, in file order.`,
    problems.length > 0 &&
      html`<strong>${plural(problems.length, 'harness problem')}</strong>: see <a href="#harness">Harness</a>.`,
    ...answerNotes(run)
      .filter((note) => note !== run.watched?.explanation?.sentence)
      .map((note) => prose(asSentence(shortened(note, 1_000)))),
  ];
  return html`${lines.flatMap((line) => (line ? html`<div class="aside">${line}</div>` : []))}`;
}

function withCommand(line: string): Html {
  const { text, command } = splitTrailingCommand(line);
  return command === undefined
    ? prose(asSentence(line))
    : html`${prose(capitalized(text))}${code(withNpx(command))}`;
}

/** Facts that do not apply to this history are omitted. */
function totals({ facts, actions, run }: RunView): Html {
  const nodes = run.plan.nodes.length;
  const entries: ([string, Content] | false)[] = [
    [
      'Operations',
      html`${countText(facts.operations)} <small>${facts.operations === 0 ? 'none recorded' : `${okShareText(facts)} ok`}</small>`,
    ],
    !isImported(run) && ['Faults applied', effectiveFaults(actions, run)],
    !run.plan.timeless && [
      isSimulated(run) ? 'Simulated time' : 'Duration',
      html`${durationText(facts.end)} <small>${nodes === 0 ? '' : plural(nodes, 'node')}</small>`,
    ],
    !isImported(run) && ['Seed', html`<span class="seed">${run.plan.seed}</span>`],
  ];
  return factList(entries.filter((entry) => entry !== false));
}

function effectiveFaults(actions: readonly FaultAction[], { history }: TestRun): Html {
  const storms = new Set(
    faultCalls(history)
      .filter(isStorm)
      .map(({ index }) => index),
  );
  const injections = actions.filter(({ index }) => !storms.has(index));
  const effective = faultTotals(injections).filter((fault) => fault.applied > 0);
  const applied = effective.reduce((sum, fault) => sum + fault.applied, 0);
  const each = effective.map((fault) => `${fault.name} ${fault.applied}`).join(', ');
  return html`${applied} <small>${each === '' ? 'none' : each}</small>`;
}
