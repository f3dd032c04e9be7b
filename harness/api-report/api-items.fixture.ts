// Lists the public API: what the package exports, the command line, the members of JSON files, and what behavior-lines lists.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript-6';
import { commands } from '../cli/commands.ts';
import { nameLists } from '../cli/help/listed-names.ts';
import { behaviorLines } from './behavior-lines.fixture.ts';
import { type ApiItem, TypeLines } from './type-lines.fixture.ts';

/** The types of the JSON results that have no schema. */
const jsonTypes = {
  'gate.json': ['harness/campaigns/gate/gate.ts', 'Gate'],
  'campaign.json': ['harness/campaigns/fuzz/campaign.ts', 'Campaign'],
  'trials.jsonl': ['harness/campaigns/fuzz/trial-line.ts', 'TrialLine'],
  'explanation.json': ['harness/run-directory/explanation.ts', 'Explanation'],
  'scorecard.json': ['harness/campaigns/scorecard/scorecard.ts', 'Scorecard'],
  'scorecard compare': ['harness/campaigns/scorecard/comparison.ts', 'Comparison'],
  'gate --dry-run': ['harness/campaigns/gate/reports/gate-plan.ts', 'GatePlan'],
  why: ['harness/campaigns/why/why-result.ts', 'WhyResult'],
  location: ['harness/run-directory/result-location.ts', 'ResultLocation'],
  finding: ['harness/plan/faults/saved-finding.ts', 'KeptFinding'],
  'scenario-finding': ['harness/campaigns/gate/findings/scenario-finding.ts', 'ScenarioFinding'],
  doctor: ['harness/doctor/doctor.ts', 'Diagnosis'],
  runs: ['harness/run-directory/list-runs.ts', 'RunListing'],
} as const;

export interface Api {
  /** The exports and their types, which include the settings (`TestConfig`, `GateConfig`) and the adapter's fields (`Adapter`). */
  readonly library: readonly ApiItem[];
  readonly otherLines: readonly string[];
}

export function readApi(root: string): Api {
  const readJson = (path: string): unknown => JSON.parse(readFileSync(join(root, path), 'utf8'));
  const { exports } = readJson('package.json') as { exports: Record<string, { types: string }> };
  const entryPoints = Object.entries(exports).map(([path, { types }]) => ({
    name: join('faultline', path),
    file: join(root, types.replace('dist/', '').replace(/d\.ts$/, 'ts')),
  }));
  const { compilerOptions } = readJson('tsconfig.json') as { compilerOptions: object };
  const program = ts.createProgram(
    [...entryPoints.map(({ file }) => file), ...Object.values(jsonTypes).map(([file]) => join(root, file))],
    ts.convertCompilerOptionsFromJson(compilerOptions, root).options,
  );
  const types = new TypeLines(program);
  types.addExports(new Map(entryPoints.flatMap(({ file }) => [...types.exportsOf(file)])));
  const json = new TypeLines(program);
  for (const [name, [file, type]] of Object.entries(jsonTypes)) {
    const symbol = types.exportsOf(join(root, file)).get(type);
    if (symbol === undefined) throw new Error(`${file} does not export ${type}`);
    json.addSymbol(`json ${name}`, symbol);
  }
  return {
    library: types.items,
    otherLines: [
      ...entryPoints.flatMap(({ name, file }) => [
        `import ${name}`,
        ...[...types.exportsOf(file).keys()].map((exported) => `import ${name} ${exported}`),
      ]),
      ...json.items.map(({ line }) => line),
      ...schemaLines('json results.json', readJson('reports/results.schema.json') as Schema),
      ...commandLines(),
      ...behaviorLines(root),
    ],
  };
}

function commandLines(): readonly string[] {
  const names = Object.entries(nameLists).flatMap(([list, { entries }]) =>
    entries.map(({ name }) => `list ${list} ${name}`),
  );
  const syntax = commands.flatMap(({ name, positionals, flags }) =>
    [
      ...Object.values(positionals).map((flag, i) => [`ARGUMENT${i + 1}`, flag] as const),
      ...Object.entries(flags).map(([flagName, flag]) => [`--${flagName}`, flag] as const),
    ].flatMap(([word, { kind, alias, choices = [] }]) =>
      [kind, ...choices.map((each) => `"${each}"`), ...(alias ? [`alias ${alias}`] : [])].map(
        (text) => `command ${name} ${word}: ${text}`,
      ),
    ),
  );
  return [...names, ...commands.map(({ name }) => `command ${name}`), ...syntax];
}

interface Schema {
  readonly type?: string | readonly string[];
  readonly $ref?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly $defs?: Readonly<Record<string, Schema>>;
}

function schemaLines(path: string, schema: Schema, mark = ''): readonly string[] {
  const { properties = {}, $defs = {}, required = [], additionalProperties: others, items } = schema;
  const values = schema.enum ?? ('const' in schema ? [schema.const] : []);
  const type = schema.$ref ?? [schema.type ?? 'any'].flat().join(' | ');
  const texts = values.length === 0 ? [type] : values.map((value) => JSON.stringify(value));
  return [
    ...texts.map((text) => `${path}${mark}: ${text}`),
    ...Object.entries(properties).flatMap(([name, member]) =>
      schemaLines(`${path}.${name}`, member, required.includes(name) ? '' : '?'),
    ),
    ...(typeof others === 'object' ? schemaLines(`${path}[string]`, others) : []),
    ...(items ? schemaLines(`${path}[]`, items) : []),
    ...Object.entries($defs).flatMap(([name, each]) => schemaLines(`${path}#/$defs/${name}`, each)),
  ];
}
