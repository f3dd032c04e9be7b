// Runs the examples of the guide to `why` and of its reference, in their order, with the installed package.

import { expect, it } from 'vitest';
import { testsNeed } from '../../../cluster/built-in/scenarios/process-node.fixture.ts';
import { readPage } from '../../repository/documents.fixture.ts';
import { followPage } from '../../repository/follow-page.fixture.ts';
import { installPackage } from '../../repository/package.fixture.ts';
import { isSupported } from '../../simulator/simulator-binary.ts';
import { workplace } from './compiled-tool.fixture.ts';

it.runIf(isSupported(process) && testsNeed(['gcc', 'gdb'], 'gcc gdb'))(
  'the guide to causes prints what it shows',
  { timeout: 900_000 },
  async () => {
    await using place = await workplace();
    const reader = { cwd: place.path, bin: (await installPackage(place.path)).bin };
    const steps = await followPage(readPage('docs/causes.md'), reader);
    expect(steps.find(({ command }) => command === 'faultline why')?.stdout).toContain('save at tiny.c:9');
    expect(await followPage(readPage('docs/reference/causes.md'), reader)).not.toEqual([]);
  },
);
