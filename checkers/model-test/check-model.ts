// Tests a model with random calls. It steps through them, and checks on the resulting states every property that searches rely
// on. Like any test, it can find faults but not prove their absence.

import { type CustomModel, completeModel, statesOf, withDefaults } from '../custom-model/complete-model.ts';
import { errorMessage } from '../error-message.ts';
import type { Call, Result } from '../history/operation.ts';
import { canonicalJson } from '../json.ts';
import type { Done, Model, Step } from '../model.ts';
import { randomNumbers } from '../random-numbers.ts';

export interface ModelTrial {
  /** The calls to test. They should have few different values, so that they affect each other. */
  readonly calls: readonly Call[];
  /** The possible results of a call. No value and an unknown outcome are always tested. */
  readonly results?: (call: Call) => readonly Result[];
  /** Determines the random walks. Default: 1. */
  readonly seed?: number;
  /** The number of walks from the initial state, of eight steps each; 200 by default. */
  readonly cases?: number;
}

export type FindingKind =
  | 'throws'
  | 'not total'
  | 'not deterministic'
  | 'changes its argument'
  | 'one key for different states'
  | 'observer changes'
  | 'move disagrees'
  | 'parts overlap'
  | 'commutes wrongly'
  | 'any state refuses';

export interface ModelDefect {
  readonly kind: FindingKind;
  /** What was found, with the state and the calls. */
  readonly sentence: string;
}

const STEPS = 8;
/**
 * The maximum number of states for tests of single calls and of pairs, and the number of calls with results that are tested on
 * each.
 */
const MAX_STATES = 30;
const MAX_ACTIONS = 80;

/** Throws an Error with all findings, if there are any. */
export function assertModel<State>(model: CustomModel<State>, trial: ModelTrial): void {
  const findings = checkModel(model, trial);
  if (findings.length === 0) return;
  throw new Error(
    `the model ${model.name ?? 'model'}: ${findings.map(({ sentence }) => sentence).join('; ')}`,
  );
}

/**
 * The defects of the model, at most one of each kind. Different keys for states that behave the same are not reported: they make
 * searches slower, but not wrong.
 */
export function checkModel<State>(custom: CustomModel<State>, trial: ModelTrial): ModelDefect[] {
  const original = deterministic(custom, trial);
  const { calls, results, seed = 1, cases = 200 } = trial;
  const refused = calls.find((call) => original.refuses?.(call) !== undefined);
  if (calls.length === 0) throw new RangeError('no calls to try');
  if (refused !== undefined) throw new RangeError(`the model rejects ${canonicalJson({ ...refused })}`);
  const random = randomNumbers(seed);
  const actions = calls.flatMap((call): Done[] => [
    { call },
    { call, result: {} },
    ...(results?.(call) ?? []).map((result) => ({ call, result })),
  ]);
  const findings = new Map<FindingKind, ModelDefect>();
  const find: Find = (kind, sentence) => {
    if (!findings.has(kind)) findings.set(kind, { kind, sentence });
  };
  try {
    const model = guarded(original);
    const states = walk(model, actions, { random, cases }, find).slice(0, MAX_STATES);
    const some = actions
      .map((action) => ({ action, rank: random() }))
      .sort((a, b) => a.rank - b.rank)
      .slice(0, MAX_ACTIONS)
      .map(({ action }) => action);
    for (const [state, ...twins] of states as [State, ...State[]][]) {
      for (const action of some) tryAction(model, state, action, twins, find);
    }
    tryPairs(
      model,
      states.map(([state]) => state as State),
      some,
      find,
    );
  } catch (error) {
    if (!(error instanceof Thrown)) throw error;
    find('throws', error.message);
  }
  return [...findings.values()];
}

/** A deterministic model is tested as it is, because {@link completeModel} would turn some of its defects into errors. */
function deterministic<State>(custom: CustomModel<State>, { calls }: ModelTrial): Model<State> {
  const returnsSeveral = (call: Call): boolean => {
    try {
      return (
        !('init' in custom) ||
        [undefined, {}].some((result) => Array.isArray(custom.step(custom.init(), call, result)))
      );
    } catch {
      // The trial reports it.
      return false;
    }
  };
  return (calls.some(returnsSeveral) ? completeModel(custom) : withDefaults(custom)) as Model<State>;
}

type Find = (kind: FindingKind, sentence: string) => void;

class Thrown extends Error {}

/** Wraps the model so that errors name the member that threw and its call. */
function guarded<State>(model: Model<State>): Model<State> {
  return new Proxy(model, {
    get(target, name) {
      const member: unknown = Reflect.get(target, name);
      if (typeof member !== 'function') return member;
      return (...args: readonly unknown[]): unknown => {
        try {
          return Reflect.apply(member, target, args);
        } catch (error) {
          const call = args.find((one): one is Call => typeof (one as Call | undefined)?.f === 'string');
          const of = call === undefined ? '' : ` of ${callText(call)}`;
          throw new Thrown(`${String(name)}${of} threw ${errorMessage(error)}`);
        }
      };
    },
  });
}

/** Random walks of legal steps. Returns the states that occurred, up to three with the same key. */
function walk<State>(
  model: Model<State>,
  actions: readonly Done[],
  { random, cases }: { readonly random: () => number; readonly cases: number },
  find: Find,
): State[][] {
  const states = new Map<string | number, State[]>();
  const keep = (state: State): void => {
    const twins = states.get(model.key(state)) ?? [];
    if (twins.length < 3 && !twins.includes(state)) twins.push(state);
    states.set(model.key(state), twins);
  };
  for (let count = 0; count < cases; count++) {
    let state = model.init();
    keep(state);
    const taken: Done[] = [];
    for (let step = 0; step < STEPS; step++) {
      const action = actions[Math.floor(random() * actions.length)] as Done;
      const after = model.step(state, action.call, action.result);
      if (!after.ok) continue;
      if (action.result !== undefined || model.key(after.state) !== model.key(state)) taken.push(action);
      state = after.state;
      keep(state);
    }
    tryFromAnyState(model, taken, find);
  }
  return [...states.values()];
}

/** `fromAnyState` must allow every sequence of calls that some state allows. */
function tryFromAnyState<State>(model: Model<State>, taken: readonly Done[], find: Find): void {
  const any = model.fromAnyState?.();
  if (any === undefined) return;
  for (let begin = 0; begin < taken.length; begin++) {
    let state = any.init();
    for (const [at, action] of taken.slice(begin).entries()) {
      const step = any.step(state, action.call, action.result);
      if (!step.ok) {
        const before = taken.slice(begin, begin + at).map(text);
        const after = before.length === 0 ? '' : ` after ${before.join(', ')}`;
        return find(
          'any state refuses',
          `fromAnyState rejects ${text(action)}${after}, which some state allows`,
        );
      }
      state = step.state;
    }
  }
}

function tryAction<State>(
  model: Model<State>,
  state: State,
  action: Done,
  twins: readonly State[],
  find: Find,
): void {
  const { call, result } = action;
  const before = look(model, state);
  const first = model.step(state, call, result);
  const after = outcome(model, first);
  const outcomeOf = (other: State): string => outcome(model, model.step(other, call, result));
  if (look(model, state) !== before)
    return find('changes its argument', `${text(action)} mutated the state ${before} that it was given`);
  if (outcomeOf(state) !== after)
    return find('not deterministic', `${text(action)} after ${before} gave two different results`);
  if (result === undefined && !first.ok)
    find('not total', `${text(action)} is not accepted after ${before}, though its outcome is unknown`);
  if (!first.ok) first.why();
  const twin = twins.find((other) => outcomeOf(other) !== after);
  if (twin !== undefined) {
    find(
      'one key for different states',
      `two states have the same key, ${before} and ${look(model, twin)}, but ${text(action)} has different outcomes`,
    );
  }
  if (model.isObserver(call, result) && first.ok && !isWithin(model, first.state, state))
    find(
      'observer changes',
      `${text(action)} is declared an observer, but changes ${before} to ${look(model, first.state)}`,
    );
  if (!agreesWithMove(model, state, action, first))
    find('move disagrees', `the move of ${text(action)} disagrees with its step after ${before}`);
}

function agreesWithMove<State>(
  model: Model<State>,
  state: State,
  { call, result }: Done,
  step: Step<State>,
): boolean {
  const move = model.move?.(call, result);
  if (move === undefined) return true;
  const { needs, leaves, forbids } = move;
  const same = stateName(model, state);
  if (forbids !== undefined) {
    // Such a call is illegal in one state only, and changes no other state.
    const isForbidden = stateName(model, forbids.state) === same;
    const isAlone = needs === undefined && leaves === undefined && result !== undefined;
    const isOther = stateName(model, forbids.other) !== stateName(model, forbids.state);
    return isAlone && isOther && (step.ok ? !isForbidden && outcome(model, step) === same : isForbidden);
  }
  const fits = needs === undefined || stateName(model, needs.state) === same;
  // The call may be illegal even in the state that it needs: then it is illegal in all states.
  if (!step.ok) return needs !== undefined;
  const expected = fits && leaves !== undefined ? stateName(model, leaves.state) : same;
  return outcome(model, step) === expected && (fits || result === undefined);
}

function tryPairs<State>(
  model: Model<State>,
  states: readonly State[],
  actions: readonly Done[],
  find: Find,
): void {
  const both = (state: State, first: Done, second: Done): string => {
    const between = model.step(state, first.call, first.result);
    return outcome(model, between.ok ? model.step(between.state, second.call, second.result) : between);
  };
  for (const [i, a] of actions.entries()) {
    for (const b of actions.slice(i)) {
      const [ours, theirs] = [model.parts?.(a.call), model.parts?.(b.call)];
      const apart = ours !== undefined && theirs !== undefined && !ours.some((name) => theirs.includes(name));
      const hinted = model.commutes?.(a, b) === true || model.commutes?.(b, a) === true;
      if (!apart && !hinted) continue;
      const state = states.find((one) => both(one, a, b) !== both(one, b, a));
      if (state === undefined) continue;
      const pair = `${text(a)} and ${text(b)} after ${look(model, state)}`;
      if (apart) find('parts overlap', `order matters for calls that share no part: ${pair}`);
      if (hinted) find('commutes wrongly', `order matters for calls that are declared to commute: ${pair}`);
    }
  }
}

/** Includes the key, because the description may omit parts of the state. */
function look<State>(model: Model<State>, state: State): string {
  return `${model.describe(state)} (key ${JSON.stringify(model.key(state))})`;
}

function stateName<State>(model: Model<State>, state: State): string {
  return `${typeof model.key(state)} ${model.key(state)}`;
}

function outcome<State>(model: Model<State>, step: Step<State>): string {
  return step.ok ? stateName(model, step.state) : 'illegal';
}

function callText({ f, value }: Call): string {
  return value === undefined ? f : `${f} ${canonicalJson(value)}`;
}

function text({ call, result }: Done): string {
  const what = callText(call);
  if (result === undefined) return `${what} with an unknown outcome`;
  if (result.untold === true) return `${what} that failed without a value`;
  const answer = result.value === undefined ? 'no value' : canonicalJson(result.value);
  return `${what} that ${result.mismatch === true ? 'failed and found' : 'returned'} ${answer}`;
}

/** In a nondeterministic model, an observer may rule out some of the possible states, but may not add one. */
function isWithin(model: Model<unknown>, after: unknown, before: unknown): boolean {
  const possible = new Set(statesOf(before).map((state) => model.key(state)));
  return statesOf(after).every((state) => possible.has(model.key(state)));
}
