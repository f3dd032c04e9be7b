// Prints steps as the source of a scenario function. Pure. Data from a run appears only in JSON literals, and never in a comment.

import type { Argument, Script, Step } from './step.ts';

const indent = (line: string): string => `  ${line}`;

/** A verb is a call's name from the history, so it must be checked before it becomes code. */
export function canPrint({ steps }: Script): boolean {
  return steps.every((step) => step.kind !== 'verb' || /^[a-z][A-Za-z0-9]*$/.test(step.verb));
}

export function scenarioSource({ steps: all, rounds, hasWorkload }: Script): string {
  const steps = withoutUnusedNames(all);
  const overlapping = steps.filter((step) => step.kind === 'verb' && step.overlaps);
  const hasKey = steps.some((step) => argumentsOf(step).some((each) => 'isKey' in each));
  const round = [
    ...(hasKey ? [rounds === 1 ? `const key = "kept";` : 'const key = `kept-${round}`;'] : []),
    ...steps.map((step, index) => lineOf(step, steps.slice(index + 1), overlapping.indexOf(step) + 1)),
    ...overlapping.map((_, index) => `await call${index + 1};`),
  ];
  const loop = [`for (let round = 1; round <= ${rounds}; round++) {`, ...round.map(indent), '}'];
  const body = [...(hasWorkload ? ['await startWorkload();'] : []), ...(rounds === 1 ? round : loop)];
  const verbs = new Set([
    ...(steps.some(usesAllNodes) ? ['nodes'] : []),
    ...(hasWorkload ? ['startWorkload'] : []),
    ...steps.flatMap(verbsOf),
  ]);
  const members = [...verbs].map((verb) =>
    variableOf(verb) === verb ? verb : `${verb}: ${variableOf(verb)}`,
  );
  const heading = `export async function scenario({ ${members.join(', ')} }) {`;
  return [heading, ...body.map(indent), '}', ''].join('\n');
}

/** `callNumber` counts the overlapping calls. */
function lineOf(step: Step, later: readonly Step[], callNumber: number): string {
  switch (step.kind) {
    case 'leader':
      return isUsedIn(later, step.name) ? `const ${step.name} = await leader();` : 'await leader();';
    case 'other node':
      return `const ${step.name} = ${step.except.length === 0 ? 'nodes[0]' : `nodes.find(${isNoneOf(step.except)})`};`;
    case 'fixed node':
      return `const ${step.name} = nodes[${step.index}];`;
    case 'sleep':
      return `await sleep(${step.ms});`;
    case 'verb': {
      const call = `${variableOf(step.verb)}(${step.args.map(expressionOf).join(', ')})`;
      return step.overlaps ? `const call${callNumber} = ${call};` : `await ${call};`;
    }
  }
}

/** `delete` is a reserved word. */
function variableOf(verb: string): string {
  return verb === 'delete' ? 'remove' : verb;
}

function expressionOf(argument: Argument): string {
  if ('node' in argument) return argument.node;
  if ('nodes' in argument) return listOf(argument.nodes);
  if ('except' in argument)
    return argument.except.length === 0 ? 'nodes' : `nodes.filter(${isNoneOf(argument.except)})`;
  if ('grudge' in argument)
    return `{ ${argument.grudge.map(([node, senders]) => `[${node}]: ${listOf(senders)}`).join(', ')} }`;
  if ('wait' in argument) {
    const { to, timeoutMs } = argument.wait;
    return `{ ${to === undefined ? '' : `to: ${to}, `}timeoutMs: ${timeoutMs} }`;
  }
  return 'isKey' in argument ? 'key' : JSON.stringify(argument.json);
}

function listOf(names: readonly string[]): string {
  return `[${names.join(', ')}]`;
}

function isNoneOf(names: readonly string[]): string {
  return `(node) => ${names.map((name) => `node !== ${name}`).join(' && ')}`;
}

/** A wait for a leader stays even if its name is unused. */
function withoutUnusedNames(steps: readonly Step[]): readonly Step[] {
  const kept: Step[] = [];
  for (const step of steps.toReversed()) {
    const onlyNames = step.kind === 'other node' || step.kind === 'fixed node';
    if (!onlyNames || isUsedIn(kept, step.name)) kept.unshift(step);
  }
  return kept;
}

function isUsedIn(steps: readonly Step[], name: string): boolean {
  return steps.some((step) =>
    (step.kind === 'other node' ? step.except : argumentsOf(step).flatMap(namesIn)).includes(name),
  );
}

function namesIn(argument: Argument): readonly string[] {
  if ('node' in argument) return [argument.node];
  if ('nodes' in argument) return argument.nodes;
  if ('except' in argument) return argument.except;
  if ('wait' in argument) return argument.wait.to === undefined ? [] : [argument.wait.to];
  return 'grudge' in argument ? argument.grudge.flat(2) : [];
}

function argumentsOf(step: Step): readonly Argument[] {
  return step.kind === 'verb' ? step.args : [];
}

function usesAllNodes(step: Step): boolean {
  const picksNode = step.kind === 'other node' || step.kind === 'fixed node';
  return picksNode || argumentsOf(step).some((each) => 'except' in each);
}

function verbsOf(step: Step): readonly string[] {
  if (step.kind === 'verb') return [step.verb];
  return step.kind === 'leader' || step.kind === 'sleep' ? [step.kind] : [];
}
