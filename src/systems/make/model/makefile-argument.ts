/** Parses the makefile in a program's arguments. */
import { BadInput } from '../../../simulation/kernel/api.ts'
import { type MakeGraph, makeGraph } from '../makefile/graph.ts'
import { MakefileError } from '../makefile/makefile-error.ts'

/** Runs and sweeps parse the same makefile repeatedly. */
let last: { readonly key: string; readonly graph: MakeGraph } | null = null

export function graphOf(args: {
  readonly makefile: readonly unknown[]
  readonly set: readonly unknown[]
  readonly goal: string
}): MakeGraph {
  const text = args.makefile
    .flat(2)
    .map((line) => String(line))
    .join('\n')
  const given = new Map<string, string>()
  for (const each of args.set) {
    const { name, value } = each as { readonly name?: unknown; readonly value?: unknown }
    given.set(String(name), String(value))
  }
  const goal = args.goal
  const key = JSON.stringify([goal, [...given], text])
  if (last?.key === key) return last.graph
  try {
    last = { key, graph: makeGraph(text, goal, given) }
    return last.graph
  } catch (error) {
    if (error instanceof MakefileError) throw new BadInput(error.message)
    throw error
  }
}
