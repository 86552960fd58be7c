/** Keyboard input in the Lesson view: where the line is buffered, who has the focus, and what crosses the network. */

import type {
  Chip,
  Layer,
  Lesson,
  LessonRecord,
  MessageStyle,
  Now,
  Packet,
} from '../../../analysis/api.ts'
import { hostName } from '../../../analysis/api.ts'
import { describeWork } from './typing-work.ts'

const tail = (text: string, most = 16): string =>
  text.length > most ? `…${text.slice(1 - most)}` : text
const head = (text: string): string => `${text.split(' ', 2).join(' ')} …`

function nameOf({
  entity,
  exchange,
  type,
  request,
  code,
  text,
  isReply,
}: Packet): string | MessageStyle | null {
  if (entity === exchange) return null
  if (type === 'DATA') return 'PIXELS'
  if (type === 'QUERY') return 'ALIVE?'
  if (type !== 'SEND' && type !== 'REPLY') return null
  if (code === 'failed') return 'ERROR'
  if (request === 'get line') return isReply ? 'LINE' : 'GET LINE'
  if (request !== 'key') return 'YES'
  const train = isReply ? 'ECHO' : 'KEY'
  return { name: train, value: text.trim(), train }
}

const INPUT_RECORDS = [
  'keyPressed',
  'lineDelivered',
  'inputAwaited',
  'readerWithdrawn',
  'focusChanged',
  'crash',
] as const
type InputRecord = LessonRecord<(typeof INPUT_RECORDS)[number]>

function terminalAfter({ trace }: Lesson, records: readonly InputRecord[], terminal?: string) {
  const waiting = new Set<string>()
  let lines = ['']
  let focus = ''
  for (const record of records) {
    if (record.type === 'focusChanged') focus = hostName(trace, record.focus)
    else if (record.type === 'inputAwaited') waiting.add(hostName(trace, record.reader))
    else if (record.type === 'keyPressed')
      lines.push(record.key === '\n' ? '' : `${lines.pop() ?? ''}${record.key}`)
    else if (record.type !== 'crash') {
      waiting.delete(hostName(trace, record.reader))
      if (record.type === 'lineDelivered') lines.shift()
    } else if (record.host === terminal) {
      waiting.clear()
      lines = ['']
    }
  }
  return { waiting, lines, focus }
}

/** The terminal server's state: its input, and the programs that wait for a line. */
function requestBox(name: string, isWaiting: boolean, isServed: boolean): Layer {
  const id = `request ${name}`
  if (!isWaiting) return { id, label: 'no request', tone: 'muted' }
  return isServed
    ? { id, label: 'GET LINE', note: 'gets the line', tone: 'reply' }
    : { id, label: 'GET LINE', note: 'waits', tone: 'pending' }
}

function addTerminalFigure(lesson: Lesson): void {
  const { trace } = lesson
  const records = lesson.records(...INPUT_RECORDS)
  const programs = [
    ...new Set(lesson.processes('line-reader').map((each) => hostName(trace, each))),
  ]
  const terminal = lesson.records('keyPressed')[0]?.host
  const outages = lesson.records('crash', 'reboot')
  const isDown = (name: string, now: Now): boolean =>
    now.past(outages).findLast(({ host }) => host === name)?.type === 'crash'
  lesson.figure('terminal', (now) => {
    const { waiting, lines, focus } = terminalAfter(lesson, now.past(records), terminal)
    const [first = ''] = lines
    const text = lines.length > 1 ? `${head(first)} Enter` : tail(first, 28)
    const across = { machine: terminal, span: programs.length }
    const shared: Layer[] = [
      { label: 'keyboard and screen', ...across },
      { label: 'line buffer', note: text || 'empty', tone: 'strong', ...across },
    ]
    const columns = programs.map((name, i) => ({
      boxes: [
        ...shared.map((box) => (i === 0 ? box : null)),
        requestBox(name, waiting.has(name), name === focus && !isDown(name, now)),
        {
          id: name,
          label:
            `${lesson.setup.hosts.find((host) => host.name === name)?.roleLabel ?? ''} ${name}`.trim(),
          note: name === focus ? 'has the focus' : 'no focus',
          tone: name === focus ? ('request' as const) : ('plain' as const),
        },
      ],
    }))
    return {
      type: 'layers',
      title: `The terminal server on ${terminal ?? 'the workstation'}`,
      columns,
      boundaries: [{ below: 2, label: 'network' }],
      arrows: [
        { from: 'keyboard and screen', to: 'line buffer', label: 'keys, echoed at once' },
        ...(waiting.has(focus) && !isDown(focus, now)
          ? [{ from: 'line buffer', to: `request ${focus}`, tone: 'reply' as const }]
          : []),
        ...[...waiting].map((name) => ({ from: name, to: `request ${name}` })),
      ],
    }
  })
}

const ON_STAGE = { stageOnly: true }

/** A key appears on the screen when it is echoed. */
function describeScreen(lesson: Lesson): void {
  let [line, key] = ['', '']
  for (const typist of lesson.processes('line-typist'))
    lesson.row(0, typist, 'Screen', [{ text: '_', tone: 'strong' }], ON_STAGE)
  for (const record of lesson.records('keyPressed', 'keyEchoed'))
    if (record.type === 'keyPressed') key = record.key
    else if (record.latencyUs >= 0) {
      line = `${line.endsWith('\n') ? '' : line}${key}`
      lesson.row(
        record,
        record.host,
        'Screen',
        [{ text: line.endsWith('\n') ? line.trim() : `${line}_`, tone: 'strong' }],
        ON_STAGE,
      )
    }
}

/** The state that the stage draws: the focus, and a terminal server's buffer and requests. */
function describeInput(lesson: Lesson, isServer: boolean): void {
  const records = lesson.records(...INPUT_RECORDS)
  const programs = [
    ...new Set(lesson.processes('line-reader').map((each) => hostName(lesson.trace, each))),
  ]
  const [terminal] = lesson.processes('line-typist').map((each) => hostName(lesson.trace, each))
  for (const [i, at] of [0, ...records].entries()) {
    const { waiting, lines, focus } = terminalAfter(lesson, records.slice(0, i), terminal)
    if (!isServer || !terminal) continue
    for (const name of programs)
      lesson.row(
        at,
        name,
        'Input focus',
        name === focus ? [{ text: 'focus', tone: 'timer' }] : [],
        { ...ON_STAGE, durable: true },
      )
    lesson.row(
      at,
      terminal,
      'Line buffer',
      lines[0] ? [{ text: lines[0], tone: 'reply' }] : [],
      ON_STAGE,
    )
    const requests = programs.map(
      (name): Chip =>
        waiting.has(name)
          ? { text: `${name} waits`, tone: name === focus ? 'timer' : 'request' }
          : '',
    )
    lesson.row(at, terminal, 'Requests', requests, ON_STAGE)
  }
  for (const record of lesson.records('lineConsumed'))
    lesson.row(
      record,
      record.host,
      'Line read',
      [{ text: record.line.trim(), tone: 'reply' }],
      ON_STAGE,
    )
  const server = [
    { state: 'Line buffer', as: 'list', label: 'Line buffer' },
    { state: 'Requests', as: 'cells', label: 'Requests', room: programs.length },
  ] as const
  lesson.stage({
    layout: 'tiers',
    share: 0.6,
    machines: [
      {
        names: [terminal ?? ''],
        shape: 'workstation',
        width: 520,
        inside: [{ state: 'Screen', as: 'list', label: 'Screen' }, ...(isServer ? server : [])],
      },
      {
        names: programs,
        shape: 'processor',
        tier: 2,
        width: 216,
        colour: 'role',
        inside: [{ state: 'role' }, { state: 'Line read', room: 2 }],
        outside: [{ state: 'Input focus', as: 'token' }],
      },
      { names: ['*'], shape: 'processor', tier: 1, width: 130, inside: [{ state: 'role' }] },
    ],
  })
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const { trace } = lesson
  lesson.omit('variables', 'timeouts', 'duplicates', 'states')
  lesson.nameMessages(nameOf)
  const isServer = lesson.records('inputAwaited').length > 0
  for (const typist of lesson.processes('line-typist'))
    for (const label of ['Typing', 'Focus']) lesson.row(0, typist, label, [])
  if (isServer) addTerminalFigure(lesson)
  describeScreen(lesson)
  describeInput(lesson, isServer)
  let partial = ''
  const lines: string[] = []
  for (const record of lesson.records('keyPressed', 'lineDelivered')) {
    if (record.type === 'lineDelivered') lines.shift()
    else if (record.key !== '\n') partial += record.key
    else {
      lines.push(head(partial))
      partial = ''
      lesson.mark(record, record.host, 'Enter')
    }
    lesson.row(record, record.host, 'Typing', partial ? [tail(partial)] : [])
    if (isServer) lesson.row(record, record.host, 'Unread', lines)
  }
  for (const record of lesson.records('focusChanged')) {
    const host = trace.localName(trace.parentOf(record.focus))
    lesson.row(record, record.host, 'Focus', [host])
    lesson.mark(record, record.host, `focus ${host}`)
  }
  for (const record of lesson.records('inputAwaited'))
    lesson.status(record, record.reader, 'waits for input', 'pending')
  for (const record of lesson.records('readerWithdrawn'))
    lesson.mark(record, record.host, 'line kept', 'strong')
  for (const record of lesson.records('lineConsumed'))
    lesson.row(record, record.host, 'Read', [head(record.line)])
}
