/** The decisions that a selected event carries out, with their reasons. */

import type { ReactElement } from 'react'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { reasonsOf } from '../../../analysis/lesson/own-reasons.ts'
import { decisionSentence } from '../../../analysis/lesson/work.ts'
import type { RecordIndex } from '../../../simulation/trace/record.ts'
import { Bold } from '../../drawing/controls/bold.tsx'

interface Props {
  readonly model: LessonModel | null | undefined
  readonly record: RecordIndex | undefined
  readonly prefix: number
}

export function Reasons({ model, record, prefix }: Props): ReactElement | null {
  if (!model || record === undefined) return null
  const { trace } = model
  const reasons = reasonsOf(model, record, prefix)
  if (!reasons[0]) return null
  const sentences = reasons.map((each) => decisionSentence(model, each))
  // The records show that an event follows from a decision's work, but not that it carries the decision out.
  if (trace.time(reasons[0].at) < trace.time(record)) sentences.unshift('Just before this:')
  return (
    <p className="told reasons">
      <Bold text={sentences.join(' ')} />
    </p>
  )
}
