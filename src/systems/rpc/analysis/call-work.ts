/** What becomes of each remote call, and why its stubs refuse it or change its meaning. */

import type { EntityId, Fate, Lesson, LessonRecord, WorkDraft } from '../../../analysis/api.ts'
import { count, failed, groupBy, waiting } from '../../../analysis/api.ts'
import { fieldsOf } from './stub-figures.ts'

const EVENTS = [
  'rpcBegun',
  'rpcEnded',
  'sendClose',
  'executed',
  'bindingRefused',
  'marshalled',
  'unmarshalled',
  'callerVariables',
] as const
type Event = LessonRecord<(typeof EVENTS)[number]>

interface Call {
  readonly begun: LessonRecord<'rpcBegun'>
  readonly events: Event[]
}
type Packets = Lesson['packets']
type Returned = (call: Call, end: Event, name: string, packets: Packets) => Omit<Fate, 'state'>

function callsOf({ records, trace }: Lesson): Call[] {
  const calls: Call[] = []
  const latest = new Map<EntityId, Call>()
  for (const record of records('sendOpen', ...EVENTS)) {
    const { entity } = record
    if (record.type === 'rpcBegun') {
      const call = { begun: record, events: [] }
      calls.push(call)
      latest.set(entity, call)
    } else if (record.type === 'sendOpen') {
      const call = latest.get(trace.parentOf(entity))
      if (call) latest.set(entity, call)
    } else latest.get('caller' in record ? record.caller : entity)?.events.push(record)
  }
  return calls
}

function addCalls(lesson: Lesson, work: WorkDraft, returned: Returned): void {
  const calls = callsOf(lesson)
  const remote = lesson.packets.filter(({ entity, exchange }) => entity !== exchange)
  const packetsOf = groupBy(remote, ({ exchange }) => exchange)
  const hasSeveral = calls.some(({ begun }) => begun.call > 1)
  for (const call of calls) {
    const { begun, events } = call
    const about = { label: begun.call > 1 ? `call ${begun.call}` : 'call', plural: 'calls' }
    const name = `${begun.host}’s ${hasSeveral ? `call ${begun.call}` : 'call'}`
    const end = events.find((each) => each.type === 'rpcEnded')
    const add = (fate: Fate): void => work.operation(begun, end, begun.host, { ...about, ...fate })
    const packets = events
      .flatMap(({ type, entity }) => (type === 'sendClose' && packetsOf.get(entity)) || [])
      .filter(({ sent }) => sent < (end?.index ?? 0))
    if (!end) add(waiting('the reply'))
    else if (end.outcome === 'ok')
      add({ state: 'done', restsOn: [end.index], ...returned(call, end, name, packets) })
    else {
      const last =
        events.find(({ type }) => type === 'bindingRefused') ??
        events.findLast(({ type }) => type === 'sendClose') ??
        end

      const isExecuted = events.some(({ type }) => type === 'executed')
      add({
        ...failed(
          `${isExecuted ? 'executed, but ' : ''}fails: ${end.outcome}`,
          `${name} fails, ${isExecuted ? 'although it is' : 'and is never'} executed`,
        ),
        isRefused:
          (last.type === 'bindingRefused' || end.outcome === 'reference refused') && !isExecuted,
        restsOn: [last.index, ...work.statedBy(begun.entity, begun, end).map(({ at }) => at)],
      })
    }
  }
}

export function describeServiceWork(lesson: Lesson, work: WorkDraft): void {
  const duplicates = new Map(
    lesson.records('duplicate').map(({ entity, index }) => [entity, index]),
  )
  addCalls(lesson, work, ({ begun, events }, end, name, packets) => {
    const isLocating = packets.some(({ type }) => type === 'LOCATE' || type === 'GETPID')
    const cost =
      packets.length > 0
        ? `a caller blocks, and this call needs ${count(packets.length, 'packet')}${isLocating ? ', including those that locate the server' : ''}`
        : 'even a local call blocks its caller'
    work.timing(end, begun.host, 'has waited for the result', cost)
    const executions = events.filter(({ type }) => type === 'executed').length
    const result = executions > 1 ? `executed ${executions} times` : 'executed once'
    // The answer to a repeated request is what keeps it from being executed twice.
    const filtered = packets.flatMap(({ entity }) => duplicates.get(entity) ?? []).at(-1)
    const resent = packets
      .filter(({ isRetransmission }) => isRetransmission)
      .map(({ sent }) => sent)
    const restsOn = [...resent.slice(0, 1), filtered ?? resent.at(-1) ?? end.index, end.index]
    return {
      result,
      sentence: `${name} is ${result} and returns`,
      isWrong: executions > 1,
      restsOn,
    }
  })
}

export function describeStubWork(lesson: Lesson, work: WorkDraft): void {
  addCalls(lesson, work, ({ events }, end, name, packets) => {
    const [local, remote] = events.filter((each) => each.type === 'callerVariables')
    const sent = events.find((each) => each.type === 'marshalled')
    const read = events.find((each) => each.type === 'unmarshalled')
    const [meant, seen] = [sent, read].map((each) => each && fieldsOf(each.fields)[0]?.value)
    const result = remote?.values.replaceAll(' = ', '=').replaceAll(';', ',') ?? ''
    const isWrong = local?.values !== remote?.values
    const isGarbled = read && meant !== seen
    const cost = `a caller blocks, and the call needs ${count(packets.length, 'packet')}, besides the time in its stubs and procedure`
    work.timing(end, end.host, 'has waited for the result', cost)
    if (isGarbled)
      work.because(
        read,
        read.host,
        `reads ${meant} as ${seen}`,
        'the stubs do not convert between the machines’ byte orders',
      )
    return {
      result: `returns ${result}`,
      isWrong,
      sentence: isWrong
        ? `${name} gives a different result than a local call would`
        : `${name} returns ${result}`,
      restsOn: isGarbled ? [read.index, end.index] : [end.index],
    }
  })
}
