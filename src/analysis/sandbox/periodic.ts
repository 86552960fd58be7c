/** Finds the heartbeats that a scenario's figure omits. Unlike a Sandbox, it knows the whole run, and so omits the first ones too. */
import { cached } from '../../base/cached.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { nameOf } from '../lesson/message-fields.ts'
import type { LessonModel } from '../lesson/model.ts'
import { followsIdleTimer, routineOf } from './routine.ts'

/** The records of the messages that go on whatever the user asks for, and at neither of whose ends anything is decided or marked. */
export const periodicOf = cached((model: LessonModel): ReadonlySet<RecordIndex> => {
  const { trace, work, unfolded } = model
  const names = new Set(
    [...routineOf(model)].flatMap(([item, kind]) => (kind === 'background' ? nameOf(item) : [])),
  )
  if (names.size === 0) return new Set()
  // The end of a bar is a change too, such as that a server is no longer the primary.
  const marks = unfolded.all.flatMap(({ type, node: { host }, at, end }) =>
    type === 'message'
      ? []
      : [at, end].flatMap((each) => (each === NONE ? [] : { host, at: each })),
  )
  const eventful = new Set(
    [...work().decisions, ...marks].map(({ host, at }) => `${host} ${trace.time(at)}`),
  )
  const periodic = unfolded.all.filter(
    (item) =>
      item.type === 'message' &&
      names.has(nameOf(item)) &&
      [{ to: item.node, at: item.at }, ...item.arrivals].every(
        ({ to, at }) => at === NONE || !eventful.has(`${to.host} ${trace.time(at)}`),
      ) &&
      followsIdleTimer(model, item.at),
  )
  return new Set(periodic.map(({ at }) => at))
})
