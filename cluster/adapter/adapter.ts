// The adapter interface. Users write adapters, so all of it is public.

export type * from '../../harness/api/adapter.ts';
