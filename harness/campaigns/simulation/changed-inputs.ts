// Explains why a simulated run and its replay differ, by the inputs that changed between them.

import { describeProjectChanges, readComposeRecord } from '../../plan/user-files/compose-file.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { readSimulationFacts, type SimulationFacts } from '../../simulator/simulation-facts.ts';
import { changedFiles, changedVariables } from './input-files.ts';
import { changedImages } from './store-images.ts';

const maxFiles = 8;

/** One phrase for each input that differs between the two run directories, such as `the CPU's features`. */
export async function changedInputs(before: string, after: string): Promise<readonly string[]> {
  const [old, now] = await Promise.all([readSimulationFacts(before), readSimulationFacts(after)]);
  const files = await changedFiles({ ...old, path: before }, { ...now, path: after });
  const ofProject = describeProjectChanges(readComposeRecord(before), readComposeRecord(after));
  return [
    ...files.slice(0, maxFiles),
    ...(files.length > maxFiles ? [`${files.length - maxFiles} more files`] : []),
    ...(await changedVariables(before, after)).map((name) => `the variable ${name}`),
    ...(ofProject === undefined ? [] : [`the Compose project (${ofProject})`]),
    ...(old && now ? changedFacts(old, now) : []),
    ...(await changedVersions(before, after)),
    ...changedImages(old?.images, now?.images),
  ];
}

function changedFacts(old: SimulationFacts, now: SimulationFacts): readonly string[] {
  const changes = [
    old.model !== now.model &&
      `the simulator's model (version ${old.model}, now ${now.model}), so the seed means another run`,
    old.processorFeatures !== now.processorFeatures &&
      `the CPU's features (recorded on ${old.processor}, now ${now.processor})`,
    old.path !== undefined && old.path !== now.path && `PATH (recorded with ${old.path})`,
    old.fixedProcessNumbers && !now.fixedProcessNumbers && 'the PIDs (no namespaces here)',
    !old.fixedProcessNumbers && now.fixedProcessNumbers && 'the PIDs (recorded without namespaces)',
  ];
  return changes.filter((change) => change !== false);
}

/** Clients may send other bytes in another version. */
async function changedVersions(before: string, after: string): Promise<readonly string[]> {
  const [old, now] = await Promise.all([readSavedRun(before), readSavedRun(after)]);
  return Object.entries({ faultline: 'Faultline', node: 'Node.js' }).flatMap(([key, name]) => {
    const [was, is] = [old.versions[key], now.versions[key]];
    return was === undefined || was === is ? [] : [`${name} (${was}, now ${is})`];
  });
}
