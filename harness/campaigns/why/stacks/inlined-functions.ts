// Finds the code of inlined functions, which have no symbol and no single entry. Only gdb's Python API tells where they are.

import type { Program } from '../inspection/journal.ts';
import { type NativeFrame, runGdb } from './gdb.ts';

/** Reading all debug information of a larger executable takes too long. */
const maxFunctions = 3_000;

const script = (addresses: readonly number[]): string => `
import json
files = {table.fullname(): table for table in (gdb.find_pc_line(pc).symtab for pc in ${JSON.stringify(addresses)}) if table}
for table in files.values():
    for line in table.linetable():
        block = gdb.block_for_pc(line.pc) if line.line and line.pc >= ${Math.min(...addresses)} else None
        while block and not block.function:
            block = block.superblock
        if block and not block.superblock.is_static:
            position = gdb.find_pc_line(line.pc)
            print(json.dumps(dict(address=line.pc, function=block.function.name, file=(position.symtab or table).fullname(), line=position.line)))
`;

/**
 * The start of each line of an inlined function, with that function's name. `functions` are the addresses of
 * the executable's symbols. Empty without gdb, its Python or debug information.
 */
export async function inlinedFunctions(
  directory: string,
  program: Program,
  functions: readonly number[],
): Promise<readonly NativeFrame[]> {
  if (functions.length === 0 || functions.length > maxFunctions) return [];
  const output =
    (await runGdb(directory, program, [`python exec(${JSON.stringify(script(functions))})`])) ?? '';
  return (output.match(/^\{"address".*\}$/gm) ?? []).map((line) => JSON.parse(line) as NativeFrame);
}
