import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Figure, Table } from '../../../analysis/lesson/figure.ts'
import { hostName } from '../../../analysis/names.ts'
import { transportStyle } from '../../rpc/analysis/calls.ts'

const ROLES = { server: 'server', owner: 'owner', friend: 'friend', intruder: 'attacker' }
const RIGHTS: Readonly<Record<string, string>> = { ff: 'all', '01': 'read', '03': 'read, write' }

const LAYOUT: Figure = {
  type: 'table',
  title: 'The fields of a capability',
  columns: ['Server port', 'Object', 'Rights', 'Check'],
  rows: [
    { label: 'Size', cells: ['48 bits', '24 bits', '8 bits', '48 bits'] },
    {
      label: 'Says',
      cells: ['which service', 'which file', 'read, write, …', 'that it is genuine'],
    },
  ],
}

type WithCapability = { readonly capability: string }

const rightsOf = ({ capability }: WithCapability): string =>
  RIGHTS[capability.split(' ')[2] ?? ''] ?? 'other'

function rowOf(label: string, record: WithCapability): Table['rows'][number] {
  const [port = '', object = '', , check = ''] = record.capability.split(' ')
  return {
    label,
    cells: [
      port,
      `${Number.parseInt(object, 16)}`,
      rightsOf(record),
      rightsOf(record) === 'all' ? `R = ${check}` : check,
    ],
  }
}

function addFigure(lesson: Lesson): void {
  const issued = lesson.records('capabilityIssued')
  const intruders = lesson.processes('capability-intruder')
  const attempts = lesson
    .records('capabilityPresented')
    .filter(({ client }) => intruders.includes(client))
  lesson.figure('capabilities', (now) => ({
    type: 'table',
    title: 'Capabilities for the file',
    columns: ['Server port', 'Object', 'Rights', 'Check'],
    rows: [
      ...now
        .past(issued, 2)
        .map((record) => rowOf(rightsOf(record) === 'all' ? 'Original' : 'Restricted', record)),
      ...now.past(attempts, 1).flatMap((record): Table['rows'] => {
        const [, , , check, expected = ''] = record.capability.split(' ')
        const matches = check === expected
        return [
          rowOf(`From ${hostName(lesson.trace, record.client)}`, record),
          {
            label: 'Recomputed',
            cells: [
              '',
              '',
              '',
              { text: `${matches ? '=' : '≠'} ${expected}`, tone: matches ? 'reply' : 'loss' },
            ],
          },
        ]
      }),
    ],
  }))
}

function addPortsFigure(lesson: Lesson): void {
  const listeners = lesson.records('portListening')
  const [getPort, putPort] = listeners[0]?.ports.split(' ') ?? []
  const named = (port = ''): string =>
    `${port === getPort ? 'G' : port === putPort ? 'P' : 'F(P)'} = ${port}`
  lesson.figure('ports', (now) => ({
    type: 'table',
    title: 'What each F-box lets through',
    columns: ['Listens on', 'Receives requests for', 'Requests for P'],
    rows: now.past(listeners).map(({ host, ports }) => {
      const [given, admitted] = ports.split(' ')
      return {
        label: host,
        cells: [
          named(given),
          named(admitted),
          admitted === putPort
            ? { text: 'delivered', tone: 'reply' }
            : { text: 'never seen', tone: 'loss' },
        ],
      }
    }),
  }))
}

function nameMessages(lesson: Lesson): void {
  const { trace, setup } = lesson
  const codes = setup.formats[0]?.fields.find(({ name }) => name === 'code')?.values
  const showsLocates = lesson.records('attackTried')[0]?.attack === 'listen on P'
  lesson.nameMessages((packet) => {
    const { type, request, program, value } = packet
    if (type === 'REQUEST') return request.replace(' object', '').toUpperCase()
    if (type === 'ACK') return null
    if (type === 'LOCATE' || type === 'HEREIS') {
      const succeeds = trace.recordsOf(packet.exchange).some((i) => trace.read(i).type === 'queued')
      if (succeeds && !(showsLocates && program === 'capability-friend')) return null
    }
    if (type !== 'REPLY') return transportStyle(packet)
    if (codes?.[packet.field('operation')] !== 'ok') return { label: 'REFUSED', tone: 'loss' }
    if (request === 'give') return null
    return request === 'read' ? `DATA ${value}` : request === 'write' ? 'OK' : 'CAPABILITY'
  })
}

export function describeLesson(lesson: Lesson): void {
  for (const [program, role] of Object.entries(ROLES))
    for (const process of lesson.processes(`capability-${program}`)) lesson.role(process, role)
  lesson.omit('states')
  nameMessages(lesson)
  const held = new Map<number, string[]>()
  for (const record of lesson.records('capabilityHeld')) {
    const chips = [...(held.get(record.entity) ?? []), rightsOf(record)]
    held.set(record.entity, chips)
    lesson.row(record, record.host, 'Rights', chips)
  }
  for (const record of lesson.records('portListening'))
    lesson.row(record, record.host, 'Port', [record.ports.split(' ')[1] ?? ''])
  for (const record of lesson.records('objectStored'))
    lesson.row(record, record.host, `File ${record.object}`, [String(record.value)])
  for (const record of lesson.records('attackTried'))
    lesson.status(
      record,
      record.host,
      record.attack === 'guess' ? `guess ${record.attempt}` : record.attack,
      'loss',
    )
  for (const record of lesson.records('capabilityRefused'))
    lesson.status(record, record.host, record.reason, 'loss')
  for (const record of lesson.records('capabilityAccepted'))
    lesson.status(record, record.host, 'accepted', 'plain')
  lesson.figure('layout', () => LAYOUT)
  addPortsFigure(lesson)
  addFigure(lesson)
}
