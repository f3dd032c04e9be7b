// What the tests of a store's fuzz campaign are drawn from.

export interface SearchedWorkload {
  readonly name: string;
  /** The directory of its runs in a corpus. */
  readonly series?: string;
  /** The number of different calls that it makes on this store. */
  readonly calls?: number;
  /** The calls that `--skip-calls` accepts. */
  readonly skippableCalls?: readonly string[];
  /** The workload can be checked during the run. */
  readonly endsEarly?: boolean;
}

export interface StoreSearch {
  readonly system: string;
  /** `sim` by default. */
  readonly environment?: string;
  readonly workloads: readonly SearchedWorkload[];
  /** Workloads that the store serves but that cannot run, each with its reason. */
  readonly leftOut?: readonly string[];
  readonly faults: readonly string[];
  /** If absent, the cluster size is random. */
  readonly nodes?: string;
  /** Arguments that every test gets, such as those that state the store's guarantees. */
  readonly fixedArgs?: readonly string[];
  /** Its nodes must not all lose power at once. */
  readonly syncsLater?: boolean;
  /** The values to draw from, by setting. */
  readonly settings?: Readonly<Record<string, readonly string[]>>;
  /** Its clients can switch to other nodes, and no guarantee depends on which node they use. */
  readonly canFollowLeader?: boolean;
  /** The store supports `--keep-connections`. */
  readonly canKeepConnections?: boolean;
}
