/** A makefile whose recipes are really run. Nothing is guessed, and what would differ from GNU make is refused. */
import type { Invocation } from './appendix.ts'
import { namesIn, wordsIn } from './functions.ts'
import { GraphBuilder, type MakeGraph } from './graph.ts'
import { MakefileError, NOWHERE, type Place, quoteName } from './makefile-error.ts'
import { Makefile } from './parse.ts'
import type { Target } from './targets.ts'

const UNDERSTOOD = /^\.(?:PHONY|SUFFIXES|SECONDEXPANSION|NOTPARALLEL|PRECIOUS)$/
const SETTINGS = wordsIn('MAKEFLAGS SHELL .SHELLFLAGS')

export interface RecipeCommand {
  readonly text: string
  /** The `@`, `-` and `+` that preceded it. */
  readonly prefix: string
}

/** Undefined for a missing file. */
export type StatusOf = (
  name: string,
) => { readonly modifiedMs: number; readonly isDirectory: boolean } | undefined

function refuse(place: Place, what: string): never {
  throw new MakefileError(
    place,
    `${place.line > 0 ? `${what} is` : `needs ${what}, which is`} not supported`,
  )
}

export class Build {
  /** Every file is a job here, because whether it needs work is known only when its turn comes. */
  readonly graph: MakeGraph
  /** The number of each goal. The files that only it needs come just before it. */
  readonly goals: readonly number[]
  readonly isSerial: boolean
  private readonly makefile: Makefile
  private readonly targets: readonly Target[]

  /** `invocation.goal` may list several. */
  constructor(invocation: Invocation) {
    this.makefile = new Makefile({ ...invocation, isRun: true })
    const builder = new GraphBuilder(this.makefile)
    const names = namesIn(invocation.goal)
    this.goals = (names.length > 0 ? names : [this.makefile.goal]).map((name) => builder.walk(name))
    this.targets = builder.nodes
    this.isSerial = this.makefile.rules.special.has('.NOTPARALLEL')
    this.requireSupported(builder)
    const files = builder.nodes.map((node) => ({
      ...builder.linksOf(node),
      kind: 'job' as const,
      reads: [],
      ms: null,
    }))
    this.graph = { files, goal: files.length - 1, order: [...files.keys()], notes: [], assumed: [] }
  }

  private requireSupported({ targets: { madeWith } }: GraphBuilder): void {
    const { rules, variables, searchPaths, expander } = this.makefile
    for (const [name, { place }] of rules.special) if (!UNDERSTOOD.test(name)) refuse(place, name)
    for (const name of SETTINGS) {
      const { place, origin = 'default' } = variables.global.get(name) ?? {}
      if (origin !== 'default') refuse(place ?? NOWHERE, `setting ${name}`)
    }
    if (searchPaths.some(({ directories }) => directories.some((each) => each !== '.')))
      refuse(NOWHERE, 'a search path')
    for (const name of wordsIn(variables.setting('MAKEFILE_LIST')))
      for (const { recipe, place } of rules.explicit.get(name) ?? [])
        if (recipe.some(({ text }) => text.trim())) refuse(place, 'remaking a makefile')
    for (const [number, { name, place, recipe, needs }] of this.targets.entries()) {
      const isNamed = rules.mentioned.has(name) || this.goals.includes(number)
      if (rules.explicit.get(name)?.[0]?.separator === '::') refuse(place, 'a double-colon rule')
      if (madeWith.size > 0 && [...madeWith.values()].includes(name))
        refuse(place, 'a recipe with several outputs')
      if (name.endsWith(')')) refuse(place, 'an archive member')
      if (recipe[0]?.place === NOWHERE && !/\.[co]$/.test(needs[0] ?? ''))
        refuse(place, `the built-in rule for ${quoteName(needs[0] ?? name)}`)
      if (recipe.length > 0 && !isNamed && !expander.files?.has(name))
        refuse(place, `the intermediate file ${quoteName(name)}`)
    }
  }

  /** Takes what `$(info)` has printed so far. */
  printed(): string[] {
    return this.makefile.expander.printed.splice(0)
  }

  target(file: number): Target & { readonly isPhony: boolean; readonly hasRule: boolean } {
    const target = this.targets[file] as Target
    const { phony, explicit } = this.makefile.rules
    const isPhony = phony.has(target.name)
    return {
      ...target,
      isPhony,
      hasRule: isPhony || explicit.has(target.name) || target.recipe.length > 0,
    }
  }

  /** What to run once the prerequisites are finished; nothing if the file is up to date. */
  commands(file: number, statusOf: StatusOf): RecipeCommand[] {
    const { expander, variables, rules } = this.makefile
    const target = this.target(file)
    const timeOf = (name: string): number | undefined =>
      rules.phony.has(name) ? undefined : statusOf(name)?.modifiedMs
    const own = timeOf(target.name)
    const newer = target.needs.filter(
      (name) => (timeOf(name) ?? Number.POSITIVE_INFINITY) > (own ?? -1),
    )
    if (own !== undefined && newer.length === 0) {
      const directory =
        target.recipe.length > 0 && target.needs.find((name) => statusOf(name)?.isDirectory)
      return directory
        ? refuse(target.place, `the time of the directory ${quoteName(directory)}`)
        : []
    }
    const scope = variables.scopeOf(target, { ...target, newer })
    const prefixOf = (line: string): string => /^[\s@+-]*/.exec(line)?.[0] ?? ''
    return target.recipe
      .flatMap(({ text, place }) =>
        expander
          .expand(text, scope, place)
          .split('\n')
          .map((line) => ({
            text: line.slice(prefixOf(line).length),
            prefix: prefixOf(text) + prefixOf(line),
          })),
      )
      .filter(({ text }) => text !== '')
  }
}
