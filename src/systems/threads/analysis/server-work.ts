/** Each read from the threaded server: whether its cache update destroys another. */

import type { Lesson, WorkDraft } from '../../../analysis/api.ts'
import { callsOf, done, failed, servedExchanges, waiting, wrong } from '../../../analysis/api.ts'

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const served = servedExchanges(lesson)
  const clashes = lesson
    .records('slotFilled')
    .filter((each) => work.statedBy(each.entity, each, each).length > 0)
  const overwrites = new Map(clashes.map((each) => [served(each), each.index]))

  const calls = callsOf(lesson)
  const blocks = new Map(
    lesson.packets
      .filter(({ program, type }) => program === 'block-client' && type === 'SEND')
      .map(({ exchange, value }) => [exchange, `b${value}`]),
  )
  for (const start of lesson.records('sendOpen')) {
    const { entity, host, index } = start
    const [block, call, overwrite] = [
      blocks.get(entity),
      calls.get(lesson.trace.closeOf(index)),
      overwrites.get(entity),
    ]
    if (!block) continue
    const head = { label: `read of ${block}`, plural: 'reads' }
    if (!call || call.result === 'crashed') {
      work.operation(start, undefined, host, {
        ...head,
        ...waiting('the server'),
        restsOn: work.statedAs('keeps the mutex locked'),
      })
      continue
    }
    const read = overwrite
      ? wrong(
          'destroys a cache entry',
          `${host}’s read of ${block} overwrites another thread’s cache entry`,
        )
      : done('succeeds', `${host} reads ${block}`)
    const fate =
      call.reply?.code === 'ok'
        ? read
        : failed(call.reply ? 'fails with a disk error' : 'fails', `${host} cannot read ${block}`)
    work.timing(
      call.end,
      host,
      'has waited for the block',
      'requests queue for the server’s threads, disks and processor',
    )
    work.operation(start, call.end, host, {
      ...head,
      ...fate,
      restsOn: [(call.reply && overwrite) || call.end],
    })
  }
}
