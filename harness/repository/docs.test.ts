// The documents for users name what there is: commands, flags, faults. Their links: docs-links.test.ts. Their examples: docs-examples.release.test.ts.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { parseNodeOptions } from '../../cluster/built-in/server/options.ts';
import { classicScenarios } from '../../workloads/classic-scenarios.ts';
import { commandNames } from '../cli/commands.ts';
import { parse } from '../cli/parse.ts';
import { needsLinux } from '../core/needs-linux.fixture.ts';
import { whyNoSyscallFault } from '../core/syscall-faults.ts';
import * as generatorParts from '../generator/parts.ts';
import { planTest } from '../plan/plan-test.ts';
import { excuses } from '../verdict/excuses/excuses.ts';
import {
  applyDiff,
  callsOf,
  flagsOf,
  linksOf,
  readDetailPages,
  readPage,
  readPages,
  root,
  sectionsOf,
  sessionsOf,
} from './documents.fixture.ts';
import { examplesOf, isWalkthrough } from './examples.fixture.ts';

const manual = readPages();
const pages = [...manual, ...readDetailPages()];
const readme = readPage('README.md');

describe('README.md', () => {
  it('has commands that fit the screen of a phone', () => {
    const scripts = readme.blocks.filter(({ language }) => language === 'sh').map(({ text }) => text);
    const typed = sessionsOf(readme).map((session) => `$ ${session.typed}`);
    const lines = [...scripts, ...typed].flatMap((text) => text.split('\n'));
    expect(lines.filter((line) => line.length > 36)).toEqual([]);
  });
});

it('the README and the first pages show whole results', () => {
  const sessions = manual.filter(({ path }) => isWalkthrough(path)).flatMap(sessionsOf);
  expect(sessions).not.toEqual([]);
  expect(sessions.filter(({ output }) => output === '' || /(?:^|\s)…/.test(output))).toEqual([]);
});

it('the reference lists every generator combinator', () => {
  const text = readFileSync(join(root, 'docs/reference/library.md'), 'utf8');
  const section = text.slice(text.indexOf('### Generators'));
  const isListed = (name: string): boolean =>
    section.includes(`\`${name}(`) || section.includes(`\`${name}\``);
  expect(Object.keys(generatorParts).filter((name) => !isListed(name))).toEqual([]);
});

it('the index of the manual links to every page', () => {
  const index = pages.find(({ path }) => path === 'docs/README.md');
  const targets = (index === undefined ? [] : linksOf(index)).map((link) => join('docs', link));
  const unlinked = manual.map(({ path }) => path).filter((path) => !targets.includes(path));
  expect(unlinked).toEqual(['README.md', 'docs/README.md']);
});

it('each file in docs/examples is linked once, so that the tests of its section get it', () => {
  const linked = pages.flatMap(linksOf).flatMap((link) => /^(?:\.\.\/)?(examples\/.+)/.exec(link)?.[1] ?? []);
  const files = readdirSync(join(root, 'docs/examples')).map((name) => `examples/${name}`);
  expect(linked.toSorted()).toEqual(files.toSorted());
});

it('the guide to scenarios shows each classic as it is shipped', () => {
  const directory = join(root, 'workloads/scenarios');
  const files = classicScenarios.map(({ name }) => `${name}.mjs`);
  expect(readdirSync(directory).toSorted()).toEqual(files.toSorted());
  const { blocks } = readPage('docs/scenarios.md');
  for (const file of files)
    expect(blocks.find((block) => block.file === file)?.text).toBe(
      readFileSync(join(directory, file), 'utf8'),
    );
});

it('`faultline list excuses` gives every excuse with its limits, in the order in which they apply', async () => {
  const [, ...sections] = (await printed(['list', 'excuses'])).split('\n\n');
  expect(sections.map((section) => section.split('\n')[0])).toEqual(excuses.map(({ id }) => id));
  const clock = sections.find((section) => section.startsWith('clock\n'))?.replaceAll(/\s+/g, ' ');
  expect(clock).toContain('on which nodes A node whose clock was wrong by more than 15 minutes');
  expect(clock).toContain("the run's verdict unknown, and so is its campaign");
});

describe('the documents', () => {
  it('have tables that are not broken off', () => {
    const broken = pages.flatMap(({ path, text }) =>
      text.split(/\n(?!\|)/).flatMap((part) => {
        const [, head, line] = part.split('\n');
        return head === undefined || /^\|[\s:|-]+\|$/.test(line ?? '') ? [] : [`${path}: ${head}`];
      }),
    );
    expect(broken).toEqual([]);
  });

  it('have diffs that apply to the example node', () => {
    for (const page of pages) {
      const parts = isWalkthrough(page.path) ? [page] : sectionsOf(page);
      expect(() => examplesOf(parts), page.path).not.toThrow();
    }
    expect(applyDiff('a\nb\nc\n', ' a\n-b\n+d\n')).toBe('a\nd\nc\n');
    expect(() => applyDiff('a\nb\n', '-c\n+d\n')).toThrow('does not apply');
  });

  it('name commands, flags and values that exist', async () => {
    const help = new Map<string, string>();
    for (const command of commandNames) help.set(command, await printed([command, '--help-all']));
    const names = namesByFlag(await printed(['list']));
    const unknown = pages.flatMap((page) =>
      callsOf(page).flatMap(([command = '', ...words]) => {
        const text = help.get(command);
        if (text === undefined) return /^[A-Z]/.test(command) ? [] : [`${page.path}: faultline ${command}`];
        const wrong = words.flatMap((word, at) => {
          if (!word.startsWith('-')) return [];
          if (!hasFlag(text, word)) return [word];
          const known = names.get(word);
          const values = (words[at + 1] ?? '').split(',').filter((value) => /^[a-z][a-z-]*$/.test(value));
          return known === undefined ? [] : values.filter((value) => !known.includes(value));
        });
        return wrong.map((word) => `${page.path}: faultline ${command}: ${word}`);
      }),
    );
    const all = [...help.values(), nodeFlags(), '--network --help --help-all --version'].join('\n');
    const flags = pages.flatMap((page) =>
      flagsOf(page).flatMap((flag) => (hasFlag(all, flag) ? [] : [`${page.path}: ${flag}`])),
    );
    expect([...unknown, ...flags]).toEqual([]);
  });

  it('name everything that there is to choose from', async () => {
    const prose = manual.map((page) => page.prose).join('\n');
    const names = namesByFlag(await printed(['list']));
    names.delete('--mutant');
    const missing = [...names].flatMap(([flag, known]) =>
      known
        .filter((name) => !prose.includes(`\`${name}\``) && !prose.includes(`\`${flag} ${name}\``))
        .map((name) => `${flag} ${name}`),
    );
    expect(missing).toEqual([]);
  });

  it('say which fault is possible where', (context) => {
    needsLinux(context, 'the clock fault in local processes');
    const page = pages.find(({ path }) => path === 'docs/reference/faults.md');
    const rows = [
      ...(page?.prose.matchAll(/^\| (`[a-z].+?) \| .+ \| (all|local|sim|docker)\b(.*) \|$/gm) ?? []),
    ];
    const wrong = rows.flatMap(([, faults = '', ...where]) =>
      // `upgrade` also needs an adapter with versions.
      [...faults.matchAll(/`(?!upgrade`)([a-z-]+)`/g)].flatMap(([, fault = '']) =>
        ['local', 'sim', 'docker']
          .filter((environment) => {
            const isNamed = where.includes('all') || where.join(' ').includes(environment);
            return isNamed !== isPossible(fault, environment);
          })
          .map((environment) => `${fault} with --env ${environment}`),
      ),
    );
    expect(rows.length).toBeGreaterThan(15);
    expect(wrong).toEqual([]);
  });
});

/** What `faultline` prints on stdout for these words. Throws what the command throws. */
async function printed(words: readonly string[]): Promise<string> {
  let text = '';
  const take = (chunk: unknown) => {
    text += String(chunk);
    return true;
  };
  const spies = [
    vi.spyOn(process.stdout, 'write').mockImplementation(take),
    vi.spyOn(process.stderr, 'write').mockImplementation(() => true),
    vi.spyOn(console, 'log').mockImplementation(take),
  ];
  try {
    await parse(words);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
  return text;
}

function isPossible(fault: string, environment: string): boolean {
  try {
    const register = /-(shard|group)$/.test(fault) ? 'register-sharded' : 'register';
    // The built-in register makes no system calls in the simulator.
    const system = whyNoSyscallFault(fault) === undefined ? register : 'etcd';
    planTest({ workload: 'register', system, environment, nemesis: [fault] });
    return true;
  } catch {
    return false;
  }
}

/** From the output of `faultline list`: the names that a flag takes. */
function namesByFlag(list: string): Map<string, readonly string[]> {
  const sections = list.split('\n\n').flatMap((section): [string, readonly string[]][] => {
    const [title = ''] = section.split('\n');
    const flag = /--[a-z]+/.exec(title)?.[0] ?? title;
    return [[flag, [...section.matchAll(/^ {2}(\S+) /gm)].map(([, name = '']) => name)]];
  });
  return new Map(sections);
}

function hasFlag(text: string, flag: string): boolean {
  const words = text.split(/[^\w-]+/);
  return words.includes(flag) || words.includes(flag.replace(/^--no-/, '--'));
}

/** The flags of the node program, which names them when one is wrong. */
function nodeFlags(): string {
  try {
    parseNodeOptions(['--none']);
    return '';
  } catch (error) {
    return String(error);
  }
}
