// Chooses the workload, faults and settings that a trial combines. Consecutive seeds form a block, in which each trial
// greedily covers the most new pairs of them. Pure, apart from a cache.

import { type Random, Stream } from '../../../core/random.ts';
import { stormFault } from '../../../facts/storm-conditions.ts';
import { faultNames, faultTraits } from '../../../nemesis/registry.ts';
import { preferring } from '../../../nemesis/targets.ts';
import { type Feature, PairCoverage } from './pair-coverage.ts';
import { largeClusterSize, type SearchedWorkload, type StoreSearch } from './search-space.ts';
import { canHaveTheme, faultsOfTheme, type Theme, workloadOfTheme } from './trial-themes.ts';

export interface Combination {
  readonly workload: SearchedWorkload;
  readonly faults: readonly string[];
  readonly settings: readonly (readonly [name: string, value: string])[];
  readonly nodes: NonNullable<StoreSearch['nodes']>;
  /** The trial has many faults, and needs more time. */
  readonly isLong: boolean;
  /** `turn`: how many earlier trials of the block have this theme. */
  readonly theme?: { readonly name: Theme; readonly turn: number };
  /** The trial opens a block, and may be the only trial of a short campaign. */
  readonly isFirst: boolean;
  /** For each of the faults, how many earlier trials of the block have it. */
  readonly turns?: readonly number[];
}

interface Shape {
  readonly faults: number;
  /** How many of them may kill, pause or isolate nodes. With more, the cluster would rarely serve. */
  readonly maxDisruptive: number;
  /** The share of these trials that have five nodes instead of three, which costs more. */
  readonly largeShare?: number;
  readonly isLong?: true;
  /** The first that the campaign can have chooses the faults instead. */
  readonly themes?: readonly Theme[];
}

/**
 * Trials take these shapes in turn. Many faults cover pairs quickly, but one fault can hide a bug that another exposes (Groce et al.,
 * "Swarm Testing", ISSTA 2012). Their number is prime, so that every shard gets all of them.
 */
const shapes: readonly Shape[] = [
  { faults: 3, maxDisruptive: 2 },
  { faults: 2, maxDisruptive: 2, themes: ['outages'] },
  { faults: 1, maxDisruptive: 1, themes: ['storm', 'membership'] },
  { faults: 2, maxDisruptive: 2, largeShare: 1 / 4, themes: ['retries', 'storm'] },
  { faults: 1, maxDisruptive: 1, themes: ['damage', 'storm'] },
  { faults: 6, maxDisruptive: 5, largeShare: 1 / 4, isLong: true },
  { faults: 3, maxDisruptive: 2, themes: ['membership', 'outages'] },
  { faults: 3, maxDisruptive: 3, largeShare: 1 },
  { faults: 2, maxDisruptive: 2, themes: ['storm'] },
  { faults: 4, maxDisruptive: 3, themes: ['damage', 'storm'] },
  { faults: 1, maxDisruptive: 1, themes: ['membership'] },
];

/** Enough for all pairs of about 20 faults. */
const blockSize = 12 * shapes.length;
/** From this trial on, faults that none has had come first. The last of the shapes gets all that are still left. */
const firstCatchUp = shapes.findIndex(({ isLong }) => isLong);
const candidatesPerTrial = 6;
/** Less than a new pair of faults gains. Once all pairs are covered, it keeps the same few combinations from always winning. */
const noise = 0.3;
const firstFaultChoices = 4;
const alone: Feature = { name: 'no other fault', weight: 3 };
const maxCachedBlocks = 16;

/** The faults that find the most bugs, and those that mostly repeat another. */
const faultWeights: Readonly<Record<string, number>> = {
  partition: 4,
  power: 3,
  kill: 3,
  pause: 3,
  'catch-up': 3,
  freeze: 1,
  terminate: 1,
  loss: 1,
};

/** Faults that an adapter implements reach code that nothing else does. */
function faultWeight(fault: string): number {
  if (Object.hasOwn(faultWeights, fault)) return faultWeights[fault] as number;
  const isAdministrative = ['none', 'versions'].includes(faultTraits(fault).targets);
  return isAdministrative || !faultNames.includes(fault) ? 4 : 2;
}

/** A workload with many different calls has more to exercise. */
function workloadWeight({ calls = 0 }: SearchedWorkload): number {
  return Math.max(3, calls) / 2;
}

const blocksBySearch = new WeakMap<StoreSearch, Map<number, Block>>();

export function drawCombination(search: StoreSearch, seed: number): Combination {
  const blocks = blocksBySearch.get(search) ?? new Map<number, Block>();
  blocksBySearch.set(search, blocks);
  const number = Math.floor((seed - 1) / blockSize);
  const block = blocks.get(number) ?? new Block(search, Stream.of(number + 1).fork('store tests'));
  if (blocks.size >= maxCachedBlocks) blocks.clear();
  blocks.set(number, block);
  return block.at(seed - 1 - number * blockSize);
}

class Block {
  readonly #search: StoreSearch;
  readonly #stream: Stream;
  readonly #coverage = new PairCoverage();
  /** A storm comes only as a theme. */
  readonly #faults: readonly string[];
  readonly #disruptive: ReadonlySet<string>;
  readonly #trials: Combination[] = [];

  constructor(search: StoreSearch, stream: Stream) {
    this.#search = search;
    this.#stream = stream;
    this.#faults = search.faults.filter((fault) => search.storm === undefined || fault !== stormFault);
    this.#disruptive = new Set(search.faults.filter((fault) => faultTraits(fault).effect !== 'other'));
  }

  at(index: number): Combination {
    while (this.#trials.length <= index) this.#trials.push(this.#draw(this.#trials.length));
    return this.#trials[index] as Combination;
  }

  #draw(index: number): Combination {
    const { settings = {}, nodes, largerSizes = [nodes ?? largeClusterSize] } = this.#search;
    const shape = shapes[index % shapes.length] as Shape;
    const random = this.#stream.fork(index).source();
    // These are the same for all candidates, since the candidate with the most features would always win.
    const isLarge = random.next() < (shape.largeShare ?? 0);
    const size =
      isLarge && largerSizes.length > 0
        ? this.#stream.fork(`size ${index}`).source().pick(largerSizes)
        : (nodes ?? 3);
    const theme = shape.themes?.find((each) => canHaveTheme(this.#search, each));
    const workload = workloadOfTheme(this.#search, theme) ?? this.#nextWorkload(random);
    const choices = Object.entries(settings).map(
      ([name, values]) => [name, this.#valuesAt(index, name, values, theme)] as const,
    );
    const candidates = Array.from({ length: theme === undefined ? candidatesPerTrial : 1 }, () => {
      const setup = {
        workload,
        settings: choices.map(([name, values]) => [name, random.pick(values)] as const),
        nodes: size,
      };
      // Trials with one fault go through the faults by weight. Chasing the last pairs would spend them on the least productive ones.
      const others = shape.faults === 1 ? [alone] : featuresOf(setup, settings);
      const drawn =
        theme === undefined
          ? this.#chooseFaults(shape, others, random)
          : faultsOfTheme(theme, this.#search, random);
      const faults = [...new Set([...drawn, ...(index === shapes.length - 1 ? this.#undrawn() : [])])];
      return { ...setup, faults, features: [...others, ...faults.map(faultFeature)] };
    });
    const { features, ...best } = maxBy(
      candidates,
      (candidate) => this.#coverage.gainOf(candidate.features) + noise * random.next(),
    );
    // The pairs of a trial with a theme still need an ordinary trial, in which they overlap under load.
    if (theme === undefined) this.#coverage.cover(features);
    const turns = best.faults.map(
      (fault) => this.#trials.filter(({ faults }) => faults.includes(fault)).length,
    );
    const turn = this.#trials.filter((trial) => trial.theme?.name === theme).length;
    return {
      ...best,
      turns,
      ...(theme && { theme: { name: theme, turn } }),
      isLong: shape.isLong === true,
      isFirst: index === 0,
    };
  }

  #undrawn(): readonly string[] {
    return this.#faults.filter((fault) => !this.#trials.some(({ faults }) => faults.includes(fault)));
  }

  /** The workload that is furthest behind its share. Choosing by new pairs would give all of them the same share. */
  #nextWorkload(random: Random): SearchedWorkload {
    // The trials of a theme with its own workload come on top of that share.
    const shared = this.#trials.filter(({ theme }) => theme?.name !== 'membership');
    const trialsOf = (workload: SearchedWorkload): number =>
      shared.filter((trial) => trial.workload === workload).length;
    return maxBy(
      random.shuffle(this.#search.workloads),
      (workload) => workloadWeight(workload) / (trialsOf(workload) + 1 / 2),
    );
  }

  /** Each fault adds the most to those before it. The first is the best of a few random ones, so that candidates differ. */
  #chooseFaults(shape: Shape, others: readonly Feature[], random: Random): readonly string[] {
    const shuffled = random.shuffle(this.#faults);
    const undrawn = this.#trials.length < firstCatchUp ? [] : this.#undrawn();
    const chosen: string[] = [];
    while (chosen.length < shape.faults) {
      const isFull = chosen.filter((fault) => this.#disruptive.has(fault)).length >= shape.maxDisruptive;
      const allowed = shuffled.filter(
        (fault) => !chosen.includes(fault) && !(isFull && this.#disruptive.has(fault)),
      );
      const left = preferring((fault) => undrawn.includes(fault), allowed);
      if (left.length === 0) break;
      const features = [...others, ...chosen.map(faultFeature)];
      const gain = (fault: string): number =>
        this.#coverage.gainOfAdding(faultFeature(fault), features) + noise * random.next();
      chosen.push(maxBy(chosen.length === 0 ? left.slice(0, firstFaultChoices) : left, gain));
    }
    return chosen;
  }

  /** A threshold has its smallest value in two of every three trials, since only then does a short trial reach it often. */
  #valuesAt(
    index: number,
    name: string,
    values: readonly string[],
    theme: Theme | undefined,
  ): readonly string[] {
    const smallest = smallestOf(values);
    if (smallest === undefined) return values;
    if (theme === 'membership' || (theme === 'storm' && index % 2 === 0)) return [smallest];
    const group = Math.floor(index / 3);
    const larger = group === 0 ? 1 : this.#stream.fork(`setting ${name}`).integer(group, 3);
    return values.filter((value) => (value === smallest) !== (index % 3 === larger));
  }
}

/** Undefined unless the values are several different numbers. */
export function smallestOf(values: readonly string[]): string | undefined {
  const numbers = values.map(Number);
  if (new Set(values).size < 2 || !values.every((value) => /^-?[\d.]+$/.test(value))) return undefined;
  return values[numbers.indexOf(Math.min(...numbers))];
}

/** The first of the best items. */
function maxBy<T>(items: readonly T[], score: (item: T) => number): T {
  const scores = items.map(score);
  return items[scores.indexOf(Math.max(...scores))] as T;
}

function faultFeature(fault: string): Feature {
  return { name: `fault ${fault}`, weight: faultWeight(fault) };
}

function featuresOf(
  { workload, settings, nodes }: Pick<Combination, 'workload' | 'settings' | 'nodes'>,
  choices: NonNullable<StoreSearch['settings']>,
): readonly Feature[] {
  const settingWeight = (name: string, value: string): number => {
    const smallest = smallestOf(choices[name] ?? []);
    if (smallest === undefined) return 1;
    return value === smallest ? 5 : 0.1;
  };
  return [
    { name: `workload ${workload.name}`, weight: workloadWeight(workload) },
    ...settings.map(([name, value]) => ({
      name: `setting ${name}=${value}`,
      weight: settingWeight(name, value),
    })),
    ...(nodes === largeClusterSize ? [{ name: 'five nodes', weight: 1 }] : []),
  ];
}
