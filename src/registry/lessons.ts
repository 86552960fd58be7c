/** The systems' descriptions for the Lesson view, each loaded for the runs that need it. */
import { isTriggered, type Trigger } from '../analysis/lesson/records.ts'
import type { ScenarioDocument } from '../document/document.ts'
import type { RecordName } from '../trace/named-record.ts'
import type { Trace } from '../trace/trace.ts'
import { LESSONS } from './generated/lessons.ts'

/** If several apply, later ones take precedence. */
export function lessonsFor(trace: Trace): (typeof LESSONS)[number][] {
  return LESSONS.filter((trigger) => isTriggered(trace, trigger))
}

/** Those that a run of the document will probably need. Only the run's records decide. */
export function lessonsExpectedFor(document: ScenarioDocument): (typeof LESSONS)[number][] {
  const declared = new Set(document.processes.map((each) => 'program' in each && each.program))
  const likely: Partial<Record<RecordName, boolean>> = {
    handlerRan: document.protocol !== undefined,
    'change:memberOf': (document.groups ?? []).length > 0,
  }
  const isExpected = ({ programs = [], records = [], unless }: Trigger): boolean =>
    !(unless && isExpected(unless)) &&
    (programs.some((name) => declared.has(name)) || records.some((type) => likely[type]))
  return LESSONS.filter(isExpected)
}
