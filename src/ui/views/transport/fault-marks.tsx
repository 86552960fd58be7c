/** Where the user's operations, faults and repairs lie on the slider. The list of faults names them for a screen reader. */

import type { ReactElement } from 'react'
import { machineNamer } from '../../../analysis/lesson/work.ts'
import { actWords } from '../../../analysis/wording/describe-intervention.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { isRepair, repairs, struckName } from '../../../simulation/trace/actions.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import {
  type Intervention,
  interventionName,
  isTyped,
} from '../../../simulation/trace/run-inputs.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { userFaults } from '../../store/changes/faults.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { shownState } from '../../store/runs/held.ts'
import './fault-marks.css'

/** The reboot of a running machine is a fault. */
function endsFault(what: Intervention, all: readonly Intervention[]): boolean {
  if (what.action !== 'reboot') return isRepair(what.action)
  const earlier = all.filter((each) => struckName(each) === what.target && each.time < what.time)
  const latest = earlier.findLast((each) => each.action === 'reboot' || repairs(what, each))
  return latest !== undefined && repairs(what, latest)
}

/** `shareAt` gives the place of an instant, from 0 to 1. */
export function FaultMarks({ shareAt }: { shareAt(time: number): number }): ReactElement {
  const store = useAppStore()
  const model = lessonModelOf(useApp((s) => shownState(s).run))
  const faults = userFaults(shownState(store.getState())).filter((each) => !isTyped(each))
  const distinct = new Map(faults.map((fault) => [interventionName(fault), fault]))
  return (
    <span className="fault-marks" aria-hidden="true">
      {[...distinct].map(([key, fault]) => {
        const words = model
          ? actWords(model.trace, fault, 'you', machineNamer(model)).replaceAll('**', '')
          : ''
        return (
          <i
            key={key}
            title={`At ${shortTime(fault.time)} ${words}`}
            data-asked={isCall(fault) || fault.action === 'fire'}
            data-repair={endsFault(fault, faults)}
            style={{ left: `${100 * shareAt(fault.time)}%` }}
          />
        )
      })}
    </span>
  )
}
