/** Resolves the names in the expressions of scripts, assertions and metrics. */

import { nearest } from '../../../base/nearest.ts'
import { parseExpression } from '../../../simulation/trace/expression/parse.ts'
import { type Reference, referencesOf } from '../../../simulation/trace/expression/references.ts'
import type { Value } from '../../../simulation/trace/expression/syntax.ts'
import { SCRIPT_BUILT_INS, type ScriptMetric } from '../../../simulation/trace/script.ts'
import type { ScenarioDocument } from '../document.ts'
import { describePath } from '../loading/plain.ts'
import type { Values } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import { variablesOf } from '../script/script-contents.ts'
import { sitesOf } from '../script/script-expressions.ts'
import type { BoundArgument, BoundHost, BoundProcess, BoundScenario } from './bound.ts'

type Constants = ReadonlyMap<string, Value>

const isScript = ({ program }: { readonly program: string }): boolean => program === 'script'

/** Parameters, machines, processes and groups. A name that may stand for several scripts is always a list. */
export function constantsOf(
  document: ScenarioDocument,
  values: Values,
  hosts: readonly BoundHost[],
  processes: readonly BoundProcess[],
): Constants {
  const scripts = processes.filter(isScript)
  const repeated = new Map(hosts.flatMap((host) => (host.number ? [[host.name, host.part]] : [])))
  const lists = new Map<string, number[]>(
    [...document.hosts, ...document.processes.filter(isScript)].map(({ name }) => [name, []]),
  )
  const plural = new Set(repeated.values())
  scripts.forEach(({ host, part, number }, i) => {
    for (const name of new Set([host, repeated.get(host) ?? host, part]))
      lists.set(name, [...(lists.get(name) ?? []), i + 1])
    if (number > 0) plural.add(host)
    if (number > 0 || repeated.has(host)) plural.add(part)
  })
  return new Map<string, Value>([
    ...[...lists].map(([name, list]): [string, Value] => [
      name,
      list.length === 1 && !plural.has(name) ? (list[0] as number) : list,
    ]),
    ...(document.groups ?? []).map(({ name }): [string, Value] => [name, name]),
    ...Object.entries(values).map(([key, value]): [string, Value] => [
      key,
      typeof value === 'string' && !/^\d{1,15}$/.test(value) ? value : Number(value),
    ]),
    ['processes', scripts.map((_, i) => i + 1)],
  ])
}

function refuse(place: string, { at }: Reference, problem: string): never {
  throw new Refusal(place, `${problem} (character ${at + 1})`)
}

const unknownName = (name: string, known: readonly string[]): string =>
  `there is no variable, parameter or process ${quoteValue(name)}${nearest(name, known)}`

/** Puts the constants that a script reads before its operations. A script without expressions is left as it is. */
export function withConstants(
  operations: readonly BoundArgument[],
  self: number,
  { constants, values }: { readonly constants: Constants; readonly values: Values },
  place: string,
): readonly BoundArgument[] {
  const sites = sitesOf(operations)
  if (sites.length === 0) return operations
  const variables = variablesOf(operations, 'filled')
  const used = new Map<string, Value>([['self', self]])
  for (const { path, reads, sets } of sites) {
    const here = (): string => place + describePath(operations, path)
    for (const name of sets) {
      if (Object.hasOwn(values, name))
        throw new Refusal(here(), `${quoteValue(name)} is a parameter, which a script cannot set`)
      if (name === 'processes' || SCRIPT_BUILT_INS.includes(name))
        throw new Refusal(here(), `${quoteValue(name)} is built in, so a script cannot set it`)
    }
    const references = reads.flatMap((each) => referencesOf(each))
    references.forEach((reference, i) => {
      const { type, name } = reference
      if (type === 'call') {
        if (name === 'live')
          refuse(here(), reference, 'a script cannot see which processes are live; use a timeout')
      } else if (type === 'member') {
        if (reference.of.type !== 'name' || reference.of.name !== 'msg')
          refuse(here(), reference, 'a script cannot read the variables of another process')
      } else if (name === 'msg') {
        if (references[i + 1]?.type !== 'member')
          refuse(here(), reference, 'msg needs a field, as in msg.clock')
      } else if (!variables.includes(name) && !SCRIPT_BUILT_INS.includes(name)) {
        const value = constants.get(name)
        const known = [...variables, ...SCRIPT_BUILT_INS, ...constants.keys()]
        used.set(name, value ?? refuse(here(), reference, unknownName(name, known)))
      }
    })
  }
  return [{ constants: [...used] }, ...operations]
}

/** The document's own assertions and metrics. */
export function bindObserved(
  document: ScenarioDocument,
  constants: Constants,
  processes: readonly BoundProcess[],
): Pick<BoundScenario, 'observed'> {
  const { assertions = [] } = document
  if (assertions.length === 0 && document.metrics.every(({ value }) => value === undefined))
    return {}
  const variables = document.processes
    .filter(isScript)
    .flatMap(({ args }) => variablesOf(args?.do, 'filled'))
  const check = (source: string, place: string): void => {
    for (const reference of referencesOf(parseExpression(source))) {
      const { type, name } = reference
      if (type === 'member' && !variables.includes(name))
        refuse(place, reference, `no script sets ${quoteValue(name)}${nearest(name, variables)}`)
      if (type !== 'name' || name === 'now' || constants.has(name)) continue
      if (variables.includes(name))
        refuse(place, reference, `name the process that has this variable, as in p.${name}`)
      refuse(place, reference, unknownName(name, [...constants.keys()]))
    }
  }
  assertions.forEach((each, i) => {
    const place = `assertions[${i}] ${quoteValue(each.id)}`
    if ('always' in each) check(each.always, `${place}: always`)
    else check(each.eventually, `${place}: eventually`)
  })
  const metrics = document.metrics.flatMap(({ value, ...metric }, i): ScriptMetric[] => {
    if (value === undefined) return []
    const place = `metrics[${i}] ${quoteValue(metric.name)}`
    check(value, `${place}: value`)
    if (metric.when !== undefined) check(metric.when, `${place}: when`)
    return [{ ...metric, value }]
  })
  const scripts = processes.filter(isScript).map(({ identity }) => identity)
  return { observed: { names: { scripts, constants: [...constants] }, assertions, metrics } }
}
