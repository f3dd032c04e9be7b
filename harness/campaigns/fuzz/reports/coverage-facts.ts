// What a campaign's reports say about function coverage.

import { type Block, type Blocks, onPage, type Text } from '../../../../reports/document/document.ts';
import { countText, shortened } from '../../../../reports/text/safe-text.ts';
import type { Campaign } from '../campaign.ts';
import type { ExecutableCoverage, FunctionGroup } from '../coverage/function-coverage.ts';

const maxNames = 500;

/** The repository of a module, which may hold several. On a shared host, its path includes the owner. */
const repositoryPath =
  /^(?:(?:github\.com|gitlab\.com|bitbucket\.org|codeberg\.org|golang\.org)\/)?[^/]+(?:\/[^/]+)?/;

/** If the binary names no module, its project is a path element that is named like the executable. */
function isInProject(goPackage: string, { name, module }: ExecutableCoverage): boolean {
  if (module !== undefined) return `${goPackage}/`.startsWith(`${repositoryPath.exec(module)?.[0]}/`);
  const [project] = name.split(/[-_.]/);
  return goPackage.split('/').some((element) => element === name || element === project);
}

/**
 * Separates a Go binary's own packages from its dependencies: they are `main`, those outside any domain, and those of its
 * project. If that leaves only `main`, or in other languages, all groups count as its own.
 */
function splitGroups(executable: ExecutableCoverage): {
  readonly own: readonly FunctionGroup[];
  readonly dependencies: readonly FunctionGroup[];
} {
  const { source, groups } = executable;
  const isOwn = (group: FunctionGroup): boolean => {
    const [root = ''] = group.name.split('/');
    return !root.includes('.') || isInProject(group.name, executable);
  };
  const own = groups.filter(isOwn);
  return source === 'go' && own.length > 1
    ? { own, dependencies: groups.filter((group) => !isOwn(group)) }
    : { own: groups, dependencies: [] };
}

/** `12 of 40`. */
function enteredText(groups: readonly FunctionGroup[]): string {
  const entered = groups.reduce((sum, group) => sum + group.entered.length, 0);
  const missed = groups.reduce((sum, group) => sum + group.missed.length, 0);
  return `${countText(entered)} of ${countText(entered + missed)}`;
}

/** How many of an executable's functions ran, or why that is unknown. */
export function coverageSentence(executable: ExecutableCoverage): string {
  const { name, source } = executable;
  const { own, dependencies } = splitGroups(executable);
  const entered = `${enteredText(own)} entered in ${name}`;
  const sentences: Record<typeof source, string> = {
    go: dependencies.length === 0 ? entered : `${entered}, not counting its dependencies`,
    symbols: entered,
    exports: `${entered}, which is stripped, so only its exported functions are counted`,
    none: `not measured in ${name}, which has no symbols; test a build that is not stripped`,
    'self-checking': `not measured in ${name}, which verifies a checksum of its own code`,
    interpreter: `not measured, because the store's code is interpreted by ${name}`,
  };
  return sentences[source];
}

/** By package or file, the store's functions that no trial entered. */
export function coverageDetails({ functions = [] }: Campaign): Blocks {
  const text =
    'No verdict covers code that never ran. An entered function may have returned early, and one that is listed as never entered may have run inlined. Shared libraries are not measured.';
  const isMeasured = functions.some(({ groups }) => groups.length > 0);
  return [
    isMeasured && { kind: 'paragraph', text, isQuiet: true, ...onPage },
    ...functions.flatMap(executableDetails),
  ];
}

function executableDetails(executable: ExecutableCoverage): Blocks {
  const { own, dependencies } = splitGroups(executable);
  const neverRan = own.filter(({ entered }) => entered.length === 0);
  return [
    { kind: 'paragraph', text: coverageSentence(executable), ...onPage },
    ...own.filter(({ entered }) => entered.length > 0).map(groupDetails),
    neverRan.length > 0 && folded('Packages and files that never ran', neverRan, neverRan.map(groupDetails)),
    dependencies.length > 0 && folded('Dependencies', dependencies, dependencies.map(groupDetails)),
  ];
}

function groupDetails(group: FunctionGroup): Block {
  const { name, missed } = group;
  const shown = missed.slice(0, maxNames).map((each) => shortened(each, 120));
  const rest = missed.length > maxNames ? `, and ${missed.length - maxNames} more in campaign.json` : '';
  const text = missed.length === 0 ? 'All were entered.' : ['Never entered: ', shown.join(', '), rest];
  return folded([{ code: name }], [group], [{ kind: 'paragraph', text }]);
}

function folded(title: Text, groups: readonly FunctionGroup[], blocks: Blocks): Block {
  return { kind: 'details', summary: [title, `: ${enteredText(groups)} entered`].flat(), blocks, ...onPage };
}
