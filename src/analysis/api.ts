/**
 * Everything that a system needs for its pictures and reasons. A system's `descriptions.ts` and `index.ts` import the
 * modules directly, because this folder imports those two files.
 */

export { cached } from '../base/cached.ts'
export { groupBy } from '../base/group-by.ts'
export { countWhile } from '../base/search.ts'
export { fewOrCounted, joinWithAnd } from '../base/words.ts'
export { servesCalls } from '../simulation/trace/calls.ts'
export { EntityType } from '../simulation/trace/entities.ts'
export { type EntityId, NONE, type RecordIndex } from '../simulation/trace/record.ts'
export type { StagePlan } from '../simulation/trace/stage-plan.ts'
export type { Trace } from '../simulation/trace/trace.ts'
export {
  type Decision,
  done,
  type Fate,
  failed,
  type Wait,
  waiting,
  wrong,
} from '../simulation/trace/work.ts'
export { linkLabel, linksAfter } from './faults/failed-links.ts'
export { isRunByHand } from './lesson/by-hand.ts'
export { type Call, callsOf, firstCutOff, servedExchanges, whyUnanswered } from './lesson/calls.ts'
export { crashAfter, crashBehind } from './lesson/deaths.ts'
export type { BarGrounds, BarState, DeclaredBar, Stretch } from './lesson/declared-bar.ts'
export type {
  Arrival,
  ByCode,
  Lesson,
  LessonRecord,
  LessonRun,
  MessageStyle,
  Packet,
  Stage,
  When,
  Where,
} from './lesson/description.ts'
export {
  type Bars,
  type CellRange,
  type Chip,
  type Code,
  chipText,
  chipTone,
  type Edge,
  EVERYONE,
  type Field,
  type Figure,
  type FigureSource,
  type Gantt,
  type GanttBar,
  type Graph,
  type Grid,
  type Layer,
  type Layers,
  type Now,
  nowAt,
  type Place,
  type Sets,
  type Slots,
  type Tone,
} from './lesson/figure.ts'
export { declareGroupOf, foundingsOf, PARTITIONS, sideAt } from './lesson/kernel-groups.ts'
export { labelOf, type MessageFields, parseLabel } from './lesson/message-fields.ts'
export { messageLabelsOf } from './lesson/message-labels.ts'
export type { LessonModel } from './lesson/model.ts'
export { OpenOperations } from './lesson/open-operations.ts'
export { PacketFields } from './lesson/packet-fields.ts'
export {
  type GroupMember,
  type GroupState,
  type KernelMember,
  kernelMembers,
  membersAt,
} from './lesson/process-groups.ts'
export {
  argumentsOf,
  eachRecordOf,
  indexesBetween,
  indexesOf,
  isDeclared,
  programsOf,
  recordsOf,
} from './lesson/records.ts'
export { Schedule, withIdleTime } from './lesson/schedule.ts'
export { lastBefore, pushTo, type Timed } from './lesson/sorted.ts'
export {
  addStretch,
  formerLabels,
  isChange,
  revealing,
  underWay,
  whileDown,
} from './lesson/transaction-states.ts'
export type { WorkDraft } from './lesson/work.ts'
export { copyPhrases, unsentBy } from './protocol/unsent-copies.ts'
export { duration } from './wording/durations.ts'
export { literal } from './wording/marks.ts'
export { listOf } from './wording/member-lists.ts'
export { capital, hostName } from './wording/names.ts'
export { brief, count, roughLength } from './wording/numbers.ts'
export {
  replaceTransactionIds,
  userNames,
  wholeTransactionNames,
} from './wording/transaction-names.ts'
