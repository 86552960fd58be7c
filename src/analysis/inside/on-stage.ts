/** Reduces the stage to the machines and messages of a level. */

import { cached } from '../../base/cached.ts'
import type { LessonModel } from '../lesson/model.ts'
import { Intervals } from '../lesson/sorted.ts'
import type { Level } from './level.ts'
import { levelNamed } from './levels.ts'

const reduced = cached((model: LessonModel) =>
  cached((level: Level): LessonModel => {
    const { whole = model } = model
    return {
      ...model,
      whole,
      cards: whole.cards.filter(({ host }) => level.hosts.includes(host)),
      traffic: new Intervals([...level.traffic()]),
    }
  }),
)

export function withLevel(model: LessonModel, name: string | undefined): LessonModel {
  const level = levelNamed(model, name)
  return level ? reduced(model)(level) : model
}
