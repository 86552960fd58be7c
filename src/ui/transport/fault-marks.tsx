/** Where the user's operations, faults and repairs lie on the slider. The list of faults names them for a screen reader. */

import type { ReactElement } from 'react'
import { actWords } from '../../analysis/describe-intervention.ts'
import { machineNamer } from '../../analysis/lesson/work.ts'
import { moment } from '../../analysis/numbers.ts'
import { isRepair, repairs } from '../../trace/actions.ts'
import { isCall } from '../../trace/calls.ts'
import { type Intervention, isTyped, written } from '../../trace/run-inputs.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import type { EventScale } from '../store/app-state.ts'
import { userFaults } from '../store/changes/faults.ts'
import { useApp, useAppStore } from '../store/context.ts'
import './fault-marks.css'

/** The reboot of a running machine is a fault. */
function endsFault(what: Intervention, all: readonly Intervention[]): boolean {
  if (what.action !== 'reboot') return isRepair(what.action)
  const earlier = all.filter(({ target, time }) => target === what.target && time < what.time)
  const latest = earlier.findLast((each) => each.action === 'reboot' || repairs(what, each))
  return latest !== undefined && repairs(what, latest)
}

export function FaultMarks({ scale }: { readonly scale: EventScale }): ReactElement {
  const store = useAppStore()
  const nameOf = machineNamer(lessonModelOf(useApp((s) => s.run)))
  const faults = userFaults(store.getState()).filter((each) => !isTyped(each))
  const distinct = new Map(faults.map((fault) => [written(fault), fault]))
  return (
    <span className="fault-marks" aria-hidden="true">
      {[...distinct].map(([key, fault]) => {
        const position = scale.positionAt({ time: fault.time, ordinal: -1 })
        const words = actWords(scale.trace, fault, 'you', nameOf).replaceAll('**', '')
        return (
          <i
            key={key}
            title={`At ${moment(fault.time)} ${words}`}
            data-asked={isCall(fault) || fault.action === 'fire'}
            data-repair={endsFault(fault, faults)}
            style={{ left: `${(100 * Math.floor(position)) / Math.max(1, scale.events.length)}%` }}
          />
        )
      })}
    </span>
  )
}
