// Classifies what the result of a write or other update says about its effect.

import { type Json, sameValue } from '../../json.ts';
import { type Members, membersOf } from '../../objects/map/map-members.ts';
import { reportsError, reportsNoEffect, roleOf } from '../fields/field-roles.ts';
import { plainName } from '../table/table-columns.ts';

/** `unknown`: it may carry information, such as a previous value, that a model would ignore. */
export type ResultKind = 'none' | 'acknowledged' | 'declined' | 'unknown';

const acknowledgements =
  /^(?:|true|(?:\w+_)?ok|done|success|succeeded|ack|acked|acknowledged|accepted|applied|committed|stored|written|created|updated|deleted|swapped|added|inserted|appended|queued|enqueued|pushed|acquired|locked|granted|released|unlocked)$/;
const rejections = /^(?:false|(?:cas_)?mismatch|busy|full|rejected|refused|denied)$/;

export function isAcknowledgement(word: string): boolean {
  return acknowledgements.test(plainName(word));
}

export function classifyResult(f: string, argument: Json | undefined, result: Json | undefined): ResultKind {
  if (result === undefined || result === null || sameValue(result, argument)) return 'none';
  if (typeof result === 'boolean') return result ? 'acknowledged' : 'declined';
  if (typeof result === 'string') {
    if (rejections.test(plainName(result))) return 'declined';
    return isAcknowledgement(result) ? 'acknowledged' : 'unknown';
  }
  const members = membersOf(result);
  return members === undefined ? 'unknown' : classifyResponse(f, argument, members);
}

/** A response object acknowledges the call, unless a member says otherwise. */
function classifyResponse(f: string, argument: Json | undefined, members: Members): ResultKind {
  const requested = new Map(membersOf(argument));
  let kind: ResultKind = 'acknowledged';
  for (const [name, value] of members) {
    if (value === null || sameValue(value, requested.get(name))) continue;
    const plain = plainName(name);
    const isError = /^err(?:or)?$/.test(plain)
      ? value !== false && value !== '' && classifyResult(f, undefined, value) !== 'acknowledged'
      : plain === 'type' && value === 'error';
    if (isError || reportsError(name, value, f)) return 'unknown';
    const inner =
      roleOf(name) === 'result' || plain === 'value' ? classifyResult(f, argument, value) : 'none';
    if (inner === 'declined' || reportsNoEffect(name, value, f)) return 'declined';
    if (inner === 'unknown' || requested.has(name) || /^(?:prev|previous|old)(?:_|$)/.test(plain))
      kind = 'unknown';
  }
  return kind;
}

/** The members of a response object that neither repeat the request nor give the outcome. */
export function unusedMembers(argument: Json | undefined, result: Json): string[] {
  const requested = new Map(membersOf(argument));
  const givesOutcome = (name: string): boolean =>
    ['success', 'failure', 'status', 'result'].includes(roleOf(name) ?? '') ||
    /^(?:err|error|type|value)$/.test(plainName(name));
  return (membersOf(result) ?? [])
    .filter(([name, value]) => !givesOutcome(name) && !sameValue(value, requested.get(name)))
    .map(([name]) => name);
}
