// The signatures of violations: those that a run's own checks find, and the wrong results that a workload's checker finds.

import { actions, stepPrefixes } from '../../../checkers/actions/steps.ts';
import type { WatchEvidence } from '../../../checkers/counterexample.ts';
import { stableLine } from '../../core/crash-logs/crash-site.ts';
import { assertionPrefix } from '../../facts/assertions.ts';

/** The name of the check of single nodes, and of its kind of violation. */
export const nodesCheck = 'nodes';
export const invariants = 'invariants';
export const exceptionsCheck = 'exceptions';
export const raftCheck = 'raft-rules';
export const scenarioCheck = 'scenario';
export const majorityCheck = 'healthy-majority';
export const majoritySignature = 'a healthy majority served nothing';
export const idleReadsCheck = 'idle-reads';
export const idleReadsSignature = 'no read was served without a write';
export const unreadableCheck = 'unreadable-data';
export const unreadableSignature = 'acknowledged data cannot be read';
/** Only the built-in register has these two. */
export const featuresCheck = 'register-features';
export const shutdownCheck = 'hung-shutdown';

/** Each is also the kind of its violations. */
export const internalChecks: readonly string[] = [
  'crashes',
  'logs',
  exceptionsCheck,
  'liveness',
  nodesCheck,
  invariants,
  raftCheck,
  majorityCheck,
  idleReadsCheck,
  unreadableCheck,
  featuresCheck,
  shutdownCheck,
  'assertions',
  scenarioCheck,
  actions,
];

/** By check. The names of assertions, actions and properties have their own prefix. */
const prefixes: Readonly<Record<string, string>> = {
  crashes: 'crash: ',
  nodes: 'down: ',
  logs: 'log: ',
  [exceptionsCheck]: 'exception: ',
  [scenarioCheck]: 'scenario: ',
  invariants: 'invariant: ',
  // A rule that a status sample can break too has one signature.
  [raftCheck]: 'invariant: ',
  [featuresCheck]: 'broken feature: ',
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

export interface Shaped {
  readonly shape?: string | undefined;
  readonly evidence?:
    | { readonly kind?: string; readonly anomaly?: string; readonly watch?: WatchEvidence }
    | undefined;
}

/** Its kind, and its signature if that says more. */
export function counterexampleName({
  shape,
  evidence,
}: Shaped): Record<'shape' | 'signature', string | undefined> {
  return {
    // All anomalies of transactions have the same shape.
    shape: shape === 'cycle' ? (evidence?.anomaly ?? shape) : shape,
    // Several guarantees of watches share a shape, and different bugs break them.
    signature: evidence?.watch && `watch: ${evidence.watch.problem}`,
  };
}

/** Names a custom checker's violation after its summary, without the values that differ between runs. */
export function customSignature(summary: string): string {
  const words = summary.replaceAll(/\[.*\]|\{.*\}|[\w-]*\d[\w-]*(?:[,.] ?[\w-]*\d[\w-]*)*/g, '0');
  return `custom: ${stableLine(words)}`;
}

/** Where a control run with a violation is saved, within the directory of the run that it is for. */
export const controlDirectory = 'control';
