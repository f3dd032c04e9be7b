// How often each kind of fault took effect: as a picture on the page, and as a line in junit.xml.

import { type Extent, hasRuns } from '../../../../checkers/coverage/extent.ts';
import type { Blocks } from '../../../../reports/document/document.ts';
import { countBars } from '../../../../reports/html/pictures/count-bars.ts';
import { countText } from '../../../../reports/text/safe-text.ts';
import { stormFault } from '../../../facts/storm-conditions.ts';
import { faultDescriptions } from '../../../nemesis/registry.ts';
import type { Campaign } from '../campaign.ts';
import { isTimedFault } from './campaign-facts.ts';

export const faultsSection = { id: 'faults', title: 'Faults that took effect' } as const;

interface FaultedSystem {
  readonly name: string;
  /** Follows the picture's title, if there are several. */
  readonly label?: string;
  readonly extent: Extent | undefined;
  readonly campaign: Campaign | undefined;
}

/** The faults of nodes and links that any store should survive. They are named even if nobody asked for them. */
const generalFaults = faultDescriptions
  .filter(({ targets, storeOwes }) => targets !== 'none' && targets !== 'versions' && storeOwes !== 'nothing')
  .map(({ name }) => name);

export function faultCountBlocks({ name: system, label = '', extent, campaign }: FaultedSystem): Blocks {
  if (!hasRuns(extent)) return [];
  const counts = new Map(Object.entries(extent.faults));
  const names = new Set([...generalFaults, ...(campaign?.plan.space['faults'] ?? []), ...counts.keys()]);
  // A storm's strikes are counted under their own faults. Only an adapter's fault of this name has a count.
  if (!counts.get(stormFault)) names.delete(stormFault);
  const kinds = Map.groupBy([...names], (name) => (isTimedFault(name, { system }) ? 'at Raft events' : name));
  const all = [...kinds].map(([name, members]) => ({
    name,
    count: members.reduce((sum, member) => sum + (counts.get(member) ?? 0), 0),
  }));
  const bars = all.filter(({ count }) => count > 0);
  const untested = all.filter(({ count }) => count === 0).map(({ name }) => name);
  const line = bars.map(({ name, count }) => `${name} ${countText(count)}`).join(', ');
  const title = `How often each kind of fault took effect in the runs with a verdict${label}`;
  return [
    { kind: 'paragraph', text: (line || 'none') + label, only: ['ci'] },
    bars.length > 0 && { kind: 'picture', draw: () => countBars(title, bars) },
    untested.length > 0 && `Not checked${label}: ${untested.join(', ')}`,
  ];
}
