import {
  argumentsOf,
  type Chip,
  isRunByHand,
  type Lesson,
  type Tone,
  type When,
  type Where,
} from '../../../analysis/api.ts'
import { transportStyle } from '../../rpc/analysis/calls.ts'
import { describeSandbox } from './capabilities-sandbox.ts'
import { describeWork } from './capabilities-work.ts'
import {
  addCapabilityFigures,
  checkOf,
  presentationsOf,
  rightsOf,
  secretOf,
} from './capability-figures.ts'

const ROLES = { server: 'server', owner: 'owner', friend: 'friend', intruder: 'attacker' }

function nameMessages(lesson: Lesson): void {
  const { trace, setup } = lesson
  const codes = setup.formats[0]?.fields.find(({ name }) => name === 'code')?.values
  const showsLocates = lesson.records('attackTried')[0]?.attack === 'listen on P'
  const firstAction = isRunByHand(lesson) ? lesson.records('intervention')[0] : undefined
  lesson.nameMessages((packet) => {
    const { type, request, program, value } = packet
    if (type === 'REQUEST') return request.replace(' object', '').toUpperCase()
    if (type === 'ACK') return null
    if (type === 'LOCATE' || type === 'HEREIS') {
      // A Sandbox is drawn from the past alone, so it cannot leave out the lookups that will succeed.
      if (firstAction && packet.sent > firstAction.index) return transportStyle(packet)
      const succeeds = trace.recordsOf(packet.exchange).some((i) => trace.read(i).type === 'queued')
      if (succeeds && !(showsLocates && program === 'capability-friend')) return null
    }
    if (type !== 'REPLY') return transportStyle(packet)
    if (codes?.[packet.field('operation')] !== 'ok') return { name: 'REFUSED', tone: 'loss' }
    if (request === 'give') return null
    return request === 'read'
      ? { name: 'DATA', value: `${value}` }
      : request === 'write'
        ? 'OK'
        : 'CAPABILITY'
  })
}

/** The stage draws each user's capability, and the server's file with its secret. */
function describeStageState(lesson: Lesson): void {
  const servers = lesson.processes('capability-server')
  const isChecked = servers.every((each) => argumentsOf(lesson, each).checkField !== 'off')
  const hold = (at: When, user: Where, record: { capability: string }, tone: Tone): void => {
    const texts = [
      `rights: ${rightsOf(record)}`,
      ...(isChecked ? [`check: ${checkOf(record)}`] : []),
    ]
    lesson.row(
      at,
      user,
      'Capability',
      texts.map((text) => ({ text, tone })),
      { stageOnly: true },
    )
  }
  const held = lesson.records('capabilityHeld')
  for (const record of held)
    if (record === held.find(({ entity }) => entity === record.entity))
      hold(record, record.host, record, 'request')
  for (const { index, record } of presentationsOf(lesson))
    if (
      !held.some(
        ({ entity, capability }) =>
          entity === record.client && record.capability.startsWith(capability),
      )
    )
      hold(index, record.client, record, 'loss')
  for (const record of lesson.records('capabilityIssued'))
    if (isChecked && rightsOf(record) === 'all')
      lesson.row(
        record,
        record.host,
        'Secret',
        [{ text: `secret R: ${secretOf(lesson, record)}`, tone: 'group' }],
        { stageOnly: true },
      )
  for (const [i, { index, host, object }] of lesson.records('objectStored').entries()) {
    const file: Chip =
      i === 0 ? `file ${object}: intact` : { text: `file ${object}: overwritten`, tone: 'loss' }
    lesson.row(index, host, 'Contents', [file], { stageOnly: true })
  }
}

function describeWorkload(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const held = new Map<number, string[]>()
  for (const record of lesson.records('capabilityHeld')) {
    const chips = [...(held.get(record.entity) ?? []), rightsOf(record)]
    held.set(record.entity, chips)
    lesson.row(record, record.host, 'Rights given', chips)
  }
  for (const record of lesson.records('capabilityIssued'))
    if (rightsOf(record) === 'all')
      lesson.row(record, record.host, 'Secret R', [secretOf(lesson, record)])
  for (const record of lesson.records('objectStored'))
    lesson.row(record, record.host, `File ${record.object}`, [String(record.value)])
  for (const record of lesson.records('attackTried'))
    lesson.status(
      record,
      record.host,
      record.attack === 'guess' ? `guess ${record.attempt}` : record.attack,
      'loss',
    )
  for (const record of lesson.records('objectStored').slice(1))
    lesson.mark(record, record.host, 'file overwritten', 'loss')
  for (const record of lesson.records('capabilityPresented'))
    if (rightsOf(record) !== 'all')
      lesson.mark(record, record.host, [`claims: ${rightsOf(record)}`, 'claims'])
  for (const record of lesson.records('capabilityRefused'))
    lesson.status(record, record.host, record.reason, 'loss')
  for (const record of lesson.records('capabilityAccepted')) lesson.status(record, record.host, '')
  for (const record of lesson.records('rpcEnded'))
    if (record.outcome.startsWith('no ')) lesson.mark(record, record.host, 'call fails', 'loss')
  describeStageState(lesson)
}

export function describeLesson(lesson: Lesson): void {
  for (const [program, role] of Object.entries(ROLES))
    for (const process of lesson.processes(`capability-${program}`)) lesson.role(process, role)
  lesson.omit('states')
  nameMessages(lesson)
  if (isRunByHand(lesson)) describeSandbox(lesson)
  else describeWorkload(lesson)
  addCapabilityFigures(lesson)
}
