/** Builds the run of a scenario whose machines have kernels and processes. */

import { assertionChecker } from '../../simulation/checks/assertions.ts'
import { ownPackets } from '../../simulation/checks/own-packets.ts'
import { scriptsRun } from '../../simulation/checks/scripts-run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { HostSymbols } from '../../simulation/engine/host-symbols.ts'
import type { Simulation } from '../../simulation/engine/simulation.ts'
import { scriptMetric } from '../../simulation/metrics/script-metric.ts'
import type { Checker, Metric } from '../../simulation/trace/fold.ts'
import { namesIn } from '../../simulation/trace/machine-names.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { BoundScenario } from '../document/binding/bound.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { scriptDisplay } from '../document/script/script-shapes.ts'
import { buildMachines, type Machines, powerOf } from './build-machines.ts'
import { checkEntities } from './folding.ts'
import { Interventions } from './interventions.ts'
import { offersIn } from './offers.ts'
import { refusedRequests } from './refused-requests.ts'
import type { Registry } from './registry.ts'
import { watchWarnings } from './run-warnings.ts'
import { describe } from './setup.ts'
import type { SimulatedSystem } from './simulated-system.ts'
import { otherUsersIn, seatTypists } from './typist.ts'

export function machineSystem(
  sim: Simulation,
  run: EntityId,
  document: ScenarioDocument,
  bound: BoundScenario,
  seed: number,
  registry: Registry,
): SimulatedSystem {
  const checkers = checkersOf(registry, bound)
  const entities = checkEntities(sim, run, checkers)
  sim.fingerprintFromHere()
  const names = namesIn(bound.parameters)
  if (names.size > 0) sim.hosts = new HostSymbols(names)
  const room = buildMachines(sim, run, bound, registry)
  const checks = checkers.map(({ id, label, says, kind = 'safety' }) => ({ id, label, says, kind }))
  const offers = offersIn(room)
  const otherUsers = otherUsersIn(room, bound.parameters)
  const interventions = new Interventions(sim, run, room, otherUsers?.hosts)
  const setup = {
    ...(offers && { offers }),
    ...(otherUsers && { otherUsers }),
    ...describe(bound, seed, room, checks, registry.codeLabels),
    ...(hasScript(bound) ? { scripts: scriptDisplay(document, bound.processes) } : {}),
  }
  let warnings: ReturnType<typeof watchWarnings> | null = null
  return {
    setup,
    checkers,
    entities,
    metrics: metricsOf(registry, bound),
    interventions,
    untilNs: bound.untilNs,
    begin(context) {
      if (otherUsers) seatTypists(context, room, otherUsers)
      const begun = sim.cause
      for (const machine of room.machines) {
        sim.cause = begun
        powerOf(machine).boot()
      }
      if (setup.scripts) warnings = watchWarnings(context, room)
    },
    summary: (so, wasCutShort) => ({
      ...(interventions.refused.length > 0 && { refusedCalls: interventions.refused }),
      ...(warnings && { warnings: [...refusedRequests(bound, room), ...warnings(so)] }),
      ...(wasCutShort && { unanswered: unansweredIn(room).map((id) => sim.entities.nameOf(id)) }),
    }),
  }
}

function unansweredIn({ kernels }: Machines): readonly EntityId[] {
  return kernels.flatMap(({ processes }) =>
    [...processes.values()].flatMap(({ state, entity }) =>
      state === 'awaiting-reply' ? [entity] : [],
    ),
  )
}

const hasScript = ({ processes }: BoundScenario): boolean =>
  processes.some(({ program }) => program === 'script')

function checkersOf({ checkers, common }: Registry, bound: BoundScenario): Checker[] {
  const { observed } = bound
  // A kernel that is set to accept late replies confuses requests on purpose.
  const confuses = bound.kernel.options.lateReplies === 'accepted'
  const shared = common.checkers.filter((checker) => !(confuses && checker === ownPackets))
  const standard = hasScript(bound) ? [...shared, scriptsRun] : shared
  const own = observed?.assertions.map((each) => assertionChecker(each, observed.names)) ?? []
  const clash = own.find(({ id }) => standard.some((each) => each.id === id))
  if (clash) throw new BadInput(`“${clash.id}” is the id of a standard check.`, 'assertions')
  const asked = bound.checks.map((id) => {
    const checker = own.find((each) => each.id === id) ?? checkers[id]
    if (!checker) throw new BadInput(`There is no check “${id}”.`, 'checks')
    return checker
  })
  return [...new Set([...standard, ...asked, ...own])]
}

function metricsOf({ metrics, common }: Registry, bound: BoundScenario): Metric[] {
  const { observed } = bound
  const own = observed?.metrics.map((each) => scriptMetric(each, observed.names)) ?? []
  const asked = bound.metrics.flatMap((name) => {
    const metric = own.find((each) => each.name === name) ?? metrics[name]
    return metric && !common.metrics.includes(metric) ? [metric] : []
  })
  return [...common.metrics, ...asked]
}
