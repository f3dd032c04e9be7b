// Compares what a suite printed on Linux and in the simulator, test by test.

export interface KnownDifference {
  /** The start of its row in docs/reference/simulator.md or in the simulator's README, which gives the reason. */
  readonly row: string;
  /** The tests that show it, by suite. */
  readonly tests: Readonly<Record<string, readonly string[]>>;
  /** They sometimes pass, depending on the host's speed. */
  readonly isIntermittent?: boolean;
  /** They would keep their suite from ending, so they run only on Linux. */
  readonly hangs?: boolean;
}

export interface ListedTest extends Pick<KnownDifference, 'isIntermittent' | 'hangs'> {
  readonly name: string;
}

export interface Comparison {
  readonly passedOnLinux: number;
  readonly passedOnBoth: number;
  /** Empty if the suite differs exactly as listed. */
  readonly problems: readonly string[];
}

interface Results {
  readonly outcomes: ReadonlyMap<string, string>;
  readonly hasEnded: boolean;
}

/** A test that is reported several times has passed only if it always did. */
function parseResults(output: string): Results {
  const outcomes = new Map<string, string>();
  for (const [, outcome = '', test = ''] of output.matchAll(/^ *--- (PASS|FAIL|SKIP): (.+) \([\d.]+s\)$/gm))
    if ((outcomes.get(test) ?? 'PASS') === 'PASS') outcomes.set(test, outcome);
  return { outcomes, hasEnded: /^(?:PASS|FAIL)$/m.test(output) };
}

export function compare(
  linuxOutput: string,
  simulatorOutput: string,
  listed: readonly ListedTest[],
): Comparison {
  const linux = parseResults(linuxOutput);
  const simulator = parseResults(simulatorOutput);
  const passed = [...linux.outcomes.keys()].filter((test) => linux.outcomes.get(test) === 'PASS');
  const differing = passed.filter((test) => simulator.outcomes.get(test) !== 'PASS');
  const isGone = ({ name, isIntermittent }: ListedTest): boolean =>
    simulator.outcomes.get(name) === 'PASS' ? isIntermittent !== true : !linux.outcomes.has(name);
  const problems = [
    ...(linux.hasEnded ? [] : ['ended early on Linux']),
    ...(passed.length > 0 ? [] : ['no test passed on Linux']),
    ...(simulator.hasEnded ? [] : ['ended early in the simulator']),
    ...differing
      .filter(
        (test) =>
          !listed.some(({ name }) => name === test) && (simulator.hasEnded || simulator.outcomes.has(test)),
      )
      .map((test) => `not listed: ${test} (${simulator.outcomes.get(test) ?? 'not run'})`),
    ...listed.filter(isGone).map(({ name }) => `listed, but no longer differs: ${name}`),
  ];
  return { passedOnLinux: passed.length, passedOnBoth: passed.length - differing.length, problems };
}
