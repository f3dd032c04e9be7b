// Reads stacks from the simulator's core files with gdb, and finds the source lines of addresses.

import { execa } from 'execa';
import { defined } from '../../../core/defined.ts';
import { copyName, coreName, hasCopy, type Mapping, type Program } from '../inspection/journal.ts';

export interface NativeFrame {
  readonly address: number;
  /** Absent if no symbol covers the address. */
  readonly function?: string;
  readonly file?: string;
  readonly line?: number;
}

const maxFrames = 48;
const timeoutMs = 120_000;
/** The mode of `-data-disassemble` that adds each instruction's file and line. */
const withSourceLines = 5;
const separator = '--- faultline';

/** A store's files must not make gdb run scripts or use the network, and this machine's libraries are not the node's. */
export const gdbSettings: readonly string[] = [
  'set auto-load off',
  'set debuginfod enabled off',
  'set auto-solib-add off',
  'set sysroot /nonexistent',
  'set confirm off',
  'set print asm-demangle on',
];

/** Loads the symbols of a process. Paths are relative to the directory with the copies. */
export function symbolCommands(program: Program, mappings: readonly Mapping[]): readonly string[] {
  const libraries = mappings.filter((each) => hasCopy(each) && each.file !== program.file);
  return libraries.map(({ file, address }) => `add-symbol-file ${copyName(file)} -o ${address}`);
}

export interface GdbQueries {
  /** Addresses in the executable's file. */
  readonly addresses: readonly number[];
  /** Threads of core files of one process, numbered from 1 in each. */
  readonly threads: readonly { readonly capture: number; readonly thread: number }[];
  readonly mappings: readonly Mapping[];
}

/** The answers are in the order of the queries. Undefined if gdb cannot be started. */
export async function queryGdb(
  directory: string,
  program: Program,
  { addresses, threads, mappings }: GdbQueries,
): Promise<
  { positions: readonly (NativeFrame | undefined)[]; stacks: readonly (readonly NativeFrame[])[] } | undefined
> {
  const ask = (query: string): string[] => [`echo \\n${separator}\\n`, `interpreter-exec mi "${query}"`];
  const commands = [
    ...addresses.flatMap((address) =>
      ask(`-data-disassemble -s ${address} -e ${address + 1} -- ${withSourceLines}`),
    ),
    ...threads.flatMap(({ capture, thread }, index) => [
      ...(capture === threads[index - 1]?.capture ? [] : [`core-file ${coreName(capture)}`]),
      ...(index === 0 ? symbolCommands(program, mappings) : []),
      ...ask(`-stack-list-frames --thread ${thread} 0 ${maxFrames}`),
    ]),
  ];
  const stdout = await runGdb(directory, program, commands);
  if (stdout === undefined) return undefined;
  const answers = stdout
    .split(`${separator}\n`)
    .slice(1)
    .map((text) => /^\^done,.*/m.exec(text)?.[0] ?? '');
  return {
    positions: addresses.map((_, index) => parseFrame(answers[index] ?? '')),
    stacks: threads.map((_, index) =>
      (answers[addresses.length + index] ?? '')
        .split('frame={level=')
        .flatMap((text) => parseFrame(text) ?? []),
    ),
  };
}

/** Resolves to its output, or to undefined if gdb is not installed. */
export async function runGdb(
  directory: string,
  program: Program,
  commands: readonly string[],
): Promise<string | undefined> {
  const settings = gdbSettings.flatMap((setting) => ['-iex', setting]);
  const argv = [
    '-nx',
    '-batch',
    ...settings,
    ...commands.flatMap((command) => ['-ex', command]),
    copyName(program.file),
  ];
  const { stdout, code } = await execa('gdb', argv, {
    cwd: directory,
    reject: false,
    stdin: 'ignore',
    stderr: 'ignore',
    timeout: timeoutMs,
  });
  return code === 'ENOENT' ? undefined : stdout;
}

/** Reads a frame or an instruction in the format of gdb's machine interface. */
function parseFrame(text: string): NativeFrame | undefined {
  const member = (name: string): string | undefined => {
    const quoted = new RegExp(String.raw`[{,]${name}="((?:[^"\\]|\\.)*)"`).exec(text)?.[1];
    return quoted && unescaped(quoted);
  };
  const [address, name, line] = [member('addr(?:ess)?'), member('func(?:-name)?'), member('line')];
  if (address === undefined) return undefined;
  return {
    address: Number(address),
    ...defined({
      function: name === '??' ? undefined : name,
      file: member('fullname') ?? member('file'),
      line: line === undefined ? undefined : Number(line),
    }),
  };
}

/** gdb writes bytes beyond ASCII in octal. */
function unescaped(text: string): string {
  const bytes = Buffer.from(text)
    .toString('latin1')
    .replace(/\\([0-7]{3}|.)/g, (_, escaped: string) =>
      escaped.length === 1 ? escaped : String.fromCharCode(Number.parseInt(escaped, 8)),
    );
  return Buffer.from(bytes, 'latin1').toString();
}
