// Words of a command line that are common in other programs.

const versionWords: readonly string[] = ['version', '-v', '-V'];

/** `help test`, `-v` and `Test` mean the same as in other programs; a repeated --nemesis adds faults. */
export function withCommonSpellings(
  [first = '', ...others]: readonly string[],
  commands: readonly string[],
): readonly string[] {
  if (versionWords.includes(first)) return ['--version'];
  const command = commands.find((name) => name === first.toLowerCase()) ?? first;
  if (command === 'help') {
    const [about = ''] = others.map((word) => word.toLowerCase());
    return about === '' ? ['--help'] : commands.includes(about) ? [about, '--help'] : [about];
  }
  const words = first === '' && others.length === 0 ? [] : [command, ...others];
  if (command === 'test') return joined('--nemesis', words, togetherOf);
  if (command !== 'gate') return words;
  return ['--env', '--system'].reduce<readonly string[]>(
    (each, flag) => joined(flag, each, (values) => values.join(',')),
    joined('--nemesis', words, (values) => values.join(faultSetSeparator)),
  );
}

/** Between the faults of different cells, which repeated flags of `faultline gate` name. */
export const faultSetSeparator = ';';

/** `none` replaces the values before it, and values after it replace `none`. */
function togetherOf(values: readonly string[]): string {
  return values.at(-1) === 'none' ? 'none' : values.slice(values.lastIndexOf('none') + 1).join(',');
}

/** Makes one flag of a repeated one. */
function joined(
  flag: string,
  words: readonly string[],
  join: (values: readonly string[]) => string,
): readonly string[] {
  const values: string[] = [];
  const others: string[] = [];
  let place = 0;
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string;
    const isWhole = word.startsWith(`${flag}=`);
    if (word !== flag && !isWhole) {
      others.push(word);
      continue;
    }
    const value = isWhole ? word.slice(flag.length + 1) : words[++at];
    // The parser refuses the missing value.
    if (value === undefined || (!isWhole && value.startsWith('-'))) return words;
    if (values.length === 0) place = others.length;
    values.push(value);
  }
  if (values.length < 2) return words;
  return others.toSpliced(place, 0, flag, join(values));
}
