/** What the stage draws of naming: the files on their servers, and the bindings that others hold. */
import { type Chip, hostName, isRunByHand, type Lesson } from '../../../analysis/api.ts'
import { offeredNames } from './sandbox-stage.ts'

/** The bindings of names to servers that a machine holds from a record on. */
export interface Bindings {
  readonly index: number
  readonly host: string
  readonly servers: ReadonlyMap<number, string>
}

const NOT_SERVING: Chip = { text: 'not serving', tone: 'loss' }

export function describeStageState(lesson: Lesson, caches: readonly Bindings[]): void {
  const isByHand = isRunByHand(lesson)
  const sought = lesson.records('nameSought')
  // Like the diagram, the stage follows the first client.
  const names = isByHand
    ? offeredNames(lesson)
    : [...new Set(sought.filter(({ host }) => host === sought[0]?.host).map(({ entry }) => entry))]
  const holdings = lesson.records('nameHeld').filter(({ entry }) => names.includes(entry))
  const crashes = lesson.records('crash')
  const lastCrash = (host: string, at: number): number =>
    crashes.findLast((each) => each.host === host && each.index <= at)?.index ?? -1
  const owns = (host: string, name: number, at: number): boolean => {
    const last = holdings.findLast(
      (each) => each.host === host && each.entry === name && each.index <= at,
    )
    return last?.isManager === true && last.index > lastCrash(host, at)
  }
  for (const server of lesson.processes('name-manager'))
    lesson.row(0, server, 'Files', [], { stageOnly: true, durable: isByHand })
  for (const { index, host } of isByHand ? [] : holdings) {
    const files = names
      .filter((name) => owns(host, name, index))
      .map((name): Chip => ({ text: `n${name}`, tone: 'strong' }))
    lesson.row(index, host, 'Files', files, { stageOnly: true })
  }
  const tables = [...caches]
  const serversAt = (host: string, at: number): Bindings['servers'] => {
    const table = tables.findLast((each) => each.host === host && each.index <= at)
    return table && table.index > lastCrash(host, at) ? table.servers : new Map()
  }
  const receipts = lesson.records('received')
  // A registration's value has a bit for each name.
  for (const { type, request, from, value, exchange, arrivals } of lesson.packets) {
    const [arrival] = arrivals
    if (type !== 'SEND' || request !== 'register names' || !arrival || arrival.lost) continue
    // A kernel refuses a registration if the name server's process is gone.
    if (!receipts.some(({ entity, index }) => entity === exchange && index > arrival.at)) continue
    const host = hostName(lesson.trace, arrival.to)
    const servers = new Map(serversAt(host, arrival.at))
    for (const name of names)
      if ((value >> name) & 1) servers.set(name, hostName(lesson.trace, from))
    tables.push({ index: arrival.at, host, servers })
  }
  const holders = lesson.processes('name-client', 'name-server')
  const servers = lesson.processes('name-server')
  const lives = lesson
    .records('processCreated', 'processDestroyed')
    .filter(({ entity }) => servers.includes(entity))
  for (const host of new Set(holders.map((each) => hostName(lesson.trace, each)))) {
    const own = tables.filter((each) => each.host === host)
    const life = lives.filter((each) => each.host === host)
    const reboots = lesson.records('reboot').filter((each) => each.host === host)
    for (const { index } of [{ index: 0 }, ...own, ...crashes, ...life, ...reboots]) {
      const isGone = life.findLast((each) => each.index <= index)?.type === 'processDestroyed'
      const entries = [...serversAt(host, index)]
        .filter(([name]) => names.includes(name))
        .map(([name, server]): Chip => ({ text: `n${name}→${server}`, tone: 'reply' }))
      lesson.row(index, host, 'Bindings', isGone ? [NOT_SERVING] : entries, { stageOnly: true })
    }
  }
}
