// Runs a trial of the built-in register, and records its messages as a store would in its files. The register's own invariants see
// inside the nodes, so they are an independent judge of the rules on messages.

import { checkRaft, type RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { RaftEvent, RaftMessage } from '../../../checkers/raft/events.ts';
import type { Message } from '../../../cluster/built-in/raft/messages.ts';
import type { World } from '../../../cluster/built-in/simulator/world/world.ts';
import { runTrial } from '../../campaigns/fuzz/register/trial/run-trial.ts';
import type { Trial } from '../../campaigns/fuzz/register/trial/trial.ts';
import { circumstancesOf } from '../../verdict/checks/raft/circumstances.ts';
import { judgedRun } from '../../verdict/record/judged-run.ts';

export interface Comparison extends RaftFindings {
  /** The invariant that the register's simulator found broken. */
  readonly invariant: string | undefined;
}

export async function compareOnRegister(trial: Trial): Promise<Comparison> {
  const events: RaftEvent[] = [];
  const { findings, run } = await runTrial(trial, { onWorld: (world) => record(world, events) });
  const circumstances = circumstancesOf(judgedRun(run.plan, run.history, { exits: [] }, false));
  return {
    ...checkRaft({ source: 'files', events }, circumstances),
    invariant: findings.find(({ kind }) => kind === 'invariant')?.rule,
  };
}

/** A message waits until it is on disk, so it counts as sent only once it arrives. */
function record(world: World, events: RaftEvent[]): void {
  const followed = new WeakSet<object>();
  const starts = new Map<string, number>();
  /** By sender, receiver and contents: how often the sender had started when it made the message. */
  const madeIn = new Map<string, number>();
  world.observe(({ name: node, watched }) => {
    const raft = watched?.replica?.raft;
    if (raft === undefined || followed.has(raft)) return;
    followed.add(raft);
    starts.set(node, (starts.get(node) ?? 0) + 1);
    events.push({ kind: 'start', time: events.length, node });
    const step = raft.step.bind(raft);
    const add = (kind: 'send' | 'receive', from: string, to: string, message: Message): void => {
      const [own, peer] = kind === 'send' ? [from, to] : [to, from];
      events.push({ kind, time: events.length, node: own, peer, message: inPaperTerms(message) });
    };
    raft.step = (now, input, leaseNow) => {
      if (input.kind === 'receive') {
        const { from, message } = input;
        const isCurrent = madeIn.get(keyOf(from, node, message)) === starts.get(from);
        if (isCurrent) add('send', from, node, message);
        add('receive', from, node, message);
      }
      const effects = step(now, input, leaseNow);
      for (const { to, message, barrier } of effects.send) {
        if (barrier === 'none') add('send', node, to, message);
        else madeIn.set(keyOf(node, to, message), starts.get(node) ?? 0);
      }
      return effects;
    };
  });
}

function keyOf(from: string, to: string, message: Message): string {
  return `${from} ${to} ${message.kind} ${message.term} ${'round' in message ? message.round : ''}`;
}

function inPaperTerms(message: Message): RaftMessage {
  const { term } = message;
  switch (message.kind) {
    case 'request-vote':
      return {
        type: 'vote',
        term,
        last: { index: message.lastIndex, term: message.lastTerm },
        id: `${term}`,
      };
    case 'vote':
      return message.granted
        ? { type: 'vote-reply', term, granted: true, id: `${term}` }
        : { type: 'other', isUnrelated: true };
    case 'append': {
      const entries = message.entries.map(({ term, data, membership }) =>
        membership === undefined ? { term, hash: data } : { term, isConfiguration: true as const },
      );
      const prev = { index: message.prevIndex, term: message.prevTerm };
      return { type: 'append', term, prev, entries, commit: message.commit };
    }
    case 'appended':
      return { type: 'append-reply', term, success: true, matchIndex: message.match };
    case 'refused':
      return { type: 'append-reply', term, success: false };
    case 'install':
      return { type: 'snapshot', term, last: { index: message.mark.index, term: message.mark.term } };
    case 'installed':
      return { type: 'append-reply', term, success: message.done };
    case 'pre-vote':
    case 'pre-voted':
    case 'timeout-now':
    case 'ask-read':
    case 'read-at':
      return { type: 'other', isUnrelated: true };
  }
}
