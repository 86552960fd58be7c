import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Chip } from '../../../analysis/lesson/figure.ts'
import { showCallStatus, transportStyle } from './calls.ts'

interface ShownField {
  readonly name: string
  readonly value: string
  readonly bytes: string
}

function fieldsOf(text: string | undefined): ShownField[] {
  return (text?.split('; ') ?? []).map((line) => {
    const [name = '', value = '', bytes = ''] = line.split(/ = | as /)
    return { name, value: value.replace(/ #\d+$/, ''), bytes: bytes.replace(/..(?=.)/g, '$& ') }
  })
}

const compared = (text = '', expected = ''): Chip =>
  text === '' || text === expected ? text : { text: `${text} ≠ ${expected}`, tone: 'loss' }

function addSignature(lesson: Lesson): void {
  const [name, list = '', result] =
    lesson.records('interfaceExported')[0]?.signature.split(/\(|\): /) ?? []
  const rows = (name ? [...list.split(', '), `out result: ${result}`] : []).map((parameter) => {
    const [mode = '', label = '', type = ''] = parameter.split(/:? /)
    const cells: Chip[] = [
      mode,
      type,
      mode.startsWith('in') ? { text: 'in CALL', tone: 'request' } : '',
      mode.endsWith('out') ? { text: 'in RESULT', tone: 'reply' } : '',
    ]
    return { label, cells }
  })
  lesson.figure('signature', () => ({
    type: 'table',
    title: 'The exported signature',
    columns: ['Mode', 'Type', 'To the server', 'Back to the client'],
    rows,
  }))
}

function addFigures(lesson: Lesson): void {
  const sent = lesson.records('marshalled').filter(({ entity, caller }) => entity === caller)
  const read = lesson.records('unmarshalled').filter(({ entity, caller }) => entity !== caller)
  lesson.figure('arguments', (now) => {
    const [call] = now.past(sent, 1)
    const arrived = fieldsOf(
      now.past(read, 1).find(({ index }) => index > (call?.index ?? 0))?.fields,
    )
    return {
      type: 'table',
      title: 'The arguments in the CALL message',
      columns: ['Client’s value', 'Bytes (hexadecimal)', 'Server’s value'],
      rows: fieldsOf(call?.fields).map(({ name, value, bytes }, i) => ({
        label: name,
        cells: [value, { text: bytes, tone: 'request' }, compared(arrived[i]?.value, value)],
      })),
    }
  })
  const called = lesson.records('rpcBegun')[0]?.procedure ?? 'the call'
  const variables = lesson.records('callerVariables')
  lesson.figure('comparison', (now) => {
    const [before = [], local = [], remote = []] = ['before', 'afterLocal', 'afterRemote'].map(
      (stage) => fieldsOf(now.past(variables, 3).find(({ moment }) => moment === stage)?.values),
    )
    return {
      type: 'table',
      title: `The effect of ${called}`,
      columns: ['Before', 'Local, by reference', 'Remote'],
      rows: before.map(({ name, value }, i) => ({
        label: name,
        cells: [value, local[i]?.value ?? '', compared(remote[i]?.value, local[i]?.value)],
      })),
    }
  })
}

export function describeLesson(lesson: Lesson): void {
  for (const caller of lesson.processes('stub-caller')) lesson.role(caller, 'client')
  for (const callee of lesson.processes('stub-callee')) lesson.role(callee, 'server')
  for (const [identity, { args }] of Object.entries(lesson.setup.programs ?? {}))
    if (args.byteOrder)
      lesson.row(
        0,
        identity,
        '1 in memory',
        [args.byteOrder === 'little' ? '01 00 00 00' : '00 00 00 01'],
        { durable: true },
      )
  const codes = lesson.setup.formats[0]?.fields.find(({ name }) => name === 'code')?.values
  lesson.nameMessages((packet) => {
    const code = codes?.[packet.field('operation')] ?? 'ok'
    if (packet.type === 'CALL') return code.toUpperCase()
    if (packet.type !== 'RESULT') return transportStyle(packet)
    if (code !== 'ok') return { label: code.toUpperCase(), tone: 'loss' }
    return { label: packet.request === 'bind' ? 'BOUND' : 'RESULT', tone: 'reply' }
  })
  showCallStatus(lesson)
  for (const record of lesson.records('interfaceExported'))
    lesson.row(record, record.host, 'Exports', [
      record.signature.split('(')[0] ?? '',
      `id ${record.exporter}`,
    ])
  for (const record of lesson.records('interfaceBound'))
    lesson.row(record, record.host, 'Bound to', [`id ${record.exporter}`])
  for (const record of lesson.records('callerVariables'))
    if (record.moment !== 'afterLocal')
      lesson.row(record, record.host, 'Variables', record.values.replaceAll(' = ', '=').split('; '))
  for (const record of lesson.records('marshalled', 'unmarshalled')) {
    lesson.mark(record, record.host, record.type === 'marshalled' ? 'marshal' : 'unmarshal')
    if (record.entity !== record.caller)
      lesson.row(
        record,
        record.host,
        'Stack',
        fieldsOf(record.fields)
          .slice(0, 2)
          .map(({ name, value }) => `${name}=${value}`),
      )
  }
  for (const record of lesson.records('executed'))
    lesson.mark(record, record.server, 'execute', 'strong')
  addSignature(lesson)
  addFigures(lesson)
}
