/** The processors and their caches on the bus, and the MSI state diagram, after each access. */

import type { Edge, Figure, Layer, Lesson, LessonRecord, Now, Tone } from '../../../analysis/api.ts'
import { EVERYONE } from '../../../analysis/api.ts'
import { distinctAscending } from '../../../base/arithmetic.ts'

const STATES = { lineInvalid: 'Invalid', lineShared: 'Shared', lineModified: 'Modified' } as const
type State = (typeof STATES)[keyof typeof STATES]
const TONES: Readonly<Record<State, Tone>> = {
  Invalid: 'muted',
  Shared: 'reply',
  Modified: 'strong',
}

/** What a cache holds of the line that its processor uses. */
interface Copy {
  readonly state: State
  readonly line: number
  readonly words: ReadonlyMap<number, number>
}
interface Access {
  readonly index: number
  readonly cpu: number
  readonly address: number
  readonly value: number
  readonly isWrite: boolean
  readonly isStale: boolean
  readonly bus: readonly string[]
  readonly before: ReadonlyMap<number, Copy>
  readonly copies: ReadonlyMap<number, Copy>
  readonly memory: ReadonlyMap<number, number>
  /** The last value that any processor has written to each address. */
  readonly latest: ReadonlyMap<number, number>
}

function accessesOf(lesson: Lesson, host: string): Access[] {
  const cpus = new Map(
    lesson.records('cpuStarted').map(({ entity, processor }) => [entity, processor]),
  )
  const records = lesson
    .records(
      'busTransaction',
      'lineInvalid',
      'lineShared',
      'lineModified',
      'cpuLoaded',
      'cpuStored',
    )
    .filter((record) => record.host === host)
  const [copies, memory, latest] = [
    new Map<number, Copy>(),
    new Map<number, number>(),
    new Map<number, number>(),
  ]
  const accesses: Access[] = []
  let [bus, before] = [[] as string[], new Map(copies)]
  for (const [i, record] of records.entries()) {
    const next = records[i + 1]
    if (record.type === 'busTransaction') bus.push(record.operation)
    else if ('processor' in record) {
      const old = copies.get(record.processor)
      if (old?.state === 'Modified')
        for (const [address, value] of old.words) memory.set(address, value)
      const isFetched = !old || old.state === 'Invalid'
      copies.set(record.processor, {
        state: STATES[record.type],
        line: record.line >>> 0,
        words: isFetched ? new Map(memory) : old.words,
      })
    } else if (
      record.type === 'cpuStored' ||
      next?.type !== 'cpuStored' ||
      next.entity !== record.entity ||
      next.time !== record.time
    ) {
      const [cpu, address, { index, value }] = [
        cpus.get(record.entity) ?? 0,
        record.address >>> 0,
        record,
      ]
      const [copy, isWrite] = [copies.get(cpu), record.type === 'cpuStored']
      if (isWrite) latest.set(address, value)
      if (isWrite && copy)
        copies.set(cpu, { ...copy, words: new Map(copy.words).set(address, value) })
      const isStale = value !== (latest.get(address) ?? 0)
      accesses.push({
        index,
        cpu,
        address,
        value,
        isWrite,
        isStale,
        bus,
        before,
        copies: new Map(copies),
        memory: new Map(memory),
        latest: new Map(latest),
      })
      ;[bus, before] = [[], new Map(copies)]
    }
  }
  return accesses
}

const stateOf = (copies: Access['copies'] | undefined, cpu: number): State =>
  copies?.get(cpu)?.state ?? 'Invalid'

/** A transaction has no addressee: every cache and the memory see it. */
function busArrows(access: Access | undefined, cpus: readonly number[]): Edge[] {
  if (!access) return []
  const { cpu, bus, before, isWrite } = access
  if (!cpus.includes(cpu)) return []
  const [processor, own] = [`CPU ${cpu}`, `cache ${cpu}`]
  const edges: Edge[] = [
    {
      from: processor,
      to: own,
      label: `${isWrite ? 'write' : 'read'}${bus.length > 0 ? '' : ' hit'}`,
      tone: 'request',
    },
  ]
  const [request] = bus
  if (!request) return edges
  edges.push({ from: own, to: EVERYONE, label: request, tone: 'group' })
  const owner = cpus.find(
    (each) => stateOf(before, each) === 'Modified' && stateOf(access.copies, each) !== 'Modified',
  )
  if (bus.includes('Flush'))
    edges.push({ from: `cache ${owner}`, to: EVERYONE, label: 'Flush', tone: 'reply' })
  return edges
}

/** A label is an event and the cache's action. The outer arrow of each pair is bent, so that both have room for theirs. */
const TRANSITIONS: readonly (readonly [State, State, label: string, bend: number])[] = [
  ['Invalid', 'Shared', 'read / BusRd', 0],
  ['Shared', 'Invalid', 'BusRdX or BusUpgr', 0.7],
  ['Shared', 'Modified', 'write / BusUpgr', 0],
  ['Modified', 'Shared', 'BusRd / Flush', 1],
  ['Invalid', 'Modified', 'write / BusRdX', 1],
  ['Modified', 'Invalid', 'BusRdX / Flush', 0],
]
const PLACES = { Modified: [1, 0], Shared: [2, 2], Invalid: [0, 2] } as const

function statesOf(host: string, access: Access | undefined, cpus: readonly number[]): Figure {
  const isTaken = (from: State, to: State): boolean =>
    cpus.some((cpu) => stateOf(access?.before, cpu) === from && stateOf(access?.copies, cpu) === to)
  return {
    type: 'graph',
    title: 'MSI: the states of a line',
    inside: host,
    nodes: Object.values(STATES).map((id) => ({
      id,
      at: PLACES[id],
      tone: TONES[id],
      note:
        cpus
          .filter((cpu) => stateOf(access?.copies, cpu) === id)
          .map((cpu, i) => (i === 0 ? `cache ${cpu}` : cpu))
          .join(', ') || 'none',
    })),
    edges: TRANSITIONS.map(([from, to, label, bend]) => ({
      from,
      to,
      label,
      bend,
      tone: !isTaken(from, to) ? 'muted' : label.startsWith('Bus') ? 'group' : 'request',
    })),
  }
}

/** A crash empties the caches and the memory. */
const since = (recent: readonly Access[], [outage]: readonly LessonRecord[]): Access[] =>
  recent.filter(({ index }) => index > (outage?.index ?? -1))

const addressesOf = (accesses: readonly Access[]): number[] =>
  distinctAscending(accesses.map(({ address }) => address)).slice(0, 8)

const describeAccess = ({ isWrite, value, isStale }: Access, variable: string): string =>
  `${isWrite ? 'wrote' : 'read'} ${variable}=${value}${isStale ? ', stale' : ''}`

/** Whether a word in a processor's cache differs from the latest value that was written to it. */
function isOutdated(
  access: Access | undefined,
  cpu: number,
  lineOf: (address: number) => number,
): boolean {
  const copy = access?.copies.get(cpu)
  return [...(access?.latest ?? [])].some(
    ([address, value]) =>
      lineOf(address) === copy?.line && (copy.words.get(address) ?? 0) !== value,
  )
}

/** Returns the name of the variable at an address. */
export function describeMachine(
  lesson: Lesson,
  host: string,
  processors: number,
  lineBytes: number,
): (address: number) => string {
  const cpus = Array.from({ length: processors }, (_, i) => i + 1)
  const accesses = accessesOf(lesson, host)
  const addresses = addressesOf(accesses)
  const nameOf = (address: number): string =>
    addresses.length === 1 ? 'x' : ('abcdefgh'[addresses.indexOf(address)] ?? `[${address}]`)
  const lineOf = (address: number): number => Math.floor(address / lineBytes)
  const contents = (words: ReadonlyMap<number, number> | undefined, line?: number): string =>
    (line === undefined ? [...new Set(addresses.map(lineOf))] : [line])
      .map((each) =>
        addresses
          .filter((address) => lineOf(address) === each)
          .map((address) => `${nameOf(address)}=${words?.get(address) ?? 0}`)
          .join(' '),
      )
      .map((text) => (addresses.length > 1 ? `[${text}]` : text))
      .join(' ')
  const outages = lesson.records('crash', 'reboot').filter((record) => record.host === host)
  lesson.figure('states', (now) =>
    statesOf(host, since(now.past(accesses, 1), now.past(outages, 1))[0], cpus),
  )
  const machineAt = (now: Now, namesStates: boolean): Figure => {
    const recent = since(now.past(accesses, 64), now.past(outages, 1))
    const access = recent.at(-1)
    const isDown = now.past(outages, 1)[0]?.type === 'crash'
    const live = (box: Layer): Layer =>
      isDown ? { ...box, note: 'crashed', tone: 'loss', machine: host } : box
    const boxesOf = (cpu: number): Layer[] => {
      const [own, copy] = [recent.findLast((each) => each.cpu === cpu), access?.copies.get(cpu)]
      const state = stateOf(access?.copies, cpu)
      const isOld = state !== 'Invalid' && isOutdated(access, cpu, lineOf)
      const note = own ? describeAccess(own, nameOf(own.address)) : '–'
      return [
        { label: `CPU ${cpu}`, note, tone: own?.isStale ? 'loss' : 'plain' },
        {
          id: `cache ${cpu}`,
          label: namesStates ? `cache ${cpu}: ${state.charAt(0)}` : `cache ${cpu}`,
          note:
            state === 'Invalid'
              ? state
              : `${contents(copy?.words, copy?.line)}${isOld ? ', stale' : ''}`,
          tone: isOld ? 'loss' : TONES[state],
        },
      ]
    }
    return {
      type: 'layers',
      inside: host,
      title: `Caches and memory on one bus${addresses.length > 1 ? '; [ ] is a line' : ''}`,
      cable: true,
      columns: [
        ...cpus.map((cpu) => ({ boxes: boxesOf(cpu).map(live) })),
        { boxes: [null, live({ label: 'memory', note: contents(access?.memory) })] },
      ],
      arrows: isDown ? [] : busArrows(access, cpus),
    }
  }
  const transactions = lesson.records('busTransaction').filter((record) => record.host === host)
  lesson.figure('inside', (now) => machineAt(now, false))
  lesson.figure('bus', (now) => ({
    ...machineAt(now, true),
    title: `Bus transactions so far: ${now.past(transactions).length} (M: Modified, S: Shared, I: Invalid)`,
  }))
  return nameOf
}
