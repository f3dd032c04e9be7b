// Undoes a run's changes on a host from its ledger entry, in another process. Usually the host's guard has already done so.

import { rm } from 'node:fs/promises';
import type { Undoer } from '../../../core/clean-up/clean-up.ts';
import type { ForeignUndo } from '../../../core/clean-up/ledger.ts';
import type { NodeName } from '../../../core/environment.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import type { HostRun } from './host-script.ts';
import { endRunOn } from './look-at-host.ts';
import type { SshSettings } from './ssh-command.ts';

const kind = 'ssh:host';

export function hostUndo(
  host: NodeName,
  { mark }: HostRun,
  { configFile }: SshSettings,
  sockets: string,
): ForeignUndo {
  return { kind, host, mark, sockets, ...(configFile === undefined ? {} : { configFile }) };
}

/** By kind of undo. */
export const hostUndoers: Readonly<Record<string, Undoer>> = {
  [kind]: async ({ host, mark, sockets, configFile }) => {
    if (typeof host !== 'string' || typeof mark !== 'string' || !/^[0-9a-f]+$/.test(mark))
      throw new EnvironmentError('the ledger entry names no host');
    const settings = typeof configFile === 'string' ? { configFile } : {};
    const ended = await endRunOn(host, settings, mark);
    if (typeof sockets === 'string' && /faultline-ssh-\w+$/.test(sockets))
      await rm(sockets, { recursive: true, force: true });
    return ended === undefined ? undefined : `rules and signals on ${host}`;
  },
};
