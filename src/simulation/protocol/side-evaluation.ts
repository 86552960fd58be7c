/** Evaluates an invariant for the explanation of a run, without changing the run. */
import { PythonError } from '../python/errors.ts'
import { truthy } from '../python/operations.ts'
import type { Value } from '../python/values.ts'
import type { LeftOut } from '../trace/check-notes.ts'
import type { Cluster } from './cluster.ts'
import type { Goal, Invariant } from './model.ts'
import { Violation } from './violation.ts'

/** The steps that are left for one purpose in one run. */
export interface Budget {
  steps: number
}

type Changes = Partial<Pick<Cluster, 'history' | 'states'>>

/** Null if it raises an error. `changes` replaces what it sees of the run. */
export const evaluateAside = (
  cluster: Cluster,
  invariant: Invariant,
  budget: Budget,
  changes: Changes = {},
): boolean | null => aside(cluster, invariant, budget, changes, truthy)

/** The text of the violation that it returns, if any. */
export const complaintAside = (cluster: Cluster, invariant: Invariant): string | null =>
  aside(cluster, invariant, { steps: 0 }, {}, (its) => (its instanceof Violation ? its.text : null))

/** The remedy for an invariant that raises an error only because `states` leaves out a node that is down. Empty otherwise. */
export function crashedNodeRemedy(cluster: Cluster, goal: Goal): string {
  let remedy = ''
  const states: Cluster['states'] = (kind, withCrashed) => {
    const down = kind.nodes.find(({ place }) => !cluster.machines[place]?.isRunning)
    const { name } = kind.cls
    if (down && !withCrashed)
      remedy ||= `states(${name}) leaves out ${down.name} while it is down. Write states(${name}, crashed=True) to include it.`
    return cluster.states(kind, true)
  }
  return aside(cluster, goal, { steps: 0 }, { states }, () => remedy) ?? ''
}

/** Undefined unless the goal is met, and would not be if `states` also gave the crashed nodes. */
export function leftOutBy(cluster: Cluster, goal: Invariant): LeftOut | undefined {
  const holds = (changes: Changes): boolean | null =>
    evaluateAside(cluster, goal, { steps: 0 }, changes)
  if (cluster.machines.every(({ isRunning }) => isRunning) || !holds({})) return undefined
  let last: LeftOut['last']
  const neverEmpty: Cluster['states'] = (kind, withCrashed) => {
    const states = cluster.states(kind, withCrashed)
    const [node] = kind.nodes
    if (states.length > 0 || !node) return states
    last ??= { node: node.name, kind: kind.cls.name }
    return cluster.states(kind, true)
  }
  if (holds({ states: neverEmpty }) === false && last) return { last }
  return holds({ states: (kind) => cluster.states(kind, true) }) === false ? {} : undefined
}

function aside<T>(
  cluster: Cluster,
  { test }: Goal,
  budget: Budget,
  changes: Changes,
  convert: (result: Value) => T,
): T | null {
  const { interpreter, binding } = cluster.protocol
  const { steps, onLine } = interpreter
  const { read } = cluster
  const view: Cluster = Object.assign(Object.create(cluster), changes)
  interpreter.onLine = null
  try {
    return convert(view.observe(() => interpreter.call(test, [])))
  } catch (error) {
    if (error instanceof PythonError) return null
    throw error
  } finally {
    budget.steps -= interpreter.steps - steps
    interpreter.steps = steps
    interpreter.onLine = onLine
    binding.world = cluster
    cluster.read = read
  }
}
