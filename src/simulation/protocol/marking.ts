/** What an exercise adds to the student's code: marking's own invariants and goals, and histories that it cannot forge. */

import { PythonError } from '../python/errors.ts'
import { compile, Interpreter } from '../python/interpreter.ts'
import { contents, deepCopy } from '../python/operations.ts'
import { parse } from '../python/parse.ts'
import type { Probe } from '../python/probe.ts'
import { type Node, walk } from '../python/syntax.ts'
import type { Builtin, Value } from '../python/values.ts'
import type { Classes } from './classes.ts'
import { Declarations } from './declarations.ts'
import { openClasses, withBases } from './locked-code.ts'
import type { Binding, Goal, Locks, Protocol } from './model.ts'
import { CLIENT, CLIENT_HISTORY } from './recording-client.ts'
import { builtin } from './signature.ts'

export const CHECK_DECORATORS: readonly string[] = ['always', 'eventually', 'sometimes']

/** Gives marking a memory, so that it needs no call of record() in the student's classes. */
function previous(binding: Binding): Builtin {
  const runs = new WeakMap<object, Map<string, Value>>()
  return builtin('previous', ['key', 'value'], (key = null, value = null) => {
    const { world } = binding
    if (!world) throw new PythonError('Call previous() inside an invariant.')
    const values = runs.get(world) ?? new Map<string, Value>()
    runs.set(world, values)
    const name = contents(key)
    const earlier = values.get(name)
    values.set(name, deepCopy(value))
    return earlier
  })
}

type Checks = Pick<Protocol, 'invariants' | 'goals'>

/** `names` are those of the protocol. If a student has used one of marking's names, the student's function is renamed. */
export function withMarking(
  own: Checks,
  text: string,
  names: ReadonlyMap<string, Value>,
  classes: Classes,
  binding: Binding,
  probe: Probe | null,
): Checks {
  const declared = new Declarations(classes, {})
  const decorators = declared
    .functions(binding)
    .filter(({ name }) => CHECK_DECORATORS.includes(name))
  const given = new Map(names)
  for (const each of [...decorators, previous(binding)]) given.set(each.name, each)
  try {
    const marking = parse(text)
    new Interpreter(compile(marking, [...given.keys()], probe), given).load()
    const joined = <T extends Goal>(first: readonly T[], added: readonly T[]): T[] => [
      ...first.map((each) =>
        added.some(({ id }) => id === each.id)
          ? { ...each, id: `own_${each.id}`.slice(0, 48) }
          : each,
      ),
      ...added.map((each) => ({ ...each, marking })),
    ]
    return {
      invariants: joined(own.invariants, declared.invariants),
      goals: joined(own.goals, declared.goals),
    }
  } catch (error) {
    if (!(error instanceof PythonError)) throw error
    throw new PythonError(
      `The exercise’s marking fails in its line ${error.line}: ${error.message}`,
      1,
    )
  }
}

/** The histories that this code records. Null stands for a name that is computed. */
export function recordedIn(roots: readonly Node[]): Set<string | null> {
  const names = new Set<string | null>()
  for (const root of roots)
    walk(root, (node) => {
      if (node.kind === 'name' && node.name === CLIENT) names.add(CLIENT_HISTORY)
      if (node.kind !== 'call' || node.callee.kind !== 'name' || node.callee.name !== 'record')
        return
      const [name] = node.args
      names.add(name?.kind === 'constant' ? String(name.value) : null)
    })
  return names
}

/** A history that only the starter's locked classes record belongs to them. */
export function reservedBy({ starter, locked = [] }: Locks): Protocol['reserved'] {
  const reserved = new Map<string, readonly string[]>()
  if (locked.length === 0) return reserved
  const module = parse(starter)
  const { body } = module
  const closed = withBases(module, locked)
  const shared = withBases(module, openClasses(module, locked))
  const classes = body.filter(
    (each) => each.kind === 'class' && closed.has(each.name) && !shared.has(each.name),
  )
  const open = recordedIn(body.filter((each) => !classes.includes(each)))
  if (open.has(null)) return reserved
  for (const name of recordedIn(classes))
    if (name !== null && !open.has(name)) reserved.set(name, [...closed])
  return reserved
}
