// What Raft's messages show in any run that has them: how much was checked, the elections, and the final logs.

import { plural } from '../../../checkers/plural.ts';
import type { RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { GroupOverview, RaftOverview } from '../../../checkers/raft/overview/overview.ts';
import { type RaftRuleName, raftRuleNames, raftRules } from '../../../checkers/raft/rule-names.ts';
import { momentText } from '../../../checkers/time-text.ts';
import { isHeldToRaft } from '../../../harness/facts/raft-roles.ts';
import type { ShadedSpan } from '../../model/faults/fault-history.ts';
import { raftAdviceLines } from '../../model/verdict/raft-advice.ts';
import { asSentence } from '../../model/violation/describe-violation.ts';
import { countText, shortened } from '../../text/safe-text.ts';
import { type Content, type Html, html, prose } from '../escape.ts';
import { factList } from '../fact-list.ts';
import { folded } from '../folded.ts';
import { badge } from '../icons.ts';
import { raftLogs, raftLogsLegend } from '../pictures/raft-logs.ts';
import type { RunView } from '../run-view.ts';
import { statusLooks } from '../status-list.ts';
import { numbers, table } from '../table.ts';
import { electionCountText, electionTable } from './election-table.ts';

/** A longer table of elections starts out closed. */
const maxOpenRows = 20;

/** Undefined if the run recorded no Raft messages. */
export function raftOverview(view: RunView): Html | undefined {
  const { plan, raftEvidence } = view.run;
  if (raftEvidence === undefined) return undefined;
  const { findings } = raftEvidence;
  const { overview, doubts } = findings;
  const advice = raftAdviceLines(view.run).join('\n');
  return html`${figures(findings)}
${isHeldToRaft(plan) ? undefined : html`<p>The adapter does not declare <code>raft: true</code>, so a broken rule makes the run unknown.</p>`}
${doubts.map(({ what, why }) => html`<p>${prose(shortened(`Not checked: ${what}, since ${why}.`, 600))}</p>`)}
${advice === '' ? undefined : html`<pre>${advice}</pre>`}${folded('Cases by rule', ruleTable(findings))}
${overview.groups.length === 0 ? undefined : groupParts(overview, view.spans)}`;
}

function figures(findings: RaftFindings): Html {
  const { messages, unread, replies, pairedReplies, breaches } = findings;
  const checked = raftRuleNames.filter((name) => statusOf(name, findings) !== 'not checked');
  const aside = (count: number, text: string): Content =>
    count === 0 ? undefined : html` <small>${countText(count)} ${text}</small>`;
  // Rounded down, so that 100% means all.
  const percent = Math.floor((1000 * pairedReplies) / replies) / 10;
  return factList([
    ['Messages checked', html`${countText(messages)}${aside(unread, 'more not understood')}`],
    [
      'Replies paired with requests',
      replies === 0
        ? 'no replies'
        : html`${percent}% <small>${countText(pairedReplies)} of ${countText(replies)}</small>`,
    ],
    [
      'Rules checked',
      html`${checked.length} of ${raftRuleNames.length}${aside(breaches.length, 'violated')}`,
    ],
  ]);
}

function statusOf(name: RaftRuleName, { cases, breaches }: RaftFindings): keyof typeof statusLooks {
  if (breaches.some(({ rule }) => rule === name)) return 'violated';
  return cases[name] === 0 ? 'not checked' : 'met';
}

function ruleTable(findings: RaftFindings): Html {
  const rows = raftRuleNames.map((name) => {
    const status = statusOf(name, findings);
    const { rule, section } = raftRules[name];
    return [
      html`<span class="whole">${name}</span>`,
      badge({ ...statusLooks[status], word: status }),
      countText(findings.cases[name]),
      asSentence(`${rule} (${section})`),
    ];
  });
  const columns = ['Rule', 'Status', ...numbers('Cases'), 'In the Raft paper'];
  return table('Raft rules', columns, rows, { captioned: false, stacked: true });
}

function groupParts(
  { groups, omittedGroups, source, cutOffAt }: RaftOverview,
  spans: readonly ShadedSpan[],
): Html {
  const isSingle = groups.length === 1;
  const elections = groups.map((group) => {
    const prefix = isSingle ? '' : `${nameOf(group)}: `;
    const rows = group.elections;
    if (rows.length === 0) return html`<p>${prose(prefix)}No election was seen.</p>`;
    const content = electionTable(`${prefix}Elections`, rows, spans);
    return folded(prose(prefix + electionCountText(rows)), content, isSingle && rows.length <= maxOpenRows);
  });
  const logs = groups.map((group) =>
    isSingle ? logsOf(group) : folded(prose(nameOf(group)), logsOf(group)),
  );
  return html`${cutOffAt === undefined ? undefined : cutOffNote(cutOffAt)}
${omittedGroups === 0 ? undefined : html`<p>The first ${groups.length} of ${plural(groups.length + omittedGroups, 'group')} are shown.</p>`}
<div><h3>Elections</h3>
${elections}
<p class="quiet">A candidate counts as the winner once it sends an append. Its own vote is not listed, and neither are pre-votes. A listed vote was granted, but may not have arrived. A fault is listed until its heal is complete, and a leader may hand over when the cluster shuts down.${source === 'files' ? ' The times come from the nodes’ message files, so they and the faults beside them may be inexact.' : undefined}</p>
<h3>${cutOffAt === undefined ? 'Final logs' : 'Logs at the end of the recording'}</h3>
${logs}
<p class="quiet">${raftLogsLegend} The logs were not read from disk, and a node that was down or cut off at the end keeps its earlier state here.</p></div>`;
}

function nameOf({ group }: GroupOverview): string {
  return group === '' ? 'Unnamed group' : `Group ${shortened(group, 60)}`;
}

function cutOffNote(time: number): Html {
  const when = time < 0 ? 'during startup' : `at ${momentText(time, 1)}`;
  return html`<p class="note"><strong>The recording ended early,</strong> ${when}. Later elections and entries are missing.</p>`;
}

function logsOf({ finalLogs }: GroupOverview): Html {
  const known = finalLogs.filter(({ log }) => log.length > 0);
  const others = finalLogs.filter(({ log }) => log.length === 0).map(({ node }) => node);
  return html`${known.length === 0 ? undefined : raftLogs(known)}
${others.length === 0 ? undefined : html`<p>The messages show no entries on ${prose(shortened(others.join(', '), 200))}.</p>`}`;
}
