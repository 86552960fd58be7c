import { argumentsOf, type Chip, hostName, type Lesson } from '../../../analysis/api.ts'
import { showCallStatus } from '../../rpc/analysis/calls.ts'
import { addMessageFigure } from './secure-message.ts'
import { describeWork } from './secure-rpc-work.ts'

const LABELS: Readonly<Record<string, string>> = {
  'GET-KEY': 'GET-KEY + nonce',
  KEY: 'KEY + ticket',
  CHALLENGE: 'CHALLENGE + nonce',
  RESPONSE: 'RESPONSE + ticket',
}
const ROLES = {
  'secure-client': 'client',
  'secure-server': 'server',
  'key-authority': 'key service',
  eavesdropper: 'attacker',
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  for (const [program, role] of Object.entries(ROLES))
    for (const process of lesson.processes(program)) lesson.role(process, role)
  const attackers = lesson.processes('eavesdropper')
  const servers = lesson.processes('secure-server')
  const isReplay = lesson.records('attackTried')[0]?.attack === 'replay'
  const [client] = lesson.processes('secure-client')
  const args =
    client === undefined ? {} : lesson.setup.programs?.[lesson.trace.nameOf(client)]?.args
  const isUnchallenged = args?.challenge === 'off'
  const ticket = isUnchallenged && args?.encryption !== 'off' ? ' + ticket' : ''
  lesson.nameMessages(({ type, from, exchange }) => {
    if (attackers.includes(from))
      return {
        ...(type === 'CALL' && isReplay
          ? { name: 'replayed CALL', value: '#1', note: ticket }
          : { name: `forged ${type}` }),
        tone: 'loss',
      }
    if (type === 'CALL')
      return {
        name: type,
        value: lesson.trace.localName(exchange).replace('call', '#'),
        note: ticket,
      }
    return {
      name: LABELS[type] ?? type,
      tone: ['KEY', 'RESULT', 'RESPONSE'].includes(type) ? 'reply' : 'request',
    }
  })
  showCallStatus(lesson)
  addMessageFigure(lesson)
  const principals = new Set(
    lesson
      .processes('secure-client', 'secure-server')
      .map((process) => hostName(lesson.trace, process)),
  )
  for (const host of principals) lesson.row(0, host, 'Secret key', [`${host}’s`], { durable: true })
  if (isUnchallenged)
    for (const server of servers) lesson.row(0, server, 'Challenges', ['never'], { durable: true })
  for (const authority of lesson.processes('key-authority'))
    lesson.row(
      0,
      authority,
      'Secret keys',
      [...principals].map((host) => `${host}’s`),
      { durable: true },
    )
  for (const record of lesson.records('conversationKey'))
    lesson.row(record, record.host, 'Conversation key', [record.key])
  for (const record of lesson.records('overheard')) {
    lesson.row(record, record.host, 'Hears', [record.message])
    lesson.mark(record, record.host, `hears “${record.message}”`, 'muted')
  }
  describeKeys(lesson)
  describeRejections(lesson)
  describePayments(lesson, isReplay)
}

/** On the stage, each key has the colour of what it encrypts in the figure of a message. */
function describeKeys(lesson: Lesson): void {
  const hostsOf = (program: string): string[] => [
    ...new Set(lesson.processes(program).map((each) => hostName(lesson.trace, each))),
  ]
  const [clients, servers] = [hostsOf('secure-client'), hostsOf('secure-server')]
  const keyOf = (host: string): Chip => ({
    text: `${host}’s key`,
    tone: clients.includes(host) ? 'request' : 'group',
  })
  const stored = { stageOnly: true, durable: true }
  const principals = [...clients, ...servers]
  if (
    lesson.processes('secure-client').some((each) => argumentsOf(lesson, each).encryption === 'off')
  ) {
    for (const host of principals)
      lesson.row(0, host, 'Own keys', [{ text: 'no encryption', tone: 'muted' }], stored)
    return
  }
  for (const host of hostsOf('key-authority'))
    lesson.row(0, host, 'Own keys', principals.map(keyOf), stored)
  for (const host of principals) {
    lesson.row(0, host, 'Own keys', [keyOf(host)], stored)
    lesson.row(0, host, 'Conversation', [], { stageOnly: true })
  }
  for (const { index, host } of lesson.records('conversationKey')) {
    const held: Chip[] = [{ text: 'conversation key', tone: 'reply' }]
    if (clients.includes(host)) held.push({ text: 'ticket', tone: 'group' })
    if (principals.includes(host))
      lesson.row(index, host, 'Conversation', held, { stageOnly: true })
  }
}

function describeRejections(lesson: Lesson): void {
  const clients = lesson.processes('secure-client')
  const [attack] = lesson.records('attackTried')
  for (const record of lesson.records('secureRejected')) {
    const isForgedResult =
      attack?.attack === 'impersonate' &&
      attack.index < record.index &&
      record.reason === 'bad checksum' &&
      clients.includes(record.entity)
    const what = isForgedResult
      ? 'forged RESULT'
      : record.reason.replace('no such call', 'challenge')
    lesson.mark(record, record.host, `rejects the ${what}`, 'loss')
  }
}

function describePayments(lesson: Lesson, isReplay: boolean): void {
  const servers = lesson.processes('secure-server')
  const genuine = new Set(lesson.records('secureAuthored').map(({ message }) => message))
  const payments: Chip[] = []
  for (const server of servers)
    lesson.row(0, server, 'Payments', [], { stageOnly: true, durable: true })
  const executed = new Map<string, Chip[]>()
  for (const record of lesson.records('secureAccepted')) {
    const { entity, host, message } = record
    if (!servers.includes(entity)) {
      if (!isReplay) lesson.mark(record, host, message)
      continue
    }
    const [number = '', ...action] = message.split(' ')
    const chips = [...(executed.get(host) ?? []), number]
    executed.set(host, chips)
    const isRepeat = chips.indexOf(number) < chips.length - 1
    const tone = isRepeat || !genuine.has(message) ? 'loss' : 'strong'
    payments.push({ text: action.at(-1) ?? '', tone })
    lesson.row(record, host, 'Payments', payments, { stageOnly: true, durable: true })
    lesson.mark(record, host, action.join(' ') + (isRepeat ? ' again' : ''), tone)
    lesson.row(record, host, 'Last number', [number])
    lesson.row(record, host, 'Paid', chips, { durable: true })
  }
}
