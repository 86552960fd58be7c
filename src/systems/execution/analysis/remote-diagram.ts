/** Remote execution in the Lesson view: where the program runs, and whose servers it uses. */

import type { ByCode } from '../../../analysis/api.ts'
import { count, hostName, type Lesson } from '../../../analysis/api.ts'
import { hostsOf } from './load-table.ts'
import { describeRemoteStage } from './remote-stage.ts'
import { describeWork, outcomeName } from './remote-work.ts'
import { describeServers } from './servers-figure.ts'

const FILES = ['', 'rates', 'input', 'report']
/** The labels of each request and its successful reply. */
const MESSAGES: ByCode<readonly [string, string | null]> = {
  'host query': ['QUERY', 'OFFER'],
  execute: ['EXEC + environment', 'STARTED'],
  'load program': ['LOAD', 'LOADED'],
  'open file': ['OPEN', 'HANDLE'],
  'read a line': ['READ', 'LINE'],
  'show a line': ['PRINT', null],
  'write a line': ['WRITE', null],
  'wait for exit': ['WAIT', 'EXITED'],
  'kill program': ['KILL', null],
}

function nameMessages(lesson: Lesson, ownerOf: (file: number) => string): void {
  lesson.nameMessages(({ program, request, type, code, value, isRetransmission, arrivals }) => {
    if (program === 'execution-manager') return null
    if (request === 'resolve name')
      return type === 'SEND'
        ? { name: 'LOOKUP', subject: FILES[value] }
        : type === 'REPLY'
          ? `${ownerOf(value)}’s ${FILES[value % 10]}`
          : null
    const labels = MESSAGES[request]
    if (!labels) return undefined
    // Long requests are retransmitted as keep-alives; only a failing one is of interest.
    if (type === 'SEND')
      return isRetransmission &&
        !arrivals.some(({ lost }) => lost) &&
        /exec|load|wait/.test(request)
        ? null
        : labels[0]
    if (type !== 'REPLY') return type === 'DATA' ? 'CODE' : null
    if (code === 'ok')
      return request === 'read a line' && labels[1]
        ? { name: labels[1], note: `(${value})` }
        : labels[1]
    return request === 'read a line' && code === 'refused'
      ? 'EOF'
      : code === 'killed'
        ? 'KILLED'
        : 'ERROR'
  })
}

function describeProgram(lesson: Lesson): void {
  const states = {
    environmentMade: 'loading report',
    programBegun: 'running report',
    programExited: 'report exited',
    environmentCleared: 'idle',
  }
  for (const [type, text] of Object.entries(states))
    for (const record of lesson.records(type as keyof typeof states))
      lesson.status(
        record,
        record.host,
        text,
        type === 'programBegun' ? 'strong' : text === 'idle' ? 'plain' : 'pending',
      )
  // The manager creates the process from the moment when it receives the request.
  const requests = new Map<number, number>()
  for (const record of lesson.records('received', 'environmentMade'))
    if (record.type === 'received') requests.set(record.receiver, record.index)
    else
      lesson.span(requests.get(record.creator) ?? record, record, record.host, 'create process', {
        tone: 'plain',
      })
  for (const record of lesson.records('lineShown'))
    if (hostName(lesson.trace, record.writer) === record.host)
      lesson.mark(record, record.host, 'print locally')
  for (const record of lesson.records('change:text'))
    if (record.name === 'outcome' && record.after === 'no answer')
      lesson.mark(record, record.host, 'gives up', 'loss')
  for (const record of lesson.records('programExited'))
    if (record.status !== 'well') lesson.mark(record, record.host, 'exit with an error', 'loss')
  for (const record of lesson.records('openedFor'))
    if (record.user < 0) lesson.mark(record, record.host, 'deny access', 'loss')
  for (const record of lesson.records('environmentCleared'))
    lesson.mark(record, record.host, 'free memory')
  for (const record of lesson.records('programBegun')) {
    const omitted = lesson.setup.programs?.[lesson.trace.nameOf(record.client)]?.args.leftBehind
    const home = hostName(lesson.trace, record.client)
    const cleared = lesson
      .records('environmentCleared')
      .find(({ index, host }) => index > record.index && host === record.host)
    for (const [part, label] of Object.entries({
      names: 'Name server',
      terminal: 'Terminal',
      files: 'Input',
      user: 'User ID',
    })) {
      const host = part === omitted ? record.host : home
      lesson.row(record, record.host, label, [
        { text: `${host}’s`, tone: host === home ? 'plain' : 'loss' },
      ])
      if (cleared) lesson.row(cleared, record.host, label, [])
    }
  }
}

export function describeLesson(lesson: Lesson): void {
  lesson.work((work) => describeWork(lesson, work))
  const shells = hostsOf(lesson, 'command')
  const users = hostsOf(lesson, 'home-names')
  const ownerOf = (file: number): string => users[Math.floor(file / 10) - 1] ?? 'nobody'
  lesson.omit('variables', 'groups', 'timeouts', 'duplicates')
  for (const host of users) {
    lesson.role(host, shells.includes(host) ? 'user' : 'host')
    lesson.status(0, host, shells.includes(host) ? 'shell' : 'idle')
  }
  for (const host of shells) lesson.row(0, host, 'Screen', [])
  for (const record of lesson.records('change:text')) {
    const { name, host, after } = record
    if (name === 'command') lesson.status(record, host, `$ ${after}`, 'pending')
    else if (name === 'outcome')
      lesson.status(record, host, outcomeName(after), after === 'done' ? 'strong' : 'loss')
    else if (name === 'screen') lesson.row(record, host, 'Screen', [after.replaceAll(' ', '')])
    else if (name.endsWith('report'))
      lesson.row(record, host, name === 'report' ? 'Output' : 'Wrong file', [
        count(after.split(' ').length, 'line'),
      ])
  }
  for (const record of lesson.records('nameResolved'))
    if (hostName(lesson.trace, record.client) === record.host)
      lesson.mark(record, record.host, `${ownerOf(record.file)}’s ${FILES[record.file % 10]}`)
  for (const owner of lesson.processes('home-owner')) {
    const states = lesson.records('change:state').filter(({ entity }) => entity === owner)
    const woken = states[states.findIndex(({ after }) => after === 'delaying') + 1]
    if (woken) lesson.span(woken, states.at(-1), owner, 'owner computes')
  }
  describeProgram(lesson)
  describeServers(lesson, ownerOf)
  describeRemoteStage(lesson, ownerOf)
  nameMessages(lesson, ownerOf)
}
