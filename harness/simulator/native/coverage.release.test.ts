// Function coverage of real executables: it lists exactly what ran, and does not change the run.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { testsNeed } from '../../../cluster/built-in/scenarios/process-node.fixture.ts';
import { goCompilers } from '../go-versions.fixture.ts';
import type { SimulationFacts } from '../simulation-facts.ts';
import { canSimulate, compileTestBinary, simulator, type TestBinary } from './simulator.fixture.ts';

const cSource = `#include <pthread.h>
#include <sys/wait.h>
#include <unistd.h>
static void *inThread(void *unused) { usleep(10); return unused; }
void inChild(void) { usleep(10); }
void neverCalled(void) { usleep(10); }
int main(void) {
  pthread_t thread;
  usleep(200000);
  pthread_create(&thread, 0, inThread, 0);
  pthread_join(thread, 0);
  if (fork() == 0) inChild(); else if (wait(0) > 0) inChild(), write(1, "done", 4);
}`;

const moduleSource = `static void __attribute__((noinline)) inModule(void) { __asm__(""); }
void load(void) { inModule(); }
void unload(void) {}`;

const hostSource = `#include <dlfcn.h>
int main(int count, char **arguments) { ((void (*)(void))dlsym(dlopen(MODULE, RTLD_NOW), "load"))(); }`;

const goSource = `package main
import "time"
//go:noinline
func inThread(done chan int) { done <- 1 }
//go:noinline
func neverCalled() { println() }
var never bool
func main() {
  time.Sleep(200 * time.Millisecond)
  done := make(chan int)
  go inThread(done)
  <-done
  if never { neverCalled() }
}`;

describe.runIf(canSimulate() && testsNeed(['go'], 'golang-go'))(
  'function coverage',
  { timeout: 600_000 },
  () => {
    let scratch: TestBinary;
    beforeAll(async () => {
      scratch = await compileTestBinary('faults');
      await writeFile(join(scratch.directory, 'store.c'), cSource);
      await writeFile(join(scratch.directory, 'store.go'), goSource);
      await writeFile(join(scratch.directory, 'cgo.go'), 'package main\nimport "C"');
    });
    afterAll(() => scratch[Symbol.asyncDispose]());

    let runs = 0;
    async function simulate(flags: readonly string[]) {
      const out = join(scratch.directory, `run-${++runs}`);
      const common = ['--seed', '1', '--out', out, '--summary', `${out}.json`, '--keep', scratch.directory];
      const onNode = ['/usr/bin/env', 'SIM_MACHINE=n1', join(scratch.directory, 'store')];
      await execa(simulator, [...common, ...flags, '--', ...onNode], { extendEnv: false });
      return { out, hash: (JSON.parse(await readFile(`${out}.json`, 'utf8')) as SimulationFacts).hash };
    }

    it('includes a module that the store loads, and not the C library', async () => {
      const cc = (input: string, ...args: string[]) =>
        execa('cc', ['-xc', '-', ...args], { cwd: scratch.directory, input });
      await cc(moduleSource, '-shared', '-fPIC', '-o', 'module.so');
      await cc(hostSource, `-DMODULE="${join(scratch.directory, 'module.so')}"`, '-o', 'store');
      const { out, hash } = await simulate(['--coverage']);
      const text = await readFile(`${out}.json.coverage`, 'utf8');
      // Like a tool, it exits before any of its calls count.
      expect(text.match(/(?<=^executable\t).*/gm)).toEqual(['module.so\tsymbols\t0', 'store\tsymbols\t0']);
      expect(
        text.match(/^\d\t.*\t(?:inModule|load|unload)$/gm)?.map((line) => line.replace(/\t.*\t/, ' ')),
      ).toEqual(['1 inModule', '1 load', '0 unload']);
      expect((await simulate([])).hash).toBe(hash);
    });

    it.each(['-gdwarf-2', '-gdwarf-4', '-gdwarf-5 -O2'])(
      'names the file of each function with %s',
      async (flags) => {
        const inScratch = (name: string) => join(scratch.directory, name);
        await writeFile(inScratch('log.h'), 'static inline int twice(int n) { return 2 * n; }');
        await writeFile(inScratch('log.c'), '#include "log.h"\nint append(int n) { return twice(n); }');
        const args = [...flags.split(' '), '-pthread', '-o', 'store', 'store.c', inScratch('log.c')];
        await execa('cc', args, { cwd: scratch.directory });
        const text = await readFile(`${(await simulate(['--coverage'])).out}.json.coverage`, 'utf8');
        expect(text.match(/[^\t]*\t(?:main|neverCalled|append)$/gm)?.toSorted()).toEqual([
          'log.c\tappend',
          'store.c\tmain',
          'store.c\tneverCalled',
        ]);
      },
    );

    it.each(goCompilers().flatMap((go) => ['.', 'main.go'].map((target) => [go, target] as const)))(
      'names the main module after %s build %s',
      async (go, target) => {
        const cwd = join(scratch.directory, 'module');
        await mkdir(join(cwd, 'wal'), { recursive: true });
        await writeFile(join(cwd, 'go.mod'), 'module example.com/db\ngo 1.19\n');
        await writeFile(join(cwd, 'wal/wal.go'), 'package wal');
        await writeFile(join(cwd, 'main.go'), 'package main\nimport _ "example.com/db/wal"\nfunc main() {}');
        await execa(go, ['build', '-ldflags=-s', '-o', '../store', target], { cwd });
        const text = await readFile(`${(await simulate(['--coverage'])).out}.json.coverage`, 'utf8');
        expect(text).toMatch(/^executable\tstore\tgo\t\d+\texample\.com\/db$/m);
      },
    );

    const ofC = ['0 neverCalled', '1 inChild', '1 inThread', '1 main'];
    const ofGo = ['0 main.neverCalled', '1 main.inThread', '1 main.main'];
    it.each<readonly [command: string, source: string, expected: readonly string[]]>([
      ['cc -fPIE -pie -pthread -o store store.c', 'symbols', ofC],
      ['cc -static -pthread -o store store.c', 'symbols', ofC],
      ['cc -s -rdynamic -pthread -o store store.c', 'exports', ['0 neverCalled', '1 inChild', '1 main']],
      ['cc -s -pthread -o store store.c', 'none', []],
      ...goCompilers().flatMap((go) =>
        ['store.go', 'store.go cgo.go'].map(
          (files) => [`${go} build -ldflags=-s -o store ${files}`, 'go', ofGo] as const,
        ),
      ),
      ...(process.env['FAULTLINE_LONG'] === '1'
        ? [['go build -buildmode=pie -o store store.go', 'go', ofGo] as const]
        : []),
    ])('%s', async (command, source, expected) => {
      const [compiler = '', ...args] = command.split(' ');
      await execa(compiler, args, { cwd: scratch.directory, env: { CGO_ENABLED: '1', CC: 'cc' } });
      const { out, hash } = await simulate(['--coverage']);
      const [header, ...lines] = (await readFile(`${out}.json.coverage`, 'utf8')).trimEnd().split('\n');
      expect(header).toMatch(new RegExp(`^executable\tstore\t${source}\t[1-9]`));
      const own = lines.filter((line) => /\t(main\.)?(main|inThread|inChild|neverCalled)$/.test(line));
      expect(own.map((line) => line.replace(/\t.*\t/, ' ')).toSorted()).toEqual(expected);
      expect((await simulate([])).hash).toBe(hash);
    });
  },
);
