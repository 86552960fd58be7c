/** Marks the commands that find no quorum, or a file locked. */
import type { Lesson, LessonRecord } from '../../../analysis/api.ts'
import { commandTopic, failuresOf, outputOf, writerOf } from './work.ts'

/** A failure is marked on the workstation, when its terminal reports it. A conflict has its transaction's bar instead. */
export function describeFailures(lesson: Lesson): void {
  const { trace } = lesson
  const marked = new Set<LessonRecord>()
  for (const { command, process, at, word } of failuresOf(trace)) {
    const later = outputOf(trace, command).filter(({ index }) => index > at)
    // The holder of an open transaction prints nothing, and leaves that to its client.
    const report = later.find((each) => writerOf(trace, each) === process) ?? later[0]
    if (word === 'conflict' || !report || marked.has(report)) continue
    marked.add(report)
    lesson.mark(report, report.host, [`fails: ${word}`, 'fails'], 'loss')
    lesson.topic(report, commandTopic(command))
  }
}
