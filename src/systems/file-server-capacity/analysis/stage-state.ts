/** The state that the stage draws: each server's two queues, and the mean response time. */
import type { Chip, Lesson } from '../../../analysis/api.ts'
import { brief, hostName } from '../../../analysis/api.ts'
import { count } from '../../../analysis/wording/numbers.ts'
import type { Totals } from '../../../simulation/trace/server-load.ts'
import { type Moves, TONES } from './queues.ts'

const ON_STAGE = { stageOnly: true }
const LASTING = { ...ON_STAGE, durable: true }

const speedOf = (factor: number | string | boolean): Chip => ({
  text: `${factor}× as fast`,
  tone: 'group',
})

interface Change {
  readonly index: number
  readonly client: string
  readonly station: string | null
  readonly isArrival?: boolean
}

/** A request is at a server from its arrival until its reply or a crash, however long its workstation waits. */
function changesAt(lesson: Lesson, moves: Moves, server: string): Change[] {
  const nameOf = (entity: number): string => hostName(lesson.trace, entity)
  const ofPackets = lesson.packets.flatMap(({ type, from, sent, arrivals }) =>
    arrivals.flatMap(({ to, at, lost }): Change[] => {
      if (type === 'SEND' && !lost && nameOf(to) === server)
        return [{ index: at, client: nameOf(from), station: 'Processor', isArrival: true }]
      // After a loss of its data, the server's thread waits for a timeout, and needs no processor.
      const leaves = type === 'REPLY' || (type === 'DATA' && lost)
      return leaves && nameOf(from) === server
        ? [{ index: sent, client: nameOf(to), station: null }]
        : []
    }),
  )
  const crashes = lesson
    .records('crash')
    .filter(({ host }) => host === server)
    .map(({ index }) => ({ index, station: null }))
  const ofClients = [...moves].flatMap(([client, own]) =>
    [...own, ...crashes].map((move) => ({ ...move, client })),
  )
  const present = new Set<string>()
  return [...ofPackets, ...ofClients]
    .sort((a, b) => a.index - b.index)
    .filter(({ client, station, isArrival }: Change) => {
      const wasPresent = present.has(client)
      if (isArrival) present.add(client)
      else if (station === null || station === 'Thinking') present.delete(client)
      return isArrival ? !wasPresent : wasPresent
    })
}

function describeStation(
  lesson: Lesson,
  changes: readonly Change[],
  server: string,
  station: 'Processor' | 'Disk',
): void {
  const queue = new Set<string>()
  const tone = TONES[station]
  const show = (at: number): void => {
    // One request is being served, and the others wait.
    lesson.row(
      at,
      server,
      `${station} queue`,
      [...queue].slice(1).map((text) => ({ text, tone })),
      ON_STAGE,
    )
    const text = queue.size > 1 ? `${queue.size - 1} waiting` : 'busy'
    lesson.row(at, server, `${station} load`, [queue.size > 0 ? { text, tone } : 'idle'], ON_STAGE)
  }
  show(0)
  for (const change of changes) {
    const hasLeft = queue.delete(change.client)
    if (change.station === station) queue.add(change.client)
    if (hasLeft || change.station === station) show(change.index)
  }
}

export function describeStageState(
  lesson: Lesson,
  moves: Moves,
  samples: readonly (Totals & { readonly index: number })[],
): void {
  const { serverSpeedup = 1, clientSpeedup = 1 } = lesson.setup.parameters ?? {}
  for (const { name } of lesson.setup.hosts.filter(({ role }) => role === 'file-server')) {
    const changes = changesAt(lesson, moves, name)
    describeStation(lesson, changes, name, 'Processor')
    describeStation(lesson, changes, name, 'Disk')
    lesson.row(
      0,
      name,
      'Processor speed',
      [serverSpeedup === 1 ? 'processor' : speedOf(serverSpeedup)],
      { ...LASTING, isHeading: serverSpeedup === 1 },
    )
  }
  // The things beside a crowd are those of its first machine.
  const [first = ''] = moves.keys()
  const speed = clientSpeedup === 1 ? [] : [speedOf(clientSpeedup)]
  lesson.row(0, first, 'Population', [count(moves.size, 'workstation'), ...speed], LASTING)
  for (const { index, response, requests } of samples)
    lesson.row(index, first, 'Mean response', [`${brief(response / requests / 1e6)} ms`], LASTING)
}
