/** Checks what the schema cannot: that referenced names exist and are unique, and that values are in range. */

import { nearest } from '../../../base/nearest.ts'
import type { Parameter, ScenarioDocument, Term } from '../document.ts'
import { describePath } from '../loading/plain.ts'
import { machinesOf } from '../machines.ts'
import { isBinding, outcomes, parameterOf, valuesOf } from '../parameters.ts'
import { either, quoteValue, Refusal } from '../refusal.ts'
import { targetProblem } from './fault-targets.ts'
import { checkCases } from './validate-cases.ts'
import { checkChallenges } from './validate-challenges.ts'
import { checkChoices, checkDecider } from './validate-choices.ts'
import { checkCrashPoints } from './validate-crash-points.ts'
import { checkEffects } from './validate-effects.ts'
import { checkLesson } from './validate-lesson.ts'
import { checkNotes } from './validate-notes.ts'
import { checkRules } from './validate-rules.ts'
import { checkCondition, checkPhases, checkStorySteps } from './validate-story.ts'
import { checkSweeps } from './validate-sweeps.ts'

/** The names that this build provides. A list that is absent is not checked. */
export interface Known {
  /** Each program's arguments by name. */
  readonly programs?: Readonly<Record<string, readonly string[]>>
  readonly metrics?: readonly string[]
  readonly checks?: readonly string[]
}

export function validateDocument(document: ScenarioDocument, known: Known, hostsMax: number): void {
  checkNames(document)
  checkParameters(document)
  checkBindings(document, [], document)
  checkProcesses(document, known)
  checkView(document)
  checkConditions(document)
  checkEffects(document, known.checks)
  checkStory(document)
  checkLesson(document, known.checks)
  checkNotes(document)
  checkRules(document)
  checkCases(document)
  checkChallenges(document)
  checkPhases(document)
  checkSweeps(document)
  checkFaults(document)
  checkCrashPoints(document, {
    outcomes: (bound) => outcomes(document, bound),
    isHost: machinesOf(document.hosts),
  })
  checkKnown(document, known)
  checkHostCount(document, hostsMax)
}

function checkUnique(
  place: string,
  what: string,
  names: readonly string[],
  scopes: readonly string[] = [],
): void {
  const seen = new Set<string>()
  names.forEach((name, i) => {
    const key = `${scopes[i] ?? ''} ${name}`
    if (seen.has(key))
      throw new Refusal(`${place}[${i}] ${quoteValue(name)}`, `there are two ${what} of this name`)
    seen.add(key)
  })
}

function checkNames(document: ScenarioDocument): void {
  checkUnique(
    'switches',
    'parameters',
    document.switches.map(({ key }) => key),
  )
  checkUnique(
    'hosts',
    'hosts',
    document.hosts.map(({ name }) => name),
  )
  checkUnique(
    'processes',
    'processes',
    [...document.processes, ...(document.groups ?? [])].map(({ name }) => name),
    // Processes on different hosts or with different conditions may share a name, but not with a group.
    // Binding refuses a run that has two of them on one machine.
    document.processes.map(({ name, host, when = [] }) =>
      document.groups?.some((group) => group.name === name) ? '' : JSON.stringify([host, when]),
    ),
  )
  checkUnique(
    'story',
    'steps',
    document.story.map(({ id }) => id),
  )
  checkUnique('runs', 'runs', document.runs?.map(({ id }) => id) ?? [])
  checkUnique(
    'predictions',
    'predictions',
    document.predictions.map(({ id }) => id),
  )
  checkUnique(
    'metrics',
    'metrics',
    document.metrics.map(({ name }) => name),
  )
  checkUnique(
    'sweeps',
    'sweeps',
    (document.sweeps ?? []).map(({ id }) => id),
  )
}

function checkParameters(document: ScenarioDocument): void {
  document.switches.forEach((each, i) => {
    const place = `switches[${i}] ${quoteValue(each.key)}`
    for (const condition of each.usedWhen ?? [])
      checkCondition(document, condition, `${place}: usedWhen`)
    if (each.kind === 'choice') checkChoice(document, each, place)
    else if (each.min > each.max) throw new Refusal(place, 'min is more than max')
    else if (!(each.default >= each.min && each.default <= each.max))
      throw new Refusal(
        place,
        `its default ${each.default} is not within ${each.min} to ${each.max}`,
      )
  })
  if (document.pair === undefined) return
  const pair = parameterOf(document, document.pair, 'pair')
  if (pair.kind !== 'choice' || pair.fix === undefined)
    throw new Refusal(
      'pair',
      `the parameter ${quoteValue(pair.key)} does not say which value is the fix`,
    )
}

function checkChoice(
  document: ScenarioDocument,
  each: Extract<Parameter, { kind: 'choice' }>,
  place: string,
): void {
  const words = each.values.map(({ value }) => value)
  checkUnique(`${place}: values`, 'values', words)
  if (each.numbers) valuesOf(document, { [each.key]: each.default }, `${place}: default`)
  else if (!words.includes(each.default))
    throw new Refusal(
      place,
      `its default ${quoteValue(each.default)} is not one of its values: ${words.join(', ')}`,
    )
  if (each.fix !== undefined && !words.includes(each.fix))
    throw new Refusal(
      place,
      `its fix ${quoteValue(each.fix)} is not one of its values: ${words.join(', ')}`,
    )
}

/** Checks that the parameter of every `{ switch, map }` exists, and that the map covers its values. */
function checkBindings(
  document: ScenarioDocument,
  path: readonly (string | number)[],
  value: unknown,
): void {
  if (typeof value !== 'object' || value === null) return
  if (Array.isArray(value)) {
    value.forEach((item, i) => {
      checkBindings(document, [...path, i], item)
    })
    return
  }
  if (Object.hasOwn(value, 'switch')) {
    const place = describePath(document, path)
    const bound = value as { switch: string }
    const found = parameterOf(document, bound.switch, place)
    if (isBinding(value) && value.map) checkMap(found, value.map, place)
    return
  }
  for (const [key, item] of Object.entries(value)) checkBindings(document, [...path, key], item)
}

function checkMap(found: Parameter, map: Readonly<Record<string, unknown>>, place: string): void {
  if (found.kind === 'number') return
  const words = found.values.map(({ value }) => value)
  const missing = words.find((word) => !Object.hasOwn(map, word))
  if (missing !== undefined)
    throw new Refusal(place, `its map has no entry for ${found.key} = ${missing}`)
  const strange = Object.keys(map).find((key) => !words.includes(key))
  if (strange !== undefined)
    throw new Refusal(place, `${found.key} takes ${either(words)}, not ${strange}`)
}

function checkProcesses(document: ScenarioDocument, known: Known): void {
  const hosts = new Set(document.hosts.map(({ name }) => name))
  const names = new Set([
    ...document.processes.map(({ name }) => name),
    ...(document.groups ?? []).map(({ name }) => name),
  ])
  document.processes.forEach((part, i) => {
    const place = `processes[${i}] ${quoteValue(part.name)}`
    for (const host of outcomes(document, part.host))
      if (!hosts.has(host) && !hosts.has(host.replace(/\d+$/, '')))
        throw new Refusal(place, `there is no host ${quoteValue(host)}${nearest(host, [...hosts])}`)
    checkReferences(document, part.args, names, place)
    if (!known.programs) return
    if (!Object.hasOwn(known.programs, part.program))
      throw new Refusal(
        place,
        `there is no program ${quoteValue(part.program)}${nearest(part.program, Object.keys(known.programs))}`,
      )
    const takes = known.programs[part.program] as readonly string[]
    const strange = Object.keys(part.args ?? {}).find((key) => !takes.includes(key))
    if (strange !== undefined)
      throw new Refusal(
        place,
        `${part.program} takes ${takes.length > 0 ? either(takes) : 'no arguments'}, not ${strange}`,
      )
  })
}

function checkView({ view, hosts }: ScenarioDocument): void {
  const strange = view?.lanesFirst?.find((name) => !machinesOf(hosts)(name))
  if (strange !== undefined) throw new Refusal('view', `there is no host ${quoteValue(strange)}`)
}

/** Authors often address a machine, as in `"at": "F"`, where its process is meant. */
function processHint({ processes }: ScenarioDocument, machine: string): string {
  const its = processes.filter(({ host }) => host === machine).map(({ name }) => name)
  return its.length > 0 ? `; ${machine} is a machine, so name its process ${either(its)}` : ''
}

function checkReferences(
  document: ScenarioDocument,
  value: unknown,
  names: ReadonlySet<string>,
  place: string,
): void {
  if (typeof value !== 'object' || value === null) return
  for (const [key, item] of Object.entries(value)) {
    if ((key === 'process' || key === 'processes') && typeof item === 'string') {
      const local = item.slice(item.indexOf('.') + 1)
      if (!names.has(local) && !names.has(local.replace(/\d+$/, '')))
        throw new Refusal(
          place,
          `there is no process or group ${quoteValue(item)}${processHint(document, item) || nearest(local, [...names])}`,
        )
    } else checkReferences(document, item, names, place)
  }
}

function checkStory(document: ScenarioDocument): void {
  checkStorySteps(document)
  document.predictions.forEach((prediction, i) => {
    const place = `predictions[${i}] ${quoteValue(prediction.id)}`
    if (prediction.overrides) valuesOf(document, prediction.overrides, place)
    checkDecider(prediction, place)
    checkChoices(prediction, place)
  })
  document.figures?.forEach(({ metric, when, value, to = value }, i) => {
    const place = `figures[${i}] ${quoteValue(metric)}`
    if (when) valuesOf(document, when, place)
    if (to < value) throw new Refusal(place, `is published from ${value} to ${to}, which is empty`)
  })
}

/** The machine and process that each of the document's faults names must exist. */
function checkFaults(document: ScenarioDocument): void {
  const isHost = machinesOf(document.hosts)
  const check = (place: string, faults: ScenarioDocument['interventions'] = []): void => {
    for (const [i, fault] of faults.entries()) {
      const problem = targetProblem(document, fault)
      if (problem !== null) throw new Refusal(`${place}interventions[${i}]`, problem)
    }
  }
  check('', document.interventions)
  document.tolerates?.forEach(({ fault, at = [] }, i) => {
    const strange = at.find(
      (name) => !document.hosts.some((host) => host.name === name) && !isHost(name),
    )
    if (strange !== undefined)
      throw new Refusal(`tolerates[${i}]`, `there is no machine ${quoteValue(strange)} to ${fault}`)
  })
  for (const [key, values] of Object.entries(document.swept ?? {}))
    for (const value of values) valuesOf(document, { [key]: value }, 'swept')
  for (const { id, interventions } of document.runs ?? [])
    check(`runs ${quoteValue(id)}: `, interventions)
  document.predictions.forEach(({ id, interventions }) => {
    check(`predictions ${quoteValue(id)}: `, interventions)
  })
}

/** Checks the conditions under which machines and processes exist. */
function checkConditions(document: ScenarioDocument): void {
  for (const where of ['hosts', 'processes', 'networks'] as const)
    document[where]?.forEach(({ name, when = [] }, i) => {
      const place = `${where}[${i}] ${quoteValue(name)}: when`
      for (const condition of when) checkCondition(document, condition, place)
    })
}

function checkKnown(document: ScenarioDocument, known: Known): void {
  document.constraints?.forEach(({ left, right }, i) => {
    for (const term of [left, right]) checkTerm(document, term, `constraints[${i}]`)
  })
  const { until } = document
  if ('timeMs' in until && typeof until.timeMs === 'object' && !('map' in until.timeMs))
    checkTerm(document, until.timeMs, 'until: timeMs')
  document.interventions?.forEach((what, i) => {
    if ('timeMs' in what) checkTerm(document, what.timeMs, `interventions[${i}]: timeMs`)
  })
  const check = (
    names: readonly string[] | undefined,
    name: string,
    place: string,
    what: string,
  ) => {
    if (names && !names.includes(name))
      throw new Refusal(place, `there is no ${what} ${quoteValue(name)}${nearest(name, names)}`)
  }
  document.checks?.forEach((name, i) => {
    check(known.checks, name, `checks[${i}]`, 'check')
  })
  for (const [name, premises] of Object.entries(document.promisedWhen ?? {})) {
    check(known.checks, name, 'promisedWhen', 'check')
    for (const term of premises.flatMap((each) => ('left' in each ? [each.left, each.right] : [])))
      checkTerm(document, term, 'promisedWhen')
  }
  document.metrics.forEach(({ name, pair, cuts: counted }, i) => {
    const place = `metrics[${i}]`
    if (!counted) check(known.metrics, pair?.metric ?? name, place, 'metric')
    if (pair) valuesOf(document, pair.against, place)
  })
  const pairs = document.metrics.flatMap(({ name, pair, cuts }) => (pair || cuts ? [name] : []))
  const metrics = known.metrics && [...known.metrics, ...pairs]
  document.predictions.forEach(({ id, metric, invariant, choices }, i) => {
    const place = `predictions[${i}] ${quoteValue(id)}`
    if (metric) check(metrics, metric, place, 'metric')
    if (invariant) check(known.checks, invariant, place, 'check')
    for (const { test } of choices)
      if (test && 'metric' in test) check(metrics, test.metric, place, 'metric')
  })
  document.figures?.forEach(({ metric }, i) => {
    check(metrics, metric, `figures[${i}]`, 'metric')
  })
}

function checkTerm(document: ScenarioDocument, term: Term, place: string): void {
  if (typeof term === 'number') return
  if ('sum' in term) for (const each of term.sum) checkTerm(document, each, place)
  else if ('product' in term) for (const each of term.product) checkTerm(document, each, place)
  else {
    const found = parameterOf(document, term.switch, place)
    if (found.kind === 'choice' && !found.values.every(({ value }) => /^\d+$/.test(value)))
      throw new Refusal(
        place,
        `${quoteValue(term.switch)} is not a number, so it cannot be compared with one`,
      )
  }
}

function checkHostCount(document: ScenarioDocument, hostsMax: number): void {
  let most = 0
  for (const { count } of document.hosts)
    most += count === undefined ? 1 : Math.max(...outcomes(document, count).map(Number))
  if (most > hostsMax)
    throw new Refusal(
      'hosts',
      `there can be ${most} machines; at most ${hostsMax} are allowed here`,
    )
}
