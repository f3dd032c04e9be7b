// Installs the package as a user gets it, without a registry.

import { existsSync } from 'node:fs';
import { mkdir, readFile, rename, stat, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { root } from './documents.fixture.ts';

export interface InstalledPackage {
  /** The files in the tarball. */
  readonly paths: readonly string[];
  /** The path of the `faultline` command. */
  readonly bin: string;
}

/** Packing alone takes ten seconds of CPU time. */
export const installTimeoutMs = 600_000;

interface Manifest {
  readonly bin: { readonly faultline: string };
  readonly dependencies: Readonly<Record<string, string>>;
}

/** Packs the checkout, and unpacks it into `directory/node_modules`, beside links to the packages that it declares. */
export async function installPackage(directory: string): Promise<InstalledPackage> {
  const tarball = await packOnce(directory);
  const installed = join(directory, 'node_modules/faultline');
  await mkdir(installed, { recursive: true });
  const { stdout } = await execa('tar', ['-tzf', tarball], { lines: true });
  await execa('tar', ['-xzf', tarball, '-C', installed, '--strip-components=1']);
  const manifest = JSON.parse(await readFile(join(installed, 'package.json'), 'utf8')) as Manifest;
  for (const name of Object.keys(manifest.dependencies)) {
    const link = join(directory, 'node_modules', name);
    await mkdir(dirname(link), { recursive: true });
    await symlink(join(root, 'node_modules', name), link);
  }
  return {
    paths: stdout.map((path) => path.replace('package/', '')),
    bin: join(installed, manifest.bin.faultline),
  };
}

/** The files of one test run share the tarball of a build. Each run has a state directory of its own. */
async function packOnce(directory: string): Promise<string> {
  const shared = process.env['XDG_STATE_HOME'] ?? directory;
  const { mtimeMs } = await stat(join(root, 'dist/.npmignore'));
  const tarball = join(shared, `package-${mtimeMs}.tgz`);
  if (existsSync(tarball)) return tarball;
  const pack = ['pack', '--json', '--ignore-scripts', '--pack-destination', directory];
  const [{ filename }] = JSON.parse((await execa('npm', pack, { cwd: root })).stdout) as [
    { filename: string },
  ];
  await mkdir(shared, { recursive: true });
  await rename(join(directory, filename), tarball);
  return tarball;
}
