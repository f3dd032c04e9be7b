// What a row of the settings table contains.

import type { Scope } from './scopes.ts';
import type { ValueType } from './value-types.ts';

/** The sections of `faultline test --help-all`. */
export type SettingGroup =
  'Cluster' | 'Running cluster' | 'Clients' | 'Faults' | 'Reruns' | 'Checking and output';

/** A value that a flag or a member of a config can give. */
export interface Option {
  /** The flag, without dashes. */
  readonly flag: string;
  readonly alias?: string;
  readonly type: ValueType<unknown>;
  /** A boolean setting defaults to false. */
  readonly default?: unknown;
  /** Describes a default that depends on other settings or on the system. */
  readonly defaultText?: string;
  readonly help: string;
  /** It is left out of the help and the manual's tables. */
  readonly isHidden?: true;
}

export interface Setting extends Option {
  /** The page of the manual that explains the setting. */
  readonly link?: string;
  /** The tests that use the setting: those in all of these scopes. */
  readonly usedBy: readonly [Scope, ...Scope[]];
  /** The value is copied to the member of `TestPlan` that has the setting's name. */
  readonly copyToPlan?: true;
}

export type OptionTable = Readonly<Record<string, Option>>;
export type SettingTable = Readonly<Record<string, Setting>>;

export type ValueOf<S extends Option> = ReturnType<S['type']['parse']>;

/** The optional config members that a table declares. */
export type ConfigOf<Table extends OptionTable> = { readonly [Name in keyof Table]?: ValueOf<Table[Name]> };
