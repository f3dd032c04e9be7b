import { expect, it } from 'vitest';
import { registerNodeCalls, registerNodePlace } from './register-node-place.ts';

it("names a failed assertion's caller", () => {
  const stack = [
    'AssertionError: broken: a term has one leader (term 4)',
    'assert (/app/cluster/built-in/raft/assert.ts:16:9)',
    '#follow (/app/cluster/built-in/raft/raft.ts:270:5)',
    'step (/app/cluster/built-in/simulator/oracles/raft-oracle.ts:126:23)',
    '#run (/app/cluster/built-in/server/replica.ts:207:62)',
  ].join('\n    at ');
  expect(registerNodePlace(stack)).toBe('cluster/built-in/raft/raft.ts:270');
  expect(registerNodeCalls(stack)).toBe(
    'cluster/built-in/raft/raft.ts:270 (called from cluster/built-in/server/replica.ts:207)',
  );
});
