import { type Checker, type EntityId, NS_PER_MS } from '../../../simulation/checks/api.ts'
import { MadeFiles } from './made-files.ts'

export const speedupBounded: Checker = {
  id: 'speedup-bounded',
  label: 'speedup stays within its bounds',
  says: 'A build takes at least its critical path, and at least its total work divided by the processors.',
  start(context, verdict) {
    const files = new MadeFiles(context)
    const needs = new Map<number, number[]>()
    const machines = new Set<EntityId>()
    let begun = 0
    context.on('fileNeeds', ({ file, prerequisite }) => {
      const its = needs.get(file)
      if (its) its.push(prerequisite)
      else needs.set(file, [prerequisite])
    })
    context.on('makeBegun', ({ time }) => {
      begun = time
    })
    context.on('jobOpen', ({ entity }) => {
      machines.add(context.parentOf(context.parentOf(entity)))
    })
    context.on('makeEnded', ({ time, index }) => {
      verdict.exercised()
      const elapsed = (time - begun) / NS_PER_MS
      let work = 0
      for (const ms of files.times.values()) work += ms
      const share = work / Math.max(1, machines.size)
      const path = criticalPath(files.times, needs)
      if (elapsed < path)
        verdict.broken(`The build took ${elapsed} ms; its critical path takes ${path} ms.`, index)
      else if (elapsed < share)
        verdict.broken(
          `The build took ${elapsed} ms; the work per processor takes ${share} ms.`,
          index,
        )
    })
  },
}

/** Files are numbered in topological order. */
function criticalPath(
  times: ReadonlyMap<number, number>,
  needs: ReadonlyMap<number, readonly number[]>,
): number {
  const way = new Map<number, number>()
  let longest = 0
  const files = [...new Set([...times.keys(), ...needs.keys()])].sort((one, two) => one - two)
  for (const file of files) {
    let all = times.get(file) ?? 0
    const own = all
    for (const each of needs.get(file) ?? []) all = Math.max(all, own + (way.get(each) ?? 0))
    way.set(file, all)
    longest = Math.max(longest, all)
  }
  return longest
}
