/** The seed, the faults and the event that the lesson and its rules both use. */
import { fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { RecordPredicate } from '../../../../simulation/trace/predicate.ts'
import { handled } from '../../../coordination/scenarios/instants.ts'

/** With this seed C1 writes at 7 ms and at about 45 ms, and C2 first reads at 92 ms. */
export const seed = 2283
export const CRASH = fault(25, 'crash', 'S1')
export const BOTH_CRASH = [CRASH, fault(61, 'crash', 'S2')]
export const SPLIT = fault(25, 'isolate', 'S1,C2')
export const HEALED = [SPLIT, fault(88, 'heal', 'cable')]
export const answered = (client: string): RecordPredicate => handled(client, 'reply')
