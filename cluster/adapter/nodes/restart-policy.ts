// Restart policies, which have the names and the meanings that they have in a Compose file.

import type { UnexpectedExit } from '../../../harness/core/environment.ts';
import type { Store } from '../adapter.ts';

export const restartPolicies: readonly Store['restart'][] = ['no', 'always', 'unless-stopped', 'on-failure'];

export function restartsAfter({ code }: UnexpectedExit, policy: Store['restart'] = 'no'): boolean {
  return policy === 'on-failure' ? code !== 0 : policy !== 'no';
}
