/** Which program reads each typed line, and why. */

import type { Lesson, WorkDraft } from '../../../analysis/api.ts'
import { argumentsOf, crashAfter, failed, groupBy } from '../../../analysis/api.ts'

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const isServer = lesson
    .processes('line-typist')
    .some((each) => argumentsOf(lesson, each).style === 'server')
  const unread = groupBy(lesson.records('lineConsumed'), ({ line }) => line)
  const echoes = lesson.records('keyEchoed')
  const kept = lesson.records('readerWithdrawn')
  const keys = lesson.records('keyPressed')

  let [first, number] = [0, 0]
  for (const [i, enter] of keys.entries()) {
    if (enter.key !== '\n' && i < keys.length - 1) continue
    const typed = keys.slice(first, i + 1)
    const text = typed
      .map(({ key }) => key)
      .join('')
      .replace('\n', '')
    const failure = echoes.slice(first, i + 1).find(({ latencyUs }) => latencyUs < 0)
    const read = isServer
      ? unread.get(text)?.shift()
      : lesson
          .records('lineConsumed')
          .find(({ index }) => index > enter.index && index < (echoes[i]?.index ?? Infinity))
    first = i + 1
    number++
    const withheld = kept.find(
      ({ index }) => index > enter.index && index < (read?.index ?? Infinity),
    )
    const isWrong = read && read.line !== text
    if (isServer)
      work.because(
        enter,
        enter.host,
        `buffers line ${number}`,
        'it holds each line until the program with the focus takes it',
        { rule: 'buffers' },
      )
    const result = read
      ? `reaches ${read.host}${isWrong ? ' garbled' : ''}`
      : failure
        ? 'is lost'
        : 'is not read'
    const start = typed[0] ?? enter
    const crash = (read ?? failure) ? undefined : crashAfter(lesson, enter.host, start.index)
    work.operation(start, read ?? failure ?? crash, enter.host, {
      label: `line ${number}`,
      plural: 'lines',
      state: read ? 'done' : failure ? 'failed' : 'waiting',
      result: read || failure ? result : 'a reader',
      sentence: `Typed line ${number} ${result}`,
      ...(crash &&
        failed('interrupted', `Typed line ${number} is lost when ${crash.host} crashes`)),
      isWrong,
      restsOn: [withheld, read ?? failure ?? withheld ?? enter],
    })
  }
}
