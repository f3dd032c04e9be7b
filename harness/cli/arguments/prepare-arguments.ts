// Accepts spellings that are common in other command-line tools.

const versionSpellings: readonly string[] = ['version', '-v', '-V'];

/** `help test`, `-v` and `Test` mean the same as in other programs; a repeated --nemesis adds faults. */
export function withCommonSpellings(
  [first = '', ...others]: readonly string[],
  commands: readonly string[],
): readonly string[] {
  if (versionSpellings.includes(first)) return ['--version'];
  const command = commands.find((name) => name === first.toLowerCase()) ?? first;
  if (command === 'help') {
    const [about = ''] = others.map((arg) => arg.toLowerCase());
    return about === '' ? ['--help'] : commands.includes(about) ? [about, '--help'] : [about];
  }
  const argv = first === '' && others.length === 0 ? [] : [command, ...others];
  if (command === 'test') return joined('--nemesis', argv, togetherOf);
  if (command !== 'gate') return argv;
  return ['--env', '--system'].reduce<readonly string[]>(
    (each, flag) => joined(flag, each, (values) => values.join(',')),
    joined('--nemesis', argv, (values) => values.join(faultSetSeparator)),
  );
}

/** Separates the values of a repeated --nemesis of `faultline gate`, each of which is a different test. */
export const faultSetSeparator = ';';

/** `none` replaces the values before it, and values after it replace `none`. */
function togetherOf(values: readonly string[]): string {
  return values.at(-1) === 'none' ? 'none' : values.slice(values.lastIndexOf('none') + 1).join(',');
}

/** Merges the occurrences of a repeated flag. */
function joined(
  flag: string,
  argv: readonly string[],
  join: (values: readonly string[]) => string,
): readonly string[] {
  const values: string[] = [];
  const others: string[] = [];
  let position = 0;
  for (let at = 0; at < argv.length; at++) {
    const arg = argv[at] as string;
    const isWhole = arg.startsWith(`${flag}=`);
    if (arg !== flag && !isWhole) {
      others.push(arg);
      continue;
    }
    const value = isWhole ? arg.slice(flag.length + 1) : argv[++at];
    // The parser refuses the missing value.
    if (value === undefined || (!isWhole && value.startsWith('-'))) return argv;
    if (values.length === 0) position = others.length;
    values.push(value);
  }
  if (values.length < 2) return argv;
  return others.toSpliced(position, 0, flag, join(values));
}
