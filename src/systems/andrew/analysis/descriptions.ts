import { processName } from '../../../analysis/names.ts'
import type { Descriptions } from '../../../analysis/told.ts'
import type { EntityId } from '../../../trace/record.ts'
import type { Trace } from '../../../trace/trace.ts'
import { BENCHMARK_PHASES, CALL_TYPES } from '../records.ts'

/** A sentence about a process and the path in column b. */
export const aboutPath =
  (verb: string) =>
  ({ trace, entity, b }: { trace: Trace; entity: EntityId; b: number }): string =>
    `${processName(trace, entity)} ${verb} ${trace.string(b)}.`

export const descriptions = {
  fileCallBegun: aboutPath('starts a call on'),
  fileCallEnded: (record) =>
    aboutPath(record.a ? 'completes its call on' : '**reports an error**:')(record),
  contentsRead: aboutPath('**has read**'),
  contentsWriting: aboutPath('starts writing'),
  contentsWritten: aboutPath('**has written**'),
  vnodeStored: aboutPath('**commits** an update of'),
  fileServerCalled: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} completes a server call (${CALL_TYPES[a] ?? 'other'}, ${b} bytes of data).`,
  callbackGranted: aboutPath('**grants a callback** on'),
  callbackBroken: aboutPath('**has broken a callback** on'),
  callbackDelayed: aboutPath('**cannot deliver** a callback break for'),
  callbackExpired: aboutPath('drops an **expired callback** on'),
  restartNoticed: ({ trace, entity }) =>
    `${processName(trace, entity)} learns of the server’s restart and **drops its callbacks**.`,
  benchmarkPhase: ({ trace, entity, a }) =>
    `The benchmark of ${processName(trace, entity)}: **${BENCHMARK_PHASES[a] ?? 'unknown phase'}**.`,
} satisfies Descriptions
