// Turns the addresses of a C, C++ or Rust program into functions, files and lines, with gdb.

import { basename } from 'node:path';
import { defined } from '../../../core/defined.ts';
import type { Frame } from '../../../run-directory/explanation.ts';
import type { Capture, FunctionEntry, Journal, Program } from '../inspection/journal.ts';
import type { ElfFile } from './elf-file.ts';
import { type NativeFrame, queryGdb } from './gdb.ts';
import { inlinedFunctions } from './inlined-functions.ts';
import { isOwnNativeCode, isRuntimeFunction, missingLinesText } from './own-code.ts';
import type { Resolved, Symbols } from './symbols.ts';

export async function nativeSymbols(
  directory: string,
  program: Program,
  elf: ElfFile,
  bias: number,
): Promise<Symbols> {
  const functions = elf.functions().flatMap(({ name, address }) => (isRuntimeFunction(name) ? [] : address));
  const found = await inlinedFunctions(directory, program, functions);
  const inlined = new Map(
    found.filter((frame) => frameOf(frame, program.path).isOwn).map((frame) => [frame.address, frame]),
  );
  // A function that begins with inlined code keeps its own name.
  for (const address of functions) inlined.delete(address);
  const debugInfo = elf.hasSection('.debug_line');
  return {
    hasStacks: true,
    watched: [...functions, ...inlined.keys()].map((address) => address + bias),
    resolve: (journal) => resolveWithGdb(journal, program, bias, inlined, debugInfo),
  };
}

async function resolveWithGdb(
  journal: Journal,
  program: Program,
  bias: number,
  inlined: ReadonlyMap<number, NativeFrame>,
  debugInfo: boolean,
): Promise<Resolved> {
  const name = basename(program.path);
  const stacks = new Map<Capture | FunctionEntry, readonly Frame[]>();
  const events = [...journal.captures, ...journal.entries].filter(
    (event) => event.program === program.number,
  );
  // Processes with the same libraries at the same addresses share a session.
  const mappingsOf = ({ capture }: Capture) =>
    journal.mappings.filter((mapping) => mapping.capture === capture);
  const sessions = Map.groupBy(
    events.filter((event) => event.kind === 'capture'),
    (capture) =>
      mappingsOf(capture)
        .map(({ file, address }) => `${file}@${address}`)
        .join(),
  );
  let entries = events.filter((event) => event.kind === 'entry');
  for (const captures of sessions.values()) {
    const addresses = [...new Set(entries.map(({ address }) => address - bias))].filter(
      (address) => !inlined.has(address),
    );
    const mappings = captures.slice(0, 1).flatMap(mappingsOf);
    const threads = captures.map(({ capture }, index) => ({
      capture,
      thread: index - captures.findIndex((first) => first.capture === capture) + 1,
    }));
    const answers = await queryGdb(journal.directory, program, { addresses, threads, mappings });
    if (answers === undefined)
      return { stacks, gap: `There are no stacks of ${name}, because gdb is not installed.` };
    const libraryAt = (address: number): string =>
      mappings.findLast((each) => each.address <= address)?.path ?? '';
    for (const [index, capture] of captures.entries())
      stacks.set(
        capture,
        (answers.stacks[index] ?? []).map((frame) => frameOf(frame, libraryAt(frame.address))),
      );
    for (const entry of entries) {
      const position =
        inlined.get(entry.address - bias) ?? answers.positions[addresses.indexOf(entry.address - bias)];
      stacks.set(entry, position === undefined ? [] : [frameOf(position, program.path)]);
    }
    // Entries are in the executable, so the first session resolves them all.
    entries = [];
  }
  const own = [...stacks.values()].flat().filter(({ isOwn }) => isOwn);
  if (!own.some(({ line }) => line !== undefined))
    return { stacks, gap: missingLinesText(program.path, { debugInfo, names: own.length > 0 }) };
  // With debug information, the functions that lack it are from static libraries.
  const withLines = ({ isOwn, ...frame }: Frame): Frame => ({
    ...frame,
    ...(isOwn && frame.line !== undefined && { isOwn }),
  });
  return { stacks: new Map([...stacks].map(([event, frames]) => [event, frames.map(withLines)])) };
}

function frameOf({ function: symbol, file, line }: NativeFrame, library: string): Frame {
  if (symbol === undefined) return { function: library === '' ? '?' : `? in ${basename(library)}` };
  // Parameter types, and the hashes in Rust's names, only make a stack harder to read.
  const name = symbol.replace(/(?<=[\w>])\(.*\)(?: const)?$|::h[\da-f]{16}$/, '');
  const frame = { function: name, ...defined({ file, line }) };
  return { ...frame, ...(isOwnNativeCode(frame, library) && { isOwn: true }) };
}
