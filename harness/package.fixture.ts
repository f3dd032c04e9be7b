// Installs the package as a user gets it, without a registry.

import { mkdir, readFile, symlink } from 'node:fs/promises';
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
  readonly optionalDependencies: Readonly<Record<string, string>>;
}

/** Packs the checkout, and unpacks it into `directory/node_modules`, beside links to the packages that it declares. */
export async function installPackage(directory: string): Promise<InstalledPackage> {
  const pack = ['pack', '--json', '--ignore-scripts', '--pack-destination', directory];
  const { stdout } = await execa('npm', pack, { cwd: root });
  const [{ filename, files }] = JSON.parse(stdout) as [{ filename: string; files: { path: string }[] }];
  const installed = join(directory, 'node_modules/faultline');
  await mkdir(installed, { recursive: true });
  await execa('tar', ['-xzf', filename, '-C', installed, '--strip-components=1'], { cwd: directory });
  const manifest = JSON.parse(await readFile(join(installed, 'package.json'), 'utf8')) as Manifest;
  for (const name of Object.keys({ ...manifest.dependencies, ...manifest.optionalDependencies })) {
    const link = join(directory, 'node_modules', name);
    await mkdir(dirname(link), { recursive: true });
    await symlink(join(root, 'node_modules', name), link);
  }
  return { paths: files.map(({ path }) => path), bin: join(installed, manifest.bin.faultline) };
}
