/** A remotely executed program between two sets of servers: its user's and its host's. */
import { count, type Edge, type Layer, type Lesson, type Now } from '../../../analysis/api.ts'
import { hostsOf } from './load-table.ts'

/** The last digit of the number of each user's file “rates”. */
const RATES = 1
const STATES: Readonly<Record<string, string>> = {
  environmentMade: 'loading',
  programBegun: 'running',
  programExited: 'exited',
  environmentCleared: 'exited',
  crash: 'crashed',
}

const OMITTED: Readonly<Record<string, string>> = {
  names: 'given no name server',
  terminal: 'given no terminal',
  files: 'given no input',
  user: 'given no user ID',
}

/** Makes a box, with an arrow from the program if the program has used it. */
const boxesOf =
  (home: string, arrows: Edge[]) =>
  (id: string, whose: string, label: string, request: string, note: string | false): Layer => {
    if (note === false) return { id, label, tone: 'muted' }
    const tone = whose === home ? 'request' : 'loss'
    arrows.push({ from: 'report', to: id, label: request, tone })
    return { id, label, note, tone }
  }

export function recordsOf(lesson: Lesson) {
  const [home = ''] = hostsOf(lesson, 'command')
  const omitted = Object.values(lesson.setup.programs ?? {}).find(
    ({ program }) => program === 'command',
  )?.args.leftBehind
  const host = lesson.records('environmentMade')[0]?.host ?? home
  const workstations = [...new Set([home, host])]
  const [server = ''] = hostsOf(lesson, 'home-files')
  const states = lesson
    .records('environmentMade', 'programBegun', 'programExited', 'environmentCleared', 'crash')
    .filter((record) => record.host === host)
  const lookups = lesson.records('nameResolved').filter(({ file }) => file % 10 === RATES)
  const reads = lesson.records('lineRead')
  const lines = lesson.records('lineShown')
  const writes = lesson.records('lineWritten')
  return { home, host, server, workstations, omitted, states, lookups, reads, lines, writes }
}

export function describeServers(lesson: Lesson, ownerOf: (file: number) => string): void {
  const { home, host, server, workstations, omitted, states, lookups, reads, lines, writes } =
    recordsOf(lesson)
  const figure = (now: Now) => {
    const [state] = now.past(states, 1)
    const [lookup] = now.past(lookups, 1)
    const [line] = now.past(lines, 1)
    const [write] = now.past(writes, 1)
    const owner = lookup && ownerOf(lookup.file)
    const reader = now.past(reads, 1).length > 0 ? owner : undefined
    const arrows: Edge[] = []
    const box = boxesOf(home, arrows)
    const program: Layer = {
      label: 'report',
      note:
        (state?.type === 'programBegun' && OMITTED[String(omitted)]) ||
        STATES[state?.type ?? ''] ||
        'not started',
      tone: state?.type === 'crash' ? 'loss' : 'strong',
    }
    const columns = workstations.map((each) => ({
      label: each === home ? `User’s workstation ${each}` : `Remote host ${each}`,
      boxes: [
        box(
          `${each} names`,
          each,
          'name server',
          'LOOKUP',
          lookup?.host === each && `“rates” is ${owner}’s`,
        ),
        each === host ? program : { label: 'shell' },
        box(`${each} screen`, each, 'terminal', 'PRINT', line?.host === each && line.line),
      ],
    }))
    const [own, other = null] = workstations.map((each) =>
      box(`${each} rates`, each, `${each}’s rates`, 'READ', reader === each && ''),
    )
    const output = box(
      'output',
      owner ?? home,
      write ? `${owner}’s output` : 'output',
      'WRITE',
      write ? count(write.lines, 'line') : false,
    )
    return {
      type: 'layers',
      title: 'The servers and files that the program has used',
      columns: [
        ...columns,
        { label: `File server ${server}`, boxes: [own ?? null, other, output] },
      ],
      arrows,
    } as const
  }
  lesson.figure('servers', figure)
}
