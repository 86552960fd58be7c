/** A request of a transaction that the user has named says what it does, as in `T: WRITE x`. */
import { type Lesson, labelOf, userNames } from '../../../analysis/api.ts'

export function nameUserAccesses(lesson: Lesson): void {
  const named = userNames(lesson)
  lesson.nameMessages(({ code, value, text }) => {
    if (code !== 'update') return undefined
    const transaction = named(`T${value}`)
    if (transaction === `T${value}`) return undefined
    const access = { name: text.includes('=') ? 'WRITE' : 'READ', subject: text.split(/[? ]/)[0] }
    return { ...access, transaction, label: `${transaction}: ${labelOf(access)}` }
  })
}
