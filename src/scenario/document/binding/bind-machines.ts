/** Binds a document's hosts and processes to its parameters: expands the repeated ones and resolves process names. */

import { NS_PER_MS } from '../../../base/time-units.ts'
import type { HostSpec, KernelSpec, ProcessSpec, ScenarioDocument } from '../document.ts'
import { LIMITS } from '../limits.ts'
import { decide, decideNumber, decideText, holds, isBinding, type Values } from '../parameters.ts'
import { quoteValue, Refusal } from '../refusal.ts'
import { parseWithSchema } from '../schema/parse-with-schema.ts'
import { scriptSchema } from '../script/script.ts'
import { constantsOf, withConstants } from './bind-expressions.ts'
import type {
  BoundArgument,
  BoundHost,
  BoundOptions,
  BoundProcess,
  ProcessReference,
} from './bound.ts'
import { diskOf } from './disk.ts'
import { type Placement, spreadMetre, tapMetre } from './placement.ts'
import { bindHostTopology, homeMetres } from './topology.ts'
import { trafficOf } from './traffic.ts'

export const HOSTS_MAX = 1024
export const PROCESSES_MAX = 4096

export function toNanos(milliseconds: number): number {
  return Math.round(milliseconds * NS_PER_MS)
}

export function decideOptions(
  options: KernelSpec['options'],
  values: Values,
  place: string,
): BoundOptions {
  const decided: Record<string, BoundOptions[string]> = {}
  for (const [key, bound] of Object.entries(options ?? {}))
    decided[key] = decide(bound, values, `${place}: options.${key}`)
  return decided
}

export function bindHosts(
  document: ScenarioDocument,
  values: Values,
  metres: number,
): readonly BoundHost[] {
  const hosts: BoundHost[] = []
  const names = new Set<string>()
  /** Machines without a position, with the length of their network. */
  const unplaced = new Map<BoundHost, number>()
  document.hosts.forEach((part, i) => {
    if (!isPresent(part, values)) return
    const place = `hosts[${i}] ${quoteValue(part.name)}`
    const length = homeMetres(document, part, values, place) ?? metres
    for (const host of bindHost(part, values, length, place)) {
      if (names.has(host.name)) throw new Refusal(place, `there are two hosts called ${host.name}`)
      names.add(host.name)
      hosts.push(host)
      if ((part.metre ?? part.spacing ?? part.placement) === undefined) unplaced.set(host, length)
    }
    if (hosts.length > HOSTS_MAX) throw new Refusal('hosts', `there are more than ${HOSTS_MAX}`)
  })
  return hosts.map((host) => {
    const length = unplaced.get(host)
    if (length === undefined) return host
    const peers = [...unplaced.keys()].filter(({ network }) => network === host.network)
    return { ...host, metre: spreadMetre(peers.indexOf(host), peers.length, length) }
  })
}

const isPresent = ({ when = [] }: HostSpec | ProcessSpec, values: Values): boolean =>
  when.every((condition) => holds(condition, values))

function bindHost(
  part: HostSpec,
  values: Values,
  metres: number,
  place: string,
): readonly BoundHost[] {
  const number = (key: 'count' | 'metre' | 'spacing', usual: number, max: number) =>
    decideNumber(part[key], values, {
      place: `${place}: ${key}`,
      usual,
      min: 0,
      max,
      whole: key === 'count',
    })
  const count = number('count', 1, LIMITS.count)
  const first = number('metre', 0, LIMITS.metres)
  const spacing = number('spacing', 0, LIMITS.metres)
  const rest = {
    part: part.name,
    role: part.role,
    ...(part.label === undefined ? {} : { label: part.label }),
    processor: decideText(part.processor, values, `${place}: processor`),
    buffers:
      part.buffers === undefined
        ? null
        : decideNumber(part.buffers, values, {
            place: `${place}: buffers`,
            usual: 1,
            min: 1,
            max: 1024,
            whole: true,
          }),
    ...bindHostTopology(part, values, place),
    ...diskOf(part, values, place),
    ...trafficOf(part, values, count, place),
    options: decideOptions(part.options, values, place),
  }
  const placement =
    part.placement === undefined
      ? null
      : (decideText(part.placement, values, `${place}: placement`) as Placement)
  return Array.from({ length: count }, (_, i) => {
    const metre = placement ? tapMetre(placement, i, count, metres) : first + i * spacing
    const repeated = part.count !== undefined
    const name = repeated ? `${part.name}${i + 1}` : part.name
    if (metre > metres) {
      const tap = repeated ? `the tap of ${name} at ${metre} m` : `its tap at metre ${metre}`
      throw new Refusal(place, `${tap} is beyond the end of the cable at ${metres}`)
    }
    return { name, number: repeated ? i + 1 : 0, metre, ...rest }
  })
}

export function bindProcesses(
  document: ScenarioDocument,
  values: Values,
  hosts: readonly BoundHost[],
): readonly BoundProcess[] {
  const cast: BoundProcess[] = []
  /** Each process's entry in the document. A name is not enough, because processes on different hosts may share one. */
  const parts: number[] = []
  document.processes.forEach((part, i) => {
    if (!isPresent(part, values)) return
    const place = `processes[${i}] ${quoteValue(part.name)}`
    cast.push(...bindProcess(part, values, hosts, document, place))
    while (parts.length < cast.length) parts.push(i)
    if (cast.length > PROCESSES_MAX)
      throw new Refusal('processes', `there are more than ${PROCESSES_MAX}`)
  })
  const names = new Set<string>()
  for (const { identity } of cast) {
    if (names.has(identity)) throw new Refusal('processes', `there are two called ${identity}`)
    names.add(identity)
  }
  const constants = constantsOf(document, values, hosts, cast)
  let scripts = 0
  return cast.map((process, i) => {
    const index = parts[i] as number
    const args = decideArguments(process, index, values, cast, document)
    if (process.program !== 'script' || !Array.isArray(args.do)) return { ...process, args }
    const place = `processes[${index}] ${quoteValue(process.part)}: args.do`
    const operations = withConstants(args.do, ++scripts, { constants, values }, place)
    return { ...process, args: { ...args, do: operations } }
  })
}

function bindProcess(
  part: ProcessSpec,
  values: Values,
  hosts: readonly BoundHost[],
  document: ScenarioDocument,
  place: string,
): readonly BoundProcess[] {
  const named = decideText(part.host, values, `${place}: host`)
  const on = hosts.filter((host) => host.part === named || host.name === named)
  if (on.some(({ traffic }) => traffic))
    throw new Refusal(place, `${named} is a station without a kernel and cannot run processes`)
  if (on.length === 0 && !document.hosts.some((host) => host.name === named))
    throw new Refusal(place, `there is no host ${quoteValue(named)}`)
  const count = decideNumber(part.count, values, {
    place: `${place}: count`,
    usual: 1,
    min: 0,
    max: LIMITS.count,
    whole: true,
  })
  if (on.length * count > PROCESSES_MAX)
    throw new Refusal('processes', `there are more than ${PROCESSES_MAX}`)
  const startMs = decideNumber(part.startMs, values, {
    place: `${place}: startMs`,
    usual: 0,
    min: 0,
    max: LIMITS.milliseconds,
  })
  const user = part.user === undefined ? '' : decideText(part.user, values, `${place}: user`)
  return on.flatMap((host) =>
    Array.from({ length: count }, (_, i) => {
      const name = i === 0 ? part.name : `${part.name}${i + 1}`
      return {
        name,
        part: part.name,
        number: part.count === undefined ? 0 : i + 1,
        host: host.name,
        identity: `${host.name}.${name}`,
        program: part.program,
        args: {},
        startNs: toNanos(startMs),
        restarts: !!part.restarts && (part.restartsWhen ?? []).every((each) => holds(each, values)),
        user,
      }
    }),
  )
}

function decideArguments(
  process: BoundProcess,
  index: number,
  values: Values,
  cast: readonly BoundProcess[],
  document: ScenarioDocument,
): BoundProcess['args'] {
  const part = document.processes[index] as ProcessSpec
  const place = `processes[${index}] ${quoteValue(part.name)}`
  const groups = (document.groups ?? []).map(({ name }) => name)
  const args: Record<string, BoundArgument> = {}
  for (const [key, argument] of Object.entries(part.args ?? {})) {
    const at = `${place}: args.${key}`
    const script = part.program === 'script' && key === 'do'
    const given = script ? checkedScript(argument, at) : argument
    const decided = decideDeep(given, { values, cast, process, groups, place: at })
    args[key] = script ? (checkedScript(decided, at) as BoundArgument) : decided
  }
  return args
}

/** Validated both before and after binding, because a parameter may supply a word where a number is needed. */
function checkedScript(ops: unknown, place: string): unknown {
  try {
    return parseWithSchema(scriptSchema, ops)
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
    throw new Refusal(`${place}${error.place}`, error.problem)
  }
}

interface ArgumentContext {
  readonly values: Values
  readonly cast: readonly BoundProcess[]
  readonly process: BoundProcess
  readonly groups: readonly string[]
  readonly place: string
}

/** Binds parameters and resolves process names at any depth of an argument. */
function decideDeep(value: unknown, context: ArgumentContext): BoundArgument {
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value
  if (Array.isArray(value)) return value.map((item) => decideDeep(item, context))
  if (typeof value !== 'object' || value === null)
    throw new Refusal(context.place, `${quoteValue(value)} is not a valid argument`)
  if (isBinding(value)) return decideDeep(decide(value, context.values, context.place), context)
  const keys = Object.keys(value)
  if (keys.length === 1 && keys[0] === 'process') {
    const name: unknown = decide(
      (value as { process: unknown }).process,
      context.values,
      context.place,
    )
    return findProcess(name, context)
  }
  if (keys.length === 1 && keys[0] === 'processes') {
    const { processes } = value as { processes: unknown }
    return processesNamed(processes, context).map(({ identity }) => ({ process: identity }))
  }
  const decided: Record<string, BoundArgument> = {}
  for (const [key, item] of Object.entries(value)) decided[key] = decideDeep(item, context)
  return decided
}

const processesNamed = (name: unknown, { cast }: ArgumentContext) =>
  cast.filter((each) => each.part === name || each.name === name || each.identity === name)

/** Resolves the name of a group or process. If several processes have it, the one on the referring host is chosen. */
function findProcess(name: unknown, context: ArgumentContext): ProcessReference {
  if (typeof name === 'string' && context.groups.includes(name)) return { process: name }
  const all = processesNamed(name, context)
  const near = all.filter((each) => each.host === context.process.host)
  const found = all.length === 1 ? all[0] : near.length === 1 ? near[0] : undefined
  if (found) return { process: found.identity }
  if (all.length === 0)
    throw new Refusal(context.place, `there is no process ${quoteValue(name)} in this run`)
  const example = (all[0] as BoundProcess).identity
  throw new Refusal(
    context.place,
    `${quoteValue(name)} is ${all.length} processes; say which one, such as ${example}, or use "processes"`,
  )
}
