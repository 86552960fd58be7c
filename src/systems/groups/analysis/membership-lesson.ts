/** Group membership in the Lesson view: each kernel's table, against the list that a creator keeps. */
import type { Lesson, LessonRecord } from '../../../analysis/lesson/description.ts'
import { hostName } from '../../../analysis/names.ts'

const NAMES: Readonly<Record<string, string>> = { 'GROUP-QUERY': 'PROBE', 'GROUP-HERE': 'EXISTS' }

function nameMessages(lesson: Lesson): void {
  lesson.nameMessages(({ type, program, request }) => {
    if (program !== 'joiner' || (type !== 'SEND' && type !== 'REPLY')) return NAMES[type]
    if (request === 'read') return type === 'SEND' ? 'GET ID' : 'ID'
    if (type === 'REPLY') return null
    return request === 'add' ? 'JOINED' : 'LEFT'
  })
}

function describeTables(lesson: Lesson): void {
  const { trace } = lesson
  const tables = new Map<string, LessonRecord<'joined'>[]>()
  for (const record of lesson.records('joined', 'left')) {
    const host = hostName(trace, record.member)
    const table = (tables.get(host) ?? []).filter(
      ({ entity, member }) => entity !== record.entity || member !== record.member,
    )
    if (record.type === 'joined') table.push(record)
    tables.set(host, table)
    const groups = new Set(table.map(({ name }) => name.replace(/^group(?=\d)/, '')))
    if (groups.size === 0) lesson.status(record, host, 'no group', 'muted')
    else lesson.status(record, host, `group ${[...groups].join(', ')}`, 'group')
    lesson.row(
      record,
      host,
      'Table',
      table.map(({ member }) => trace.localName(member)),
    )
    if (record.type === 'joined') lesson.mark(record, host, 'join', 'group')
    else if (record.reason !== 'crash') lesson.mark(record, host, 'leave', 'muted')
  }
}

export function describeLesson(lesson: Lesson): void {
  const { trace } = lesson
  lesson.omit('variables', 'groups', 'states')
  for (const process of lesson.processes('founder', 'joiner')) {
    lesson.role(process, 'host')
    lesson.status(0, process, 'no group', 'muted')
    lesson.row(0, process, 'Table', [])
  }
  nameMessages(lesson)
  describeTables(lesson)
  for (const record of lesson.records('joinRefused'))
    lesson.mark(
      record,
      record.member,
      `${trace.localName(record.member)} ${record.reason === 'alreadyMember' ? 'already in' : 'refused'}`,
      'loss',
    )
  for (const record of lesson.records('change:value'))
    if (record.name === 'list') lesson.row(record, record.host, 'List', [`${record.after} joined`])
}
