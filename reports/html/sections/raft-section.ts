// The first breach of Raft's rules: the logs at that moment, and the messages that led there.

import { breachSentence } from '../../../checkers/raft/rule-names.ts';
import type { Scene } from '../../../checkers/raft/story.ts';
import { quotes } from '../../../checkers/wording.ts';
import { isHeldToRaft } from '../../../harness/facts/raft-roles.ts';
import { asSentence } from '../../model/violation/describe-violation.ts';
import { sceneTime } from '../../model/violation/raft-steps.ts';
import { type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import { raftLogs, raftLogsLegend } from '../pictures/raft-logs.ts';
import type { RunView } from '../run-view.ts';

/** Undefined if no rule was broken. */
export function raftSection({ run }: RunView): Html | undefined {
  const { breach, scenes = [] } = run.watched?.raft ?? {};
  const last = scenes.at(-1);
  if (breach === undefined || last === undefined) return undefined;
  const sentence = breachSentence(breach);
  const steps = scenes.map(
    (scene) => html`<li>${folded(sceneText(scene), raftLogs(scene.nodes, scene.from, breach.index))}</li>`,
  );
  return html`${quotes(run.verdict.sentence, sentence) && isHeldToRaft(run.plan) ? undefined : html`<p class="lead">${prose(asSentence(sentence))}</p>`}
${isHeldToRaft(run.plan) ? undefined : html`<p>With <code>raft: true</code> in the adapter, this is a violation. With <code>raft: false</code>, the rules are not checked.</p>`}
${raftLogs(last.nodes, breach.node, breach.index)}
<p class="quiet">${raftLogsLegend}</p>
<h3>The messages that led there</h3>
<p class="quiet">Open a step to see the logs after it.</p>
<ol>${steps}</ol>`;
}

function sceneText(scene: Scene): Html {
  return html`${sceneTime(scene)}: <strong>${prose(scene.from)}</strong> ${prose(scene.text)}`;
}
