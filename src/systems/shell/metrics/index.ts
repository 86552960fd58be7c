/** Measurements of commands and of keyboard input. */

import {
  countOf,
  defineMetrics,
  metricsFor,
  totalOf,
} from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure, Metric } from '../../../simulation/trace/fold.ts'
import type { RecordName, RecordOf } from '../../../simulation/trace/named-record.ts'
import { isSimulatedCommand } from '../../../simulation/trace/other-users.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { hostsNamedIn, SHELL_PROGRAM } from '../../../simulation/trace/terminal.ts'
import { OTHER_USERS_METRICS } from './other-users.ts'

function total<K extends RecordName>(
  context: FoldContext,
  kind: K,
  amount: (record: RecordOf<K>) => number = () => 1,
): () => number {
  let sum = 0
  context.on(kind, (record) => {
    sum += amount(record)
  })
  return () => sum
}

function countLookups(context: FoldContext): () => number {
  const sends = new Map<EntityId, number>()
  const seeking = new Set<EntityId>()
  let count = 0
  context.on('serversSought', ({ entity }) => seeking.add(entity))
  const queries = new Set<EntityId>()
  context.on('sendOpen', ({ entity }) => {
    const process = context.parentOf(entity)
    if (seeking.delete(process)) queries.add(entity)
    sends.set(process, 0)
  })
  context.on('packetOut', ({ entity }) => {
    const exchange = context.parentOf(entity)
    const process = context.parentOf(exchange)
    if (queries.has(exchange)) count++
    else sends.set(process, (sends.get(process) ?? 0) + 1)
  })
  context.on('hintFailed', ({ entity }) => {
    count += sends.get(entity) ?? 0
  })
  return () => count
}

/** Simulated users have metrics of their own. */
const isOwn = ({ command }: { readonly command: number }): boolean => !isSimulatedCommand(command)

/** The user’s lines that ended with a nonzero exit status, or never ended. */
const commandsFailed: Measure = (context) => {
  const begun = total(context, 'commandBegun', (record) => Number(isOwn(record)))
  const succeeded = total(context, 'commandEnded', (record) =>
    Number(isOwn(record) && record.status === 0),
  )
  return () => begun() - succeeded()
}

export const metrics: readonly Metric[] = [
  ...OTHER_USERS_METRICS,
  ...defineMetrics({
    /** The user’s lines that a shell began to run. */
    commandsRun: countOf('commandBegun', isOwn),

    commandsFailed,
    /** Recipes that make started again after losing contact. */
    recipesRetried: countOf('taskBegun', ({ isRetry }) => isRetry),
    /** Host names in command lines. */
    hostNamesTyped: totalOf(
      'commandBegun',
      ({ line }, { setup }) => hostsNamedIn(line, setup).length,
    ),
  }),
  ...metricsFor([SHELL_PROGRAM], {
    /** Frames of group queries for file servers, and of requests that followed a wrong hint. */
    lookupFrames: countLookups,
  }),
  ...defineMetrics({
    /** Total time from the start to the end of each of the user’s commands, ms. It has a value only if all of them succeeded. */
    scriptMs(context) {
      const begun = new Map<number, number>()
      context.on(
        'commandBegun',
        (record) => isOwn(record) && begun.set(record.command, record.time),
      )
      const failed = commandsFailed(context)
      const ms = total(
        context,
        'commandEnded',
        ({ command, time }) => (time - (begun.get(command) ?? time)) / 1e6,
      )
      return (endNs) => (begun.size > 0 && failed(endNs) === 0 ? ms() : null)
    },

    /** Frames sent while the user types, per line that a program read. */
    framesPerLine(context) {
      // Counts until the last line is read, so that the idle end of the run does not.
      const frames = total(context, 'packetOut')
      const lines = total(context, 'lineConsumed')
      let counted = 0
      let untilNs = 0
      context.on(['keyPressed', 'lineConsumed'], ({ time }) => {
        untilNs = time + 1e9
      })
      context.on('packetOut', ({ time }) => {
        if (time <= untilNs) counted = frames()
      })
      return () => (lines() > 0 ? counted / lines() : null)
    },

    /** 95th percentile of the time from a keystroke to its echo, ms; null if over 5% were never echoed. */
    echoP95Ms(context) {
      const times: number[] = []
      const keys = total(context, 'keyPressed')
      context.on('keyEchoed', ({ latencyUs }) => latencyUs >= 0 && times.push(latencyUs / 1000))
      return () => times.sort((a, b) => a - b)[Math.ceil(0.95 * keys()) - 1] ?? null
    },

    /** Keystrokes that never appeared on the screen. */
    keysNotEchoed(context) {
      const keys = total(context, 'keyPressed')
      const echoed = total(context, 'keyEchoed', ({ latencyUs }) => Number(latencyUs >= 0))
      return () => keys() - echoed()
    },

    /** Echoed characters or pixels that cross the network, Mb/s. */
    displayMbps(context) {
      let lastNs = 0
      const echoed = total(context, 'keyEchoed', ({ bytes, time }) => {
        lastNs = time
        return bytes
      })
      return () => (lastNs > 0 ? (echoed() * 8000) / lastNs : null)
    },

    /** Typed lines that no program read intact and no terminal server holds. */
    linesLost(context) {
      const unread: string[] = []
      let partial = ''
      /** Lines that wait in each workstation's terminal server. */
      const held = new Map<EntityId, number>()
      const hold = (process: EntityId, lines: number): unknown =>
        held.set(context.parentOf(process), (held.get(context.parentOf(process)) ?? 0) + lines)
      context.on('keyPressed', ({ key }) => {
        if (key === '\n') unread.push(partial)
        partial = key === '\n' ? '' : partial + key
      })
      context.on('keyEchoed', ({ entity, latencyUs, bytes }) => {
        if (partial === '' && latencyUs >= 0 && bytes === 0) hold(entity, 1)
      })
      context.on('lineDelivered', ({ entity }) => hold(entity, -1))
      context.on('lineConsumed', ({ line }) => {
        if (unread.includes(line)) unread.splice(unread.indexOf(line), 1)
      })
      // By host. The threads that a server forks for its probes have the same program, but hold no lines.
      const terminals = new Map<EntityId, EntityId>()
      context.on('processCreated', ({ entity, program }) => {
        const host = context.parentOf(entity)
        if (program === 'terminal-server' && !terminals.has(host)) terminals.set(host, entity)
      })
      context.on('processDestroyed', ({ entity }) => {
        const host = context.parentOf(entity)
        if (terminals.get(host) !== entity) return
        terminals.delete(host)
        held.delete(host)
      })
      return () =>
        [...held.values()].reduce((lost, lines) => lost - Math.max(0, lines), unread.length)
    },
  }),
]
