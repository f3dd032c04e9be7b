// The output of `docker compose config --format json`, in which short forms, anchors and variables are already resolved.

import { createHash } from 'node:crypto';

export interface ComposeConfig {
  readonly name?: string;
  readonly services?: Readonly<Record<string, ServiceConfig>>;
  readonly volumes?: Readonly<Record<string, ResourceConfig | null>>;
  readonly networks?: Readonly<Record<string, ResourceConfig | null>>;
  readonly secrets?: Readonly<Record<string, ResourceConfig>>;
  readonly configs?: Readonly<Record<string, ResourceConfig>>;
}

/** A volume, network, secret or config. */
export interface ResourceConfig {
  /** As the engine knows it. */
  readonly name?: string;
  readonly external?: unknown;
  readonly internal?: boolean;
  readonly enable_ipv6?: boolean;
  readonly driver?: string;
  readonly driver_opts?: object;
  readonly file?: string;
}

export interface ServiceConfig {
  readonly image?: string;
  readonly build?: {
    readonly context: string;
    readonly dockerfile?: string;
    readonly args?: Readonly<Record<string, string | null>>;
    readonly target?: string;
    readonly network?: string;
  };
  readonly pull_policy?: string;
  readonly command?: readonly string[] | null;
  readonly entrypoint?: readonly string[] | null;
  /** A variable is null if it is passed through from a shell that does not have it. */
  readonly environment?: Readonly<Record<string, string | null>>;
  readonly user?: string;
  readonly group_add?: readonly (string | number)[];
  readonly working_dir?: string;
  readonly stop_signal?: string;
  readonly stop_grace_period?: string;
  readonly hostname?: string;
  readonly container_name?: string;
  readonly links?: readonly string[];
  /** `NAME=ADDRESS`. Older versions of Compose print `NAME:ADDRESS`, or an object. */
  readonly extra_hosts?: readonly string[] | Readonly<Record<string, string>>;
  readonly dns_search?: readonly string[];
  /** `PATH` or `PATH:OPTIONS`. */
  readonly tmpfs?: readonly string[];
  readonly network_mode?: string;
  readonly networks?: Readonly<
    Record<string, { readonly aliases?: readonly string[]; readonly ipv4_address?: string } | null>
  >;
  readonly volumes?: readonly VolumeConfig[];
  readonly secrets?: readonly FileReference[];
  readonly configs?: readonly FileReference[];
  readonly depends_on?: Readonly<
    Record<string, { readonly condition?: string; readonly required?: boolean }>
  >;
  readonly healthcheck?: {
    readonly test?: readonly string[];
    readonly disable?: boolean;
    readonly interval?: string;
    readonly start_period?: string;
    readonly start_interval?: string;
  };
  /** Compose leaves out a limit of zero. */
  readonly ulimits?: Readonly<Record<string, number | { readonly soft?: number; readonly hard?: number }>>;
  readonly cap_add?: readonly string[];
  readonly cap_drop?: readonly string[];
  readonly security_opt?: readonly string[];
  readonly read_only?: boolean;
  /** Sizes are in bytes. */
  readonly mem_limit?: string | number;
  readonly memswap_limit?: string | number;
  readonly shm_size?: string | number;
  readonly pids_limit?: number;
  readonly cpus?: string | number;
  readonly cpuset?: string;
  readonly restart?: string;
  readonly post_start?: readonly { readonly command: readonly string[] }[];
  readonly scale?: number;
  readonly deploy?: {
    readonly replicas?: number;
    readonly resources?: {
      readonly limits?: {
        readonly memory?: string | number;
        readonly cpus?: string | number;
        readonly pids?: number;
      };
    };
    readonly restart_policy?: { readonly condition?: string; readonly max_attempts?: number };
  };
  readonly ports?: readonly { readonly target: number; readonly protocol?: string }[];
  readonly expose?: readonly string[];
}

export interface VolumeConfig {
  readonly type: string;
  /** A volume's name, or an absolute path. Absent for an anonymous volume. */
  readonly source?: string;
  readonly target: string;
  readonly read_only?: boolean;
  readonly tmpfs?: { readonly size?: string | number; readonly mode?: number };
  readonly volume?: { readonly nocopy?: boolean; readonly subpath?: string };
}

export interface FileReference {
  readonly source: string;
  readonly target?: string;
}

/** Compose keeps `$` escaped in its output, so that the output is a Compose file again. */
export function parseComposeConfig(json: string): ComposeConfig {
  const unescape = (_key: string, value: unknown): unknown =>
    typeof value === 'string' ? value.split('$$').join('$') : value;
  return JSON.parse(json, unescape) as ComposeConfig;
}

const unitsMs: Readonly<Record<string, number>> = { h: 3_600_000, m: 60_000, s: 1_000, ms: 1 };

/** Compose prints durations as Go does, such as `1m30s`. Units below a millisecond count as zero. */
export function durationMs(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const parts = [...text.matchAll(/([\d.]+)([^\d.]+)/g)];
  return parts.reduce((sum, [, count, unit = '']) => sum + Number(count) * (unitsMs[unit] ?? 0), 0);
}

/** The names of a service's nodes. They match a running project's container names. */
export function nodesOfService(name: string, { deploy, scale }: ServiceConfig): readonly string[] {
  return numberedNodes(name, deploy?.replicas ?? scale ?? 1).map(usableNodeName);
}

/**
 * Compose allows names that a node cannot have: those that stand for Faultline's clients, those that every object has as a member,
 * and those that do not fit a directory or a simulated host. The service's name still resolves, and still names its role.
 */
export function usableNodeName(name: string): string {
  if (['clients', 'controller'].includes(name) || name in Object.prototype) return `${name}-service`;
  if (/^\w[\w.-]{0,46}$/.test(name)) return name;
  const hash = createHash('sha256').update(name).digest('hex').slice(0, 6);
  return `${name.replace(/^\W+/, '').slice(0, 40) || 'service'}-${hash}`;
}

/** `db` alone, or `app-1`, `app-2` and so on. */
export function numberedNodes(name: string, count: number): readonly string[] {
  return count === 1 ? [name] : Array.from({ length: count }, (_, i) => `${name}-${i + 1}`);
}
