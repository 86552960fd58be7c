/** The calls to an account: what each returns, and how often it is executed. */

import type {
  EntityId,
  Fate,
  Lesson,
  LessonRecord,
  RecordIndex,
  Wait,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  argumentsOf,
  countWhile,
  crashAfter,
  done,
  failed,
  groupBy,
  hostName,
  isDeclared,
  messageLabelsOf,
  NONE,
  PacketFields,
  waiting,
  wrong,
} from '../../../analysis/api.ts'

interface Call {
  readonly label: string
  readonly client: string
  readonly executions: number
  /** A repeated execution has changed the balance. */
  readonly isHarmful: boolean
  /** The server has crashed after the last execution. */
  readonly isErased: boolean
  /** That crash came after the call had returned. */
  readonly isErasedLater: boolean
  /** For a read, an acknowledged update that its result lacks. */
  readonly missed: string | undefined
}

const NO_FILTER = 'without a duplicate filter, every request looks new'

const executed = (n: number): string =>
  ['never executed', 'executed once', 'executed twice'][n] ?? `executed ${n} times`

function returned(call: Call, value: number): Fate {
  const { label, client, executions, isHarmful, isErased, missed } = call
  if (isErased)
    return {
      ...wrong(
        `returns ${value}, but the update is lost`,
        call.isErasedLater
          ? `The crash erases the earlier ${label}, which returned ${value}`
          : `${client} is told ${value}, but the crash has erased the update`,
      ),
      harm: isHarmful ? `${executed(executions)}, then lost` : 'update lost',
    }
  if (missed)
    return {
      ...wrong(`returns ${value}`, `GET returns ${value}, without the acknowledged ${missed}`),
      harm: `lacks ${missed}`,
    }
  return {
    ...done(
      `returns ${value}${executions > 1 ? `, ${executed(executions)}` : ''}`,
      label === 'GET'
        ? `GET returns ${value}`
        : `${label} is ${executed(executions)} and returns ${value}`,
    ),
    isWrong: isHarmful,
    harm: isHarmful ? executed(executions) : undefined,
  }
}

function failure({ label, client, executions, isHarmful }: Call, hasCrashed: boolean): Fate {
  const [what, it] = hasCrashed ? [`${client} crashes`, label] : [`${label} fails`, 'it']
  return {
    ...failed(
      `${hasCrashed ? 'interrupted' : 'fails'}, ${executed(executions)}`,
      `${what}, ${executions === 0 ? 'and' : hasCrashed ? 'but' : 'although'} ${it} is ${executed(executions)}`,
    ),
    isWrong: isHarmful,
  }
}

/** Returns the calls whose repetition does harm. */
function addServerReasons(lesson: Lesson, work: WorkDraft): Set<EntityId> {
  const servers = new Set(lesson.processes('account-server'))
  const requests = new Map(
    lesson
      .records('sendOpen')
      .map(({ entity, contents }) => [entity, new PacketFields(lesson, contents)]),
  )
  const labelOf = messageLabelsOf(work.model)
  const filter = lesson.setup.parameters?.duplicateTable ?? 'kept'
  const harmful = new Set<EntityId>()
  const updates = new Map<EntityId, EntityId>()
  for (const record of lesson.records('executed')) {
    const { entity, server, executions } = record
    const [code, previous] = [requests.get(entity)?.code, updates.get(server)]
    if (!servers.has(server) || code === 'read') continue
    updates.set(server, entity)
    if (executions === 1)
      work.because(
        record,
        server,
        `executes ${labelOf(entity)}`,
        filter === 'off' ? NO_FILTER : 'the request’s sequence number is new',
      )
    else if (code === 'add') harmful.add(entity)
    else if (previous !== undefined && previous !== entity) {
      harmful.add(entity)
      work.because(
        record,
        server,
        `overwrites ${labelOf(previous)}`,
        'it repeats an older SET after that update',
      )
    }
  }
  // The server's program does not know what its kernel keeps.
  if (filter === 'kept')
    work.reword((each) =>
      each.rule === 'loses the balance'
        ? { ...each, reason: 'only its duplicate filter survives a crash, not the account' }
        : each,
    )
  return harmful
}

interface CallSend {
  readonly send: LessonRecord<'sendOpen'>
  /** Its lookup, if it needs one, and otherwise the Send itself. */
  readonly start: RecordIndex
  readonly close: RecordIndex
  readonly isAnswered: boolean
}

/** The Send of each call. A lookup that fails stands for the call that it prevents. */
function callSends(lesson: Lesson): CallSend[] {
  const { trace } = lesson
  const clients = new Set(lesson.processes('account-client'))
  const lookups = new Map<EntityId, RecordIndex>()
  return lesson.records('sendOpen').flatMap((send) => {
    const process = trace.parentOf(send.entity)
    if (!clients.has(process)) return []
    const close = trace.closeOf(send.index)
    const isAnswered = close !== NONE && trace.field(close, 'sendClose', 'result') === 'replied'
    if (isAnswered && send.name.startsWith('getpid')) {
      lookups.set(process, send.index)
      return []
    }
    const start = lookups.get(process) ?? send.index
    lookups.delete(process)
    return { send, start, close, isAnswered }
  })
}

/** A late request can be executed after its call has failed, and only that settles the call's fate. */
const lateExecution = (close: RecordIndex, executed = 0): { waits: Wait[] } | undefined =>
  executed > close
    ? { waits: [{ at: close, words: 'fails, but may still be executed' }] }
    : undefined

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  const executionsOf = groupBy(lesson.records('executed'), ({ entity }) => entity)
  const receiptsOf = groupBy(lesson.records('received'), ({ entity }) => entity)
  const duplicatesOf = groupBy(lesson.records('duplicate'), ({ entity }) => trace.parentOf(entity))
  const notesOf = groupBy(lesson.records('note'), ({ entity }) => entity)
  const harmful = addServerReasons(lesson, work)
  let erased: { readonly label: string; readonly at: number }[] = []
  for (const { send, start, close, isAnswered } of callSends(lesson)) {
    const { index, entity, host, contents } = send
    const process = trace.parentOf(entity)
    const { operation = 'add', amount = 5 } = argumentsOf(lesson, process)
    const notes = isDeclared(lesson, process) ? [] : (notesOf.get(process) ?? [])
    const asked = notes[countWhile(notes, (each) => each.index < index) - 1]
    const label = asked?.line ?? `${operation} ${amount}`
    const executions = executionsOf.get(entity) ?? []
    const last = executions.at(-1)
    // The user relies on an answer for the rest of the run, and can read the balance at any time.
    const reliedOnUntil = asked && isAnswered ? NONE : close
    const erasure =
      last && label !== 'get' && argumentsOf(lesson, last.server).storage !== 'disk'
        ? crashAfter(lesson, hostName(trace, last.server), last.index, reliedOnUntil)
        : undefined
    const call: Call = {
      label: label.toUpperCase(),
      client: host,
      executions: executions.length,
      isHarmful: harmful.has(entity),
      isErased: erasure !== undefined,
      isErasedLater: erasure !== undefined && erasure.index > close,
      missed:
        label === 'get' && last ? erased.findLast(({ at }) => at < last.index)?.label : undefined,
    }
    // A SET replaces the balance, with whatever that lacked.
    if (last && new PacketFields(lesson, contents).code === 'write')
      erased = erased.filter(({ at }) => at > last.index)
    if (erasure && isAnswered) erased.push({ label: call.label, at: erasure.index })
    const value = isAnswered
      ? new PacketFields(lesson, trace.field(close, 'sendClose', 'contents')).number('value') | 0
      : 0
    const crash = crashAfter(lesson, host, index, close)
    const ended = isAnswered ? returned(call, value) : failure(call, crash !== undefined)
    const fate: Fate = close === NONE ? waiting('the reply') : ended
    const duplicate = duplicatesOf.get(entity)?.findLast((each) => each.index < close)
    const handling =
      executions.length > 1
        ? receiptsOf.get(entity)?.at(-1)
        : ((isAnswered ? duplicate : undefined) ?? last)
    work.operation(asked ?? start, Math.max(crash?.index ?? close, last?.index ?? 0), entity, {
      ...fate,
      ...(asked && isAnswered && { result: String(value) }),
      ...(!isAnswered && lateExecution(close, last?.index)),
      endsAfterAnswer: last !== undefined && last.index > close,
      label,
      plural: 'calls',
      restsOn: [
        handling,
        label === 'get'
          ? work.statedAs('loses the balance').findLast((at) => at < close)
          : undefined,
        label === 'get' || harmful.has(entity) ? last : undefined,
        erasure,
        close,
      ],
    })
  }
}
