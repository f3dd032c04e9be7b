import type { Operation } from '../../history/operation.ts';
import { sameValue } from '../../json.ts';
import { noun, valueText } from '../../linearizability/explain/describe-operation.ts';
import {
  acted,
  actor,
  type Explanation,
  type ExplanationInput,
  earlier,
  isBefore,
  isDone,
  timeAt,
  when,
} from '../../linearizability/explain/explanation.ts';
import { plural } from '../../plural.ts';

export function explainLock<State>(input: ExplanationInput<State>): Explanation | undefined {
  return tokenWentBack(input) ?? twoHolders(input) ?? releasedByAnother(input);
}

function acquires(operation: Operation): boolean {
  return operation.call.f === 'acquire' && isDone(operation);
}

function twoHolders<State>({ history, all, shrunk }: ExplanationInput<State>): Explanation | undefined {
  const both = shrunk.operations.filter(acquires).sort((a, b) => a.completedAt - b.completedAt);
  for (const [i, second] of both.entries()) {
    const first = both.slice(0, i).findLast((one) => {
      const begin = Math.min(one.invokedAt, second.invokedAt);
      return !all.some(
        ({ call, result, invokedAt, completedAt }) =>
          call.f === 'release' &&
          result?.mismatch !== true &&
          invokedAt <= second.completedAt &&
          completedAt >= begin,
      );
    });
    if (first === undefined) continue;
    return {
      shape: 'two-holders',
      title: 'two holders of one lock',
      happened: `${acted(second)}, though ${actor(first)} had acquired it${when(history, first, second)} and no release had begun since`,
      because: ['the second acquire can succeed only after a release'],
    };
  }
  return undefined;
}

/** Explains a release by an owner that released more often than it acquired. */
function releasedByAnother<State>(input: ExplanationInput<State>): Explanation | undefined {
  const { all, shrunk } = input;
  const { culprit } = shrunk;
  const owner = culprit.call.value;
  if (culprit.call.f !== 'release' || !isDone(culprit)) return undefined;
  const own = all.filter(
    ({ call, result, invokedAt }) =>
      (owner === undefined || sameValue(call.value, owner)) &&
      result?.mismatch !== true &&
      invokedAt < culprit.completedAt,
  );
  const acquired = own.filter(({ call }) => call.f === 'acquire');
  const released = own.filter((one) => one.call.f === 'release' && one.completedAt <= culprit.completedAt);
  if (acquired.length >= released.length) return undefined;
  const last = all.findLast((one) => acquires(one) && isBefore(one, culprit) && !own.includes(one));
  const mayEnd = (hold: Operation, { call, result }: Operation): boolean =>
    call.f === 'release' && result?.mismatch !== true && sameValue(call.value, hold.call.value);
  const holder =
    last && !all.some((one) => mayEnd(last, one) && !isBefore(one, last) && !isBefore(culprit, one))
      ? last
      : undefined;
  const by = owner === undefined ? 'it' : valueText(owner);
  const notHeld =
    owner === undefined
      ? { title: 'free lock released', why: 'nothing had acquired it since its last release' }
      : { title: 'lock released without holding it', why: 'that owner did not hold it' };
  return {
    shape: 'released-by-another',
    title: holder === undefined ? notHeld.title : 'lock released by a non-holder',
    happened: `${acted(culprit)}, though ${holder === undefined ? notHeld.why : `${actor(holder)} had acquired it${earlier(input.history, holder, culprit)}`}`,
    because: [
      `by ${timeAt(input, culprit.completedAt)} ${by} had ${plural(acquired.length, 'acquire')} and ${plural(released.length, 'release')}, and each release needs an acquire before it`,
    ],
  };
}

function tokenWentBack<State>({ history, shrunk }: ExplanationInput<State>): Explanation | undefined {
  const token = ({ result }: Operation): number => Number(result?.value);
  const withToken = shrunk.operations.filter((one) => acquires(one) && typeof one.result?.value === 'number');
  for (const later of withToken) {
    const first = withToken.find((one) => isBefore(one, later) && token(one) >= token(later));
    if (first === undefined) continue;
    return {
      shape: 'token-went-back',
      title: 'fencing token went backward',
      happened: `${acted(later)}, though${earlier(history, first, later)} ${actor(first)} had received ${token(first)}`,
      because: [`the token returned by ${noun(later)} must be larger than all earlier tokens`],
    };
  }
  return undefined;
}
