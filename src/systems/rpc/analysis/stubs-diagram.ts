import type { Chip, Lesson, MessageFields } from '../../../analysis/api.ts'
import { describeStubWork } from './call-work.ts'
import { showCallStatus, transportStyle } from './calls.ts'
import { addStubFigures, fieldsOf } from './stub-figures.ts'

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

export function describeLesson(lesson: Lesson): void {
  for (const caller of lesson.processes('stub-caller')) lesson.role(caller, 'client')
  for (const callee of lesson.processes('stub-callee')) lesson.role(callee, 'server')
  const exports = lesson.records('interfaceExported')
  const bindings = lesson.records('interfaceBound')
  const codes = lesson.setup.formats[0]?.fields.find(({ name }) => name === 'code')?.values
  lesson.nameMessages((packet) => {
    const code = codes?.[packet.field('operation')] ?? 'ok'
    const withId = (name: string, ids: typeof exports | typeof bindings): MessageFields => ({
      name,
      note: `, id ${ids.findLast(({ index }) => index < packet.sent)?.exporter}`,
    })
    if (packet.type === 'CALL')
      return code === 'call' ? withId('CALL', bindings) : code.toUpperCase()
    if (packet.type !== 'RESULT') return transportStyle(packet)
    if (code !== 'ok') return { name: code.toUpperCase(), tone: 'loss' }
    return {
      ...(packet.request === 'bind' ? withId('BOUND', exports) : { name: 'RESULT' }),
      tone: 'reply',
    }
  })
  showCallStatus(lesson)
  for (const record of exports)
    lesson.row(record, record.host, 'Exports', [
      record.signature.replace(/\(.*?: (\w+).*/, '($1, …)'),
      `id ${record.exporter}`,
    ])
  for (const record of exports.slice(1))
    lesson.mark(record, record.host, `exports id ${record.exporter}`)
  for (const record of bindings)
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
  addStubFigures(lesson)
  lesson.work((work) => describeStubWork(lesson, work))
}
