// Runs a script on a cluster and returns a readable transcript of all steps, with the names of messages.ts.

import type { Effects, Entry, Input, NodeId } from '../messages.ts';
import { bareRules } from '../paper/paper.fixture.ts';
import { PureCluster, type PureClusterOptions } from './pure-cluster.fixture.ts';

/**
 * Runs one command per line. Steps during the `advance` command are omitted. By default the cluster
 * uses the paper's rules without the extensions from the thesis.
 */
export function transcriptOf(script: string, options: Partial<PureClusterOptions>): string {
  const lines: string[] = [];
  let isQuiet = false;
  const cluster = new PureCluster({
    ids: ['a', 'b', 'c'],
    rules: bareRules,
    ...options,
    onStep: (id, inputs, effects) => {
      if (!isQuiet) lines.push(...stepLines(id, inputs, effects));
    },
  });
  lines.push(...stateLines(cluster));
  for (const command of script.trim().split('\n')) {
    const [verb = '', ...args] = command.trim().split(' ');
    lines.push('', `> ${command.trim()}`);
    isQuiet = verb.startsWith('live');
    run(cluster, verb, args);
    if (verb === 'show') lines.push(...stateLines(cluster));
  }
  return `${lines.join('\n')}\n`;
}

function run(cluster: PureCluster, verb: string, args: readonly string[]): void {
  const [node = '', data = ''] = args;
  const onLinks = ({ from, to }: { from: NodeId; to: NodeId }) =>
    args.length === 0 || args.includes(`${from}>${to}`);
  /** `a b + c` are two voters and a learner. */
  const [voters = '', learners] = args.slice(1).join(' ').split(' + ');
  const commands: Record<string, () => unknown> = {
    'time-out': () => cluster.timeOut(node),
    elect: () => cluster.elect(node),
    propose: () => cluster.propose(node, data),
    read: () => cluster.read(node),
    'read-by-lease': () => cluster.read(node, 'lease'),
    compact: () => cluster.compact(node),
    change: () => cluster.changeMembership(node, voters.split(' '), learners?.split(' ')),
    transfer: () => cluster.transfer(node, data),
    live: () => cluster.advance(Number(node)),
    'live-until-before': () => cluster.advance(cluster.deadline(node) - cluster.now - 1),
    wait: () => {
      cluster.now += Number(node);
    },
    deliver: () => cluster.deliver(onLinks),
    lose: () => cluster.take(onLinks),
    stabilize: () => cluster.stabilize(),
    isolate: () => cluster.isolate(node),
    heal: () => cluster.heal(),
    crash: () => cluster.crash(node),
    restart: () => cluster.restart(node),
    copy: () => cluster.copyDisk(node),
    'put-back': () => cluster.restoreDisk(node),
    show: () => undefined,
  };
  commands[verb]?.();
}

function stateLines(cluster: PureCluster): readonly string[] {
  return cluster.ids.map((id) => {
    const { index = 0 } = cluster.node(id).disk.snapshot ?? {};
    const log = `${index === 0 ? '' : `snapshot up to ${index}, `}log ${cluster.terms(id).join(' ') || '-'}`;
    if (cluster.node(id).raft === undefined) return `${id} down, ${log}`;
    const { role, term, leader, commit } = cluster.status(id);
    return `${id} ${role}, term ${term}, leader ${leader ?? '-'}, commit ${commit}, ${log}`;
  });
}

function stepLines(id: NodeId, inputs: readonly Input[], effects: Effects): readonly string[] {
  const { persist, send, forgotten = [], restore, apply, answers } = effects;
  return [
    ...inputs.map((input) =>
      input.kind === 'receive'
        ? `${id} receives from ${input.from}: ${describe(input.message)}`
        : `${id}: ${describe(input)}`,
    ),
    ...(persist === undefined ? [] : [`  persist ${describe(persist)}`]),
    ...send.map(({ to, message }) => `  send ${to}: ${describe(message)}`),
    ...forgotten.map((lost) => `  forgotten: ${describe(lost)}`),
    ...(restore === undefined ? [] : [`  restore ${describe(restore)}`]),
    ...(apply.length === 0 ? [] : [`  apply ${valueText(apply)}`]),
    ...answers.map((answer) => `  answer: ${describe(answer)}`),
  ];
}

function describe(what: object): string {
  const { kind, ...members } = what as { readonly kind?: string };
  const named = Object.entries(members)
    .filter(([, value]) => value !== undefined && !(Array.isArray(value) && value.length === 0))
    .map(([name, value]) => `${name} ${valueText(value)}`);
  return [...(kind === undefined ? [] : [kind]), ...named].join(', ');
}

/** An entry is written as INDEX@TERM DATA. */
function valueText(value: unknown): string {
  if (Array.isArray(value)) return value.map(valueText).join(typeof value[0] === 'string' ? ' ' : ', ');
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? '-').replaceAll('"', '');
  if (!('index' in value && 'term' in value)) return `(${describe(value)})`;
  const { index, term, data = '', membership } = value as Partial<Entry>;
  const isNoop = data === '' && membership === undefined;
  return `${index}@${term} ${isNoop ? 'no-op' : data || valueText(membership)}`;
}
