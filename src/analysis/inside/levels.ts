/** Finds a run's levels by their names. Nothing here simulates. */

import { cached } from '../../base/cached.ts'
import type { LessonModel } from '../lesson/model.ts'
import { frameLevel } from './frame.ts'
import type { Level } from './level.ts'
import { messageLevel } from './message.ts'

type Finder = (model: LessonModel, entity: string) => Level | undefined

const FINDERS = new Map<string, Finder>([
  ['command', (model, entity) => model.levels?.named(model, 'command', entity)],
  ['transaction', (model, entity) => model.levels?.named(model, 'transaction', entity)],
  ['message', messageLevel],
  ['frame', frameLevel],
  // As in `topic:command 2`, for a caller that does not know the command's process.
  ['topic', (model, topic) => levelNamed(model, model.levels?.ofTopic(topic))],
])

const foundIn = cached((_: LessonModel) => new Map<string, Level | undefined>())

/** Undefined if the run has no such thing. */
export function levelNamed(shown: LessonModel, name: string | undefined): Level | undefined {
  if (name === undefined) return undefined
  const model = shown.whole ?? shown
  const found = foundIn(model)
  const [kind = '', ...entity] = name.split(':')
  if (!found.has(name)) found.set(name, FINDERS.get(kind)?.(model, entity.join(':')))
  return found.get(name)
}

/** A level after all those that contain it. */
export function pathTo(model: LessonModel, name: string | undefined): Level[] {
  const level = levelNamed(model, name)
  return level ? [...pathTo(model, level.outer), level] : []
}
