// Compares what the table says about a stack with what Go's own runtime says.

import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, it } from 'vitest';
import { testsNeed } from '../../../../cluster/built-in/scenarios/process-node.fixture.ts';
import { goCompilers } from '../../../simulator/go-versions.fixture.ts';
import { ElfFile } from './elf-file.ts';
import { GoTable } from './go-table.ts';

const source = `package main
import "runtime"
//go:noinline
func report() {
  pcs := make([]uintptr, 3)
  runtime.Callers(2, pcs)
  println(pcs[0] - 1)
  frames := runtime.CallersFrames(pcs)
  for range pcs { frame, _ := frames.Next(); println(frame.Function, frame.Line) }
}
func inner() { report() }
func outer() { inner() }
func main() { outer() }`;

const canRun = process.platform === 'linux' && testsNeed(['go'], 'golang-go');

describe.runIf(canRun).each(goCompilers())('a stripped executable from %s', (go) => {
  let executable: Buffer;
  let printed: readonly string[];
  beforeAll(async () => {
    const cwd = await mkdtemp(join(tmpdir(), 'faultline-'));
    try {
      await writeFile(join(cwd, 'main.go'), source);
      await execa(go, ['build', '-ldflags=-s -w', 'main.go'], { cwd });
      executable = await readFile(join(cwd, 'main'));
      printed = (await execa(join(cwd, 'main'))).stderr.split('\n');
    } finally {
      await rm(cwd, { recursive: true });
    }
  }, 600_000);

  /** `change` gets the words of the module data. */
  function framesAfter(change: (module: BigUint64Array) => void): readonly string[] | undefined {
    const bytes = Buffer.from(executable);
    const elf = new ElfFile(bytes);
    const words = new BigUint64Array(bytes.buffer, 0, bytes.length >> 3);
    const module = words.findIndex((word, i) => {
      const header = elf.offsetOf(Number(word));
      return (
        header !== undefined &&
        bytes.readInt32LE(header) >> 4 === -1 &&
        words[i + 1] === word + bytes.readBigUInt64LE(header + 32)
      );
    });
    change(words.subarray(module, module + 64));
    return GoTable.find(elf)
      ?.positionsAt(Number(printed[0]))
      .map((each) => `${each.function} ${each.line}`);
  }

  it('has the frames of inlined calls', () => {
    expect(printed.slice(1)).toEqual(['main.inner 11', 'main.outer 12', 'main.main 13']);
    expect(framesAfter(() => {})).toEqual(printed.slice(1));
  });

  it('has them if gofunc has moved, as in Go 1.27', () => {
    expect(framesAfter((module) => module.copyWithin(38, 35))).toEqual(printed.slice(1));
  });

  it('has no frames rather than wrong ones in an unknown layout', () => {
    expect(framesAfter((module) => module.fill(module[22] ?? 0n, 35))).toEqual([]);
    expect(framesAfter((module) => module.copyWithin(20, 19))).toBeUndefined();
  });
});
