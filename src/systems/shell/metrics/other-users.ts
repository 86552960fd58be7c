/** Measurements of the simulated users' commands, and of the load on what all users share. */

import { sum } from '../../../base/arithmetic.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { countOf, defineMetrics } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure, Metric } from '../../../simulation/trace/fold.ts'
import { frameNetworks } from '../../../simulation/trace/networks.ts'
import {
  isSimulatedCommand,
  type TaskKind,
  taskKindOf,
} from '../../../simulation/trace/other-users.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import type { HostSetup, RunSetup } from '../../../simulation/trace/setup.ts'

const FAILED = Number.POSITIVE_INFINITY

interface Outcome {
  readonly kind: TaskKind | undefined
  /** FAILED if it has not succeeded, so that a quick failure never counts as a quick result. */
  readonly ms: number
}

/** A command that is under way when a time limit ends the run has no outcome. One that can never end has failed. */
function watchOutcomes(context: FoldContext): () => Outcome[] {
  const ended: Outcome[] = []
  const running = new Map<EntityId, { kind: Outcome['kind']; sinceNs: number }>()
  let goesOn = false
  const end = (shell: EntityId, time: number): void => {
    const begun = running.get(shell)
    running.delete(shell)
    if (begun) ended.push({ kind: begun.kind, ms: (time - begun.sinceNs) / NS_PER_MS })
  }
  context.on('commandBegun', ({ entity, command, line, time }) => {
    if (isSimulatedCommand(command)) running.set(entity, { kind: taskKindOf(line), sinceNs: time })
  })
  context.on('commandEnded', ({ entity, status, time }) =>
    end(entity, status === 0 ? time : FAILED),
  )
  context.on('processDestroyed', ({ entity }) => end(entity, FAILED))
  context.on('runEnd', ({ reason }) => {
    goesOn = reason === 'time'
  })
  return () => [
    ...ended,
    ...(goesOn ? [] : [...running.values()].map(({ kind }) => ({ kind, ms: FAILED }))),
  ]
}

/**
 * The share of the run for which some resources are busy on average, %. `resourceOf` finds the resource of a span's
 * entity. Spans that overlap, as colliding frames do, count once.
 */
function busyPercent(
  context: FoldContext,
  span: 'burst' | 'disk' | 'transmit',
  resources: readonly EntityId[],
  resourceOf = (entity: EntityId): EntityId => entity,
): ReturnType<Measure> {
  const states = new Map(resources.map((each) => [each, { open: 0, sinceNs: 0 }]))
  let closedNs = 0
  context.on(`${span}Open`, ({ entity, time }) => {
    const state = states.get(resourceOf(entity))
    if (state && state.open++ === 0) state.sinceNs = time
  })
  context.on(`${span}Close`, ({ entity, time }) => {
    const state = states.get(resourceOf(entity))
    if (state && --state.open === 0) closedNs += time - state.sinceNs
  })
  return (endNs) => {
    const openNs = [...states.values()].map(({ open, sinceNs }) => (open > 0 ? endNs - sinceNs : 0))
    const capacityNs = states.size * endNs
    return capacityNs > 0 ? (100 * (closedNs + sum(openNs))) / capacityNs : null
  }
}

const hostsOf = ({ setup }: FoldContext, wanted: string): HostSetup[] =>
  setup.hosts.filter(({ role }) => role === wanted)

const measures = defineMetrics({
  /** Lines that the simulated users’ shells began to run. */
  otherCommandsRun: countOf('commandBegun', ({ command }) => isSimulatedCommand(command)),

  /** Those that ended with a nonzero exit status, were lost in a crash, or can never end. */
  otherCommandsFailed(context) {
    const outcomes = watchOutcomes(context)
    return () => outcomes().filter(({ ms }) => ms === FAILED).length
  },

  /** The median time of their full builds, ms. A failed one counts as endless, so it is null if half of them fail. */
  otherBuildMs(context) {
    const outcomes = watchOutcomes(context)
    return () => {
      const times = outcomes().flatMap(({ kind, ms }) => (kind === 'build' ? ms : []))
      const median = times.sort((a, b) => a - b || 0)[Math.floor(times.length / 2)]
      return median === undefined || median === FAILED ? null : median
    }
  },

  /** How busy the pool’s processors are on average, %. */
  poolBusyPercent(context) {
    const processors = hostsOf(context, 'pool').map(({ processor }) => processor)
    return busyPercent(context, 'burst', processors)
  },

  /** How busy the file servers’ disks are on average, %. */
  disksBusyPercent(context) {
    const disks = hostsOf(context, 'file-server').flatMap((host) => host.disks ?? [])
    return busyPercent(
      context,
      'disk',
      disks.map(({ entity }) => entity),
    )
  },

  /** The share of the run for which the main cable carries a signal, %. */
  cableBusyPercent(context) {
    const networkOf = frameNetworks(context)
    const cableOf = (attempt: EntityId): EntityId => networkOf(context.parentOf(attempt)).entity
    return busyPercent(context, 'transmit', [context.setup.cable.entity], cableOf)
  },
})

const hasOtherUsers = ({ otherUsers }: RunSetup): boolean => otherUsers !== undefined

export const OTHER_USERS_METRICS: readonly Metric[] = measures.map((metric) => ({
  ...metric,
  appliesTo: hasOtherUsers,
}))
