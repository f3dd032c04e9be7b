import { expect, it } from 'vitest';
import { checkRaft, type RaftFindings } from '../../../checkers/raft/check-raft.ts';
import { cluster, network } from '../../../checkers/raft/cluster.fixture.ts';
import { raftEvidenceOf } from '../../../harness/run-directory/raft/raft-evidence.ts';
import { validRun } from '../../testdata/synthetic-run.ts';
import { tableRows } from '../../testdata/table-rows.ts';
import { RunView } from '../run-view.ts';
import { electionTable } from './election-table.ts';
import { raftOverview } from './raft-overview.ts';

const run = validRun({ operations: 20 });
const render = (findings: RaftFindings, plan = run.plan): string =>
  raftOverview(new RunView({ ...run, plan, ...raftEvidenceOf(findings, undefined) }))?.markup ?? '';

it('is left out of a run without Raft messages', () => {
  expect(raftOverview(new RunView(run))).toBeUndefined();
});

it('tells rules that held from broken and idle ones', () => {
  const nodes = cluster();
  for (const candidate of ['n1', 'n2']) nodes.ask(candidate, 'n3', 2, [1, 1]);
  const rows = tableRows(render(nodes.findings()), 'Raft rules').map(
    ({ Rule, Status, Cases }) => `${Rule}: ${Status}, ${Cases}`,
  );
  expect(rows).toEqual(
    expect.arrayContaining(['two-votes: violated, 4', 'two-leaders: met, 1', 'term-lost: not checked, 0']),
  );
});

it('never rounds the share of paired replies up to 100%', () => {
  expect(render({ ...cluster().findings(), replies: 10_000, pairedReplies: 9_999 })).toContain('99.9%');
});

it('folds failed elections, skips pre-votes, and names the faults of each moment', () => {
  const nodes = cluster();
  const from = nodes.events.length;
  for (const term of [2, 3, 4]) nodes.ask('n3', 'n2', term, [1, 1], false);
  const switchAt = nodes.events.length;
  nodes.ask('n2', 'n1', 5, [1, 1], true, { preVote: true });
  nodes.ask('n2', 'n3', 5, [1, 1]);
  nodes.append('n2', 'n3', 5, [1, 1], [5]);
  const stages = [
    { from, to: switchAt, targets: ['n3'] },
    { from: switchAt, to: 99, targets: ['n1'] },
  ];
  const span = {
    name: 'partition',
    colour: '',
    from,
    to: 99,
    isHealed: true,
    harms: 2,
    met: [],
    targets: ['n3', 'n1'],
    stages,
  };
  const { markup } = electionTable('Elections', nodes.findings().overview.groups[0]?.elections ?? [], [span]);
  expect(tableRows(markup, 'Elections').map((row) => Object.values(row).slice(1))).toEqual([
    ['1', 'n1', 'n2, n3', 'won in 8 ns', ''],
    ['2 to 4', 'n3', '', '3 failed', 'partition n3'],
    ['5', 'n2', 'n3', 'won in 4 ns', 'partition n1'],
  ]);
});

it('does not call the logs final if the recording ended early', () => {
  const events = cluster().events.map((event) => ({ ...event, time: event.time * 1e8 }));
  expect(render(checkRaft({ source: 'network', events }))).toContain('Final logs');
  const page = render(checkRaft({ source: 'network', events, isCutOff: true }));
  expect(page).toContain('The recording ended early,</strong> at 1.8 s');
  expect(page).not.toContain('Final logs');
});

it('gives each group its own table, and escapes the names', () => {
  const nodes = network();
  for (const group of ['a', '<img>']) nodes.ask('<img>1', '<img>2', 1, [0, 0], true, { group });
  const page = render(nodes.findings());
  expect(tableRows(page, 'Group &lt;img&gt;: Elections')).toMatchObject([{ 'Votes from': '&lt;img&gt;2' }]);
  expect(page).not.toContain('<img');
});

it('calls a breach a warning only if the system is not held to the rules', () => {
  const findings = cluster().findings();
  expect(render(findings)).toContain('makes the run unknown');
  expect(render(findings, { ...run.plan, isKnownRaft: true })).not.toContain('makes the run unknown');
});

it('shows how to map an unread message', () => {
  const nodes = cluster();
  nodes.send('n1', 'n2', { epoch: 1, at: 2 });
  const markup = render(nodes.findings(), { ...run.plan, declaresRaft: true });
  expect(markup).toContain('if (m.epoch != null &amp;&amp; m.at != null) return …;');
});
