// Crashes a voter between two requests for its vote, by watching Raft's messages. All nodes have just been started, so there is no
// leader. The first node to campaign is the candidate. Another is paused as its rival, who campaigns in the same term once the
// voters have restarted.

import { isOlder, type RaftMessage } from '../../../checkers/raft/events.ts';
import type { Node, NodeName } from '../../core/environment.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import type { FaultContext } from '../fault-context.ts';
import type { cutLinks } from '../network/cut-links.ts';
import { components, isolateOne } from '../network/grudges.ts';
import type { MessageQueue } from '../triggers/message-queue.ts';
import { type Action, actOnNodes } from './act-on-nodes.ts';
import { killIfAlive } from './start-process.ts';

export interface Election {
  readonly context: FaultContext;
  readonly messages: Pick<MessageQueue, 'next'>;
  readonly links: ReturnType<typeof cutLinks>;
  /** The running nodes, the best rival first. */
  readonly nodes: readonly Node[];
  /** The nodes that the user has named as voters. Empty: any will do. */
  readonly wanted: readonly NodeName[];
  readonly signal: AbortSignal;
}

export type CrashedVoters = {
  readonly voters: readonly NodeName[];
  readonly term: number;
  readonly candidates: readonly NodeName[];
};

const electionTimeoutMs = 5_000;
/** For a message that follows another at once. */
const replyTimeoutMs = 1_000;
/** A process without a way to show that it listens gets this long. */
const startupMs = 50;

/** Resolves to why it did not work, if it did not. Leaves no node paused or dead. */
export async function crashBetweenVotes(election: Election): Promise<CrashedVoters | string> {
  const { context, messages, links, nodes, wanted } = election;
  const startedAt = context.timer.now();
  const request = await messages.next(({ message }) => message.type === 'vote', electionTimeoutMs);
  if (request === undefined) return 'no node asked for votes';
  const electionMs = elapsedMs(context.timer, startedAt);
  const rival = nodes.find(({ name }) => name !== request.node && !wanted.includes(name));
  if (rival === undefined || wanted.includes(request.node)) return 'the voter campaigned first';
  const names = nodes.map(({ name }) => name);
  await links.cut(components([[request.node], [rival.name]]), []);
  await act(election, [rival], { action: 'pause', act: (node) => node.signal('SIGSTOP') });
  const voters = nodes.filter((node) => node !== rival && node.name !== request.node);
  const isVoter = (name: NodeName): boolean => voters.some((node) => node.name === name);
  // A voter that campaigns itself has moved on to another term.
  const reaction = await messages.next(
    ({ node, message }) =>
      isVoter(node) && ((message.type === 'vote' && !message.isPreVote) || isGrant(message)),
    replyTimeoutMs,
  );
  const vote = reaction?.to === request.node && isGrant(reaction.message) ? reaction : undefined;
  if (vote !== undefined) {
    await links.cut(isolateOne(names, request.node), []);
    await restart(election, voters, electionMs);
  }
  await act(election, [rival], { action: 'resume', act: (node) => node.signal('SIGCONT') });
  if (vote?.message.type !== 'vote-reply') return 'the first candidate got no vote';
  // A reply may carry the term that the voter had before the request.
  const term =
    vote.message.term === undefined ? undefined : Math.max(vote.message.term, request.message.term ?? 0);
  const second = await messages.next(
    ({ node, to, message }) => message.type === 'vote' && node === rival.name && to === vote.node,
    replyTimeoutMs + electionMs,
  );
  const isSameTerm = second?.message.type === 'vote' && second.message.term === (term ?? second.message.term);
  const answer =
    isSameTerm &&
    (await messages.next(
      ({ node, to, message }) => message.type === 'vote-reply' && node === vote.node && to === rival.name,
      replyTimeoutMs,
    ));
  // A request on a connection from before the crash is lost, and the answer is then to a later one.
  const isAnswered =
    answer && answer.message.type === 'vote-reply' && (answer.message.term ?? 0) <= second.message.term;
  if (!isAnswered) return 'no second candidate reached the voter in the same term';
  // The voter may then refuse it for its log, even if it has forgotten its vote.
  if (hasOlderLog(second.message, request.message))
    return 'the second candidate had an older log than the first';
  return {
    voters: voters.map(({ name }) => name),
    term: second.message.term,
    candidates: [request.node, rival.name],
  };
}

function hasOlderLog(one: RaftMessage, other: RaftMessage): boolean {
  if (one.type !== 'vote' || other.type !== 'vote') return false;
  return one.last !== undefined && other.last !== undefined && isOlder(one.last, other.last);
}

function isGrant(message: RaftMessage): boolean {
  return message.type === 'vote-reply' && message.granted === true && !message.isPreVote;
}

/** The voters stay down until the rival's election timer has run out, so that it campaigns before they do. */
async function restart(election: Election, voters: readonly Node[], downMs: number): Promise<void> {
  const { environment, system, timer, simulator } = election.context;
  const ports = await Promise.all(voters.map(async (node) => node.listeningPorts?.()));
  await act(election, voters, {
    action: 'kill',
    act(node) {
      simulator.strikeNow?.();
      return killIfAlive(node);
    },
  });
  await timer.sleep(downMs, election.signal);
  await act(election, voters, {
    action: 'start',
    async act(node, signal) {
      const startedAt = timer.now();
      await system.start(node, environment.nodes);
      const portCount = ports[voters.indexOf(node)]?.length ?? 0;
      if (portCount === 0) await timer.sleep(startupMs, signal);
      while (
        ((await node.listeningPorts?.())?.length ?? 0) < portCount &&
        elapsedMs(timer, startedAt) < electionTimeoutMs &&
        !signal.aborted
      )
        await timer.sleep(startupMs / 10, signal);
    },
  });
}

async function act({ context }: Election, nodes: readonly Node[], action: Action): Promise<void> {
  // A node that was paused or killed must come back even if the run is ending.
  await actOnNodes(context, nodes, action, new AbortController().signal);
}
