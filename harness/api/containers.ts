// Container images and the containers of nodes, as an environment is told about them.

/** The parts of an image's configuration that affect its process. */
export interface ImageConfig {
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  /** Always includes PATH. */
  readonly env: Readonly<Record<string, string>> & { readonly PATH: string };
  /** `USER[:GROUP]`, as names or IDs; empty for root. */
  readonly user: string;
  readonly workingDirectory: string;
  readonly volumes: readonly string[];
  /** STOPSIGNAL, as Linux numbers it. Default: SIGTERM. */
  readonly stopSignal?: number;
  /** How long the first process has to exit after the stop signal. Only a Compose service sets it. */
  readonly stopGraceMs?: number;
  /** The test of HEALTHCHECK, which starts with `CMD`, `CMD-SHELL` or `NONE`. */
  readonly healthcheck?: readonly string[];
  readonly healthTiming: HealthTiming;
  /** The TCP ports in EXPOSE. */
  readonly ports: readonly number[];
}

/** When a health check runs. Absent members have Docker's defaults. */
export interface HealthTiming {
  readonly intervalMs?: number;
  readonly startPeriodMs?: number;
  /** The interval during the start period. */
  readonly startIntervalMs?: number;
}

export interface NodeContainer {
  /** The entries of the software's `images` that this node can run, oldest first. */
  readonly images: readonly string[];
  /** Replaces the image's ENTRYPOINT, and discards its CMD. */
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  /** Added to the image's variables. */
  readonly env?: Readonly<Record<string, string>>;
  readonly user?: string;
  /** Supplementary groups, as names or IDs. */
  readonly groups?: readonly string[];
  readonly workingDirectory?: string;
  readonly stopSignal?: number;
  readonly stopGraceMs?: number;
  /** Overrides the image's, member by member. */
  readonly healthTiming?: HealthTiming;
  readonly ulimits?: readonly Ulimit[];
  readonly restrictions?: Restrictions;
  /** Default: the node's name. */
  readonly hostname?: string;
  /** Names that resolve to this node besides its own. Several nodes may have the same alias. */
  readonly aliases?: readonly string[];
  /** By node: those of its names that must not lead there from this container, in lower case. */
  readonly hiddenNames?: Readonly<Record<string, readonly string[]>>;
  /** Set for a Compose service. It looks up other nodes by DNS, and its own names do not resolve between an exit and the next start. */
  readonly isService?: true;
  /** Lines of its /etc/hosts. The address `host-gateway` stands for the Docker host. */
  readonly extraHosts?: readonly { readonly name: string; readonly address: string }[];
  readonly dnsSearch?: readonly string[];
  /** Set if it may reach only the other nodes, whatever the adapter's `egress` says. */
  readonly isInternal?: true;
  /** Set if the nodes' network must have IPv6 too. Docker turns on its host's IPv6 forwarding for that. */
  readonly needsIpv6?: true;
  /** Outer mounts come before those inside them. */
  readonly mounts?: readonly Mount[];
}

/** A container's rights and resources, where they are not Docker's defaults. */
export interface Restrictions {
  /** Those of Docker's default capabilities that it lacks, such as `NET_RAW`. */
  readonly droppedCapabilities?: readonly string[];
  /** As for `docker run --security-opt`, with `=` as the separator. The path of a seccomp profile is absolute. */
  readonly securityOptions?: readonly string[];
  readonly hasReadOnlyRoot?: true;
  readonly memoryBytes?: number;
  /** -1 means unlimited swap. */
  readonly memoryAndSwapBytes?: number;
  /** The size of /dev/shm. */
  readonly sharedMemoryBytes?: number;
  /** Processes and threads. */
  readonly maxTasks?: number;
  /** The CPU time that it may use, such as 0.5 for half of one CPU. */
  readonly cpus?: number;
  /** The CPUs on which it may run, such as `0-3`. */
  readonly cpuSet?: string;
}

/** A resource limit, named as in `docker run --ulimit`. -1 means unlimited. */
export interface Ulimit {
  readonly name: string;
  readonly soft: number;
  readonly hard: number;
}

/** Every mount belongs to the run, and ends with it. */
export interface Mount {
  readonly target: string;
  /**
   * `volume`: a directory that starts with the image's files at `target`. `directory`: one that hides them. `file`: a single file.
   * `tmpfs`: a directory in memory, which is empty whenever the node's process starts.
   */
  readonly kind: 'volume' | 'directory' | 'file' | 'tmpfs';
  /** The mount options of a `tmpfs`, such as `size=64m,mode=1777`. */
  readonly options?: string;
  readonly isReadOnly?: true;
  /** A path on this machine, which is copied into the mount before the first start and is never written. */
  readonly copyOf?: string;
  /** Mounts with the same key are one directory or file, which several nodes share. */
  readonly sharedAs?: string;
}
