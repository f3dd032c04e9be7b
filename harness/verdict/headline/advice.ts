// Advice for an unknown verdict: what to change to get a definite one, most useful first.

import type { UnknownReason } from '../../../checkers/checker.ts';
import type { Counterexample } from '../../../checkers/counterexample.ts';
import { canonicalJson } from '../../../checkers/json.ts';
import { shellWords } from '../../core/process/shell-words.ts';
import type { Ending, Repetition } from './ending.ts';

type Checked = Pick<Ending, 'result' | 'partial' | 'endedEarly' | 'plan' | 'repetition'>;

export function adviceFor(checked: Checked): readonly string[] {
  const { result, partial, endedEarly, plan } = checked;
  const all = Object.values(result.parts ?? { whole: result }).flatMap((part) => part.lacks ?? []);
  // A cluster that did not recover explains why later calls did not succeed.
  const isStalled = all.some(({ of }) => of === 'recovery');
  const lacks = all.filter(({ of }) => !isStalled || (of !== 'success' && of !== 'function'));
  const completion =
    plan === undefined ? 'check the whole file, or remove its incomplete last line' : 'let the run finish';
  return [
    ...new Set([
      ...(endedEarly === undefined ? [] : ['run again without --fail-fast']),
      ...(partial && endedEarly === undefined ? [completion] : []),
      ...lacks.flatMap((lack) => adviceOn(lack, checked)),
      ...(plan?.mutantAdvice ?? []),
    ]),
  ];
}

const longerGenerator = "let the workload's generator run until the test ends";

function adviceOn(lack: UnknownReason, { plan, repetition }: Checked): string | readonly string[] {
  switch (lack.of) {
    case 'time':
    case 'memory':
    case 'heap':
      return [
        moreOf(lack.of, repetition),
        ...(plan ? ['make the run cheaper to check: --values unique, or a smaller --ops-per-key'] : []),
      ];
    case 'algorithm':
      return 'omit --algorithm, so that the checker can choose one';
    case 'success':
      return plan === undefined
        ? 'record a history in which at least one operation succeeds'
        : 'look for the cause in the node logs (nodes/ in the run directory)';
    case 'final-polls':
      return plan === undefined
        ? 'poll again at the end of the history until all records have arrived, or accept them with --allow unseen'
        : 'use a longer --final-timeout, or accept undelivered records with --allow unseen';
    case 'recovery':
      return 'check the node logs (nodes/ in the run directory); if the store needs more time, raise --recovery-timeout';
    case 'calls':
      return longerGenerator;
    case 'closing-calls':
      return [longerGenerator, 'skip the recovery check with progressCalls: []'];
    case 'deadline':
      return 'raise --final-timeout if the system needs more time; with --env sim, a missed deadline is a violation if the system serves';
    case 'files':
      return [
        'make the store keep these files in `data` or in a volume, or list them in `logFiles` if they are logs',
        ...(plan?.environment === 'docker'
          ? ['use --env sim, where disk faults reach all files of a container']
          : []),
      ];
    case 'fault':
      if (lack.wasUnused)
        return `use a longer --time-limit or a higher --rate, check that the store keeps its files in \`data\`, or leave out ${lack.name}`;
      return lack.tries === 0
        ? 'use a longer --time-limit, or a shorter --nemesis-interval'
        : 'use fewer faults in --nemesis, or a longer --time-limit';
    case 'links':
      if (plan?.roles !== undefined)
        return `aim the fault at services that talk to each other, or leave out ${lack.name}`;
      return [
        'make the nodes connect to each other only at the addresses in `peers`: `start` must pass them to the process',
        ...(plan?.environment === 'local' ? [announcedAddressAdvice] : []),
      ];
    case 'function':
      return `use a longer ${lack.when === 'before' ? '--warm-up' : '--time-limit'}, or a higher --rate`;
  }
}

/** The factor by which the suggested budget grows. */
const growth = 4;

function moreOf(lack: 'time' | 'memory' | 'heap', repetition: Repetition | undefined): string {
  const change = {
    time: 'use a longer --time-budget',
    memory: 'use a larger --memory-budget',
    heap: 'give Node.js more heap (NODE_OPTIONS=--max-old-space-size=MIB)',
  }[lack];
  if (repetition === undefined) return change;
  const { command, timeMs, memoryBytes } = repetition;
  const mebibytes = Math.ceil((growth * memoryBytes) / 2 ** 20);
  const repeated = {
    time: `${command} --time-budget ${Math.ceil((growth * timeMs) / 1000)}s`,
    memory: `${command} --memory-budget ${mebibytes}`,
    heap: `NODE_OPTIONS=--max-old-space-size=${mebibytes} ${command}`,
  }[lack];
  return `check the same history with more ${lack === 'heap' ? 'heap' : lack}: ${repeated}`;
}

/** Longer initial values are not written out. */
const LONG_VALUE = 60;

/** For imported histories: the option, if any, under which the first violation disappears. */
export function assumptionAdvice(found: readonly Counterexample[]): readonly string[] {
  const [first] = found;
  if (first?.validIf === undefined) return [];
  const likeKnossos =
    'Knossos treats a read of nil as a read of an unknown value, and --nil-reads unknown does the same';
  if (first.validIf.of === 'nil-reads') return [likeKnossos];
  const { object, canBeUnknown } = first.validIf;
  const text = canonicalJson(first.validIf.value);
  const isKeyed = first.operations[0]?.call.key !== undefined;
  const isShort = text.length <= LONG_VALUE;
  // --initial applies to all keys.
  const isShared = found.every(
    ({ validIf }) => validIf?.of === 'initial' && canonicalJson(validIf.value) === text,
  );
  const options = [
    ...(isShort && isShared ? [shellWords(['--initial', text])] : []),
    ...(canBeUnknown ? ['--initial unknown'] : []),
  ];
  if (options.length === 0) return [];
  const held = `${isKeyed ? `key ${first.key}` : `the ${object}`} held ${isShort ? text : 'a value'} before`;
  return [`if ${held}, use ${options.join(' or ')}`];
}

export const announcedAddressAdvice =
  'with --env local, each node reaches its peers at different proxy addresses, so a store whose nodes announce their own addresses or compare member lists needs --env docker or --env sim';
