/** The links from versions to their successors, each of which commits a transaction. */

import type { Lesson, RecordIndex } from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'

export interface Link {
  /** A block server may recover a half-written link after a crash. Its first reply with that link is the only evidence. */
  readonly type: 'successorSet' | 'linkRecovered'
  readonly index: RecordIndex
  readonly host: string
  readonly block: number
  readonly successor: number
}

const ASK_FOR_SUCCESSOR: readonly string[] = ['get successor', 'set successor', 'test-and-set']

export function linksOf(lesson: Lesson): Link[] {
  const { trace, packets } = lesson
  const links: Link[] = [...lesson.records('successorSet')]
  const known = new Set([0, ...links.map(({ successor }) => successor)])
  for (const { request, code, value, exchange, sent, from } of packets) {
    if (code !== 'ok' || !ASK_FOR_SUCCESSOR.includes(request) || known.has(value)) continue
    known.add(value)
    const block = packets.find((each) => each.exchange === exchange)?.value ?? 0
    links.push({
      type: 'linkRecovered',
      index: sent,
      host: hostName(trace, from),
      block,
      successor: value,
    })
  }
  return links.sort((a, b) => a.index - b.index)
}
