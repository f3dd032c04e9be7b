// Lets a node's unprivileged user read the adapter's directory if that is closed to other users, as under `umask 027` or after
// `mktemp -d`. No file is changed, and those that only their owner may read stay private.

import { existsSync, readdirSync, realpathSync, type Stats, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import type Dockerode from 'dockerode';
import type { Engine } from '../engine/engine.ts';

/** A directory that is mounted read-only. */
export interface ProjectMount {
  /** On the engine's machine. */
  readonly source: string;
  /** In the container, and on this machine. */
  readonly target: string;
}

export interface ProjectAccess {
  readonly mounts: readonly Dockerode.MountSettings[];
  /** The supplementary groups of the node's user. */
  readonly groups: readonly string[];
}

interface Entry {
  readonly name: string;
  readonly stats: Stats;
}

export const nodeUserId = 1000;

export function projectAccess(
  { source, target }: ProjectMount,
  {
    isRemote,
    facts: { isRootless },
  }: Pick<Engine, 'isRemote'> & { readonly facts: { readonly isRootless?: true } },
): ProjectAccess {
  const bind = ({ name }: Pick<Entry, 'name'>): Dockerode.MountSettings => ({
    Type: 'bind',
    Source: join(source, name),
    Target: join(target, name),
    ReadOnly: true,
  });
  const whole = [bind({ name: '' })];
  // The permissions on another machine are unknown, and so are those in the virtual machine that runs the engine on macOS.
  if (isRemote || process.platform !== 'linux') return { mounts: whole, groups: [] };
  const isClosed = ({ stats }: Entry): boolean =>
    !mayRead('others', stats) && (isRootless === true || stats.uid !== nodeUserId);
  const directory = { name: '', stats: statSync(target) };
  const entries = entriesOf(target);
  // A hidden file such as .env may be closed on purpose.
  const visible = [directory, ...entries.filter(({ name }) => !name.startsWith('.'))];
  const ofGroups = visible.filter((entry) => isClosed(entry) && mayRead('group', entry.stats));
  return {
    // The engine creates the directory above these mount points, and makes it readable.
    mounts: isClosed(directory) && !mayRead('group', directory.stats) ? entries.map(bind) : whole,
    // A rootless engine maps its user's group to 0.
    groups: [...new Set(ofGroups.map(({ stats }) => (isRootless ? '0' : String(stats.gid))))],
  };
}

/** The words that name a file in the directory. */
export function filesIn({ target }: ProjectMount, argv: readonly string[]): readonly string[] {
  return argv.filter((word) => word.startsWith(target + sep) && existsSync(word) && statSync(word).isFile());
}

function mayRead(who: 'group' | 'others', stats: Stats): boolean {
  const needed = (stats.isDirectory() ? 0o5 : 0o4) << (who === 'group' ? 3 : 0);
  return (stats.mode & needed) === needed;
}

/** Only files and directories. The engine follows a link on its own machine, so those that lead outside are left out. */
function entriesOf(directory: string): readonly Entry[] {
  const inside = realpathSync(directory) + sep;
  return readdirSync(directory).flatMap((name) => {
    try {
      const path = realpathSync(join(directory, name));
      const stats = statSync(path);
      return path.startsWith(inside) && (stats.isFile() || stats.isDirectory()) ? { name, stats } : [];
    } catch {
      // The link is broken, or the file has just been deleted.
      return [];
    }
  });
}
