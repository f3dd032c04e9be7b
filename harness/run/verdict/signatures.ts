// The signatures of violations that a run's own checks find, as opposed to the wrong results that a workload's checker finds.

import { actions, stepPrefixes } from '../../../checkers/actions/steps.ts';
import { assertionPrefix } from '../assertions/assertions.ts';

export const raftCheck = 'raft-rules';
export const majorityCheck = 'healthy-majority';

/** Each is also the kind of its violations. */
export const internalChecks: readonly string[] = [
  'crashes',
  'logs',
  'liveness',
  'nodes',
  'invariants',
  raftCheck,
  majorityCheck,
  'assertions',
  actions,
];

/** By check. The names of assertions, actions and properties have their own prefix. */
const prefixes: Readonly<Record<string, string>> = {
  crashes: 'crash: ',
  nodes: 'down: ',
  logs: 'log: ',
  invariants: 'invariant: ',
  // A rule that a status sample can break too has one signature.
  [raftCheck]: 'invariant: ',
};

/** `name` is what the check calls the violation. */
export function signatureIn(check: string, name: string): string {
  return (prefixes[check] ?? '') + name;
}

/** `known` has signatures and kinds. */
export function isKnownViolation(known: readonly string[], check: string, name: string): boolean {
  return known.includes(check) || known.includes(signatureIn(check, name));
}

export function namesWrongResult(signatureOrKind: string): boolean {
  const ofOthers = [...Object.values(prefixes), assertionPrefix, ...stepPrefixes];
  return (
    !internalChecks.includes(signatureOrKind) && !ofOthers.some((each) => signatureOrKind.startsWith(each))
  );
}
