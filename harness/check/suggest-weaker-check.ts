// A recording does not say what its system guarantees. If it fails one check but passes a related one, the verdict names that one.

import { type Checker, type CheckResult, withDeadline } from '../../checkers/checker.ts';
import { type BuiltInChecker, builtInChecker } from '../../checkers/registry.ts';

const timeoutMs = 2_000;

interface WeakerCheck {
  readonly spec: BuiltInChecker;
  readonly advice: string;
}

function eventual(model: string): WeakerCheck {
  return {
    spec: { checker: 'consistency', model, level: 'eventual' },
    advice:
      'the final reads agree and lack no acknowledged add: if the system is only eventually consistent, use --consistency eventual',
  };
}

/** Not for registers, where one write that timed out makes any number of stale reads legal at that level. */
const readAfterWrite: WeakerCheck = {
  spec: { checker: 'consistency', model: 'set', level: 'read-after-write' },
  advice:
    'no read missed an acknowledged write: if that is all the system guarantees, use --consistency read-after-write',
};

/** Keyed by the name of a model or of an object's checker. The strongest comes first. */
const weakerChecks: Readonly<Record<string, readonly WeakerCheck[]>> = {
  counter: [eventual('counter')],
  set: [readAfterWrite, eventual('set')],
  'versioned-register': [
    {
      spec: { checker: 'linearizable', model: 'revision-register' },
      advice:
        'the versions never decrease: if they may have gaps or start at 0, use --model revision-register',
    },
  ],
};

/** Violations that some correct systems have by design. A set's elements may be messages that are delivered at least once. */
const leniencies = [
  { object: 'set', shape: 'appended-twice', advice: 'if elements may repeat, use --allow duplicated' },
  {
    object: 'cas-register',
    shape: 'failed-cas',
    advice: 'if the cas is built on versions, use --model weak-cas-register',
  },
];

export function suggestingLeniency(result: CheckResult, object: string): CheckResult {
  const shape = result.counterexamples?.[0]?.shape;
  const found = leniencies.find((each) => each.object === object && each.shape === shape);
  return found === undefined ? result : { ...result, summary: `${result.summary}; ${found.advice}` };
}

export function suggestingWeakerCheck(checker: Checker, object: string): Checker {
  const weaker = Object.hasOwn(weakerChecks, object) ? weakerChecks[object] : undefined;
  if (weaker === undefined) return checker;
  return {
    name: checker.name,
    async check(history, budget) {
      const result = await checker.check(history, budget);
      if (result.validity !== 'invalid') return result;
      for (const { spec, advice } of weaker) {
        const other = await builtInChecker(spec, { threads: 0 })?.check(
          history,
          withDeadline(timeoutMs, budget),
        );
        if (other?.validity === 'valid') return { ...result, summary: `${result.summary}; ${advice}` };
      }
      return result;
    },
  };
}
