// Compares two runs: verdict, settings, rates, latency and faults.

import { plural } from '../../../checkers/plural.ts';
import { durationText, momentOfDay } from '../../../checkers/time-text.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import type { RunListing } from '../../../harness/run-directory/list-runs.ts';
import { shadedSpans } from '../../model/faults/fault-history.ts';
import { answerTimes } from '../../model/operations/availability.ts';
import { latenciesOf } from '../../model/operations/performance.ts';
import { runFacts, shareText } from '../../model/operations/run-facts.ts';
import { quantiles } from '../../model/operations/time-windows.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { html, prose } from '../escape.ts';
import { badge } from '../icons.ts';
import { table } from '../table.ts';
import { browsePage, runPath } from './browse-page.ts';
import { overlay } from './overlay.ts';

/** `startedAt` is wall-clock time, even for simulated runs. */
export interface ComparedRun extends Pick<TestRun, 'history' | 'plan' | 'versions' | 'startedAt'> {
  readonly id: string;
  readonly conclusion: RunListing['conclusion'];
  readonly sentence: string;
}

export function comparisonPage(a: ComparedRun, b: ComparedRun): string {
  const [settings, otherSettings] = [settingsOf(a), settingsOf(b)];
  const [measured, otherMeasured] = [measurementsOf(a), measurementsOf(b)];
  const [left, right] = [
    { ...settings, ...figuresOf(a, measured) },
    { ...otherSettings, ...figuresOf(b, otherMeasured) },
  ];
  const picture = overlay([a, b]);
  const body = html`<p class="crumbs"><a href="/">All runs</a> · <a href="${runPath(a.id)}report.html">First report</a> · <a href="${runPath(b.id)}report.html">Second report</a></p>
${picture && html`<section><h2>Over time</h2>${picture}</section>`}
<section class="sides">
${table(
  'Two runs',
  ['Metric', shortened(a.id, 80), shortened(b.id, 80)],
  Object.keys({ ...left, ...right }).map((name) => {
    // Measurements always differ, so only different settings are marked, and what only one run has.
    const isSame =
      name === 'Verdict' ? a.conclusion === b.conclusion : settings[name] === otherSettings[name];
    const isMarked = !isSame || !(name in left && name in right);
    const better = betterOf(measured[name], otherMeasured[name]);
    const cells = [left[name], right[name]].map((text = '–', i) => {
      const content = isMarked ? html`<strong>${prose(text)}</strong>` : prose(text);
      return i === better
        ? html`${content} ${badge({ mark: 'tick', word: 'better', tone: 'good' })}`
        : content;
    });
    return [html`<span class="whole">${prose(name)}</span>`, ...cells];
  }),
  { captioned: false },
)}
</section>
<p class="quiet">Differences in the verdict and the settings are bold. Throughput or latency is marked as better if the runs differ by a factor of 1.5 or more.</p>`;
  return browsePage({ title: 'Two runs compared', body });
}

interface Measurement {
  readonly value: number;
  readonly text: string;
  readonly isLowerBetter: boolean;
}

/** Runs of the same version rarely differ by this much. */
const significantRatio = 1.5;

/** The index of the run that is clearly better; undefined if neither is. */
function betterOf(one?: Measurement, other?: Measurement): 0 | 1 | undefined {
  if (one === undefined || other === undefined) return undefined;
  const [less, more] = one.isLowerBetter ? ([0, 1] as const) : ([1, 0] as const);
  if (one.value * significantRatio <= other.value && other.value > 0) return less;
  return other.value * significantRatio <= one.value && one.value > 0 ? more : undefined;
}

function measurementsOf({ history }: ComparedRun): Readonly<Record<string, Measurement>> {
  const facts = runFacts(history);
  const rate = answerTimes(history, facts).length / Math.max(1e-9, facts.end / 1e9);
  const latencies = quantiles(latenciesOf(history, facts.invocations)) ?? { p50: 0, p99: 0, max: 0 };
  const latency = (value: number): Measurement => ({ value, text: durationText(value), isLowerBetter: true });
  return {
    'Responses per second': { value: rate, text: rate.toFixed(1), isLowerBetter: false },
    'Median latency': latency(latencies.p50),
    'p99 latency': latency(latencies.p99),
    'Max latency': latency(latencies.max),
  };
}

type Figures = Readonly<Record<string, string>>;

function settingsOf({ sentence, plan, versions }: ComparedRun): Figures {
  return {
    Verdict: shortened(sentence === '' ? 'not checked' : sentence, 600),
    Workload: plan.workload,
    System: plan.system.name,
    Mutant: plan.mutant ?? 'none',
    Environment: plan.environment,
    Nodes: plan.nodes.join(', '),
    'Client threads': String(plan.concurrency),
    'Requested rate': `${plan.rate} /s`,
    Seed: String(plan.seed),
    Commit: versions['commit'] ?? '–',
  };
}

/** Omits faults and functions that the run does not have. */
function figuresOf(
  { history, plan, startedAt }: ComparedRun,
  measured: ReturnType<typeof measurementsOf>,
): Figures {
  const facts = runFacts(history);
  const spans = shadedSpans(history, plan.faults);
  return {
    Started: momentOfDay(startedAt),
    Operations: countText(facts.operations),
    ok: shareText(facts.outcomes.ok, facts.operations),
    Unknown: shareText(facts.outcomes.info, facts.operations),
    ...Object.fromEntries(Object.entries(measured).map(([name, { text }]) => [name, text])),
    ...Object.fromEntries(
      [...new Set(spans.map(({ name }) => name))].map((name) => {
        const own = spans.filter((span) => span.name === name);
        const total = own.reduce((sum, { from, to }) => sum + to - from, 0);
        return [`Fault ${name}`, `${plural(own.length, 'time')}, ${durationText(total)} in total`];
      }),
    ),
    ...Object.fromEntries(
      [...facts.byFunction].map(([f, { ok, fail, info }]) => [
        `Function ${f}`,
        `${countText(ok)} ok, ${countText(fail)} failed, ${countText(info)} unknown`,
      ]),
    ),
  };
}
