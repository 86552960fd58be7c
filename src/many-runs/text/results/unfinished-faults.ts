/** The machines may come to rest while a pause or a delay lasts, and its end may then undo what the picture shows. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { indexesOf, injectedIn } from '../../../analysis/lesson/records.ts'
import { machineName } from '../../../analysis/lesson/work.ts'
import { type ActedRun, isAmong } from '../../../analysis/sandbox/action-results.ts'
import { targetEntity } from '../../../analysis/wording/describe-intervention.ts'
import { NS_PER_US } from '../../../base/time-units.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { EntityType } from '../../../simulation/trace/entities.ts'
import { NONE } from '../../../simulation/trace/record.ts'

/** One sentence for each paused machine, and one for all delayed messages. */
export function unfinishedFaults(run: ActedRun, model: LessonModel, cursor: Cursor): string[] {
  const { trace } = model
  const { inputs, summary, interventions = inputs.interventions } = run
  const prefix = trace.prefix(cursor)
  const sentences = injectedIn(trace, interventions).flatMap(({ record, intervention }) => {
    const { action, time, amount = 0 } = intervention
    const lasts = record < prefix && cursor.time < time + amount * NS_PER_US
    if (!lasts || isAmong(summary?.didNotApply ?? [], run, intervention)) return []
    if (action === 'delay') return 'A delayed message has not arrived.'
    if (action !== 'pause' && action !== 'stall') return []
    const target = targetEntity(trace, intervention)
    const host = target === NONE ? NONE : trace.within(target, EntityType.host)
    const hasCrashed = indexesOf(trace, 'crash').some(
      (at) => record < at && at < prefix && trace.entity(at) === host,
    )
    return host === NONE || hasCrashed ? [] : `${machineName(model, host)} is still paused.`
  })
  return [...new Set(sentences)]
}
