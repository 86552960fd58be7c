/** Draws the faults of a protocol's run that are not a message's fate. */
import {
  copyPhrases,
  joinWithAnd,
  type Lesson,
  linkLabel,
  linksAfter,
  unsentBy,
} from '../../../analysis/api.ts'
import { driftWords, jumpWords } from '../../../analysis/wording/describe-intervention.ts'
import { length } from '../../../analysis/wording/numbers.ts'
import { groupBy } from '../../../base/group-by.ts'
import { NS_PER_US } from '../../../base/time-units.ts'
import { linkOf, machinesIn } from '../../../simulation/trace/run-inputs.ts'

export function describeFaults(lesson: Lesson): void {
  const pauses = lesson.records('nodePaused')
  for (const [i, record] of pauses.entries()) {
    if (!record.isPaused) continue
    const end = pauses.slice(i + 1).find(({ entity }) => entity === record.entity)
    lesson.span(record, end, record.entity, 'paused', { tone: 'timer' })
  }
  describeUnsent(lesson)
  describeConditions(lesson)
  for (const record of lesson.records('protocolFailed'))
    if (record.host) lesson.mark(record, record.host, `error in line ${record.line}`, 'loss')
}

/** A copy that has not left has no arrow, so its sender's lane names it at the crash, after all that the handler has done. */
function describeUnsent(lesson: Lesson): void {
  const { trace } = lesson
  for (const { index: at } of lesson.records('crash')) {
    const unsent = unsentBy(trace, trace.cause(at))
    for (const copies of groupBy(unsent, ({ label }) => label).values()) {
      const [phrase] = copyPhrases(copies, ({ label }) => label)
      lesson.mark(at, trace.entity(at), `not sent: ${phrase}`, 'loss')
    }
  }
}

/** These faults last long after their marks have left the picture, so a heading names all that are in force. */
function describeConditions(lesson: Lesson): void {
  const kinds = [
    'isolated',
    'isolationEnded',
    'linkChanged',
    'clockDrifted',
    'clockJumped',
  ] as const
  const conditions = new Map([
    ['partition', ''],
    ['links', ''],
  ])
  const jumpedUs = new Map<string, number>()
  let sides: string[] = []
  let links: string[] = []
  for (const record of lesson.records(...kinds)) {
    const { host } = record
    if (record.type === 'linkChanged') {
      const { link, isUp } = record
      links = linksAfter(links, link, isUp)
      const label = `link ${linkLabel(link)} ${isUp ? 'repaired' : 'fails'}`
      lesson.mark(record, linkOf(link).from, label, isUp ? 'timer' : 'loss')
      conditions.set('links', links.length > 0 ? `${joinWithAnd(links.map(linkLabel))} down` : '')
    } else if (record.type === 'clockDrifted') {
      const rate = driftWords(record.ppm)
      lesson.mark(record, host, `clock runs ${rate}`, 'timer')
      conditions.set(`${host} drift`, record.ppm === 0 ? '' : `${host}’s clock ${rate}`)
    } else if (record.type === 'clockJumped') {
      const us = (jumpedUs.get(host) ?? 0) + record.us
      jumpedUs.set(host, us)
      lesson.mark(record, host, `clock jumps ${jumpWords(record.us)}`, 'timer')
      const offset = `${length(Math.abs(us) * NS_PER_US)} ${us < 0 ? 'behind' : 'ahead'}`
      conditions.set(`${host} jump`, us === 0 ? '' : `${host}’s clock ${offset}`)
    } else {
      sides = record.type === 'isolated' ? [...sides, joinWithAnd(machinesIn(record.machines))] : []
      conditions.set('partition', [...new Set(sides)].map((side) => `${side} cut off`).join('; '))
    }
    lesson.phase(record, [...conditions.values()].filter(Boolean).join('; '))
  }
}
