// Reads the words of a command as a verb and its arguments: nodes first, then JSON or text.

import { type Json, parseJson } from '../../../checkers/json.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import { ImpossibleStep, parseNodes } from '../../scenario/impossible-step.ts';
import { faultsByVerb, verbOf } from '../../scenario/verb-names.ts';

/** `names` may include `leader` and `followers`. A call to a list is repeated until a node answers. */
export interface NodesArgument {
  readonly names: readonly string[];
  readonly isList: boolean;
}

export type Argument = NodesArgument | { readonly json: Json };

export interface TypedCommand {
  readonly verb: string;
  readonly kind: 'call' | 'fault' | 'other';
  readonly args: readonly Argument[];
}

export interface Grammar {
  readonly nodes: readonly string[];
  readonly verbs: readonly string[];
  readonly faults: readonly string[];
  readonly calls: readonly string[];
  /** The workload has register calls, which all take a key. */
  readonly isRegister: boolean;
}

export const roleWords: readonly string[] = ['leader', 'followers'];

/** A workload's call with the same name wins. */
const aliases = new Map([
  ['add', 'grow'],
  ['remove', 'shrink'],
  ['transfer', 'transferLeader'],
]);

const registerParameters: Readonly<Record<string, readonly string[]>> = {
  read: ['KEY'],
  write: ['KEY', 'VALUE'],
  cas: ['KEY', 'FROM', 'TO'],
  delete: ['KEY'],
};

/** Throws ImpossibleStep. */
export function parseCommand([action = '', ...words]: readonly string[], grammar: Grammar): TypedCommand {
  const verb = verbNamed(action, grammar);
  if (grammar.calls.map(verbOf).includes(verb))
    return { verb, kind: 'call', args: callArguments(verb, words, grammar) };
  if (words.length === 0 && ['cut', 'shrink'].includes(verb)) throw missingNodes();
  if (words.length > 2) throw unexpected(words[2]);
  // A partition has a shape instead of nodes, and `leader` is one.
  const args = words.map(
    (word) => (verb === 'startPartition' ? undefined : nodesIn(word, grammar)) ?? valueIn(word),
  );
  return { verb, kind: faultsByVerb(grammar.faults).has(verb) ? 'fault' : 'other', args };
}

/** What can be typed. `until` takes a function. */
export function actionsOf({ verbs }: Grammar): readonly string[] {
  const short = [...aliases].filter(([, verb]) => verbs.includes(verb)).map(([alias]) => alias);
  return [...new Set([...verbs.filter((verb) => verb !== 'until'), ...short, 'down'])];
}

export function isNodes(argument: Argument): argument is NodesArgument {
  return 'names' in argument;
}

function verbNamed(action: string, grammar: Grammar): string {
  const named = verbOf(action);
  const verb = grammar.verbs.includes(named) ? named : (aliases.get(named) ?? named);
  const actions = actionsOf(grammar);
  if (actions.includes(verb)) return verb;
  const fault = faultsByVerb([]).get(verb);
  throw new ImpossibleStep(
    fault === undefined
      ? `unknown action; ${allowedInstead(action, actions)}`
      : `this cluster does not have the fault ${fault}; to prepare it, or learn why it cannot work, run: faultline cluster up --nemesis ${fault}`,
  );
}

function callArguments(verb: string, [first, ...rest]: readonly string[], grammar: Grammar): Argument[] {
  if (first === undefined) throw missingNodes();
  const nodes = nodesIn(first, grammar) ?? { names: parseNodes(first, grammar.nodes), isList: false };
  const parameters = grammar.isRegister ? registerParameters[verb] : undefined;
  if (parameters === undefined) return [nodes, ...rest.map(valueIn)];
  if (rest.length !== parameters.length)
    throw new ImpossibleStep(`usage: faultline cluster ${verb} NODES ${parameters.join(' ')}`);
  const [key = '', ...values] = rest;
  return [nodes, { json: key }, ...values.map(valueIn)];
}

/** Undefined if the word is something else, such as `minority` or JSON. */
function nodesIn(word: string, { nodes }: Grammar): NodesArgument | undefined {
  const known = [...nodes, ...roleWords];
  const isList = word.includes(',') && parseJson(word) === undefined;
  if (!isList && !known.includes(word)) return undefined;
  const names = word.split(',').filter((name) => name !== '');
  return { names: parseNodes(names, known), isList: isList || word === 'followers' };
}

function valueIn(word: string): Argument {
  const json = parseJson(word);
  return { json: json === undefined ? word : json };
}

function unexpected(word = ''): ImpossibleStep {
  return new ImpossibleStep(`unexpected argument '${word}'; separate nodes by commas, as in n2,n3`);
}

function missingNodes(): ImpossibleStep {
  return new ImpossibleStep('the node is missing');
}
