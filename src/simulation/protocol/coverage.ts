/** Finds the lines of a protocol's nodes that a run does not execute. */
import { state } from '../python/limits.ts'
import { type Module, type Node, type Statement, walk } from '../python/syntax.ts'

type Definition = Extract<Statement, { kind: 'def' }>

const STATEMENTS =
  /^(expression|assign|augmented|del|pass|break|continue|return|assert|raise|if|while|for)$/

const isHandler = ({ name }: Definition): boolean => /^(init|start|on_\w+|__\w+__)$/.test(name)

/** The functions that this code may call, judging by their names. */
function calledFrom(roots: readonly Node[], all: readonly Definition[]): Set<Node> {
  const found = new Set(roots)
  for (const root of found)
    walk(root, (node) => {
      if (node.kind !== 'name' && node.kind !== 'attribute') return
      for (const each of all) if (each.name === node.name) found.add(each)
    })
  return found
}

const membersOf = ({ body }: Module): Statement[] =>
  body.flatMap((each): Statement[] => (each.kind === 'class' ? each.body : [each]))

/**
 * The lines that do the work of the named methods: their own, and those of the functions that they call and the
 * handlers that they name. A method that only returns a value has no work to do.
 */
function workLines(module: Module, methods: readonly string[]): Set<number> {
  const all = membersOf(module).filter((each) => each.kind === 'def')
  const roots = all.filter(
    ({ name, body }) => methods.includes(name) && body.some(({ kind }) => kind !== 'return'),
  )
  const code = calledFrom(roots, all)
  for (const each of [...code])
    walk(each, (node) => {
      if (node.kind !== 'constant') return
      for (const handler of all) if (handler.name === `on_${node.value}`) code.add(handler)
    })
  const lines = new Set<number>()
  for (const each of code) walk(each, (node) => void lines.add(node.line))
  return lines
}

/**
 * The first line of each statement that a handler could execute. What only serves invariants, the display or the top
 * level is left out: in a run that holds, an invariant's `return False` is never reached.
 */
function handlerLines(module: Module): number[] {
  const { body } = module
  const members = membersOf(module)
  const all = members.filter((each) => each.kind === 'def')
  const ofNodes = calledFrom(all.filter(isHandler), all)
  const isDecorated = (each: Statement): boolean =>
    each.kind !== 'def' || (body.includes(each) && each.decorators.length > 0)
  const ofOthers = calledFrom(members.filter(isDecorated), all)
  const lines = new Set<number>()
  for (const each of all)
    if (ofNodes.has(each) || !ofOthers.has(each))
      walk(each, (node) => void (STATEMENTS.test(node.kind) && lines.add(node.line)))
  return [...lines].sort((a, b) => a - b)
}

export class Coverage {
  private readonly lines: readonly number[]
  /** The lines of each operation that has work to do, by its name. */
  private readonly ofOperations: readonly (readonly [string, number[]])[]

  /** `operations` has the methods that a user can ask for, by the name that they are offered under. */
  constructor(module: Module, operations: ReadonlyMap<string, readonly string[]>) {
    this.lines = handlerLines(module)
    this.ofOperations = [...operations].flatMap(([name, methods]) => {
      const work = workLines(module, methods)
      const lines = this.lines.filter((line) => work.has(line))
      return lines.length > 0 ? [[name, lines] as const] : []
    })
  }

  /** Call it before a run. */
  clear(): void {
    state.reached.fill(0, 0, (this.lines.at(-1) ?? 0) + 1)
  }

  /** Whether the run has done some of the operations' work. Undefined if they have none. */
  get hasRunOperation(): boolean | undefined {
    if (this.ofOperations.length === 0) return undefined
    return this.operationsNotTried.length < this.ofOperations.length
  }

  get operationsNotTried(): string[] {
    return this.ofOperations
      .filter(([, lines]) => lines.every((line) => state.reached[line] === 0))
      .map(([name]) => name)
  }

  get neverRun(): number[] {
    return this.lines.filter((line) => state.reached[line] === 0)
  }
}
