import type { Checker } from '../../../simulation/checks/api.ts'
import { Saves, watchReads } from './saved-versions.ts'

export const oneVersionARead: Checker = {
  id: 'one-version-a-read',
  label: 'a read never mixes versions',
  says: 'A read of a whole file returns the bytes of exactly one save.',
  start(context, verdict) {
    const saves = new Saves(context)
    watchReads(context, ({ process, hasFailed, parts, index }) => {
      if (hasFailed) return
      verdict.exercised()
      if (!saves.areOfOne(parts))
        verdict.broken(`${context.nameOf(process)} has read parts of different saves.`, index)
    })
  },
}
