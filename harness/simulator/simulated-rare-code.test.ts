import { expect, it } from 'vitest';
import { placeOf } from './simulated-rare-code.ts';

it.each([
  ['go', 'github.com/hashicorp/raft.(*Raft).installSnapshot.func1', 'raft.Raft.installSnapshot'],
  ['go', 'go.etcd.io/raft/v3.(*raft).becomeLeader', 'raft.raft.becomeLeader'],
  ['symbols', 'rdbSave.isra.0', 'rdbSave'],
  ['exports', '_ZN5braft8NodeImpl9step_downEl', 'braft::NodeImpl::step_down'],
  ['symbols', '_ZNSt6vectorIiE9push_backEOi', '_ZNSt6vectorIiE9push_backEOi'],
  ['log', 'entering candidate state', 'a log line with the words "entering candidate state"'],
])('names a place of the kind %s: %s', (kind, name, place) => {
  expect(placeOf({ kind, name })).toBe(place);
});
