// Draws a dependency cycle as a list: the operations from top to bottom, with a labeled edge between neighbors. It is HTML rather
// than SVG, so that long transactions wrap at any screen width.

import type { CycleEvidence, CycleStep } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import { type Json, sameValue } from '../../../checkers/json.ts';
import { operationRef } from '../../../checkers/operation-reference.ts';
import { readableJson } from '../../../checkers/readable-json.ts';
import {
  isTransaction,
  type MicroOperation,
  microOperations,
} from '../../../checkers/transactions/micro-operation.ts';
import { operationNumber, withOperationNumbers } from '../../model/operations/operation-numbers.ts';
import { operationAt } from '../../model/violation/mentioned-operations.ts';
import { operationText, outcomeOf } from '../../text/operation-text.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';
import type { PictureInput } from '../../violations/violation-kinds.ts';
import { type Html, html, prose } from '../escape.ts';
import { linkedProse, operationAddress } from '../operation-links.ts';

export function cycleDiagram({ operations, history }: PictureInput, evidence: CycleEvidence): Html {
  const { steps, contradiction, names = {} } = evidence;
  const last = steps.at(-1);
  const isClosed = last !== undefined && contradiction === undefined;
  const chain = [
    ...new Set([...steps.map(({ from }) => from), ...(last === undefined || isClosed ? [] : [last.to])]),
  ];
  const cited = [...new Set([...Object.keys(names).map(Number), ...operations.map(({ id }) => id)])].filter(
    (id) => !chain.includes(id) && id < history.length,
  );
  const clause = (text: string): Html => linkedProse(safeLine(withOperationNumbers(text, history)));
  const edge = (step: CycleStep | undefined): Html | undefined =>
    step &&
    html`<p class="edge">${step.kind && html`<span class="dependency ${step.kind}">${step.kind}</span> `}${clause(step.because)}</p>`;
  const label = withOperationNumbers(
    steps.map(({ from, to }) => `${operationRef(from)} before ${operationRef(to)}`).join(', '),
    history,
  );
  const items = chain.map((id, i) => html`<li>${box(id, history, evidence)}${edge(steps[i])}</li>`);
  return html`${chain.length === 0 ? undefined : html`<ol class="cycle${isClosed ? ' closed' : ''}" aria-label="Cycle: ${label}">${items}</ol>`}
${chain.length > 0 && cited.length > 0 ? html`<p class="quiet">The proof also cites:</p>` : undefined}
${cited.length === 0 ? undefined : html`<ul class="cycle cited">${cited.map((id) => html`<li>${box(id, history, evidence)}</li>`)}</ul>`}
${contradiction === undefined ? undefined : html`<p class="bad-text">But ${clause(contradiction)}.</p>`}`;
}

function box(id: number, history: History, { names, steps }: CycleEvidence): Html {
  const operation = operationAt(history, id);
  const value = operation.result?.value ?? operation.call.value;
  const outcome = { ok: '', fail: ', aborted', info: ', outcome unknown' }[outcomeOf(operation)];
  const parts = value !== undefined && isTransaction(value) ? microOperations(value, id) : undefined;
  const body =
    parts?.map((part, i) => {
      const conflicts = steps.filter((step) => conflictIn(parts, step, id) === i);
      const text = prose(microOperationText(part));
      return conflicts.length === 0
        ? html`<code>${text}</code> `
        : html`<mark class="${conflicts[0]?.kind}"><code>${text}</code> <small>${[...new Set(conflicts.map(({ kind }) => kind))].join(', ')}</small></mark> `;
    }) ?? html`<code>${prose(operationText(operation, 60))}</code> `;
  const name = names?.[id];
  return html`<div class="transaction">${name && html`<strong>${name}</strong> `}${body}<span class="origin"><a href="${operationAddress(history, id)}">operation ${operationNumber(history, id)}</a>, process ${operation.process}${parts && outcome}</span></div>`;
}

/** The position of the micro-operation by which transaction `id` takes part in the edge; -1 if there is none. */
export function conflictIn(
  parts: readonly MicroOperation[],
  { from, to, kind, write }: CycleStep,
  id: number,
): number {
  if (write === undefined || (id !== from && id !== to)) return -1;
  const isWrite = (part: MicroOperation): boolean => part.name !== 'r' && sameValue(part.key, write.key);
  const isRead = (part: MicroOperation): boolean => part.name === 'r' && sameValue(part.key, write.key);
  const hasValue = ({ value }: MicroOperation): boolean =>
    sameValue(value, write.value) ||
    (Array.isArray(value) && value.some((element: Json) => sameValue(element, write.value)));
  if (id === (kind === 'wr' ? from : to)) return parts.findIndex((part) => isWrite(part) && hasValue(part));
  if (kind === 'ww') return parts.findLastIndex(isWrite);
  return parts.findIndex((part) => isRead(part) && hasValue(part) === (kind === 'wr'));
}

const maxElements = 5;

/** `append x 3` or `r x […,1,2,3]`. */
function microOperationText({ name, key, value }: MicroOperation): string {
  const text =
    Array.isArray(value) && value.length > maxElements
      ? `[…,${readableJson(value.slice(-maxElements) as Json).slice(1)}`
      : readableJson(value);
  return shortened(`${name} ${typeof key === 'string' ? key : readableJson(key)} ${text}`, 120);
}
