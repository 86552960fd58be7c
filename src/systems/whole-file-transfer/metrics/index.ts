import { metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { Measure } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

type Session = Record<'begun' | 'openMs' | 'totalMs' | 'bytes' | 'diskOps', number> & {
  path: string
}
type Sessions = readonly Session[]

/** A session opens, reads and closes one file. */
function ofSessions(read: (sessions: Sessions) => number): Measure {
  return (context) => {
    const open = new Map<EntityId, Session>()
    const done: Session[] = []
    const servers = context.setup.hosts
      .filter(({ role }) => role === 'file-server')
      .map(({ entity }) => entity)
    context.on('sampleOpening', ({ entity, time, path }) =>
      open.set(entity, {
        path,
        begun: time,
        openMs: 0,
        totalMs: 0,
        bytes: 0,
        diskOps: 0,
      }),
    )
    context.on('diskOpen', ({ entity }) => {
      if (servers.includes(context.parentOf(entity)))
        for (const session of open.values()) session.diskOps++
    })
    context.on(['sampleOpened', 'fileServerCalled', 'sampleRead'], (record) => {
      const { type, entity, time } = record
      const session = open.get(entity)
      if (!session) return
      const ms = (time - session.begun) / 1e6
      if (type === 'sampleOpened') session.openMs = ms
      else if (type === 'fileServerCalled') session.bytes += record.bytes
      else done.push({ ...session, totalMs: ms })
    })
    return () => (done.length > 0 && Number.isFinite(read(done)) ? read(done) : null)
  }
}

const sum = (all: Sessions, key: Exclude<keyof Session, 'path'>): number =>
  all.reduce((total, each) => total + each[key], 0)

function meanMs(all: Sessions, service: string): number {
  const own = all.filter(({ path }) => path.startsWith(service))
  return sum(own, 'totalMs') / own.length
}

export const metrics = metricsFor(['sample-client'], {
  /** Found by a sweep over the share that is read. */
  crossoverPercent: () => () => null,
  /** Mean time of an open for reading. */
  openMs: ofSessions((all) => sum(all, 'openMs') / all.length),
  /** Mean time to open, read and close a file. */
  readMs: ofSessions((all) => meanMs(all, '')),
  /** File data transferred for reads. */
  dataBytesMoved: ofSessions((all) => sum(all, 'bytes')),
  /** Server disk accesses during reads. */
  diskOps: ofSessions((all) => sum(all, 'diskOps')),
  /** Read time with pages over that with cached whole files. */
  pagesToWholeRatio: ofSessions((all) => meanMs(all, 'pages') / meanMs(all, 'whole-file')),
  /** Read time with pages over that with immutable files. */
  pagesToBulletRatio: ofSessions((all) => meanMs(all, 'pages') / meanMs(all, 'immutable')),

  /** The edited file at each server in use: `old`, `new`, `mixed` or `unreadable`, joined by hyphens. */
  recoveredState(context) {
    const states = new Map<string, string>()
    const serviceOf = (label: string) => label.replace(/[^a-z-].*/, '')
    context.on('sampleInstalled', ({ path }) => states.set(serviceOf(path), 'unreadable'))
    context.on('sampleFound', ({ path, state }) => states.set(serviceOf(path), state))
    return () => {
      const all = [...states.values()]
      return all.some((state) => state !== 'unreadable') ? all.join('-') : null
    }
  },
})
