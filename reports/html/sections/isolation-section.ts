// The verdict of a transactional history at each isolation level.

import type { CheckResult } from '../../../checkers/checker.ts';
import type { Json } from '../../../checkers/json.ts';
import { isJsonObject } from '../../../checkers/json.ts';
import { levels } from '../../../checkers/transactions/levels.ts';
import { capitalized } from '../../model/violation/describe-violation.ts';
import { type Html, html } from '../escape.ts';
import { badge, guaranteeLook } from '../icons.ts';
import { table } from '../table.ts';

/** Undefined unless transactions were checked. */
export function isolationSection(result: CheckResult): Html | undefined {
  const details = [result, ...Object.values(result.parts ?? {})]
    .map((each) => each.details)
    .filter(isJsonObject)
    .find((each) => isJsonObject(each['levels']));
  const verdicts = details?.['levels'];
  if (details === undefined || !isJsonObject(verdicts)) return undefined;
  const isIn = (list: Json | undefined, level: string): boolean =>
    Array.isArray(list) && list.includes(level);
  const remark = (level: string): string => {
    if (isIn(details['strongest'], level)) return 'strongest that holds';
    return isIn(details['weakestBroken'], level) ? 'weakest that is violated' : '';
  };
  const rows = levels.toReversed().map((level) => {
    const name = capitalized(level.replaceAll('-', ' '));
    return [
      remark(level) === '' ? name : html`<strong>${name}</strong>`,
      badge(guaranteeLook(verdicts[level])),
      remark(level),
    ];
  });
  return table('Isolation levels', ['Level', 'Verdict', 'Note'], rows, { captioned: false, narrow: true });
}
