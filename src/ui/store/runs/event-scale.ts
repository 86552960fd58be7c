import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { keyframesOf } from '../../../analysis/lesson/motion.ts'
import { cursorAt, describeEvent, positionAt } from '../../../analysis/lesson/position.ts'
import type { EventScale } from '../app-state.ts'

export function eventScale(model: LessonModel): EventScale {
  return {
    trace: model.trace,
    events: model.events,
    positionAt: (at) => positionAt(model, at),
    cursorAt: (position) => cursorAt(model, position),
    describe: (position) => describeEvent(model, position),
    keyframes: (motion) => keyframesOf(model, motion),
  }
}
