/** Runs a check or a metric once for each independent instance of a protocol. */
import { CALLS_SUFFIX } from './calls.ts'
import type { Checker, FoldContext, Measure } from './fold.ts'
import { Kind } from './kinds.ts'
import type { EntityId } from './record.ts'
import type { ProgramSetup } from './setup.ts'

/** For each program, the argument whose value all processes of an instance share: `{ client: 'servers' }`. */
export type InstanceArguments = Readonly<Record<string, string>>

/** For protocols whose processes share no argument. An entity without a key belongs to every instance. */
export type InstanceResolver = (context: FoldContext) => {
  readonly keys: readonly string[]
  keyOf(entity: EntityId): number | string | undefined
}
type Instances = InstanceArguments | InstanceResolver

/** The identity of the process or host that contains an entity, without its incarnation. */
export const ownerOf = (context: FoldContext, entity: EntityId): string =>
  context.nameOf(entity).replace(/[#/].*/, '')

export function programOf(context: FoldContext, entity: EntityId): ProgramSetup | undefined {
  const [{ programs }, owner] = [context.setup, ownerOf(context, entity)]
  return programs?.[owner] ?? programs?.[owner.replace(CALLS_SUFFIX, '')]
}

/** One context per instance. Each hides the records of processes and hosts that belong only to other instances. */
export function instanceContexts(context: FoldContext, by: Instances): FoldContext[] {
  if (typeof by === 'function') return resolvedContexts(context, by)
  const instances = new Map<number | string, Set<string>>()
  for (const [identity, { program, args }] of Object.entries(context.setup.programs ?? {})) {
    const key = args[by[program] ?? '']
    if (key === undefined) continue
    const owners = instances.get(key) ?? new Set()
    instances.set(key, owners.add(identity).add(identity.replace(/\..*/, '')))
  }
  if (instances.size < 2) return [context]
  const claimed = new Set([...instances.values()].flatMap((owners) => [...owners]))
  return [...instances.values()].map((owners) => ({
    ...context,
    observe: (kinds, fold) =>
      context.observe(kinds, (emission) => {
        const owner = ownerOf(context, emission.kind === Kind.joined ? emission.a : emission.entity)
        if (owners.has(owner) || !claimed.has(owner)) fold(emission)
      }),
  }))
}

function resolvedContexts(context: FoldContext, resolve: InstanceResolver): FoldContext[] {
  const { keys, keyOf } = resolve(context)
  if (keys.length < 2) return [context]
  return keys.map((key) => ({
    ...context,
    observe: (kinds, fold) =>
      context.observe(kinds, (emission) => {
        if ((keyOf(emission.entity) ?? key) === key) fold(emission)
      }),
  }))
}

export function checkPerInstance(by: Instances, checker: Checker): Checker {
  return {
    ...checker,
    start(context, verdict) {
      const started = instanceContexts(context, by).map((each) => checker.start(each, verdict))
      return (endNs, reason) => {
        for (const end of started) end?.(endNs, reason)
      }
    },
  }
}

export function metricPerInstance(
  by: Instances,
  combine: 'sum' | 'mean' | 'max' | 'list',
  measure: Measure,
): Measure {
  return (context) => {
    const started = instanceContexts(context, by).map((each) => measure(each))
    return (endNs) => {
      const all = started.map((read) => read(endNs))
      if (combine === 'list')
        return [...new Set(all)].filter((each) => each !== null).join(', ') || null
      const values = all.filter((each) => typeof each === 'number')
      if (values.length === 0) return null
      if (combine === 'max') return Math.max(...values)
      return values.reduce((a, b) => a + b) / (combine === 'mean' ? values.length : 1)
    }
  }
}
