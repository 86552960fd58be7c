/**
 * What one goal of a makefile needs, as a graph: every file once, jobs with what they wait for and what they open, in the
 * order in which make with one processor would do them.
 */
import { type Invocation, readAppendix } from './appendix.ts'
import { Budget } from './limits.ts'
import { MakefileError, NOWHERE, quoteName, UnknownPlatform } from './makefile-error.ts'
import { Makefile } from './parse.ts'
import { readRecipe } from './recipe.ts'
import { MAKEFILE_NAME, type Target, Targets } from './targets.ts'

export interface MakeFile {
  readonly name: string
  /** Its rule's; 0 for a source. */
  readonly line: number
  /** A source is there; a job makes its file; a group is only a name for what it needs. */
  readonly kind: 'source' | 'job' | 'group'
  /** Numbers of files that must be finished before, each once. */
  readonly needs: readonly number[]
  /** How many of `needs`, from the first, make it out of date; the others only order the jobs. */
  readonly normalNeeds: number
  /** Numbers of files that its recipe opens: those of its prerequisites and those that its lines name. */
  readonly reads: readonly number[]
  /** How long the recipe takes, ms: its variable MS; null where it has none. */
  readonly ms: number | null
}

export interface MakeGraph {
  /** By number; file 0 is the makefile itself. */
  readonly files: readonly MakeFile[]
  readonly goal: number
  /** Numbers of jobs, prerequisites first. */
  readonly order: readonly number[]
  /** What was ignored or simplified, as sentences. */
  readonly notes: readonly string[]
  /** Sources that were not seen, and are assumed to exist. */
  readonly assumed: readonly string[]
}

/** Throws a MakefileError. `given` variables override the file's own, and are not expanded. */
export function makeGraph(
  text: string,
  goal = '',
  given: ReadonlyMap<string, string> = new Map(),
): MakeGraph {
  const stored = readAppendix(text)
  const literal = [...given].map(([name, value]) => [name, value.replaceAll('$', '$$$$')] as const)
  return graphFor({
    ...stored,
    goal: goal || stored.goal,
    given: new Map([...literal, ...stored.given]),
  })
}

export function graphFor(invocation: Invocation): MakeGraph {
  try {
    return new GraphBuilder(new Makefile(invocation)).build()
  } catch (error) {
    if (!(error instanceof UnknownPlatform)) throw error
    return new GraphBuilder(new Makefile({ ...invocation, platform: 'Linux' })).build()
  }
}

interface Node extends Target {
  /** Files from this number up to its own were reached through it. */
  readonly firstBelow: number
}

export class GraphBuilder {
  private readonly makefile: Makefile
  readonly targets: Targets
  private readonly numbers = new Map<string, number>()
  readonly nodes: Node[] = []
  private readonly budget = new Budget()

  constructor(makefile: Makefile) {
    this.makefile = makefile
    this.targets = new Targets(makefile)
  }

  build(): MakeGraph {
    const { goal, rules, expander } = this.makefile
    this.walk(MAKEFILE_NAME)
    this.walk(goal)
    const files = this.nodes.map((node, number) => this.fileOf(node, number))
    const order = files.flatMap(({ kind }, i) => (kind === 'job' ? [i] : []))
    if (order.length === 0)
      throw new MakefileError(
        NOWHERE,
        `has nothing to do for ${quoteName(goal)}: no rule has a recipe`,
      )
    const serial = rules.special.get('.NOTPARALLEL')
    if (serial) {
      expander.unknowns.requireKnown(serial.unknown)
      expander.unknowns.note(serial.place, '.NOTPARALLEL makes each job wait for the one before it')
      order.slice(1).forEach((job, i) => {
        const file = files[job] as MakeFile
        files[job] = { ...file, needs: [...new Set([...file.needs, order[i] as number])] }
      })
    }
    return {
      files,
      goal: files.length - 1,
      order,
      notes: [...expander.unknowns.notes],
      assumed: this.targets.assumed,
    }
  }

  /** Depth first and without recursion: a chain may have as many links as there are files. Returns the goal's number. */
  walk(goal: string): number {
    const open = new Map<string, number>()
    const path: { key: string; node: Node; pending: string[] }[] = []
    const enter = (key: string, parent: Node | null): void => {
      const node = {
        ...this.targets.resolve(key, parent),
        parent: parent ?? undefined,
        firstBelow: this.nodes.length,
      }
      const pending = [...previousOf(node), ...node.needs, ...node.orderOnly].reverse()
      this.budget.charge('files', parent ? 1 : 0)
      this.budget.charge('prerequisites', pending.length)
      this.budget.charge('commands', node.recipe.length)
      open.set(key, path.length)
      path.push({ key, node, pending })
    }
    if (!this.numbers.has(goal)) enter(goal, null)
    for (let top = path.at(-1); top; top = path.at(-1)) {
      const next = top.pending.pop()
      if (next === undefined) {
        path.pop()
        open.delete(top.key)
        this.numbers.set(top.key, this.nodes.push(top.node) - 1)
      } else if (open.has(next)) {
        const cycle = path.slice(open.get(next)).map(({ node }) => node.name)
        throw new MakefileError(top.node.place, describeCycle([...cycle, next]))
      } else if (!this.numbers.has(next)) enter(next, top.node)
    }
    return this.numbers.get(goal) as number
  }

  linksOf(node: Target): Pick<MakeFile, 'name' | 'line' | 'needs' | 'normalNeeds'> {
    const needs = [...node.needs, ...node.orderOnly, ...previousOf(node)].map(
      (key) => this.numbers.get(key) as number,
    )
    return { name: node.name, line: node.place.line, needs, normalNeeds: node.needs.length }
  }

  private fileOf(node: Node, number: number): MakeFile {
    const file = { ...this.linksOf(node), kind: kindOf(node) }
    if (file.kind !== 'job') return { ...file, reads: [], ms: null }
    const { inputs, ms } = readRecipe(this.makefile, node)
    const named = inputs.filter((word) => !this.makefile.rules.phony.has(word))
    const reads = new Set<number>()
    for (const name of [...node.needs, ...named]) {
      const input = this.numbers.get(this.targets.madeWith.get(name) ?? name) ?? -1
      const other = this.nodes[input]
      // A recipe may mention its own target, or one that is made from it, without reading it.
      if (other && kindOf(other) !== 'group' && !(other.firstBelow <= number && number <= input))
        reads.add(input)
    }
    this.budget.charge('reads', reads.size)
    return { ...file, reads: [...reads], ms }
  }
}

const previousOf = ({ previous }: Target): string[] => (previous ? [previous] : [])

function kindOf({ recipe, needs, orderOnly, previous }: Target): MakeFile['kind'] {
  if (recipe.length > 0) return 'job'
  return needs.length + orderOnly.length > 0 || previous ? 'group' : 'source'
}

function describeCycle(names: readonly string[]): string {
  const shown = names.length > 8 ? [...names.slice(0, 4), '…', ...names.slice(-3)] : names
  return `circular dependency: ${shown.join(' needs ')}`
}
