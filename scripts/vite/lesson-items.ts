/** Finds the module of each program, check and metric, so that a lesson's simulator need not hold the rest of its systems. */
import { readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { root } from '../lib/project.mjs'
import { LOADER } from './joined-chunks.ts'
import type { Item, Systems } from './print-lesson-systems.ts'

type List = keyof Systems
type Entries = Readonly<Record<string, string>>

const FOLDERS = { programs: 'model', checkers: 'checks', metrics: 'metrics' }
export const LISTS = Object.keys(FOLDERS) as List[]

const indexEntry = (list: List, system: string): string => `${system}-${list}`

/** The files to bundle, by their entries' names: each list's index, and the modules of its folder that it imports. */
export function entriesFor(lessons: readonly Systems[]): Entries {
  const entries: Record<string, string> = {}
  for (const list of LISTS)
    for (const system of new Set(lessons.flatMap((each) => each[list].map((its) => its.system)))) {
      const name = indexEntry(list, system)
      const index = join(root, 'src/systems', system, FOLDERS[list], 'index.ts')
      const imported = readFileSync(index, 'utf8').match(/(?<=from ')\.\/[^']+/g) ?? []
      entries[name] = index
      for (const [i, file] of [...new Set(imported)].entries())
        entries[`${name}.${i}`] = join(dirname(index), file)
    }
  return entries
}

interface Source {
  readonly entry: string
  /** The expression that gives the item in a joined script. */
  readonly code: string
}

/** Runs the bundled entries, whose chunks are in `definitions`, to see which of them exports an item. */
export function sourceFinder(
  entries: Entries,
  definitions: readonly string[],
): (list: List, item: Item) => Source {
  const script = [LOADER, ...definitions, 'return require'].join('')
  const exportsOf: (entry: string) => Record<string, unknown> = new Function(script)()
  return (list, { system, index }) => {
    const whole = indexEntry(list, system)
    const item = (exportsOf(whole)[list] as readonly unknown[])[index]
    for (const entry of Object.keys(entries).filter((each) => each.startsWith(`${whole}.`)))
      for (const [name, value] of Object.entries(exportsOf(entry))) {
        const code = `require('${entry}').${name}`
        if (value === item) return { entry, code }
        if (Array.isArray(value) && value.includes(item))
          return { entry, code: `${code}[${value.indexOf(item)}]` }
      }
    // The index defines it itself.
    return { entry: whole, code: `require('${whole}').${list}[${index}]` }
  }
}
