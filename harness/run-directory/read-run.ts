// Reads a run from its directory, so that it can be checked again.

import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import type { ChecklistItem } from '../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../checkers/excused-event.ts';
import { type LoadedHistory, readHistoryFile } from '../../checkers/formats/read-history-file.ts';
import { requiredGuarantees } from '../../checkers/guarantees.ts';
import { History } from '../../checkers/history/history.ts';
import { isJsonObject, type Json, parseJson } from '../../checkers/json.ts';
import type { RaftFindings } from '../../checkers/raft/check-raft.ts';
import { objectCheckers } from '../../checkers/registry.ts';
import { levels } from '../../checkers/transactions/levels.ts';
import type { UncheckedItem } from '../../checkers/unchecked-item.ts';
import type { HarnessMeasures, HarnessProblem, StageTiming } from '../api/run.ts';
import type { MessageCount } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import type { Assertion } from '../facts/assertions.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import type {
  BrokenCheck,
  CountedException,
  ForbiddenLine,
  LaggingFollower,
  NodeReturn,
  RecordedChecks,
  RecordedExit,
  UnreadLog,
  UnseenFollower,
} from '../facts/recorded-facts.ts';
import type { ScenarioEnd } from '../facts/scenario-end.ts';
import { isOldRun, migrateRun } from '../stored/run.ts';
import { fileInDirectory } from './file-in-directory.ts';

/** Increased when a member changes its meaning or is removed. */
export const runFormat = 2;

const bandSchema = v.object({
  name: v.string(),
  from: v.array(v.string()),
  to: v.array(v.string()),
  colour: v.string(),
});

const planSchema = v.looseObject({
  name: v.string(),
  workload: v.string(),
  model: v.string(),
  required: v.array(v.string()),
  environment: v.string(),
  system: v.looseObject({ name: v.string() }),
  nodes: v.array(v.string()),
  concurrency: v.number(),
  rate: v.number(),
  timeLimitMs: v.number(),
  opTimeoutMs: v.number(),
  seed: v.number(),
  faults: v.array(bandSchema),
  upgrade: v.exactOptional(
    v.object({
      from: v.string(),
      to: v.string(),
      roles: v.exactOptional(v.array(v.object({ role: v.string(), from: v.string(), to: v.string() }))),
    }),
  ),
  additions: v.array(v.string()),
  goals: v.array(v.looseObject({ kind: v.string(), name: v.string() })),
  turnedOff: v.exactOptional(v.array(v.string())),
  command: v.string(),
  mutant: v.optional(v.string()),
  checker: v.optional(
    v.variant('checker', [
      v.object({ checker: v.literal('linearizable'), model: v.string() }),
      v.object({
        checker: v.picklist(objectCheckers),
        allow: v.exactOptional(v.array(v.string())),
        model: v.exactOptional(v.string()),
      }),
      v.object({
        checker: v.literal('consistency'),
        model: v.string(),
        level: v.picklist(requiredGuarantees),
      }),
      v.object({
        checker: v.literal('transactions'),
        level: v.exactOptional(v.picklist(levels)),
        allow: v.exactOptional(v.array(v.string())),
      }),
      v.object({
        checker: v.literal('actions'),
        steps: v.array(
          v.object({
            name: v.string(),
            kind: v.picklist(['action', 'always', 'eventually']),
            isCommand: v.exactOptional(v.literal(true)),
          }),
        ),
      }),
      v.object({
        checker: v.literal('custom'),
        file: v.string(),
        sha256: v.optional(v.string()),
        isModel: v.exactOptional(v.literal(true)),
        size: v.exactOptional(v.object({ nodes: v.number(), concurrency: v.number() })),
      }),
    ]),
  ),
});

const listOf = <T>() => v.custom<readonly T[]>(Array.isArray);

const usualCallsSchema = v.record(
  v.string(),
  v.object({ refusedShare: v.number(), medianMs: v.exactOptional(v.number()) }),
);

const runSchema = v.object({
  format: v.literal(runFormat),
  plan: planSchema,
  startedAt: v.string(),
  madeAt: v.exactOptional(v.string()),
  versions: v.record(v.string(), v.string()),
  /** Missing if the run was killed. */
  completed: v.optional(v.boolean()),
  /** The user stopped the run. */
  interrupted: v.optional(v.boolean()),
  /** The violation for which --fail-fast ended the run. */
  endedEarly: v.exactOptional(v.string()),
  verdict: v.optional(
    v.looseObject({
      conclusion: v.string(),
      sentence: v.optional(v.string(), ''),
      reason: v.optional(v.string(), ''),
      checklist: v.optional(listOf<ChecklistItem>()),
      excused: v.optional(listOf<ExcusedEvent>()),
      omissions: v.optional(listOf<UncheckedItem>()),
    }),
  ),
  /** The workload's checker. */
  checker: v.string(),
  exits: listOf<RecordedExit>(),
  recordedChecks: v.optional(v.custom<RecordedChecks>((given) => given instanceof Object)),
  searchedLogLines: v.exactOptional(v.number()),
  unreadLogs: v.exactOptional(listOf<UnreadLog>()),
  linesAfterDiskFaults: v.exactOptional(listOf<ForbiddenLine>()),
  usedNodes: v.exactOptional(v.record(v.string(), v.array(v.string()))),
  crashedNodes: v.exactOptional(v.array(v.string())),
  control: v.exactOptional(
    v.object({
      closing: v.exactOptional(usualCallsSchema),
      late: v.exactOptional(usualCallsSchema),
      refusedSteps: v.exactOptional(v.array(v.string())),
      wrongResults: v.exactOptional(listOf<BrokenCheck>()),
      waits: v.exactOptional(
        v.record(v.string(), v.object({ totalMs: v.number(), unchangedMs: v.number() })),
      ),
      violation: v.exactOptional(v.string()),
      isPartial: v.exactOptional(v.literal(true)),
    }),
  ),
  loggedExceptions: v.exactOptional(listOf<CountedException>()),
  readSettings: v.exactOptional(v.array(v.string())),
  unreadSettings: v.exactOptional(v.array(v.string())),
  nodesWithoutFiles: v.exactOptional(v.array(v.string())),
  raftUnseen: v.exactOptional(v.string()),
  raftObstacle: v.exactOptional(v.object({ seen: v.string(), remedy: v.exactOptional(v.string()) })),
  hungAtEnd: v.exactOptional(v.array(v.string())),
  mayNotRepeat: v.exactOptional(v.boolean()),
  /** Why the simulator may have caused a crash. */
  crashCaveat: v.exactOptional(v.string()),
  scenario: v.exactOptional(v.custom<ScenarioEnd>((value) => isJsonObject(value as Json))),
  brokenChecks: v.exactOptional(listOf<BrokenCheck>()),
  /** Absent if the system declares no forbidden log lines. */
  forbiddenLines: v.exactOptional(listOf<ForbiddenLine>()),
  nodeReturns: v.exactOptional(listOf<NodeReturn>()),
  laggingFollowers: v.exactOptional(listOf<LaggingFollower>()),
  unseenFollowers: v.exactOptional(listOf<UnseenFollower>()),
  assertions: v.exactOptional(listOf<Assertion>()),
  failoverMessages: v.exactOptional(v.number()),
  messageCounts: v.exactOptional(listOf<MessageCount>()),
  /** Only for the command that made the run. Any later one checks the messages by its own rules. */
  raftFindings: v.exactOptional(v.custom<RaftFindings>((given) => typeof given === 'object')),
  heldAtEnd: v.exactOptional(v.array(v.string())),
  stages: v.optional(listOf<StageTiming>(), []),
  problems: v.optional(listOf<HarnessProblem>(), []),
  notes: v.exactOptional(listOf<string>()),
  measures: v.exactOptional(v.custom<HarnessMeasures>((given) => typeof given === 'object')),
});

/** The first of these directories in which a run has begun. */
export function findBegunRun(directories: readonly string[]): string | undefined {
  return directories.find((directory) => existsSync(join(directory, 'run.json')));
}

/** Reads only the plan. Throws UsageError if this is not a run directory. */
export async function readSavedPlan(path: string): Promise<PlanSummary> {
  return (await readRunJson(path)).plan as unknown as PlanSummary;
}

/** Reads only the assertions. Throws UsageError if this is not a run directory. */
export async function readSavedAssertions(path: string): Promise<readonly Assertion[]> {
  return (await readRunJson(path)).assertions ?? [];
}

/** Reads only what the run's own check excused. Throws UsageError if this is not a run directory. */
export async function readSavedExcused(path: string): Promise<readonly ExcusedEvent[]> {
  return (await readRunJson(path)).verdict?.excused ?? [];
}

export type SavedRun = Awaited<ReturnType<typeof readSavedRun>>;

/** Throws UsageError if this is not a run directory, HistoryFileError if its history is malformed. */
export async function readSavedRun(path: string) {
  const { verdict, completed, interrupted, ...run } = await readRunJson(path);
  const { history, truncated } = await readRecorded(await fileInDirectory(path, 'history.jsonl'));
  return {
    ...run,
    excused: verdict?.excused,
    omissions: verdict?.omissions,
    plan: run.plan as unknown as PlanSummary,
    /** The reason for the verdict, if that was a violation. */
    violation: verdict?.conclusion === 'violation' ? verdict.reason : undefined,
    /** As the run itself filled it in. */
    checklist: verdict?.checklist,
    history,
    /** The run did not complete, or the last line of its history is incomplete. */
    partial: completed !== true || truncated !== undefined,
    /** The user stopped the run. It was checked nevertheless. */
    interrupted: interrupted === true,
    /** The run was not checked: it is still in progress, or its controller was killed. */
    cutOff: completed !== true && verdict === undefined,
  };
}

/** An empty file is valid here: the run failed before its first operation. */
async function readRecorded(file: string): Promise<Pick<LoadedHistory, 'history' | 'truncated'>> {
  const found = await stat(file).catch(() => undefined);
  return found?.size === 0 ? { history: History.of([]) } : readHistoryFile(file, { strict: true });
}

/** Undefined if the run has no readable results.json. */
export async function readResultsJson(directory: string): Promise<Json | undefined> {
  const file = await fileInDirectory(directory, 'results.json');
  return parseJson(await readFile(file, 'utf8').catch(() => ''));
}

async function readRunJson(directory: string): Promise<v.InferOutput<typeof runSchema>> {
  const file = await fileInDirectory(directory, 'run.json');
  const text = await readFile(file, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT')
      throw new UsageError(`${directory}: its run.json cannot be read (${error.code})`);
    const found = existsSync(directory) ? 'has no run.json, so it is not a run directory' : 'does not exist';
    throw new UsageError(`${directory}: ${found}; give a run directory or a history file`);
  });
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw new UsageError(`${file}: invalid JSON: ${(error as Error).message}`);
  }
  if (Object(json).format > runFormat)
    throw new UsageError(
      `${file}: has format ${Object(json).format}, which needs a newer version of Faultline`,
    );
  const results = isOldRun(json) ? await readResultsJson(directory) : undefined;
  const parsed = v.safeParse(runSchema, migrateRun(json, results));
  if (parsed.success) return parsed.output;
  const issue = parsed.issues[0];
  throw new UsageError(`${file}: ${v.getDotPath(issue) ?? 'the file'}: ${issue.message}`);
}
