/** The names in a declared stage that match nothing in any of the scenario's runs. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { nearest } from '../../base/nearest.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { identityProblem } from '../../scenario/document/validate/identities.ts'
import { identityMatcher } from '../../simulation/trace/matching.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import type { MachineSet } from '../../simulation/trace/stage-plan.ts'
import { describeUnmatched, matchesAny } from './unmatched.ts'

const COMMON_STATES = ['status', 'role', 'processes']
const NO_MACHINE = 'There is no machine'

/** A timer or a variable may be set only after a fault, so the names in the scenario's code count too. */
function statesInCode({ protocol = '', processes }: ScenarioDocument): string[] {
  const scripts = JSON.stringify(processes.map(({ args }) => args?.do))
  return [
    ...protocol.matchAll(/set_timer\(\s*["'](\w+)["']/g),
    ...scripts.matchAll(/[";]\s*(\w+)\s*=(?!=)/g),
  ].map(([, name = '']) => name)
}

/** Null if no run has a machine of the set. */
function statesOf(models: readonly LessonModel[], { names }: MachineSet): string[] | null {
  const isMember = (name: string): boolean => names.some((each) => identityMatcher(each)(name))
  const members = models.flatMap(({ cards }) => cards.filter(({ name }) => isMember(name)))
  if (members.length === 0) return null
  const rows = members.flatMap(({ rows, stageRows = [] }) => [...rows, ...stageRows])
  const timers = models.flatMap(({ trace }) => trace.notes?.timers ?? [])
  return [...COMMON_STATES, ...rows.map(({ label }) => label), ...timers.map(({ name }) => name)]
}

export function stageWarnings(
  document: ScenarioDocument,
  models: readonly LessonModel[],
): Warning[] {
  const plan = models[0]?.setup.stage
  // A run by hand may draw a stage of its own, and then says nothing about the declared one.
  if (!plan || models.every((model) => model.stage !== model.setup.stage)) return []
  const stage = document.view?.stage ? 'view: stage' : 'protocol: stage'
  const machines = models.flatMap(({ cards }) => cards.map(({ name }) => name))
  const figures = models.flatMap((model) => [...model.figures.keys()])
  const inCode = statesInCode(document)
  // A program of the library may show a state only after a fault, so there only a near miss is a likely mistake.
  const hasOnlyOwnCode = document.processes.every(({ program }) => program === 'script')
  const mayExist = (state: string, states: readonly string[]): boolean =>
    states.includes(state) || (!hasOnlyOwnCode && nearest(state, states) === '')
  // Other values of the parameters may give the scenario more machines.
  const isMachine = (name: string): boolean =>
    matchesAny(name, machines) || identityProblem(document, name) === null
  const ofSets = plan.machines.flatMap((set, i) => {
    const { names, colour, pointsTo, sets, inside = [], outside = [] } = set
    const place = `${stage}.machines[${i}]`
    const states = statesOf(models, set)?.concat(inCode)
    const used = new Set([colour, pointsTo, ...[...inside, ...outside].map(({ state }) => state)])
    return [
      ...names
        .filter((name) => !isMachine(name))
        .map((name) => describeUnmatched(place, NO_MACHINE, name, machines)),
      ...[...used].flatMap((state) =>
        state === undefined || !states || mayExist(state, states)
          ? []
          : describeUnmatched(place, 'No machine of this set has the state', state, states),
      ),
      ...(sets === undefined || figures.includes(sets)
        ? []
        : [describeUnmatched(place, 'There is no figure', sets, figures)]),
    ]
  })
  const isShape = (name: string): boolean =>
    isMachine(name) ||
    plan.machines.some(
      ({ part }) => part && name.endsWith(` ${part}`) && isMachine(name.slice(0, -part.length - 1)),
    )
  const groups = models.flatMap((model) => [
    ...model.groups.map(({ label }) => label),
    ...model.cards.flatMap(({ memberships }) => memberships?.all ?? []).map(({ group }) => group),
    ...(document.groups ?? []).map(({ name }) => name),
  ])
  return [
    ...ofSets,
    ...[...new Set(plan.links?.flat())]
      .filter((name) => !isShape(name))
      .map((name) => describeUnmatched(`${stage}.links`, NO_MACHINE, name, machines)),
    ...(plan.groups ?? [])
      .filter((name) => !matchesAny(name, groups))
      .map((name) => describeUnmatched(`${stage}.groups`, 'There is no group', name, groups)),
  ]
}
