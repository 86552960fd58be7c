/** The Sandbox of capabilities: what each user keeps, the server's file, and its latest comparison of checks. */
import type { Chip, Lesson, StagePlan } from '../../../analysis/api.ts'
import { argumentsOf } from '../../../analysis/api.ts'
import { checkOf, rightsOf, secretOf, shortenHex } from './capability-figures.ts'

const CAPABILITY = { state: 'Capability', as: 'list', room: 2 } as const
const USER = { shape: 'workstation', width: 184, colour: 'role', inside: [CAPABILITY] } as const

const STAGE: StagePlan = {
  layout: 'cable',
  share: 0.46,
  machines: [
    { ...USER, names: ['A'] },
    {
      names: ['S'],
      shape: 'server',
      width: 200,
      colour: 'role',
      inside: [
        { state: 'File', as: 'list' },
        { state: 'Secret', as: 'list' },
        { state: 'Checks', as: 'list', room: 2 },
      ],
    },
    { ...USER, names: ['B'] },
    {
      ...USER,
      names: ['Mallory'],
      width: 200,
      inside: [CAPABILITY, { state: 'Forgery', as: 'list' }],
    },
  ],
}

function describeUsers(lesson: Lesson): void {
  const { trace } = lesson
  const none: Chip = { text: 'no capability', tone: 'muted' }
  for (const user of lesson.processes(
    'capability-owner',
    'capability-friend',
    'capability-intruder',
  ))
    lesson.row(0, trace.parentOf(user), 'Capability', [none], { durable: true })
  const callers = new Set(lesson.records('rpcBegun').map(({ entity }) => entity))
  for (const record of lesson.records('capabilityHeld')) {
    // Whoever asks for a restricted capability only passes it on.
    if (callers.has(record.entity) && rightsOf(record) !== 'all') continue
    const texts = [`rights: ${rightsOf(record)}`, `check: ${checkOf(record)}`]
    const chips = texts.map((text): Chip => ({ text, tone: 'request' }))
    lesson.row(record, record.host, 'Capability', chips, { durable: true })
  }
  // A forgery stays in view until its maker's next request or capability.
  const forging = new Set<string>()
  for (const record of lesson.records('attackTried', 'rpcBegun', 'capabilityHeld')) {
    const { type, host } = record
    if (type === 'attackTried') {
      forging.add(host)
      lesson.row(record, host, 'Forgery', [{ text: 'forged right: write', tone: 'loss' }])
    } else if (!forging.delete(host)) lesson.row(record, host, 'Forgery', [])
  }
}

function describeServer(lesson: Lesson): void {
  for (const record of lesson.records('objectStored'))
    lesson.row(record, record.host, 'File', [`file ${record.object} holds ${record.value}`], {
      durable: true,
    })
  for (const record of lesson.records('capabilityIssued'))
    if (rightsOf(record) === 'all')
      lesson.row(
        record,
        record.host,
        'Secret',
        [{ text: `secret R: ${secretOf(lesson, record)}`, tone: 'group' }],
        { durable: true },
      )
  // A comparison stays in view until the next request, for which it could be mistaken.
  let server: string | undefined
  for (const record of lesson.records('capabilityPresented', 'rpcBegun')) {
    if (record.type === 'rpcBegun') {
      if (server) lesson.row(record, server, 'Checks', [])
      continue
    }
    server = record.host
    const [, , , check, expected] = record.capability.split(' ')
    const tone = check === expected ? 'reply' : 'loss'
    const chips: Chip[] =
      argumentsOf(lesson, record.entity).checkField === 'off'
        ? [{ text: 'check ignored', tone: 'muted' }]
        : [
            { text: `presented: ${shortenHex(check)}`, tone },
            { text: `expected: ${shortenHex(expected)}`, tone },
          ]
    lesson.row(record, record.host, 'Checks', chips)
  }
  for (const record of lesson.records('capabilityRefused'))
    lesson.mark(record, record.host, record.reason, 'loss')
}

export function describeSandbox(lesson: Lesson): void {
  describeUsers(lesson)
  describeServer(lesson)
  lesson.stage(STAGE, { overrides: true })
}
