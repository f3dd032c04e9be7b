// `faultline completion`: the script that completes commands in a shell, and the words that it offers.

import { flagNames } from '../plan/flags/parse-args.ts';
import type { Command, ListName } from './commands.ts';

const script = `# Completion for bash and zsh. Add this line to ~/.bashrc or ~/.zshrc:
#   eval "$(faultline completion)"
_faultline() {
  local word="\${COMP_WORDS[COMP_CWORD]}"
  COMPREPLY=($(compgen -W "$(faultline completion -- "\${COMP_WORDS[@]:1:COMP_CWORD}")" -- "$word"))
}
[ -z "$ZSH_VERSION" ] || { autoload -U +X compinit bashcompinit && compinit -u && bashcompinit; }
complete -o default -F _faultline faultline
`;

/** The list that completes each flag or argument. */
const listOf: Readonly<Record<string, ListName>> = {
  nemesis: 'faults',
  fault: 'faults',
  env: 'environments',
  system: 'systems',
  model: 'models',
  mutant: 'mutants',
  workload: 'workloads',
};

/** `words` is the command line after `faultline`, up to the word to complete. Without words, prints the script. */
export async function completionCommand(
  commands: readonly Command[],
  argv: readonly string[] = [],
): Promise<number> {
  process.stdout.write(argv.length === 0 ? script : `${(await completions(commands, argv)).join('\n')}\n`);
  return 0;
}

/** If there are no completions, the shell offers files. */
export async function completions(
  commands: readonly Command[],
  argv: readonly string[],
): Promise<readonly string[]> {
  const [current = '', ...earlier] = argv.toReversed();
  // For bash, `--env=sim` is three words.
  const before = earlier.find((word) => word !== '=') ?? '';
  if (argv.length === 1) return commands.map(({ name }) => name);
  const command = commands.find(({ name }) => name === argv[0]);
  if (command === undefined) return [];
  if (current.startsWith('-')) return flagNames(command.flags);
  const [positional] = Object.keys(command.positionals);
  const name = (argv.length === 2 ? positional : undefined) ?? before.replace(/^--/, '');
  const choices = { ...command.flags, ...command.positionals }[name]?.choices;
  if (choices !== undefined) return choices;
  const list = listOf[name];
  if (list === undefined) return [];
  // Faults are separated by commas, and the shell replaces the whole word.
  const typed = current.slice(0, current.lastIndexOf(',') + 1);
  const { nameLists } = await import('./help/listed-names.ts');
  return nameLists[list].entries.map((entry) => typed + entry.name);
}
