// Undoes a run's changes in a pod from its ledger entry, in another process. Usually the pod's guard has already done so.

import type { Undoer } from '../../../core/clean-up/clean-up.ts';
import type { ForeignUndo } from '../../../core/clean-up/ledger.ts';
import { EnvironmentError } from '../../../core/errors.ts';
import type { HostRun } from '../hosts/host-script.ts';
import { type HelperSettings, healPod } from './helper-pod.ts';
import { type Pod, podsOf } from './pods.ts';

const kind = 'kubernetes:pod';

export function podUndo({ name }: Pod, { mark }: HostRun, settings: HelperSettings): ForeignUndo {
  return { kind, pod: name, mark, settings: { ...settings } };
}

/** By kind of undo. */
export const podUndoers: Readonly<Record<string, Undoer>> = {
  [kind]: async ({ pod: name, settings }) => {
    if (
      typeof name !== 'string' ||
      typeof settings !== 'object' ||
      settings === null ||
      !('image' in settings)
    )
      throw new EnvironmentError('the ledger entry names no pod');
    const its = settings as unknown as HelperSettings;
    const pod = (await podsOf(its)).find((one) => one.name === name);
    if (pod === undefined || (await healPod(pod, its)) === undefined) return undefined;
    return `rules and signals on the pod ${name}`;
  },
};
