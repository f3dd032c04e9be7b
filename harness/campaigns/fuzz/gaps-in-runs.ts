// What many runs of one system have left unchecked.

import type { Checklist } from '../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { uncheckedEvents } from '../../../reports/model/verdict/excused-events.ts';
import { levelOf } from '../../verdict/excuses/excuses.ts';
import type { Omission } from '../runner/omission.ts';
import { raftOmissions } from './raft-omissions.ts';

export function gapsInRuns(events: readonly ExcusedEvent[], items: Checklist): readonly Omission[] {
  const ofEvents = uncheckedEvents(events).map(
    (event): Omission => ({ level: levelOf(event), kind: 'other', name: event.signature, why: event.reason }),
  );
  return [...ofEvents, ...raftOmissions(items)];
}
