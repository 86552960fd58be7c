import type { Checker } from '../../../simulation/checks/api.ts'
import { namesHeld } from './names-held.ts'

export const hintChecked: Checker = {
  id: 'hint-checked',
  label: 'only the owner opens a name',
  says: 'Only a name’s current owner opens it, wherever the client’s hint points.',
  start(context, verdict) {
    const held = namesHeld(context)
    context.on('nameAnswered', ({ entity, entry, answer, index }) => {
      if (answer !== 'opened') return
      verdict.exercised()
      if (held.get(entry)?.has(entity)) return
      verdict.broken(
        `${context.nameOf(entity)} opened n${entry}, which it does not own: the hint was stale.`,
        index,
      )
    })
  },
}
