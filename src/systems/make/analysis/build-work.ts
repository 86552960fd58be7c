/** How each build ends, and why jobs are repeated or delayed. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { count, crashAfter, done, failed, waiting, wrong } from '../../../analysis/api.ts'
import { NO_MACHINE } from './descriptions.ts'

/** Returns the first job of each restarted machine. */
function describeReturns(lesson: Lesson, work: WorkDraft): readonly LessonRecord[] {
  return lesson.records('reboot').flatMap((restart) => {
    const job = lesson
      .records('jobOpen', 'crash')
      .find(({ host, index }) => host === restart.host && index > restart.index)
    if (job?.type !== 'jobOpen') return []
    const reason = 'all that a worker needs is on the file server'
    work.because(job, job.host, 'takes jobs again', reason, { restsOn: [restart] })
    return job
  })
}

const fileName = (lesson: Lesson, file: number | undefined): string | undefined =>
  lesson.records('fileNamed').find((each) => each.file === file)?.label

/** The first read of a build whose file then gets other contents from its job. */
function describeEarlyRead(
  lesson: Lesson,
  work: WorkDraft,
  isWithin: (record: LessonRecord) => boolean,
): LessonRecord | undefined {
  const targets = new Map<number, number>()
  const built = new Map<number | undefined, LessonRecord<'jobClose'>>()
  for (const record of lesson.records('jobOpen', 'jobClose'))
    if (record.type === 'jobOpen') {
      if (isWithin(record)) targets.set(record.entity, record.file)
    } else if (record.wasBuilt) built.set(targets.get(record.entity), record)
  const read = lesson.records('inputRead').find((each) => {
    const job = built.get(each.file)
    return isWithin(each) && job && job.index > each.index && job.checksum !== each.checksum
  })
  if (!read) return undefined
  const name = fileName(lesson, read.file)
  work.because(
    read,
    read.host,
    `reads an old ${name}`,
    `make has started its job without waiting until ${name} is built`,
    { rule: 'reads early' },
  )
  return read
}

/** Whether a second build leaves a target as it was, although a file that its job read has changed. */
function describeOutdated(
  lesson: Lesson,
  work: WorkDraft,
  start: LessonRecord,
  end: LessonRecord,
): boolean {
  const targets = new Map<number, number>()
  const inputs = new Map<number | undefined, LessonRecord<'inputRead'>[]>()
  const contents = new Map<number | undefined, number>()
  for (const record of lesson.records('jobOpen', 'inputRead', 'jobClose', 'fileTouched')) {
    if (record.type === 'jobOpen') {
      targets.set(record.entity, record.file).set(lesson.trace.parentOf(record.entity), record.file)
      if (record.index < start.index) inputs.set(record.file, [])
      else inputs.delete(record.file)
    } else if (record.type === 'inputRead') inputs.get(targets.get(record.entity))?.push(record)
    else if (record.type === 'fileTouched') contents.set(record.file, record.checksum)
    else if (record.wasBuilt) contents.set(targets.get(record.entity), record.checksum)
  }
  for (const [target, reads] of inputs) {
    const old = reads.find(({ file, checksum }) => (contents.get(file) ?? checksum) !== checksum)
    if (!old) continue
    const reason = `the makefile’s rules do not reveal that its input ${fileName(lesson, old.file)} has changed`
    work.because(end, end.host, `keeps the outdated ${fileName(lesson, target)}`, reason, {
      rule: 'keeps',
    })
    return true
  }
  return false
}

function ruleOf(lesson: Lesson, isWithin: (record: LessonRecord) => boolean): string {
  const jobs = lesson.records('jobClose').filter((each) => each.wasBuilt && isWithin(each))
  if (jobs.length === 0) return 'every target is up to date'
  return `the ${count(jobs.length, 'job')} that the goal needs ${jobs.length > 1 ? 'have' : 'has'} run, on ${count(new Set(jobs.map(({ host }) => host)).size, 'machine')}`
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const setbacks = lesson.records('jobLost', 'jobReturned', 'jobFailed', 'noMachine')
  for (const record of setbacks)
    if (record.type === 'noMachine')
      work.because(
        record,
        record.host,
        `cannot place ${fileName(lesson, record.file)}`,
        NO_MACHINE[record.reason],
        { rule: 'cannot place' },
      )
  const returns = describeReturns(lesson, work)
  const starts = lesson.records('makeBegun', 'remakeBegun')
  const names = { label: 'build', plural: 'builds' }

  for (const start of starts) {
    const end = lesson
      .records('makeEnded', 'remakeEnded', 'makeFailed')
      .find(({ index }) => index > start.index)
    const isWithin = ({ index }: LessonRecord): boolean =>
      index > start.index && index < (end?.index ?? Infinity)
    const crash = crashAfter(lesson, start.host, start.index, end?.index)
    const name = start.type === 'makeBegun' ? 'The build' : 'The second build'
    let fate: Fate = waiting('its jobs', `${name} does not finish`)
    const early = describeEarlyRead(lesson, work, isWithin)

    if (end?.type === 'makeFailed') {
      fate = failed('abandoned', `${name} fails`)
    } else if (end) {
      const isOutdated = end.type === 'remakeEnded' && describeOutdated(lesson, work, start, end)
      work.timing(end, end.host, 'ends the build', ruleOf(lesson, isWithin))
      fate =
        early || isOutdated
          ? wrong('uses an outdated file', `${name} finishes, but uses an outdated file`)
          : done('finished', `${name} finishes`)
    }
    work.operation(start, end, start.host, {
      ...names,
      ...fate,
      restsOn: [setbacks.findLast(isWithin), returns.findLast(isWithin), crash, early, end],
    })
  }
}
