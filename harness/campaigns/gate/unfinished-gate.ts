// The state so far of a gate that is still running, or was killed.

import type { Document } from '../../../reports/document/document.ts';
import { verdictSentence } from '../../verdict/conclude.ts';
import { campaignKind } from '../fuzz/campaign-directory.ts';
import { concludeGate, type GateVerdict } from './conclude-gate.ts';
import type { Gate } from './gate.ts';
import { gateDocument } from './reports/gate-document.ts';

/** A violation is final, and nothing else is. */
export function verdictSoFar(gate: Gate, today: string): GateVerdict {
  const { campaign, cells } = gate;
  // A campaign without a result may be running, so it must not be called "not run".
  const { fuzz: _, ...withoutFuzzing } = gate;
  const verdict = concludeGate(campaign === undefined ? withoutFuzzing : gate, today);
  const conclusion = verdict.conclusion === 'violation' ? 'violation' : 'unknown';
  const hasCounts = cells.length > 0 || campaign !== undefined;
  // A running campaign says so itself.
  const isFuzzing = campaign !== undefined && campaign.ended === undefined;
  const clauses = [
    ...(hasCounts ? [verdict.reason] : []),
    ...(isFuzzing ? [] : [`${subjectOf(gate)} did not finish (it was killed, or is still running)`]),
  ];
  return { ...verdict, conclusion, ...verdictSentence(conclusion, clauses.join('; ')) };
}

/** The page that the gate's runs lead back to until it has a verdict. */
export function documentSoFar(verdict: GateVerdict, directory: string, isFuzzing: boolean): Document {
  const document = gateDocument(verdict, directory);
  const fuzzing = ['Fuzzing has begun: ', { run: campaignKind, text: 'see its findings so far' }, '.'];
  return {
    ...document,
    ...(verdict.conclusion !== 'violation' && { headline: `No verdict yet on ${subjectOf(verdict.gate)}` }),
    lead: [isFuzzing && { kind: 'paragraph', text: fuzzing }, ...document.lead],
    advice: [],
  };
}

function subjectOf({ isRepetition }: Gate): string {
  return isRepetition ? 'the repeated test' : 'the gate';
}
