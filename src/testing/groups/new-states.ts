/** Thousands of faults lead to the same few states of a group, and drawing one costs more than simulating its run. */

import type { LessonModel } from '../../analysis/lesson/model.ts'
import { groupBars } from '../../analysis/timeline/group-bars.ts'
import type { State } from './group-problems.ts'
import { changesOf, isDown, type Truth } from './true-groups.ts'

/** The facts and the bars' words in each state, without their times. A wrong or misplaced stretch makes a new situation. */
function situationsOf(model: LessonModel, truth: Truth): (state: State) => string {
  const { trace, processGroups, setup } = model
  const bars = processGroups.filter(({ isInternal }) => !isInternal).flatMap(groupBars(trace))
  const situationAt = (time: number): unknown[] => {
    const prefix = trace.firstAt(time + 1)
    const words = bars.flatMap(({ name, stretches, end }) => {
      const stretch = stretches.findLast(({ at }) => at < prefix)
      return stretch && end >= prefix ? [name, stretch.words, stretch.lastingWords] : []
    })
    const groups = truth(model, prefix).map(({ address: _, ...group }) => group)
    return [groups, words, setup.hosts.map(({ name }) => isDown(model, name, prefix))]
  }
  return ({ time, cursor }) => {
    const changes = changesOf(model).filter((each) => each.time === time)
    const events = changes.map(({ type, host }) => [type, host])
    return JSON.stringify([events, [time - 1, time, cursor].map(situationAt)])
  }
}

/** Returns a function that keeps those states of a run whose situation no earlier run has had. */
export function newStates(truth: Truth): (model: LessonModel, states: State[]) => State[] {
  const seen = new Set<string>()
  return (model, states) => {
    const situations = states.map(situationsOf(model, truth))
    const unseen = states.filter((_, i) => !seen.has(situations[i]))
    for (const situation of situations) seen.add(situation)
    return unseen
  }
}
