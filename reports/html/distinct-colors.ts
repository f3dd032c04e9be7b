// Gives the faults of a run colors that can be told apart.

/** Hues that are closer than this many degrees look alike in a chart. */
const minHueDistance = 22;
const candidateHues = Array.from({ length: 72 }, (_, i) => i * 5);

/** A fault keeps its color unless an earlier one has a similar hue. It then gets the hue that is farthest from all others. */
export function withDistinctColors<Fault extends { readonly colour: string }>(
  faults: readonly Fault[],
): Fault[] {
  const hues = faults.map(({ colour }) => hueOf(colour));
  return faults.map((fault, i) => {
    if (distance(hues[i] ?? 0, hues.slice(0, i)) >= minHueDistance) return fault;
    const hue = candidateHues.reduce((best, each) =>
      distance(each, hues) > distance(best, hues) ? each : best,
    );
    hues[i] = hue;
    return { ...fault, colour: pastel(hue) };
  });
}

/** Degrees to the nearest of `others`. */
function distance(hue: number, others: readonly number[]): number {
  return Math.min(...others.map((other) => 180 - Math.abs(Math.abs(hue - other) - 180)));
}

/** Degrees; 0 for gray and for anything but `#rrggbb`. */
export function hueOf(color: string): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map(
    (at) => Number.parseInt(color.slice(at, at + 2), 16) || 0,
  );
  const radians = Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue);
  return ((radians * 180) / Math.PI + 360) % 360;
}

function pastel(hue: number): string {
  const channel = (offset: number): string =>
    Math.round(196 + 42 * Math.cos(((hue - offset) * Math.PI) / 180)).toString(16);
  return `#${channel(0)}${channel(120)}${channel(240)}`;
}
