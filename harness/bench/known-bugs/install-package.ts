// Installs the version of a system that a campaign tests.

import { existsSync } from 'node:fs';
import { cp, mkdir, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { goExampleFiles } from '../../templates/go-example.ts';
import type { Campaign, Directories, Package } from './known-bugs.ts';

/** Resolves to the variables with which programs find it. Throws if that version cannot be installed. */
export async function installPackage(
  { from, name, version }: Package,
  cache: string,
): Promise<Readonly<Record<string, string>>> {
  const prefix = join(cache, `${name}-${version}`);
  if (from === 'conda-forge') {
    const bin = join(prefix, 'bin');
    if (!existsSync(bin))
      await execa('micromamba', ['create', '-y', '-p', prefix, '-c', 'conda-forge', `${name}=${version}`]);
    return { PATH: `${bin}:${process.env['PATH'] ?? ''}` };
  }
  if ((await debianVersion(name)) === '') await execa('apt-get', ['install', '-y', name]);
  const installed = await debianVersion(name);
  if (!installed.startsWith(version))
    throw new Error(
      `${name} is at version ${installed}, not ${version}; Debian 12 ships the required version`,
    );
  return {};
}

/** Creates the campaign's project, if it tests npm packages. Throws if they cannot be installed. */
export async function installLibraries(
  { name, libraries }: Campaign,
  { sources, cache }: Directories,
): Promise<void> {
  if (libraries === undefined) return;
  const project = join(cache, name);
  await cp(join(sources, 'redis-clients'), project, { recursive: true });
  if (existsSync(join(project, 'package-lock.json'))) return;
  const flags = ['--prefix', project, '--ignore-scripts', '--legacy-peer-deps', '--no-audit'];
  await execa('npm', ['install', ...flags, ...libraries]);
}

/** Writes the campaign's template as `init` does, since its adapter builds beside itself. Resolves to the variables for that build. */
export async function installTemplate(
  { name, goTemplate }: Campaign,
  { cache }: Directories,
): Promise<Readonly<Record<string, string>>> {
  if (goTemplate === undefined) return {};
  await mkdir(join(cache, name), { recursive: true });
  for (const { path, text } of goExampleFiles()) await writeFile(join(cache, name, basename(path)), text);
  return { GO111MODULE: 'off', GOPATH: '/usr/share/gocode' };
}

async function debianVersion(name: string): Promise<string> {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: the format of dpkg-query
  return (await execa('dpkg-query', ['-W', '-f', '${Version}', name], { reject: false })).stdout ?? '';
}
