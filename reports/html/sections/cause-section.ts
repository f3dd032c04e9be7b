// The cause that `faultline why` found: the steps that reproduce the violation, the code at the moments that matter, and what each
// operation did in the nodes.

import type { Diagram, Explanation, Frame, Step } from '../../../harness/run/observers/explanation.ts';
import { asSentence } from '../../model/describe-violation.ts';
import {
  debugCommand,
  frameText,
  functionText,
  helpersText,
  locationText,
  logLineText,
  otherFunctions,
  ownFrames,
  withShortPath,
} from '../../model/evidence-lines.ts';
import { shortened } from '../../text/safe-text.ts';
import { code, commandBlock, type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { sequenceDiagram } from '../pictures/sequence-diagram.ts';
import type { RunView } from '../run-view.ts';
import { guarded } from '../section.ts';

export function causeSection({ run }: RunView): Html | undefined {
  const explanation = run.watched?.explanation;
  if (explanation === undefined) return undefined;
  const { sentence, highlights, logs = [], gaps } = explanation;
  return html`<p class="lead"><strong>${prose(asSentence(shortened(sentence, 1_000)))}</strong></p>
${highlights.map(({ text, step }) => html`<div class="moment"><p>${prose(asSentence(text))}</p>${ownCode(step)}</div>`)}
${logs.map(({ title, lines }) => html`<p>${prose(title)}:</p><pre tabindex="0"><bdi>${lines.map(logLineText).join('\n')}</bdi></pre>`)}${gaps.map((gap) => html`<p class="quiet">${prose(gap)}</p>`)}`;
}

export function stepsSection({ run }: RunView): Html | undefined {
  const explanation = run.watched?.explanation;
  if (explanation === undefined) return undefined;
  const { diagrams, highlights } = explanation;
  const shown = new Set(diagrams.flatMap(({ steps }) => steps.map(({ moment }) => moment)));
  const others = highlights
    .map(({ step }) => step)
    .filter(({ moment }) => moment === undefined || !shown.has(moment));
  if (diagrams.length + others.length === 0) return undefined;
  return html`${diagrams.map((diagram) => guarded(() => operation(diagram, explanation)))}
${others.length === 0 ? undefined : html`<h3>Other steps</h3>${stepList(others, explanation)}`}`;
}

function operation({ title, steps, notes }: Diagram, explanation: Explanation): Html {
  return html`<h3>${prose(title)}</h3>
${steps.length === 0 ? undefined : sequenceDiagram(title, steps)}
${notes.length === 0 ? undefined : html`<p class="quiet">${prose(notes.join(' '))}</p>`}
${steps.length === 0 ? undefined : folded('The stack and the debugger command of each step', stepList(steps, explanation))}`;
}

function stepList(steps: readonly Step[], { directory }: Explanation): Html {
  const items = steps.map(({ kind, from = 'client', to = 'client', text, code: ran, moment }) => {
    const lines = ran && [
      ...ran.stack.map(frameText),
      ...otherFunctions(ran).flatMap(({ label, frames }) =>
        frames.map((frame) => `${label} ${frameText(frame)}`),
      ),
    ];
    return html`<li><strong>${prose(kind === 'message' ? `${from} → ${to}` : from)}</strong>: ${prose(text)}
${lines && html`<pre tabindex="0"><bdi>${lines.join('\n')}</bdi></pre>`}
${moment === undefined ? undefined : commandBlock(debugCommand(directory, moment))}</li>`;
  });
  return html`<ol>${items}</ol>`;
}

function ownCode(step: Step): Html | undefined {
  if (step.code === undefined) return undefined;
  const { frames: own, helpers } = ownFrames(step);
  const through = helpers.length === 0 ? undefined : html`<li>${prose(helpersText(helpers))}</li>`;
  const frames = own.map(
    (frame, index) =>
      html`<li>${index === 0 ? 'in' : 'from'} ${named(frame)}${frame.source === undefined ? undefined : html` ${code(frame.source)}`}</li>`,
  );
  const others = otherFunctions(step.code).map(
    ({ label, frames: all }) =>
      html`<li>${label} ${all.map((frame, index) => html`${index === 0 ? '' : ', '}${named(frame)}`)}</li>`,
  );
  return frames.length + others.length === 0
    ? undefined
    : html`<ul class="plain frames">${frames}${through}${others}</ul>`;
}

function named(frame: Frame): Html {
  return html`<strong>${prose(functionText(frame))}</strong> ${prose(locationText(withShortPath(frame)))}`;
}
