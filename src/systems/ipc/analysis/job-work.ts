/** What the client learns about its job, and what really becomes of it. */

import type { Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { done, failed, groupBy, NONE, waiting, wrong } from '../../../analysis/api.ts'
import { outcomeOf } from '../../../simulation/trace/kinds.ts'
import { resultWords } from '../../../simulation/trace/send-results.ts'

const EVENTS = ['received', 'executed', 'replied', 'orphanEnded', 'sendClose'] as const
type Event = LessonRecord<(typeof EVENTS)[number]>

function fateOf(client: string, events: readonly Event[], effects: number): Fate {
  const close = events.find((each) => each.type === 'sendClose')
  if (!close) return waiting('the reply')
  const effect =
    ['never takes effect', 'takes effect', 'takes effect twice'][effects] ??
    `takes effect ${effects} times`
  if (close.result === 'replied')
    return (effects > 1 ? wrong : done)(effect, `${client}’s job ${effect} and returns`)
  if (close.result !== 'crashed') {
    const sentence = `${client}’s call fails, ${effects ? 'although' : 'and'} the job ${effect}`
    return failed(`fails, ${effects ? 'but' : 'and'} ${effect}`, sentence)
  }
  const last = events.at(-1)?.type
  const result =
    last === 'orphanEnded'
      ? 'is killed as an orphan'
      : last === 'replied'
        ? 'runs on as an orphan'
        : effect
  return failed(result, `${client} crashes, and its job ${result}`)
}

/** The server cannot know that nobody waits for its reply. */
function addOrphan(work: WorkDraft, events: readonly Event[]): Event | undefined {
  const close = events.find((each) => each.type === 'sendClose')
  const reply = events.findLast((each) => each.type === 'replied')
  if (!close || !reply || reply.index < close.index) return undefined
  const reason =
    close.result === 'noAnswer'
      ? `${close.host} has timed out, and a client’s timeout does not stop the server`
      : `nothing tells it that ${close.host} has stopped waiting`
  work.because(reply, reply.replier, 'finishes the job as an orphan', reason)
  return reply
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  const eventsOf = groupBy(lesson.records(...EVENTS), ({ entity }) => entity)
  const sendsOf = groupBy(lesson.records('sendOpen'), ({ entity }) => trace.parentOf(entity))
  const answers = lesson.packets.filter(({ type }) => type === 'REPLY-PENDING' || type === 'ALIVE')
  const answersOf = groupBy(answers, ({ exchange }) => exchange)
  /** By machine: how often its job has taken effect. A restarted client submits the same job. */
  const effects = new Map<string, number>()
  for (const client of lesson.processes('job-client')) {
    const sends = sendsOf.get(client) ?? []
    // A lookup that fails stands for the call that it prevents.
    const [job = sends[0], ping] = sends.filter(({ name }) => name.startsWith('send'))
    if (!job) continue
    const { index, entity, host, name } = job
    const events = (eventsOf.get(entity) ?? []).filter(
      (each) => name.startsWith('send') || (each.type === 'sendClose' && each.result !== 'replied'),
    )
    const earlier = effects.get(host) ?? 0
    if (earlier)
      work.because(job, host, 'submits the job again', 'a crash erases its memory of the call')
    const total = earlier + events.filter(({ type }) => type === 'executed').length
    effects.set(host, total)
    const [fate, close] = [fateOf(host, events, total), trace.closeOf(index)]
    if (fate.state === 'done') {
      const rule = answersOf.has(entity)
        ? 'it keeps waiting as long as the server shows that it is alive'
        : 'the reply comes before its retries run out'
      work.timing(close, host, 'gets its reply', rule)
    }
    const step = events.findLast(({ type }) => type !== 'sendClose')
    const isOver = step?.type === 'replied' || step?.type === 'orphanEnded'
    const receipt = events.find(({ type }) => type === 'received')?.index ?? NONE
    const losses = work
      .statedAs('loses the job')
      .filter((at) => at > receipt && (!isOver || at < step.index))
    const last = Math.max(...events.map((each) => each.index), ...losses.slice(0, 1))
    work.operation(sends[0] ?? job, fate.state === 'waiting' ? undefined : last, host, {
      ...fate,
      label: 'job',
      plural: 'jobs',
      restsOn: [
        earlier ? job : undefined,
        ...losses,
        addOrphan(work, events),
        events.find(({ type }) => type === 'orphanEnded'),
        close,
      ],
    })
    const end = ping && eventsOf.get(ping.entity)?.find((each) => each.type === 'sendClose')
    if (!ping || !end) continue
    const hasCrashed = end.result === 'crashed'
    const isKnown = !hasCrashed && outcomeOf(end.result) !== 'maybe-executed'
    const result = hasCrashed ? 'interrupted' : `ends with “${resultWords(end.result)}”`
    const crash = lesson
      .records('crash')
      .findLast((each) => each.host === host && each.index < end.index)
    work.operation(ping, hasCrashed ? crash : end, host, {
      label: 'ping',
      plural: 'pings',
      // It only checks the job's outcome, so the job comes first.
      isShared: true,
      state: isKnown ? 'done' : 'failed',
      result,
      sentence: hasCrashed ? `${host}’s ping is cut short by a crash` : `${host}’s ping ${result}`,
      restsOn: [end],
    })
  }
}
