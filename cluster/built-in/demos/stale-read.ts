// Reads at a deposed leader (§8).

import { comparison, type Demo } from './demo.ts';

export const staleRead: Demo = {
  name: 'stale-read',
  title: 'a deposed leader that still answers reads',
  before: [
    'A leader that is cut off does not know that the others have elected a new one. If it answers reads from its own state,' +
      ' its clients read old values while other clients already read new ones.',
    'So a leader confirms each read: after the read has arrived, a majority must acknowledge that it is still the leader (§8).',
  ],
  scenes: () =>
    comparison(
      { nodes: 3 },
      'a majority confirms each read',
      ['stale-read', 'the leader answers reads without confirmation'],
      async (stage, isMutant) => {
        const { old, isWritten } = await stage.depose();
        const value = await stage.read(old);
        return {
          outcome:
            value === 1
              ? 'Stale read: it began after the write of 2 was acknowledged, and returned 1.'
              : 'The old leader did not answer.',
          isAsExpected: isWritten && value === (isMutant ? 1 : undefined),
        };
      },
    ),
  after: [
    'The old leader also steps down when it has not heard from a majority for an election timeout (CheckQuorum, thesis §6.2).' +
      ' Until then, only the confirmation of each read protects its clients. The mutant does neither.',
    'A test finds this bug only with clients that do nothing but read at the old leader: a client that also writes there waits' +
      ' for its first write, and never reads. The built-in workloads include read-only clients.',
  ],
};
