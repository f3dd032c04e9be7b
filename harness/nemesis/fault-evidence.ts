// The evidence that a fault records in the history.

import type { Evidence, NodeEvidence } from '../../checkers/faults/fault-record.ts';
import type { Json } from '../../checkers/json.ts';

/** The members that checkers and reports read, with their types, and any that only this fault has. */
export type FaultEvidence = Evidence & { readonly [subject: string]: Json };

export type EvidenceByNode = { readonly [node: string]: NodeEvidence };
