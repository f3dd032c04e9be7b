// The formats of history files by name, for the command line.

export const formatNames = ['jsonl', 'edn', 'json', 'jepsen-log', 'csv', 'sessions', 'text'] as const;
export type FormatName = (typeof formatNames)[number];

export interface FormatEntry {
  readonly name: FormatName;
  /** The format's name as used in a sentence. */
  readonly title: string;
  /** One line for the list of formats. */
  readonly description: string;
}

export const formats: readonly FormatEntry[] = [
  {
    name: 'jsonl',
    title: 'JSON',
    description: 'one JSON object per event, as a run records it',
  },
  {
    name: 'edn',
    title: 'EDN',
    description: "EDN maps, in sequence or in a vector, as in Jepsen's history.edn",
  },
  { name: 'json', title: 'JSON', description: 'one array of objects, as elle-cli reads it' },
  {
    name: 'jepsen-log',
    title: 'a Jepsen log',
    description: 'lines "PROCESS :TYPE :F VALUE", as in history.txt and jepsen.log',
  },
  {
    name: 'csv',
    title: 'a table',
    description: 'a table with an operation in each row: process, f, key, value, start_ms, end_ms',
  },
  {
    name: 'sessions',
    title: 'sessions of transactions',
    description: 'r(key,value,session,transaction) from PolySI, Plume and IsoVista, or dbcop JSON',
  },
  {
    name: 'text',
    title: 'lines of text',
    description: 'any log, whose lines the function of --map converts',
  },
];

export function titleOf(format: FormatName): string {
  return formats.find(({ name }) => name === format)?.title ?? format;
}

/** Formats that Faultline writes. Logs and tables cannot hold all of a history. */
export const writtenFormats = ['jsonl', 'edn', 'json'] as const satisfies readonly FormatName[];
export type WrittenFormat = (typeof writtenFormats)[number];
