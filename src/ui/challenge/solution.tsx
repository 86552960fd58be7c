/** Explains the run that "Show me" found: its faults, what followed from them, and the result, in order of time. */
import type { ReactElement } from 'react'
import { type Cause, explain } from '../../analysis/lesson/why.ts'
import { subjectOf } from '../../analysis/lesson/why-subject.ts'
import { count, moment } from '../../analysis/numbers.ts'
import { NONE } from '../../trace/record.ts'
import { Bold } from '../bold.tsx'
import { useLessonModel } from '../lesson/use-lesson-model.ts'
import { faultsIn } from '../screens/why-focus.ts'
import type { RunView } from '../store/app-state.ts'
import { useAppStore } from '../store/context.ts'
import { jump } from '../store/lesson-playback.ts'

export function Solution({ run }: { readonly run: RunView }): ReactElement | null {
  const store = useAppStore()
  const model = useLessonModel(run)
  if (!model) return null
  const { trace } = model
  const subject = subjectOf(model, trace.length, {})
  if (subject === NONE) return null
  const faults = faultsIn(store.getState(), run, model)
  const { chain } = explain(model, faults, subject)
  const unlisted = faults.filter(
    (fault) => fault.isUsers && !chain.some((cause) => cause.fault === fault),
  )
  const events: Cause[] = [...chain, ...unlisted].sort((one, other) => one.record - other.record)
  return (
    <ol className="causes" aria-label="The solution">
      {events.map(({ record, sentence, omitted }) => (
        <li key={record}>
          <small>
            <button
              type="button"
              className="text-button"
              onClick={() => jump(store, trace.cursorAfter(record))}
            >
              At {moment(trace.time(record))}
            </button>
          </small>
          <Bold text={sentence} />
          {omitted ? <small>Then {count(omitted, 'more event')}.</small> : null}
        </li>
      ))}
    </ol>
  )
}
