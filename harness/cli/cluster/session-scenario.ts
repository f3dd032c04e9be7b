// Writes the steps of a session as a scenario. Another run elects other leaders, so once the session has asked for the leader, the
// scenario names nodes by their roles.

import type { ScenarioOptions } from '../../api/scenario.ts';
import { type Argument, isNodes, type TypedCommand } from './typed-command.ts';

/** A command that has happened. Its arguments have only the nodes' own names. */
export interface DoneStep extends TypedCommand {
  /** The node that was the leader, if the command asked. */
  readonly leader?: string | undefined;
  readonly startMs: number;
  readonly endMs: number;
}

export interface SessionRecord {
  readonly steps: readonly DoneStep[];
  readonly options: ScenarioOptions;
  /** False if the nodes have different roles, so that one cannot stand for another. */
  readonly areNodesAlike: boolean;
}

/** Most stores have elected a leader by then. */
const maxPauseMs = 5_000;
const pauseStepMs = 100;
const spareTimeMs = 120_000;

export function scenarioSource({ steps, options, areNodesAlike }: SessionRecord): string {
  const body = new ScenarioBody(areNodesAlike);
  let lastFault: DoneStep | undefined;
  let previousEndMs = 0;
  let lengthMs = 0;
  for (const step of steps) {
    // Only the time after a fault is kept, since the store was reacting to it.
    const pauseEndMs = Math.min(step.startMs, (lastFault?.endMs ?? -Infinity) + maxPauseMs);
    const pauseMs = Math.round(Math.max(0, pauseEndMs - previousEndMs) / pauseStepMs) * pauseStepMs;
    if (pauseMs > 0) body.await('sleep', [{ json: pauseMs }]);
    body.add(step);
    if (step.kind === 'fault') lastFault = step;
    previousEndMs = step.endMs;
    lengthMs += pauseMs + step.endMs - step.startMs;
  }
  const timeLimitMs = (Math.ceil(lengthMs / spareTimeMs) + 1) * spareTimeMs;
  const members = Object.entries({ ...options, ...(2 * lengthMs > spareTimeMs && { timeLimitMs }) });
  const settings = members.map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  return `export const options = { ${settings.join(', ')} };\n\n${body.source()}\n`;
}

class ScenarioBody {
  readonly #areNodesAlike: boolean;
  readonly #lines: string[] = [];
  readonly #verbs = new Set<string>();
  /** By node, the expression that stands for it. */
  readonly #names = new Map<string, string>();
  readonly #counts = { leader: 0, follower: 0 };

  constructor(areNodesAlike: boolean) {
    this.#areNodesAlike = areNodesAlike;
  }

  add({ verb, kind, args, leader }: DoneStep): void {
    if (leader !== undefined) {
      const among = verb === 'leader' ? args : [];
      this.#declare(leader, 'leader', `await ${this.#call('leader', among)}`);
    }
    if (verb === 'leader') return;
    this.await(verb, args);
    // A later step must heal the same node.
    const hit = kind === 'fault' ? args.filter(isNodes).flatMap(({ names }) => names) : [];
    for (const node of hit) this.#names.getOrInsert(node, JSON.stringify(node));
  }

  await(verb: string, args: readonly Argument[]): void {
    const call = this.#call(verb, args);
    this.#lines.push(`await ${call};`);
  }

  source(): string {
    const verbs = [...this.#verbs].map((verb) => (verb === 'delete' ? `delete: ${localName(verb)}` : verb));
    const parameter = verbs.length === 0 ? '' : `{ ${verbs.join(', ')} }`;
    const lines = this.#lines.map((line) => `  ${line}`);
    return [`export async function scenario(${parameter}) {`, ...lines, '}'].join('\n');
  }

  #call(verb: string, args: readonly Argument[]): string {
    const texts = args.map((argument) => this.#expression(argument));
    this.#verbs.add(verb);
    return `${localName(verb)}(${texts.join(', ')})`;
  }

  #expression(argument: Argument): string {
    if (!isNodes(argument)) return JSON.stringify(argument.json);
    const names = argument.names.map((node) => this.#nameOf(node)).join(', ');
    return argument.isList ? `[${names}]` : names;
  }

  #nameOf(node: string): string {
    const known = this.#names.get(node);
    if (known !== undefined) return known;
    if (this.#counts.leader === 0 || !this.#areNodesAlike) return JSON.stringify(node);
    this.#verbs.add('nodes');
    const taken = [...this.#names.values()].join(', ');
    return this.#declare(node, 'follower', `nodes.find((node) => ![${taken}].includes(node))`);
  }

  #declare(node: string, role: 'leader' | 'follower', expression: string): string {
    const name = `${role}${++this.#counts[role]}`;
    this.#lines.push(`const ${name} = ${expression};`);
    this.#names.set(node, name);
    return name;
  }
}

/** `delete` is a reserved word. */
function localName(verb: string): string {
  return verb === 'delete' ? 'deleteKey' : verb;
}
