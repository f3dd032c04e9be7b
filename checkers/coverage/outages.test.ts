import { expect, it } from 'vitest';
import type { FaultSpan } from '../faults/fault-spans.ts';
import {
  done,
  fail,
  fault,
  info,
  invoke,
  ok,
  type ScriptedOp,
  scripted,
} from '../history/scripted-history.fixture.ts';
import { fewAnswersCaveat, outageEvents } from './outages.ts';

const success = done(0, 'read');
const failure = [invoke(0, 'read'), fail(0, 'read')];
const timeout = [invoke(2, 'read'), info(2, 'read')];
const times = (count: number, ops: readonly ScriptedOp[]) => Array.from({ length: count }, () => ops).flat();
const during = (name: string, ...ops: readonly ScriptedOp[]) => [
  ...fault(name, 'applied'),
  ...ops,
  ...fault('heal', 'applied'),
];

function caveatsOf(...ops: readonly ScriptedOp[]): readonly string[] {
  const spans = ops.flatMap(({ process, type, f }, index): FaultSpan[] => {
    if (process !== 'nemesis' || type !== 'invoke' || f === 'heal') return [];
    const healIndex = ops.findIndex((op, later) => later > index && op.f === 'heal');
    const indexes = { startIndex: index, appliedIndex: index + 1, healIndex, endIndex: healIndex + 1 };
    const times = { from: index, struckAt: index, to: healIndex };
    return [{ fault: f, ...times, ...indexes, outcome: { status: 'applied', evidence: {} }, parts: [] }];
  });
  const history = scripted(...ops);
  return [...outageEvents(history, spans).map(({ sentence }) => sentence), ...fewAnswersCaveat(history)];
}

const outage = (faults: string, overlap = '') => [`no operation succeeded during ${faults} faults${overlap}`];

it('two calls without a success during a fault are an outage, and one is not', () => {
  expect(caveatsOf(...success, ...during('kill', ...failure, ...timeout), ...success)).toEqual(
    outage('kill'),
  );
  expect(caveatsOf(...success, ...failure, ...during('kill', ...failure), ...failure)).toEqual([]);
});

it('one success during any span of a fault means that it caused no outage', () => {
  expect(caveatsOf(...during('kill', ...times(2, failure)), ...during('kill', ...success))).toEqual([]);
});

it('the calls of all spans of a fault count together', () => {
  expect(caveatsOf(...success, ...times(2, during('kill', ...failure)))).toEqual(outage('kill'));
});

it('a call that succeeds only after the heal was not served during the fault', () => {
  expect(caveatsOf(...during('kill', ...failure, invoke(1, 'read')), ok(1, 'read'))).toEqual(outage('kill'));
});

it('names only the faults with an outage', () => {
  const down = times(2, failure);
  expect(
    caveatsOf(...during('kill', ...down), ...during('clock', ...success), ...during('pause', ...down)),
  ).toEqual(outage('kill or pause'));
});

it.each([
  [0, 0, []],
  [1, 4, []],
  [4, 17, ['80% of all operations ended in an error or a timeout']],
  [0, 1, ['100% of all operations ended in an error or a timeout']],
])('with %i successes and %i errors, the caveats are %j', (successes, errors, caveats) => {
  expect(caveatsOf(...times(errors, failure), ...times(successes, success))).toEqual(caveats);
});

it('a compare-and-set that found another value was answered, and a call that timed out was not', () => {
  const mismatch = [invoke(0, 'cas', [1, 2]), { ...fail(0, 'cas', 'cas-mismatch'), found: { value: 3 } }];
  expect(caveatsOf(...mismatch)).toEqual([]);
  expect(caveatsOf(...timeout)).toEqual(['100% of all operations ended in an error or a timeout']);
});

it('names the faults that overlapped with an outage', () => {
  const down = during('partition', ...times(2, failure));
  expect(caveatsOf(...fault('kill', 'applied'), ...success, ...down)).toEqual(
    outage('partition', ', which overlapped with kill faults'),
  );
  expect(caveatsOf(...success, ...fault('kill', 'applied'), ...down)).toEqual(
    outage('kill or partition', ', which overlapped'),
  );
});
