import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { describeComposeProject } from './compose-project.ts';

it.each(['compose.prod.yml', 'deploy/docker-compose.yaml'])(
  'says how to test %s, which it does not use',
  async (file) => {
    const [before, directory] = [process.cwd(), mkdtempSync(join(tmpdir(), 'faultline-init-'))];
    onTestFinished(() => {
      process.chdir(before);
      rmSync(directory, { recursive: true });
    });
    process.chdir(directory);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, 'services: {}');
    const notes: string[] = [];
    expect(await describeComposeProject((note) => notes.push(note))).toBeUndefined();
    expect(notes).toEqual([expect.stringContaining(`compose: './${file}'`)]);
  },
);
