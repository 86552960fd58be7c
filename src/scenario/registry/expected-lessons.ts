/** Guesses from a document which descriptions its run will need, so that they can load meanwhile. It is part of the first load. */
import type { Trigger } from '../../analysis/lesson/records.ts'
import type { RecordName } from '../../simulation/trace/named-record.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { LESSONS } from './generated/lessons.ts'

/** Only the run's records decide. */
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
