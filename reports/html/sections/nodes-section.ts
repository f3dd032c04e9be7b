// The state of the nodes over the run, below the probability of the violation if `why` has measured it.

import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { timedViolations } from '../../model/logs/node-logs.ts';
import { leaderBases } from '../../model/nodes/leader-bases.ts';
import { withMissingNodes } from '../../model/nodes/missing-nodes.ts';
import { nodeEvents } from '../../model/nodes/node-events.ts';
import { type NodeStrip, timelinesOf } from '../../model/nodes/node-timelines.ts';
import { certainAt } from '../../model/violation/wrong-answers.ts';
import { type Html, html } from '../escape.ts';
import { type Bar, type NodesPicture, nodesLegend } from '../pictures/nodes-picture.ts';
import type { RunView } from '../run-view.ts';
import { pointOfNoReturnDetails, pointOfNoReturnPlot } from './point-of-no-return.ts';

/** In larger clusters, only nodes with events are drawn. */
const maxNodes = 25;

/** Undefined if nothing is known about any node. */
export function nodes(view: RunView): Html | undefined {
  const states = nodeStates(view);
  const point = view.run.watched?.pointOfNoReturn;
  if (point === undefined || view.facts.end === 0) return states;
  return html`${pointOfNoReturnPlot(point, view.axis)}
${states}
${pointOfNoReturnDetails(view, point)}`;
}

function nodeStates(view: RunView): Html | undefined {
  const { run, facts } = view;
  const { history, result } = run;
  const events = nodeEvents(run);
  const strips = withMissingNodes(timelinesOf(run), run).map((strip) => ({
    ...strip,
    events: events.filter(({ node }) => node === strip.node),
  }));
  const known = strips.filter(
    (strip) => strip.spans.length + strip.leads.length + strip.versions.length + strip.events.length > 0,
  );
  if (known.length === 0 || facts.end === 0) return undefined;
  const marks = (result.counterexamples ?? []).map((counterexample) => ({
    x: certainAt(history, counterexample),
    sentence: counterexample.sentence,
  }));
  const failures = timedViolations(run).map(({ time, sentence }) => ({ x: time, sentence }));
  const shown = strips.length <= maxNodes ? strips : known.slice(0, maxNodes);
  const picture: NodesPicture = {
    kind: 'nodes',
    rows: shown.map((strip) => ({
      node: strip.node,
      heading: strip.heading,
      events: strip.events,
      bars: barsOf(strip),
    })),
    marks: [...marks, ...failures],
    wrong: view.wrong,
  };
  return html`${view.overTime(picture)}
${nodesLegend(picture)}
<p class="quiet">${shown.length < strips.length ? `${shown.length} of ${strips.length} nodes. ` : ''}Each fault is drawn from its injection until it was healed. ${view.spans.some(({ hasNoEffect }) => hasNoEffect) ? 'A dashed outline is a fault that had no effect, and is not counted. ' : ''}${leadershipText(run)}</p>`;
}

const basisTexts = {
  claim: 'as each node reported it, up to half a second late',
  writes: 'inferred from which node acknowledged writes',
  traffic: 'inferred from the traffic',
} as const;

function leadershipText(run: TestRun): string {
  if (!run.watched?.leaders.some(({ node }) => node !== undefined))
    return 'Leadership was not recorded in this run.';
  const bases = leaderBases(run);
  const deposed = bases.includes('claim')
    ? ' If two nodes claim it, the one with the lower term has been deposed.'
    : '';
  return `Leadership is ${bases.map((basis) => basisTexts[basis]).join(', or ') || 'inferred'}.${deposed}`;
}

function barsOf({ spans, leads, versions }: NodeStrip): readonly Bar[] {
  return [
    ...spans.map(({ kind, what, short, from, to }) => ({ kind, text: what, short, from, to })),
    ...versions.map(({ version, from, to }) => ({ kind: 'version' as const, text: version, from, to })),
    ...leads.map(({ term, from, to }) => ({
      kind: 'leader' as const,
      text: term === 0 ? 'leader' : `term ${term}`,
      short: term === 0 ? undefined : String(term),
      from,
      to,
    })),
  ];
}
