// The findings of `faultline doctor` for a terminal.

import { textTable } from '../../reports/text/text-table.ts';
import { wrappedText } from '../../reports/text/wrap-text.ts';
import type { Diagnosis } from './doctor.ts';
import type { DoctorCheck } from './doctor-check.ts';
import type { Ruling } from './environment-trial.ts';
import type { FaultRow } from './faults-by-environment.ts';

const stateWidth = 'degraded'.length;

export function doctorLines(diagnosis: Diagnosis, columns: number): readonly string[] {
  const { sections, environments, faults, defaultJobWorks } = diagnosis;
  const names = sections.flatMap(({ findings }) => findings.map(({ name }) => name.length));
  const width = Math.max(...names);
  return [
    ...sections.flatMap(({ title, findings }) => [
      title,
      ...findings.flatMap((one) => findingLines(one, width, columns)),
      '',
    ]),
    ...tableLines(faults, environments),
    '',
    defaultJobWorks
      ? 'The default test can run here: faultline test register'
      : 'The default test (faultline test register) cannot run here; see the fixes above.',
  ];
}

function findingLines(
  { state, name, seen, why, fix }: DoctorCheck,
  width: number,
  columns: number,
): readonly string[] {
  const label = `  ${state.padEnd(stateWidth)}  ${name.padEnd(width)}  `;
  const details = state === 'ok' ? [] : [`needed for: ${why}`, ...(fix === undefined ? [] : [`fix: ${fix}`])];
  return wrappedText([seen, ...details].join('\n'), Math.max(30, columns - label.length))
    .split('\n')
    .map((line, i) => (i === 0 ? label : ' '.repeat(label.length)) + line);
}

function cellText(ruling: Ruling | undefined): string {
  if (ruling?.verdict !== 'not here') return ruling?.verdict ?? '';
  return ruling.isUntested === true ? 'untested' : 'no';
}

/** A table of faults by environment, and below it each reason for a missing one. */
export function tableLines(rows: readonly FaultRow[], environments: readonly string[]): readonly string[] {
  const missing = rows.flatMap(({ fault, rulings }) =>
    environments.flatMap((name) => {
      const ruling = rulings[name];
      return ruling === undefined || ruling.verdict === 'works'
        ? []
        : [{ fault, reason: `${name}: ${ruling.reason}` }];
    }),
  );
  const cells = rows.map(({ fault, rulings }) => [
    fault,
    ...environments.map((name) => cellText(rulings[name]).padEnd(stateWidth)),
  ]);
  return [
    ...textTable([['Faults', ...environments], ...cells]),
    ...[...Map.groupBy(missing, ({ reason }) => reason)].map(
      ([reason, of]) =>
        `- ${of.length === rows.length ? 'all faults' : of.map(({ fault }) => fault).join(', ')} with --env ${reason}`,
    ),
  ];
}
