/** Why a site of a token list delivers a message or holds it back: the copies that it knows of. */
import type { Lesson, LessonRecord } from '../../../analysis/api.ts'

/** L + 1, or the size of a smaller ring. It is 1 for a process that does not count copies. */
export function copiesNeeded(lesson: Lesson, { entity, index }: LessonRecord): number {
  const own = lesson.setup.programs?.[lesson.trace.nameOf(entity)]
  if (own?.program !== 'token-site' || own.args.delivery === 'at-once') return 1
  const ring = lesson
    .records('installed')
    .findLast((each) => each.entity === entity && each.index < index)
  const sites = ring?.members ?? lesson.processes('token-site').length
  return Math.min(Number(own.args.resilience ?? 1) + 1, sites)
}

/** The site that numbers a message knows only of its own copy, which a crash can destroy. */
export function describeCopies(lesson: Lesson): void {
  const texts = new Map(lesson.records('broadcast').map(({ entity, message }) => [entity, message]))
  const delivered = new Set(lesson.records('logged').map(({ message }) => message))
  const crashes = lesson.records('crash')
  let text: string | undefined
  // A site passes the token right after it numbers a message.
  for (const record of lesson.records('numbered', 'tokenPassed')) {
    if (record.type === 'numbered') {
      text = texts.get(record.entity)
      continue
    }
    const { host, index } = record
    if (text && copiesNeeded(lesson, record) > 1) {
      lesson.mark(record, host, [`1 known copy: hold ${text}`, `hold ${text}`], 'pending')
      const crash = crashes.find((each) => each.host === host && each.index > index)
      if (crash && !delivered.has(text))
        lesson.mark(crash.index - 1, host, `${text} undelivered`, 'loss')
    }
    text = undefined
  }
}
