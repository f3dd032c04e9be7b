// The cause that `faultline why` found: the steps that reproduce the violation, the code at the moments that matter, and what each
// operation did in the nodes.

import type { Explanation, Frame, Minimized } from '../../../harness/run-directory/explanation.ts';
import { causeSentence, isAbout } from '../../model/cause/cause-sentence.ts';
import {
  debugCommand,
  distinctHighlights,
  exceptionHighlights,
  frameText,
  functionText,
  helpersText,
  locationText,
  otherFunctions,
  ownFrames,
  type StepWithCode,
  withShortPath,
} from '../../model/cause/evidence-lines.ts';
import { type MergedStep, mergedSteps } from '../../model/cause/merged-steps.ts';
import { asSentence } from '../../model/violation/describe-violation.ts';
import { shortened } from '../../text/safe-text.ts';
import { code, commandBlock, type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { reportAddress } from '../page.ts';
import { sequenceDiagram } from '../pictures/sequence-diagram.ts';
import type { RunView } from '../run-view.ts';
import { guarded } from '../section.ts';

export function causeSection({ run }: RunView): Html | undefined {
  const { minimized, explanation = minimized?.explanation } = run.watched ?? {};
  if (explanation === undefined) return undefined;
  const { sentence, faultNeed, gaps } = explanation;
  const [first] = run.result.counterexamples ?? [];
  // Removing faults changes a run, so the smaller one may have the violation with other operations.
  const isOwn = first === undefined || isAbout(sentence, run, first);
  const text = (each: string): Html => prose(asSentence(shortened(each, 1_000)));
  return html`<p class="lead"><strong>${text(isOwn ? sentence : causeSentence(run, first))}</strong></p>
${isOwn ? undefined : html`<p>The rest of this section is about the violation that <code>faultline why</code> minimized: ${text(sentence)}</p>`}
${faultNeed === undefined ? undefined : html`<p>${prose(shortened(faultNeed, 1_000))}</p>`}${minimized && minimizedLink(minimized, explanation)}
${[...exceptionHighlights(explanation), ...distinctHighlights(explanation)].map(({ text, step }) => html`<div class="moment"><p>${prose(asSentence(text))}</p>${ownCode(step)}</div>`)}
${gaps.map((gap) => html`<p class="quiet">${prose(gap)}</p>`)}`;
}

function minimizedLink({ path, explanation }: Minimized, shown: Explanation): Html {
  const link = html`<a href="${reportAddress(path)}">Open the minimized run</a> <span class="quiet">in ${code(explanation.directory)}</span>`;
  return explanation === shown
    ? html`<p><code>faultline why</code> found this in a smaller run, which this section describes. ${link}</p>`
    : html`<p><code>faultline why</code> has minimized this run again. ${link}</p>`;
}

export function stepsSection({ run }: RunView): Html | undefined {
  const explanation = run.watched?.explanation;
  if (explanation === undefined) return undefined;
  const { diagrams } = explanation;
  const all = mergedSteps(explanation);
  if (diagrams.length + all.length === 0) return undefined;
  const drawn = all.filter(({ isEssential }) => isEssential);
  const hidden = all.length - drawn.length;
  const operations = diagrams.map(
    ({ title, notes }) =>
      html`<li><strong>${prose(title)}</strong> <span class="quiet">${prose(notes.join(' '))}</span></li>`,
  );
  const summary = `All steps with their stacks and debugger commands${hidden === 0 ? '' : `, including ${hidden} that the diagram leaves out`}`;
  return html`${operations.length === 0 ? undefined : html`<ul class="plain">${operations}</ul>`}
${drawn.length === 0 ? undefined : guarded(() => sequenceDiagram(drawn))}
${drawn.some(({ step }) => step.isUncertain) ? html`<p class="quiet">A step with a question mark may belong to another operation.</p>` : undefined}
${all.length === 0 ? undefined : folded(summary, stepList(all, explanation))}`;
}

function stepList(steps: readonly MergedStep[], { directory }: Explanation): Html {
  const items = steps.map(({ step, operations }) => {
    const { kind, from = 'client', to = 'client', text, code: ran, moment, isUncertain } = step;
    const owner =
      operations.length === 0 ? '' : ` (${isUncertain ? 'perhaps ' : ''}operation ${operations.join(', ')})`;
    const lines = ran && [
      ...ran.stack.map(frameText),
      ...otherFunctions(ran).flatMap(({ label, frames }) =>
        frames.map((frame) => `${label} ${frameText(frame)}`),
      ),
    ];
    return html`<li><strong>${prose(kind === 'message' ? `${from} → ${to}` : from)}</strong>: ${prose(text)}<span class="quiet">${owner}</span>
${lines && html`<pre tabindex="0"><bdi>${lines.join('\n')}</bdi></pre>`}
${moment === undefined ? undefined : commandBlock(debugCommand(directory, moment))}</li>`;
  });
  return html`<ul>${items}</ul>`;
}

function ownCode(step: StepWithCode): Html | undefined {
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
