// The verdict for each key, worst first.

import { momentText } from '../../../checkers/time-text.ts';
import { keyVerdicts } from '../../model/operations/key-verdicts.ts';
import { type KeyCounts, shareText } from '../../model/operations/run-facts.ts';
import { keyText, maxListedKeyLength } from '../../text/operation-text.ts';
import { countText } from '../../text/safe-text.ts';
import { code, type Html, html } from '../escape.ts';
import { badge, validityLooks } from '../icons.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

/** Undefined if no operation has a key. */
export function keyTable({ facts, run }: RunView): Html | undefined {
  if (facts.byKey.length === 0) return undefined;
  const verdicts = keyVerdicts(run.result);
  const rank = (key: string): number => ['invalid', 'unknown', 'valid'].indexOf(verdicts.get(key) ?? 'valid');
  const keys = [...facts.byKey].sort((a, b) => rank(a.key) - rank(b.key) || total(b) - total(a));
  return table(
    'Keys',
    ['Key', 'Verdict', ...numbers('Operations', 'ok share', 'unknown', 'From', 'To')],
    keys.map((counts) => {
      const validity = verdicts.get(counts.key);
      return [
        code(keyText(counts.key, maxListedKeyLength)),
        validity === undefined
          ? html`<span class="quiet">not checked</span>`
          : badge(validityLooks[validity]),
        countText(total(counts)),
        shareText(counts.ok, total(counts)),
        countText(counts.info),
        momentText(counts.from, 2),
        momentText(counts.to, 2),
      ];
    }),
    { captioned: false, limit: 60 },
  );
}

function total({ ok, fail, info }: KeyCounts): number {
  return ok + fail + info;
}
