// Reads the responses that a watch or a poll returned.

import { isJsonObject, type Json } from '../../../json.ts';
import { wrongAnswer } from '../../unsupported-input.ts';
import type { ReceivedEvent, Reply, WatchResponse } from '../kv-calls.ts';
import { ownRevision, revision, tokens, versionOf, wrongMember } from './member-values.ts';
import { FormError, type Members, type OnUnchecked, Shape } from './members.ts';

const shapes = {
  polled: new Shape('responses'),
  response: new Shape('events', 'started', 'progress', 'compacted'),
  event: new Shape('key', 'value', 'type', ...tokens),
};

const eventTypes: ReadonlyMap<string, 'put' | 'delete' | 'bookmark'> = new Map([
  ...['put', 'added', 'modified', 'create', 'update', 'set'].map((name) => [name, 'put'] as const),
  ...['delete', 'deleted', 'del', 'purge'].map((name) => [name, 'delete'] as const),
  ['bookmark', 'bookmark'],
]);

export function readPoll(f: string, answer: Json, onUnchecked: OnUnchecked): Reply {
  const refuse = (): never => {
    const allowed =
      '{responses}, each {events: [{key, revision, value}]}, {started}, {progress} or {compacted}';
    throw new FormError(wrongAnswer(f, allowed, answer));
  };
  const objects = (list: Json | undefined) =>
    Array.isArray(list) && list.every(isJsonObject) ? (list as readonly Record<string, Json>[]) : refuse();
  const responses: WatchResponse[] = [];
  const polled = isJsonObject(answer) ? shapes.polled.read(answer, onUnchecked) : refuse();
  for (const response of objects(polled.responses)) {
    const all = shapes.response.read(response, onUnchecked);
    const received = all.events;
    if ((received ?? all.started ?? all.progress ?? all.compacted) === undefined) refuse();
    // Recorders with one struct for all responses write 0 in the members that do not apply.
    const isAlone = Object.keys(all).length === 1;
    const unlessZero = (member: Json | undefined) => (member === 0 || member === '0' ? undefined : member);
    const [started, progress] = [all.started, all.progress].map((each) =>
      isAlone ? each : unlessZero(each),
    );
    const compacted = unlessZero(all.compacted);
    if (started !== undefined) responses.push({ started: revision(started, 'started') });
    let events: ReceivedEvent[] | undefined;
    for (const event of objects(received ?? [])) {
      const members = shapes.event.read(event, onUnchecked);
      const { key, value } = members;
      const at = ownRevision(members, onUnchecked) ?? refuse();
      const type = eventType(members);
      if (type === 'bookmark') {
        responses.push({ progress: at });
        events = undefined;
        continue;
      }
      if (events === undefined) responses.push({ events: (events = []) });
      const isDelete = type === 'delete';
      if (isDelete && (value || members.version || members.etag))
        onUnchecked('last state of a deleted key', 'metadata');
      events.push({
        key: typeof key === 'string' ? key : refuse(),
        revision: at,
        isDelete,
        value: isDelete ? undefined : value,
        version: isDelete ? undefined : versionOf(members, onUnchecked),
      });
    }
    if (progress !== undefined) responses.push({ progress: revision(progress, 'progress') });
    if (compacted !== undefined) responses.push({ compacted: revision(compacted, 'compacted') });
  }
  return { responses };
}

function eventType({ type, value }: Members): 'put' | 'delete' | 'bookmark' {
  if (type === undefined) return value === undefined ? 'delete' : 'put';
  const known = typeof type === 'string' ? eventTypes.get(type.toLowerCase()) : undefined;
  if (known !== undefined) return known;
  throw wrongMember('type', 'PUT, DELETE, ADDED, MODIFIED, DELETED or BOOKMARK', type);
}
