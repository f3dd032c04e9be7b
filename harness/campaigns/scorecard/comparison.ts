// Compares scorecards, with one row per guarantee and one column per system. Pure.

import { basename } from 'node:path';
import { shortened } from '../../../reports/text/safe-text.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { promises } from './guarantees/registry.ts';
import { medianOf, rangeText, type Unit, valueText } from './measured-values.ts';
import type { Plot, Row, Scorecard, Setting } from './scorecard.ts';
import { medianRange, type Range } from './spread.ts';

const longestName = 24;
export const differencesTitle = 'different';

export interface Comparison {
  /** The names of the columns, each different. */
  readonly systems: readonly string[];
  readonly rows: readonly ComparedRow[];
  /** Where their times cannot be compared. */
  readonly note?: string;
}

export interface ComparedRow {
  readonly name: string;
  readonly title: string;
  /** One for each system. */
  readonly cells: readonly ComparedCell[];
  /** What the figures are, in which unit, and which is better. */
  readonly measured?: string;
  /** By figure: whether the systems differ by more than two runs of one system would. */
  readonly differences: Readonly<Record<string, string>>;
  /** The values of all systems on one axis. */
  readonly plot?: Plot;
}

export interface ComparedCell extends Pick<Row, 'standing' | 'sentence'> {
  /** Each measured value as its median, with the range of the medians of further runs. */
  readonly figures: readonly ComparedFigure[];
}

export interface ComparedFigure {
  readonly label: string;
  readonly text: string;
  /** No other system is better, and one is worse, by more than two runs of one system would differ. */
  readonly isBetter?: true;
}

export function compareScorecards(scorecards: readonly Scorecard[]): Comparison {
  const systems = columnNames(scorecards);
  const titles = new Map(scorecards.flatMap(({ rows }) => rows.map(({ name, title }) => [name, title])));
  const order = promises.map(({ name }) => name).filter((name) => titles.has(name));
  const environments = new Set(scorecards.map(({ setting }) => setting.environment));
  const simulated = [...environments].filter((name) => traitsOf(name).hasVirtualTime);
  const isSimulated = simulated.length > 0 && simulated.length === environments.size;
  const isComparable = isSimulated || simulated.length === 0;
  return {
    systems,
    ...(isComparable
      ? {}
      : {
          note: 'Times in the simulator are virtual and cannot be compared with other environments.',
        }),
    rows: [...new Set([...order, ...titles.keys()])].map((name) => {
      const rows = scorecards.map((scorecard) => scorecard.rows.find((row) => row.name === name));
      const unit = rows.find((row) => row?.plot !== undefined)?.plot?.unit;
      const plots = rows.map((row) => (row?.plot?.unit === unit ? row?.plot : undefined));
      const plot = joinedPlot(systems, plots);
      return {
        name,
        title: titles.get(name) ?? name,
        cells: rows.map((row, i) => cellOf(row, isSimulated, isComparable ? plots[i] && plots : undefined)),
        ...(plot === undefined ? {} : { measured: measuredText(plot) }),
        differences: isComparable ? differencesOf(plots, isSimulated) : {},
        ...(plot === undefined ? {} : { plot }),
      };
    }),
  };
}

const units: Readonly<Record<Unit, string>> = {
  ms: 'in ms or s',
  'per second': 'in operations per second',
  ratio: 'as a ratio',
};

/** `Time until 90 % of the healthy rate, by round (in ms or s, less is better)`. */
function measuredText(plot: Plot): string {
  return `${plot.title} (${units[plot.unit]}, ${isLessBetter(plot) ? 'lower' : 'higher'} is better)`;
}

/** Lower is better for times, and for ratios with an upper bound. */
function isLessBetter({ unit, limit }: Plot): boolean {
  return unit === 'ms' || (unit === 'ratio' && limit !== undefined);
}

/** `plots`: those of all systems, if the figures can be compared with theirs. */
function cellOf(row: Row | undefined, isSimulated: boolean, plots: Plots = []): ComparedCell {
  if (row === undefined)
    return { standing: 'not-shown', sentence: 'this scorecard does not cover this guarantee', figures: [] };
  const { standing, sentence, plot } = row;
  const { unit = 'ms' } = plot ?? {};
  const groups = plot?.groups.filter(({ values }) => values.length > 0) ?? [];
  return {
    standing,
    sentence,
    figures: groups.map(({ label, values }) => {
      const range = medianRange(values, unit, isSimulated);
      const others = rangesOf(plots, label, isSimulated).map((each) => each.range);
      const [better, worse] = plot && isLessBetter(plot) ? [isBelow, isAbove] : [isAbove, isBelow];
      const isBetter =
        others.some((each) => worse(each, range)) && !others.some((each) => better(each, range));
      return {
        label,
        text: `${valueText(medianOf(values), unit)} (${rangeText(range, unit)})`,
        ...(isBetter && { isBetter }),
      };
    }),
  };
}

function isBelow(a: Range, b: Range): boolean {
  return a.most < b.least;
}

function isAbove(a: Range, b: Range): boolean {
  return isBelow(b, a);
}

function rangesOf(plots: Plots, label: string, isSimulated: boolean) {
  return plots.flatMap((plot, i) => {
    const { values = [] } = plot?.groups.find((group) => group.label === label) ?? {};
    if (plot === undefined || values.length === 0) return [];
    return [{ column: i + 1, range: medianRange(values, plot.unit, isSimulated) }];
  });
}

/** One plot of the guarantee for each system; undefined where it has other units. */
type Plots = readonly (Plot | undefined)[];

/** Systems differ where their ranges do not overlap. */
function differencesOf(plots: Plots, isSimulated: boolean): ComparedRow['differences'] {
  const entries = labelsOf(plots).flatMap((label) => {
    const measured = rangesOf(plots, label, isSimulated);
    const pairs = measured.flatMap((a, i) => measured.slice(i + 1).map((b) => [a, b] as const));
    if (pairs.length === 0) return [];
    const apart = pairs.filter(([a, b]) => isBelow(a.range, b.range) || isBelow(b.range, a.range));
    const columns = `columns ${apart.map(([a, b]) => `${a.column} and ${b.column}`).join(', ')}`;
    return [[label, apart.length === 0 ? 'no' : apart.length === pairs.length ? 'yes' : columns]];
  });
  return Object.fromEntries(entries);
}

/** The groups with the same label come one after the other. */
function joinedPlot(systems: readonly string[], plots: Plots): Plot | undefined {
  const first = plots.find((plot) => plot !== undefined);
  if (first === undefined) return undefined;
  const { title, unit, limit } = first;
  return {
    title,
    unit,
    ...(limit === undefined ? {} : { limit }),
    groups: labelsOf(plots).flatMap((label) =>
      plots.flatMap((plot, i) => {
        const group = plot?.groups.find((each) => each.label === label);
        return group === undefined ? [] : [{ ...group, label: `${label}: ${systems[i]}` }];
      }),
    ),
  };
}

function labelsOf(plots: Plots): readonly string[] {
  return [...new Set(plots.flatMap((plot) => plot?.groups.map(({ label }) => label) ?? []))];
}

/** With as much of the settings as tells the columns apart. */
function columnNames(scorecards: readonly Scorecard[]): readonly string[] {
  const nameOf = ({ system, mutant }: Setting) =>
    shortened(basename(system) + (mutant === undefined ? '' : ` [${mutant}]`), longestName);
  const wordings: readonly ((scorecard: Scorecard) => string)[] = [
    ({ setting }) => nameOf(setting),
    ({ setting }) => `${nameOf(setting)}, ${setting.environment}`,
    ({ setting, startedAt }) => `${nameOf(setting)}, ${startedAt.slice(0, 19).replace('T', ' ')}`,
  ];
  const names = wordings.map((wording) => scorecards.map(wording));
  return (
    names.find((each) => new Set(each).size === each.length) ??
    scorecards.map(({ setting }, i) => `${i + 1}: ${nameOf(setting)}`)
  );
}
