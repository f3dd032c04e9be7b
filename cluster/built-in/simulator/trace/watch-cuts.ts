// Reports which nodes do not receive each other's messages, whenever this changes and whatever the cause.

import type { World } from '../world/world.ts';

/** For each node, the nodes whose messages it does not receive. Empty if no link is cut. */
type Cut = ReadonlyMap<string, readonly string[]>;

/** Calls `onChange` after each event that has changed the cut, with the time of the change in microseconds. */
export function watchCuts(
  { machines, network, time }: World,
  onChange: (cut: Cut, atUs: number) => void,
): void {
  const names = machines.map(({ name }) => name);
  let reported = '[]';
  let changedUs: number | undefined;
  network.onRules = () => {
    if (changedUs !== undefined) return;
    const atUs = time.nowUs;
    changedUs = atUs;
    // A change of several links is one cut.
    time.after(0, () => {
      changedUs = undefined;
      const cut = names.flatMap((to) => {
        const unheard = names.filter(
          (from) => from !== to && /drop|reset/.test(network.rule({ from, to })?.kind ?? ''),
        );
        return unheard.length === 0 ? [] : [[to, unheard] as const];
      });
      const text = JSON.stringify(cut);
      if (text !== reported) onChange(new Map(cut), atUs);
      reported = text;
    });
  };
}
