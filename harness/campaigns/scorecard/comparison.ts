// Compares scorecards, with one row per guarantee and one column per system.

import { basename } from 'node:path';
import { shortened } from '../../../reports/text/safe-text.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { guarantees } from './guarantees/registry.ts';
import { medianOf, rangeText, type Unit, valueText } from './measured-values.ts';
import type { Plot, Row, Scorecard, Setting } from './scorecard.ts';
import { medianRange, type Range } from './spread.ts';

const maxNameLength = 24;
export const differencesTitle = 'different';

export interface Comparison {
  /** The column names, which are unique. */
  readonly systems: readonly string[];
  readonly rows: readonly ComparedRow[];
  /** Set if the systems' times cannot be compared. */
  readonly note?: string;
}

export interface ComparedRow {
  readonly name: string;
  readonly title: string;
  /** One for each system. */
  readonly cells: readonly ComparedCell[];
  /** What the figures measure, their unit, and whether higher or lower is better. */
  readonly measured?: string;
  /** By figure: whether the systems differ by more than two runs of one system would. */
  readonly differences: Readonly<Record<string, string>>;
  /** The values of all systems on one axis. */
  readonly plot?: Plot;
}

export interface ComparedCell extends Pick<Row, 'standing' | 'sentence'> {
  /** Each measurement's median, with the prediction interval for another run's median. */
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
  const order = guarantees.map(({ name }) => name).filter((name) => titles.has(name));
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

/** For example, `Time to 90 % of healthy throughput, by round (in ms or s, lower is better)`. */
function measuredText(plot: Plot): string {
  return `${plot.title} (${units[plot.unit]}, ${isLowerBetter(plot) ? 'lower' : 'higher'} is better)`;
}

/** Lower is better for times, and for ratios with an upper bound. */
function isLowerBetter({ unit, limit }: Plot): boolean {
  return unit === 'ms' || (unit === 'ratio' && limit !== undefined);
}

/** `plots` holds every system's plot, or is empty if the figures cannot be compared. */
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
      const [better, worse] = plot && isLowerBetter(plot) ? [isBelow, isAbove] : [isAbove, isBelow];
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
  return a.max < b.min;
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

/** Each system's plot for one guarantee; undefined if it has a different unit. */
type Plots = readonly (Plot | undefined)[];

/** Systems differ where their ranges do not overlap. */
function differencesOf(plots: Plots, isSimulated: boolean): ComparedRow['differences'] {
  const entries = labelsOf(plots).flatMap((label) => {
    const measured = rangesOf(plots, label, isSimulated);
    const pairs = measured.flatMap((a, i) => measured.slice(i + 1).map((b) => [a, b] as const));
    if (pairs.length === 0) return [];
    const disjoint = pairs.filter(([a, b]) => isBelow(a.range, b.range) || isBelow(b.range, a.range));
    const columns = `columns ${disjoint.map(([a, b]) => `${a.column} and ${b.column}`).join(', ')}`;
    return [[label, disjoint.length === 0 ? 'no' : disjoint.length === pairs.length ? 'yes' : columns]];
  });
  return Object.fromEntries(entries);
}

/** Merges the systems' plots, placing groups with the same label next to each other. */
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

/** Names the columns with just enough of their settings to tell them apart. */
function columnNames(scorecards: readonly Scorecard[]): readonly string[] {
  const nameOf = ({ system, mutant }: Setting) =>
    shortened(basename(system) + (mutant === undefined ? '' : ` [${mutant}]`), maxNameLength);
  const formats: readonly ((scorecard: Scorecard) => string)[] = [
    ({ setting }) => nameOf(setting),
    ({ setting }) => `${nameOf(setting)}, ${setting.environment}`,
    ({ setting, startedAt }) => `${nameOf(setting)}, ${startedAt.slice(0, 19).replace('T', ' ')}`,
  ];
  const names = formats.map((format) => scorecards.map(format));
  return (
    names.find((each) => new Set(each).size === each.length) ??
    scorecards.map(({ setting }, i) => `${i + 1}: ${nameOf(setting)}`)
  );
}
