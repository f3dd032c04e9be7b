// Bugs in the persistent state of a node (figure 2). Each breaks a guarantee of server/storage/STORAGE.md.

import type { ServerRules } from '../server/server-rules.ts';
import { correctStorageRules, type StorageRules } from '../server/storage/storage-rules.ts';
import { forgetful } from './faulty-parts/removed-safeguards.ts';
import type { MutantDefinitions } from './mutant.ts';

/** The server's rules, with some storage rules replaced. */
const storageWith = (replaced: Partial<StorageRules>): Pick<ServerRules, 'storage'> => ({
  storage: { ...correctStorageRules, ...replaced },
});

export const persistenceMutants = {
  'no-sync': {
    about: 'a node never syncs its disk',
    nemesis: ['kill', 'crash-loop', 'power'],
    serverRules: storageWith({ mustSync: () => false }),
    unmasking: { ...forgetful, powerLoss: true },
  },
  'answers-before-disk': {
    about: 'a follower acknowledges entries before they are on its disk',
    nemesis: ['kill', 'crash-loop', 'power'],
    rules: { mustPersistFirst: () => false },
    unmasking: { ...forgetful, powerLoss: true, conditions: ['crash at an event'] },
  },
  'torn-record-taken': {
    about: 'a node accepts a log record that was only partly written',
    nemesis: ['power', 'kill'],
    serverRules: storageWith({ isWhole: () => true }),
    unmasking: { powerLoss: true, conditions: ['torn writes'] },
  },
  'segment-name-not-synced': {
    about: 'the directory entry of a new log file is not synced, so a power loss removes the file',
    nemesis: ['power', 'kill'],
    serverRules: storageWith({ mustSyncNames: () => false }),
    unmasking: { ...forgetful, powerLoss: true, segmentBytes: 4096 },
  },
  'snapshot-not-synced': {
    about: 'a snapshot is renamed to its final name before its content is on disk',
    nemesis: ['power', 'kill'],
    serverRules: storageWith({ mustSyncSnapshot: () => false }),
    unmasking: { ...forgetful, powerLoss: true, snapshotEvery: 5, keepEntries: 0 },
  },
  'log-dropped-early': {
    about: 'the log is truncated before the snapshot that covers it is on disk',
    nemesis: ['kill', 'crash-loop'],
    serverRules: {
      ...storageWith({ mayDelete: () => true }),
      async saveAndCompact(save, compact, clock) {
        compact();
        await new Promise<void>((resolve) => void clock.timer(20, resolve));
        await save();
      },
    },
    unmasking: {
      ...forgetful,
      snapshotEvery: 5,
      keepEntries: 0,
      segmentBytes: 1024,
      conditions: ['crash at an event'],
    },
  },
  'failed-sync-ignored': {
    about: 'a node continues after its disk has failed to sync',
    nemesis: ['disk-full', 'kill'],
    serverRules: storageWith({ failedSync: () => {} }),
    unmasking: { ...forgetful, powerLoss: true, conditions: ['failing syncs'] },
  },
} satisfies MutantDefinitions;
