// junit.xml: the run as one test case, so that one bug is one failed test, however many keys it affects. A
// violation is a failure. An unknown result or a harness problem is an error, never a pass.

import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { listedLines } from '../model/verdict/excused-events.ts';
import { incidentParts, remarkParts, violationParts } from '../model/verdict/verdict-parts.ts';
import { plainLines } from '../model/verdict/verdict-text.ts';
import { counterexampleTitle } from '../model/violation/describe-violation.ts';
import type { Report } from '../report.ts';
import { junitXml, type RunCase } from './junit-xml.ts';

const maxExplainedViolations = 5;

export const junitReport: Report = {
  name: 'junit',
  render: (run) => [{ path: 'junit.xml', content: junitXml([caseOf(run)]) }],
};

function caseOf(run: TestRun): RunCase {
  const { plan, startedAt, stages, verdict, notes = [] } = run;
  const { conclusion, sentence } = verdict;
  const kind = conclusion === 'violation' ? 'failure' : 'error';
  return {
    workload: plan.workload,
    system: plan.system.name,
    environment: plan.environment,
    faults: plan.faults.map(({ name }) => name),
    seed: plan.seed,
    startedAt,
    ms: stages.reduce((sum, { ms }) => sum + ms, 0),
    ...(conclusion === 'valid' ? {} : { result: { kind, message: sentence, text: textOf(run) } }),
    properties: {
      sentence,
      conclusion,
      seed: String(plan.seed),
      command: plan.command,
      report: 'report.html',
      ...(plan.mutant === undefined ? {} : { mutant: plan.mutant }),
    },
    output: [...listedLines(verdict), ...notes].join('\n'),
  };
}

function textOf(run: TestRun): string {
  const counterexamples = run.result.counterexamples ?? [];
  const explained = counterexamples
    .slice(0, maxExplainedViolations)
    .flatMap((each) => ['', `${counterexampleTitle(each)}:`, ...plainLines(violationParts(each, run))]);
  const others = counterexamples.slice(maxExplainedViolations).map(counterexampleTitle);
  return [
    run.verdict.sentence,
    ...plainLines([...incidentParts(run), ...remarkParts(run)]),
    ...explained,
    '',
    ...others,
  ]
    .join('\n')
    .trimEnd();
}
