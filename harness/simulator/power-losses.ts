// Describes what a power loss took from a simulated disk.

/** A line of the simulator's answer to `losses`. */
type Loss =
  | {
      readonly kind: 'content';
      readonly path: string;
      readonly sizeBefore: number;
      readonly sizeAfter: number;
      readonly rangeCount: number;
      /** The first few; each end is exclusive. */
      readonly ranges: readonly (readonly [start: number, end: number])[];
    }
  | { readonly kind: 'creation' | 'removal'; readonly path: string }
  | { readonly kind: 'rename' | 'exchange'; readonly path: string; readonly target: string };

const maxDescriptions = 30;

export function parseLosses(answer: string): readonly Loss[] {
  // The last line is empty, or cut off if the answer was very long.
  return answer
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Loss);
}

/** One description for each file and each directory change. `shown` rewrites their paths. */
export function describeLosses(answer: string, shown: (path: string) => string): readonly string[] {
  const losses = parseLosses(answer);
  const described = losses.slice(0, maxDescriptions).map((loss) => describeLoss(loss, shown));
  return losses.length > maxDescriptions
    ? [...described, `and ${losses.length - maxDescriptions} more`]
    : described;
}

function describeLoss(loss: Loss, shown: (path: string) => string): string {
  const path = shown(loss.path);
  if ('target' in loss)
    return `the ${loss.kind} of ${path} ${loss.kind === 'rename' ? 'to' : 'with'} ${shown(loss.target)}`;
  if (loss.kind !== 'content') return `the ${loss.kind} of ${path}`;
  const { ranges, rangeCount, sizeBefore, sizeAfter } = loss;
  const listed = ranges.map(([start, end]) => `${start}–${end - 1}`).join(', ');
  const more = rangeCount > ranges.length ? ` and ${rangeCount - ranges.length} more ranges` : '';
  const size = sizeAfter === sizeBefore ? '' : ` (size ${sizeBefore} → ${sizeAfter})`;
  return `bytes ${listed}${more} of ${path}${size}`;
}
