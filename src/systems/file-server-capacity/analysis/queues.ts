/** Where each workstation's request is: the closed queueing network, and its queues. */
import type { EntityId, Figure, Lesson, Now } from '../../../analysis/api.ts'
import { brief, hostName } from '../../../analysis/api.ts'

/** A request that is not at the disk needs the processor, to be looked up or to be sent. */
type Station = 'Thinking' | 'Processor' | 'Disk'
export const TONES = { Processor: 'strong', Disk: 'request' } as const
const QUEUE_CELLS = { Processor: 16, Disk: 4 }
const NAMES_SHOWN = 7

export type Moves = Map<string, { index: number; station: Station | null }[]>

export function movesOf(lesson: Lesson): Moves {
  const moves: Moves = new Map()
  const hostOf = (process: EntityId): string => hostName(lesson.trace, process)
  for (const client of lesson.processes('thinking-client'))
    moves.set(hostOf(client), [{ index: 0, station: 'Thinking' }])
  const senders = new Map<EntityId, string>()
  for (const { exchange, type, from } of lesson.packets)
    if (type === 'SEND') senders.set(exchange, hostOf(from))
  const serving = new Map<EntityId, string | undefined>()
  const disks = new Map<string, string[]>()
  for (const record of lesson.records(
    'thinkBegun',
    'loadRequested',
    'received',
    'cacheMiss',
    'diskClose',
    'crash',
  )) {
    const { index, host, entity } = record
    const move = (client: string | undefined, station: Station | null): void =>
      void moves.get(client ?? '')?.push({ index, station })
    const isAt = (client: string | undefined, station: Station): boolean =>
      moves.get(client ?? '')?.at(-1)?.station === station
    if (record.type === 'received') serving.set(record.receiver, senders.get(entity))
    else if (record.type === 'thinkBegun') move(host, 'Thinking')
    else if (record.type === 'loadRequested') move(host, 'Processor')
    else if (record.type === 'cacheMiss') {
      const client = serving.get(entity)
      disks.set(host, [...(disks.get(host) ?? []), client ?? ''])
      if (isAt(client, 'Processor')) move(client, 'Disk')
    } else {
      if (record.type === 'crash') move(host, null)
      const leaving = disks.get(host)?.splice(0, record.type === 'crash' ? moves.size : 1) ?? []
      for (const client of leaving) if (isAt(client, 'Disk')) move(client, 'Processor')
    }
  }
  return moves
}

/** While the server is down, the requests for it stay with their workstations. */
function networkOf(
  machine: string,
  isDown: boolean,
  queueAt: (station: Station) => string,
): Figure {
  const stuck = {
    id: 'Waiting for the server',
    at: [1, 1],
    tone: 'loss',
    note: queueAt('Processor'),
  } as const
  return {
    type: 'graph',
    title: 'Who is waiting for what',
    nodes: [
      { id: 'Thinking', at: [0, 1], note: queueAt('Thinking') },
      { id: 'Server processor', machine, at: [0, 0], tone: 'strong', note: queueAt('Processor') },
      { id: 'Server disk', machine, at: [1, 0], tone: 'request', note: queueAt('Disk') },
      ...(isDown ? [stuck] : []),
    ],
    edges: isDown
      ? [{ from: 'Thinking', to: stuck.id, label: 'READ', tone: 'request' }]
      : [
          { from: 'Thinking', to: 'Server processor', label: 'READ', tone: 'request', bend: 1 },
          {
            from: 'Server processor',
            to: 'Server disk',
            label: 'read block',
            bend: 1,
            message: '',
          },
          { from: 'Server disk', to: 'Server processor', label: 'block', bend: 1, message: '' },
          { from: 'Server processor', to: 'Thinking', label: 'DATA', tone: 'reply', bend: 1 },
        ],
  }
}

export function describeQueues(
  lesson: Lesson,
  moves: Moves,
  responseMs: (now: Now) => number | null,
): void {
  const at = (now: Now, station: Station): string[] =>
    [...moves]
      .map(([client, own]) => ({ client, ...(now.past(own, 1)[0] ?? own[0]) }))
      .filter((each) => each.station === station)
      .sort((a, b) => (station === 'Thinking' ? 0 : (a.index ?? 0) - (b.index ?? 0)))
      .map(({ client }) => client)
  const queueAt = (now: Now, station: Station): string => {
    const clients = at(now, station)
    return clients.length > NAMES_SHOWN
      ? `${clients.length} workstations`
      : clients.join(', ') || 'none'
  }
  const servers = lesson.setup.hosts.filter(({ role }) => role === 'file-server')
  const machine = servers.length === 1 ? (servers[0]?.name ?? '') : ''
  const outages = lesson.records('crash', 'reboot').filter(({ host }) => host === machine)
  lesson.figure('network', (now) =>
    networkOf(machine, now.past(outages, 1)[0]?.type === 'crash', (station) =>
      queueAt(now, station),
    ),
  )
  lesson.figure('response', (now) => {
    const ms = responseMs(now)
    const text = `A reply takes ${ms === null ? '?' : brief(ms)} ms`
    return {
      type: 'message',
      title: ms === null ? 'Not measured yet' : 'Mean response time',
      fields: [{ text, tone: ms === null ? 'pending' : 'strong' }],
    }
  })
  lesson.figure('queues', (now) => {
    const ms = responseMs(now)
    return {
      type: 'slots',
      title:
        ms === null ? 'Queues before the measurement' : `Queues: a reply takes ${brief(ms)} ms`,
      rows: (['Processor', 'Disk'] as const).map((label) => {
        const cells = at(now, label).map((id) => ({ id, text: id, tone: TONES[label] }))
        const free = Array<string>(Math.max(0, QUEUE_CELLS[label] - cells.length)).fill('')
        return { label, cells: [...cells, ...free] }
      }),
    }
  })
}
