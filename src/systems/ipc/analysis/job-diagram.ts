/** Failure detection in the Lesson view: a long job, which becomes an orphan once its client stops waiting. */
import { argumentsOf, type Lesson, NONE } from '../../../analysis/api.ts'
import type { RecordName } from '../../../simulation/trace/named-record.ts'
import { describeCallState, ON_STAGE } from './call-state.ts'
import { describeCalls } from './calls.ts'
import { describeWork } from './job-work.ts'

type JobRecords = Readonly<Record<'begun' | 'abandoned' | 'replied' | 'end', number>>

/** A job that is cut short fills its bar at the server's usual speed. */
function describeProgress(
  lesson: Lesson,
  server: number,
  { begun, abandoned, replied, end }: JobRecords,
): void {
  const { trace } = lesson
  const from = trace.time(begun)
  const usualNs = Number(argumentsOf(lesson, server).serviceMs) * 1e6
  const options = {
    ...ON_STAGE,
    during: [from, replied === NONE ? from + usualNs : trace.time(replied)],
  } as const
  lesson.row(begun, server, 'Work', ['running the job'], ON_STAGE)
  lesson.row(begun, server, 'Progress', [], options)
  if (abandoned < end)
    lesson.row(abandoned, server, 'Work', [{ text: 'running an orphan', tone: 'group' }], ON_STAGE)
  if (end === NONE) return
  // After its Reply, the server is busy until it blocks in Receive or takes the next job.
  const idle =
    end === replied
      ? lesson
          .records('change:state')
          .find(
            ({ index, entity, after }) =>
              index > end && entity === server && (after === 'receiving' || after === 'dead'),
          )
      : end
  if (end === replied) lesson.row(end, server, 'Work', ['finishing'], ON_STAGE)
  if (idle) lesson.row(idle, server, 'Work', ['idle'], ON_STAGE)
  lesson.row(end, server, 'Progress', [], ON_STAGE)
}

function describeJobs(lesson: Lesson): void {
  const { trace } = lesson
  const servers = new Set(lesson.processes('job-server'))
  const first = (entity: number, type: RecordName, after = 0): number =>
    trace.recordsOf(entity).find((i) => i > after && trace.read(i).type === type) ?? NONE
  for (const record of lesson.records('received', 'executed', 'orphanEnded')) {
    const { type, index, entity } = record
    const server = type === 'received' ? record.receiver : record.server
    if (!servers.has(server)) continue
    if (type === 'executed') lesson.mark(index, server, 'takes effect')
    else if (type === 'orphanEnded') lesson.mark(index, server, 'kills the orphan', 'loss')
    else {
      const end = Math.min(
        first(entity, 'replied', index),
        first(entity, 'orphanEnded', index),
        first(server, 'processDestroyed'),
      )
      const abandoned = Math.max(index, first(entity, 'sendClose'))
      lesson.span(index, Math.min(abandoned, end), server, 'job', { tone: 'request' })
      // A restarted server receives the request again, but the client waits only once.
      if (index === first(entity, 'received'))
        lesson.span(first(entity, 'sendOpen'), first(entity, 'sendClose'), entity, 'waiting', {
          tone: 'pending',
        })
      describeProgress(lesson, server, {
        begun: index,
        abandoned,
        end,
        replied: first(entity, 'replied', index),
      })
      if (abandoned < end) lesson.span(abandoned, end, server, 'has an orphan', { tone: 'group' })
    }
  }
}

export function describeLesson(lesson: Lesson): void {
  describeCalls(lesson, 'job-client', 'job-server')
  describeCallState(lesson, 'job-client', 'job-server', /^send1$/)
  describeJobs(lesson)
  lesson.phrases({
    job: ['starts the job', 'is no longer running the job'],
    'has an orphan': ['now runs the job as an orphan', 'is no longer running the orphan'],
    'takes effect': ['makes the job take effect'],
    'kills the orphan': ['kills the orphan'],
    waiting: ['waits for the reply', 'stops waiting'],
  })
  for (const record of lesson.records('reboot'))
    lesson.row(record, record.host, 'Boot', [String(record.incarnation)], ON_STAGE)
  lesson.nameMessages(({ program, type, code, arrivals, field }) => {
    if (program !== 'job-client') return undefined
    // It is the lookup that first tells the server of a restart.
    if (type === 'GETPID' && field('boot') > 1)
      return { name: 'LOOKUP', note: `, boot ${field('boot')}` }
    if (type.startsWith('GETPID')) return arrivals.some(({ lost }) => lost) ? undefined : null
    if (type === 'SEND' && !code.startsWith('run')) return 'PING'
    if (type === 'SEND') return field('boot') > 1 ? 'new RUN' : 'RUN'
    return { name: type, dashed: false }
  })
  lesson.work((work) => describeWork(lesson, work))
}
