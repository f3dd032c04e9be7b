// Migrates a run's run.json from format 1 to format 2. Pure.

import { migrateControl } from './control-run.ts';
import { withMigratedItems, withoutGapNotes } from './items.ts';
import { eachObject, elementsOf, ifObject, type Members, membersOf, omit, update } from './members.ts';
import { recordedChecksOf } from './recorded-checks.ts';
import { migrateCommand, migrateConfig, needsFirstStartLoss } from './test-settings.ts';
import { withReason } from './verdict-sentence.ts';

export function isOldRun(stored: unknown): boolean {
  return membersOf(stored)['format'] === 1;
}

/** `results` is the run's results.json, if it has one. */
export function migrateRun(stored: unknown, results?: unknown): unknown {
  return ifObject(inFormat2(stored, results), (run) =>
    update(migrateFollowers(run), {
      exits: (exits) => (passedWithOutage(run) ? eachObject(exits, withListedOutage) : exits),
      verdict: withMigratedItems,
      notes: withoutGapNotes,
      control: (control) =>
        ifObject(control, (sample) =>
          migrateControl(sample, elementsOf(membersOf(run['plan'])['progressCalls'])),
        ),
      recordedChecks: (checks) =>
        ifObject(checks, (all) => update(all, { liveness: withMigratedItems, nodes: withMigratedItems })),
    }),
  );
}

function inFormat2(stored: unknown, results: unknown): unknown {
  if (!isOldRun(stored)) return stored;
  const run = membersOf(stored);
  const [checker = 'linearizable'] = Object.keys(membersOf(membersOf(membersOf(results)['result'])['parts']));
  // Up to 0.3.0, a run recorded only the exits that were crashes.
  const crashes = elementsOf(run['unexpectedExits']).map((exit) => ({
    ...membersOf(exit),
    stage: 'operations',
  }));
  const notes = notesOf(run);
  const completed = {
    checker,
    exits: crashes,
    interrupted: membersOf(run['verdict'])['conclusion'] === 'interrupted',
    ...omit(run, 'unexpectedExits', 'raftFindings'),
    format: 2,
    ...(notes.length > 0 && { notes }),
    recordedChecks: recordedChecksOf(run, membersOf(results)),
  };
  return update(completed, {
    plan: (plan) => ifObject(plan, migratePlan),
    assertions: (assertions) => eachObject(assertions, migrateAssertion),
    verdict: (verdict) => ifObject(verdict, withReason),
    exits: (exits) => eachObject(Array.isArray(exits) ? exits.filter(isUnplanned) : exits, migrateExit),
  });
}

/**
 * Up to 0.10.0, a follower that had stopped showing its index could be in either of two lists. One that was only missing from a full
 * recording did not count against its run.
 */
function migrateFollowers(run: Members): Members {
  const lagging = elementsOf(run['laggingFollowers']).map(membersOf);
  const silent = lagging.filter(({ unseen }) => unseen !== undefined);
  if (silent.length === 0 && run['uncheckedFollowers'] === undefined) return run;
  return {
    ...omit(run, 'uncheckedFollowers'),
    laggingFollowers: lagging.filter((follower) => !silent.includes(follower)),
    unseenFollowers: [
      ...elementsOf(run['uncheckedFollowers']).filter(
        (each) => membersOf(each)['cutOffReason'] === undefined,
      ),
      ...silent.map(({ node }) => ({ node, source: 'messages' })),
    ],
  };
}

/** Up to 0.11.0, a node that gave up during an outage was excused whatever it said, so its adapter had no need to list its error. */
function passedWithOutage({ verdict }: Members): boolean {
  const { conclusion, excused } = membersOf(verdict);
  return (
    conclusion === 'valid' && elementsOf(excused).some((each) => membersOf(each)['excuse'] === 'service-down')
  );
}

function withListedOutage(exit: Members): Members {
  return { ...exit, hasListedOutage: true };
}

/** Up to 0.10.0, a failure during a disk fault was kept apart. */
function migrateAssertion({ afterDiskFault, ...assertion }: Members): Members {
  return afterDiskFault === undefined ? assertion : { example: afterDiskFault, ...assertion };
}

function migratePlan(stored: Members): Members {
  const plan = omit(
    stored,
    'writtenFor',
    'isPinned',
    'marksAddedCalls',
    'scheduleDropsDeletes',
    'misspelledFields',
    'strictCas',
    'isQuietTimeDefault',
  );
  return update(withFirstStart({ additions: [], goals: [], ...plan, ...casCheckerOf(stored) }), {
    additions: migrateAdditions,
    turnedOff: migrateAdditions,
    checker: (checker) => ifObject(checker, (spec) => omit(spec, 'excuse', 'mayStayDown', 'onEveryNode')),
    config: (config) => ifObject(config, migrateConfig),
    command: (command) => (typeof command === 'string' ? savedCommand(command) : command),
  });
}

/** Up to 0.10.0, `cas-register` ignored a cas that returned false, unless the adapter had `strictCas`. The built-in register reports what it found. */
function casCheckerOf({ checker, model, strictCas, system }: Members): Members {
  const { checker: kind = 'linearizable' } = membersOf(checker);
  const isOfRegisters = kind === 'linearizable' && model === 'cas-register';
  if (!isOfRegisters || strictCas === true || membersOf(system)['name'] === 'register') return {};
  return { checker: { checker: kind, model: 'weak-cas-register' } };
}

/** The single key of `witness-key` was too little for what the checks of `write-once-keys` expect. `error-sample` is part of `laps`. */
function migrateAdditions(additions: unknown): unknown {
  return Array.isArray(additions)
    ? additions.filter((name) => name !== 'witness-key' && name !== 'error-sample')
    : additions;
}

/** Up to 0.10.0, an adapter could have misspelled fields, and the run then lacked their checks. */
function notesOf(run: Members): readonly unknown[] {
  const ignored = elementsOf(membersOf(run['plan'])['misspelledFields']).map(
    (field) =>
      `the adapter's field '${String(membersOf(field)['name'])}' was not checked or used in this run`,
  );
  return [...elementsOf(run['notes']), ...ignored];
}

/** The first runs of the library had a command without a workload, which repeats nothing. */
function savedCommand(command: string): string {
  return command.startsWith('faultline test --seed ') ? '' : migrateCommand(command);
}

function withFirstStart(plan: Members): Members {
  const { command, durableStart } = plan;
  const faults = elementsOf(plan['faults']).map((band) => membersOf(band)['name']);
  if (typeof command !== 'string' || !needsFirstStartLoss({ command, faults, durableStart })) return plan;
  return update(plan, {
    command: () => `${command} --first-start-loss`,
    config: (config) => ({ ...membersOf(config), firstStartLoss: true }),
  });
}

/** Up to 0.10.0, a system could announce an exit, which was then recorded with its reason. */
function isUnplanned(exit: unknown): boolean {
  return membersOf(exit)['plannedBecause'] === undefined;
}

/** Up to 0.10.0, a long exception could be in the log's excerpt twice. */
function migrateExit(exit: Members): Members {
  return update(exit, { lastWords: (text) => String(text).replace(/\n⋮⋮\n(?:[^]*\n⋮\n)?/, '\n⋮\n') });
}

/** Fills in what the first versions of the simulator did not write to a run's simulation.json. */
export function migrateSimulation(stored: Members): Members {
  return {
    model: 1,
    architecture: 'x64',
    courseHash: stored['hash'],
    signaled: false,
    ...(stored['signaled'] === true && { signaledAtNs: Number(stored['simulatedMs']) * 1e6 }),
    fixedAddresses: true,
    fixedProcessNumbers: true,
    unsupportedCalls: [],
    project: stored['directory'],
    ...stored,
  };
}
