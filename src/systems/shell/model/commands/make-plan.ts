/** Lets the makefile reader see the simulated files, and decides for each target what has to run. */
import type { Step } from '../../../../simulation/kernel/api.ts'
import type { FileStatus, FileSystem } from '../../../files/model/file-client.ts'
import {
  Build,
  Files,
  MakefileError,
  type RecipeCommand,
} from '../../../make/model/project-graph.ts'
import { atomically } from '../files/file-system.ts'
import { CommandError, Refusal, unsupportedSyntax } from '../syntax.ts'
import type { Io } from './io.ts'

const MAKEFILES = ['GNUmakefile', 'makefile', 'Makefile']

/** The reader cannot wait for a file server, so it is stopped, and started again when this has been fetched. */
class Unfetched extends Error {}

export class Plan {
  build!: Build
  /** Whether a recipe has run, which may have changed any file. */
  private hasRun = false
  /** By absolute path, which for a listing ends in a slash. */
  private readonly fetched = new Map<string, string[]>()
  private readonly statuses = new Map<string, FileStatus | null>()
  private readonly io: Io
  private readonly flags: ReadonlyMap<string, string>

  constructor(io: Io, flags: ReadonlyMap<string, string>) {
    this.io = io
    this.flags = flags
  }

  *read(files: FileSystem, operands: readonly string[]): Step<Plan> {
    const { io, flags } = this
    const given = new Map<string, string>()
    for (const word of operands.filter((each) => each.includes('='))) {
      const [, name, value = ''] = /^([\w.-]+)=\s*(.*)$/s.exec(word) ?? []
      if (!name) throw unsupportedSyntax(word, 'use NAME=value')
      given.set(name, value)
    }
    const here = yield* files.list(io.path('.'))
    const name = flags.get('f') ?? MAKEFILES.find((each) => here.includes(each))
    const goal = operands
      .filter((each) => !each.includes('='))
      .map((each) => each.replaceAll(' ', '\\ '))
      .join(' ')
    if (name === undefined && !goal)
      throw new CommandError('*** No targets specified and no makefile found.  Stop.')
    const text = name === undefined ? '' : yield* io.read(files, name)
    const known = (path: string): string[] => {
      if (!this.fetched.has(path)) throw new Unfetched(path)
      return this.fetched.get(path) as string[]
    }
    const folder = {
      path: '/',
      list: (path: string) => known(`/${path}`),
      read: (path: string) => known(`/${path}`)[0] ?? null,
    }
    const invocation = { text, goal, given, name: name ?? '' }
    this.build = yield* this.fetching(
      files,
      () => new Build({ ...invocation, files: new Files(folder, undefined, io.session.directory) }),
    )
    yield* this.refresh(
      files,
      this.build.graph.files.map((file) => file.name),
    )
    return this
  }

  private *fetching<T>(files: FileSystem, work: () => T): Step<T> {
    for (;;) {
      try {
        return work()
      } catch (error) {
        if (error instanceof MakefileError)
          throw new Refusal(`${error.message} ${this.hasRun ? 'Stop' : 'Nothing was built'}.`)
        if (!(error instanceof Unfetched)) throw error
        this.fetched.set(error.message, yield* this.fetch(files, error.message))
      }
    }
  }

  private *fetch(files: FileSystem, wanted: string): Step<string[]> {
    const path = this.io.path(wanted)
    if (!wanted.endsWith('/')) return [yield* this.io.read(files, path)]
    const names: string[] = []
    for (const name of (yield* files.stat(path))?.isDirectory ? yield* files.list(path) : [])
      names.push((yield* files.stat(wanted + name))?.isDirectory ? `${name}/` : name)
    return names
  }

  private *refresh(files: FileSystem, names: readonly string[]): Step {
    for (const name of names) this.statuses.set(name, yield* files.stat(this.io.path(name)))
  }

  /** `isOrdered`: the earlier recipes have all ended, so even their side effects count. */
  *commands(file: number, isOrdered: boolean): Step<RecipeCommand[]> {
    const { build, flags, statuses } = this
    const { name, needs, recipe, hasRule, parent } = build.target(file)
    if (hasRule && recipe.length === 0) return []
    const isOutdated =
      this.hasRun && (hasRule ? isOrdered || statuses.get(name) : !statuses.get(name))
    const commands = yield* atomically(this.io.store, (files) => {
      const statusOf = (each: string) => (flags.has('B') ? null : statuses.get(each)) ?? undefined
      return this.decide(files, isOutdated ? [name, ...needs] : [], () =>
        build.commands(file, statusOf),
      )
    })
    if (!hasRule && !statuses.get(name))
      throw new CommandError(
        `*** No rule to make target '${name}'${parent ? `, needed by '${parent.name}'` : ''}.  Stop.`,
      )
    // Without running anything, a target that would be rebuilt counts as new.
    if (commands.length > 0 && flags.has('n')) statuses.set(name, null)
    else this.hasRun ||= commands.length > 0
    return commands
  }

  private *decide<T>(files: FileSystem, outdated: readonly string[], work: () => T): Step<T> {
    yield* this.refresh(files, outdated)
    return yield* this.fetching(files, work)
  }
}
