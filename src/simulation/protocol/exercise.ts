/** What a student may not change in a repair exercise: the invariants, the faults and everything that they rely on. */

import { BUILTIN_NAMES } from '../python/interpreter.ts'
import { groupDigits } from '../python/limits.ts'
import { contents } from '../python/operations.ts'
import { parse } from '../python/parse.ts'
import type { Statement } from '../python/syntax.ts'
import { Member, PyClass } from '../python/values.ts'
import { loadProtocol } from './load.ts'
import {
  boundBy,
  DISPLAY,
  isCallOf,
  isFree,
  lockedIn,
  lockedShapeOf,
  namesIn,
  openClasses,
  shapeOf,
  statementsOf,
} from './locked-code.ts'
import { CHECK_DECORATORS, recordedIn } from './marking.ts'
import type { Locks, NodeClass, Protocol } from './model.ts'

export { shapeOf }

export const ACTS_ON_TRUE_TIME =
  'This code acts on true_time(), which no machine knows, because the clocks of this exercise differ. A machine’s own clock is self.now().'

export const isStarter = ({ starter }: Locks, code: string): boolean =>
  shapeOf(parse(code)) === shapeOf(parse(starter))

/** What the top level has declared, wherever the calls stand. */
function declaredBy(
  { nodes: inOrder, claims, latencies, clocks, runNs }: Protocol,
  { classes }: Protocol,
): string[] {
  const nodes = inOrder.toSorted((a, b) => (a.name < b.name ? -1 : 1))
  // A base without machines stands for the classes that derive from it.
  const basesOf = ({ base }: PyClass): string[] =>
    base
      ? [
          ...basesOf(base),
          ...classes
            .filter(({ cls, nodes }) => cls.name === base.name && nodes.length === 0)
            .map(({ cls }) => cls.name),
        ]
      : []
  const names = (kinds: Iterable<NodeClass>): string[] => [...kinds].map(({ cls }) => cls.name)
  const { reboot, pause, crash, reliable } = claims
  const ends = latencies.map((each) =>
    [each.senders, each.receivers].map((its) => its?.map(({ name }) => name)),
  )
  return [
    nodes.map(({ name, kind: { cls } }) => [
      name,
      cls.name,
      basesOf(cls),
      contents(cls.find('count') ?? null),
    ]),
    {
      ...claims,
      reboot: names(reboot),
      pause: names(pause),
      reliable: names(reliable),
      crash: [names(crash.keys()), [...crash.values()]],
    },
    [
      runNs,
      ends,
      latencies.map(({ leastNs, mostNs }) => [leastNs, mostNs]),
      nodes.map((node) => clocks.get(node)),
    ],
  ].map((each) => JSON.stringify(each))
}
const DECLARED = ['faults to tolerate', 'latencies, clocks and length of the run']

/** A locked list could be changed by other code while the file loads. */
function contentOf({ interpreter }: Protocol, name: string): string {
  const value = interpreter.globals.get(name) ?? null
  return (value instanceof PyClass ? [...value.attributes.values()] : [value])
    .map((each) => contents(each instanceof Member ? (each.fields.get('value') ?? null) : each))
    .join()
}

/** A test, a constant or a display call, also in a loop or under a condition. */
function isPlain(each: Statement): boolean {
  if (each.kind === 'for') return [...each.body, ...each.otherwise].every(isPlain)
  if (each.kind === 'if')
    return [...each.branches.flatMap(({ body }) => body), ...each.otherwise].every(isPlain)
  return each.kind === 'expression'
    ? isFree(each)
    : ['assign', 'assert', 'pass'].includes(each.kind)
}

function addedProblem(
  added: Statement,
  taken: ReadonlySet<string>,
  classes: Set<string>,
): string | null {
  const isClass = added.kind === 'class' && classes.delete(added.name)
  const isFunction =
    added.kind === 'def' &&
    added.decorators.every((each) => isCallOf([...DISPLAY, ...CHECK_DECORATORS], each))
  if (!isFunction && !isPlain(added) && !['class', 'import'].includes(added.kind))
    return `Line ${added.line}: outside the classes you may add only imports, classes, functions, constants, assertions, invariants and display calls.`
  const name = boundBy([added]).find((each) => taken.has(each) && !(isClass && each === added.name))
  return name === undefined
    ? null
    : `Line ${added.line}: “${name}” is locked, so it cannot be defined again.`
}

/** Why the code is no answer to the exercise, or null. Throws a PythonError if either text does not load. */
export function lockProblem(
  { starter, locked = [], marking = '' }: Locks,
  code: string,
): string | null {
  const [teacher, student] = [starter, code].map((protocol) => loadProtocol({ protocol })) as [
    Protocol,
    Protocol,
  ]
  const fixed = lockedIn(teacher.module, locked)
  const added = statementsOf(student.module)
  const kept: Statement[] = []
  let from = 0
  for (const statement of fixed) {
    // A class may stand anywhere, because its values and its machines are compared below.
    const isClass = statement.kind === 'class'
    const at = added.findIndex(
      (each, i) => (isClass || i >= from) && lockedShapeOf(each) === lockedShapeOf(statement),
    )
    const what =
      'name' in statement ? statement.name : `“${starter.slice(statement.from, statement.to)}”`
    if (at < 0) return `${what} is locked. Restore it as it was in line ${statement.line}.`
    kept.push(...added.splice(at, 1))
    from = isClass ? from - Number(at < from) : at
  }
  const defined = boundBy(fixed)
  const classes = teacher.classes.map(({ cls }) => cls.name)
  const used = namesIn([...fixed, ...kept])
  const given = teacher.givenNames.filter((name) => used.has(name))
  const marked = namesIn([parse(marking)])
  const builtIn = BUILTIN_NAMES.filter((name) => used.has(name) || marked.has(name))
  const taken = new Set([...defined, ...classes, ...given, ...builtIn, 'record', 'Node'])
  const open = new Set(openClasses(teacher.module, locked))
  for (const statement of added) {
    const problem = addedProblem(statement, taken, open)
    if (problem) return problem
  }
  const own = declaredBy(student, teacher)
  const changed = declaredBy(teacher, teacher).findIndex((each, i) => each !== own[i])
  if (changed === 0)
    return `The machines are locked: ${teacher.nodes.map(({ name }) => name).join(', ')}. Keep each count, and give count = 0 to a class that only holds shared code.`
  if (changed > 0) return `The ${DECLARED[changed - 1]} are locked.`
  const altered = defined.find((name) => contentOf(teacher, name) !== contentOf(student, name))
  if (altered !== undefined) return `“${altered}” is locked, so its value cannot be changed.`
  // An invariant over an empty history holds trivially.
  const recorded = recordedIn([student.module])
  const dropped = [...recordedIn([teacher.module])].find((name) => name && !recorded.has(name))
  return dropped
    ? `The invariants read the history “${dropped}”, so keep its call of record().`
    : null
}

/** The invariants and goals that decide the mark. */
export function requiredBy(exercise: Locks): Pick<Protocol, 'invariants' | 'goals'> {
  return loadProtocol({ protocol: exercise.starter, exercise })
}

/** Whether this invariant or goal is one that the student has added. */
export function isOwnCheck(exercise: Locks, protocol: string, name: string): boolean {
  const has = ({ invariants, goals }: Pick<Protocol, 'invariants' | 'goals'>): boolean =>
    [...invariants, ...goals].some(({ id }) => id === name)
  return has(loadProtocol({ protocol, exercise })) && !has(requiredBy(exercise))
}

/** Why runs without a violation do not solve an exercise. */
export interface Shortfall {
  readonly sentence: string
  /** The answer may be right. */
  readonly isTooSlow: boolean
}

/** The first goal that no run has reached decides. If it reads the time, it has a deadline, which a right answer can miss. */
export function shortfallOf(
  exercise: Locks,
  runs: number,
  sometimes: Readonly<Record<string, number>>,
  actsOnTrueTime = false,
): Shortfall | null {
  if (actsOnTrueTime) return { sentence: ACTS_ON_TRUE_TIME, isTooSlow: false }
  const { goals, module } = loadProtocol({ protocol: exercise.starter, exercise })
  const missed = goals.find(({ id }) => !sometimes[id])
  if (!missed) return null
  const code = (missed.marking ?? module).body.filter(
    (each) => each.kind === 'def' && each.name === missed.id,
  )
  return {
    sentence: `None of Check’s ${groupDigits(runs)} runs reaches the goal “${missed.label}”.`,
    isTooSlow: namesIn(code).has('true_time'),
  }
}

/** The code that is marked. The student's own invariants and goals become plain functions, and every line keeps its number. */
export function withoutOwnChecks({ starter }: Locks, code: string): string {
  const { invariants, goals } = loadProtocol({ protocol: starter })
  const required = [...invariants, ...goals].map(({ id }) => id)
  const decorators = parse(code).body.flatMap((each) =>
    each.kind === 'def' && !required.includes(each.name)
      ? each.decorators.filter((decorator) => isCallOf(CHECK_DECORATORS, decorator))
      : [],
  )
  return decorators.reduceRight((text, { from }) => {
    const at = text.lastIndexOf('@', from)
    return `${text.slice(0, at)}# ${text.slice(at)}`
  }, code)
}
