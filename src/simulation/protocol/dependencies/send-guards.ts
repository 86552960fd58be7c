/** Finds the tests that stand between a handler and a message or a timer. */
import {
  type Branch,
  type For,
  type If,
  type Node,
  type Statement,
  walk,
} from '../../python/syntax.ts'
import type { SendGuard } from '../../trace/dependencies.ts'
import { methodOf } from './statements.ts'

const JUMPS: Readonly<Record<string, readonly string[]>> = {
  def: ['return'],
  for: ['break', 'continue'],
  while: ['break', 'continue'],
}

export class SendGuards {
  readonly method: SendGuard['prevents']
  private readonly functions: (Statement & { readonly name: string })[] = []
  /** The function or the loop that each jump leaves. */
  private readonly exits = new Map<Node, Statement>()
  private readonly loops = new Map<For, boolean>()
  private readonly known = new Map<Node, readonly Branch[]>()

  constructor(method: SendGuard['prevents']) {
    this.method = method
  }

  /** Call it for each statement, the inner ones first. */
  add(statement: Statement): void {
    if (statement.kind === 'def') this.functions.push(statement)
    const jumps = JUMPS[statement.kind]
    if (!jumps) return
    walk(statement, (node) => {
      if (jumps.includes(node.kind) && !this.exits.has(node)) this.exits.set(node, statement)
    })
  }

  /** The branches whose tests have prevented a call of the method. Without `taken`, all tests were false. */
  preventing(node: If, taken: Branch | undefined): readonly Branch[] {
    const found = this.known.get(taken ?? node) ?? this.find(node, taken)
    this.known.set(taken ?? node, found)
    return found
  }

  /** Whether the body of a loop can call the method. */
  isRepeatedBy(loop: For): boolean {
    const isRepeated = this.loops.get(loop) ?? this.calls(loop.body)
    this.loops.set(loop, isRepeated)
    return isRepeated
  }

  private find(node: If, taken: Branch | undefined): Branch[] {
    const { branches, otherwise } = node
    const place = taken ? branches.indexOf(taken) : branches.length
    const exit = this.exits.get((taken?.body ?? otherwise).at(-1) ?? node)
    const skipsRest = exit !== undefined && this.calls([exit], node.to)
    if (!taken && skipsRest) return branches
    const failed = branches.slice(0, place).filter(({ body }) => this.calls(body))
    const skipsOthers = this.calls([...branches.slice(place + 1), ...otherwise])
    return taken && (skipsRest || skipsOthers) ? [...failed, taken] : failed
  }

  /** Whether the code from the offset `from` on can call the method, itself or through the functions that it calls. */
  private calls(nodes: readonly Node[], from = 0): boolean {
    const names = new Set<string>()
    const noteCalls = (code: Node, offset: number): void =>
      walk(code, (node) => {
        if (node.kind !== 'call' || node.from < offset) return
        names.add(node.callee.kind === 'name' ? node.callee.name : (methodOf(node)?.name ?? ''))
      })
    for (const node of nodes) noteCalls(node, from)
    for (const name of names)
      for (const each of this.functions) if (each.name === name) noteCalls(each, 0)
    return names.has(this.method)
  }
}
