import { withoutFence } from '../../../scenario/document/loading/input-file.ts'
import { readAppendix, withAppendix } from '../makefile/appendix.ts'
import { Files, type Folder } from '../makefile/folder.ts'
import { graphFor, makeGraph } from '../makefile/graph.ts'
import { MakefileError } from '../makefile/makefile-error.ts'

const NEEDED_MAX = 8

/** A makefile and all that it uses of its folder, as one text. */
export function packMakefile(
  written: string,
  folder: Folder,
  goal = '',
  given: ReadonlyMap<string, string> = new Map(),
): string {
  const stored = readAppendix(withoutFence(written))
  const invocation = {
    text: stored.text,
    files: stored.files ?? new Files(folder),
    goal: goal || stored.goal,
    given: new Map([...stored.given, ...given]),
  }
  try {
    // Reading records what is used. CPU is only a placeholder here, for times that refer to it.
    graphFor({
      ...invocation,
      given: new Map([
        ...(takesCpu(stored.text) ? [['CPU', '1'] as const] : []),
        ...invocation.given,
      ]),
    })
  } catch (error) {
    // The packed text reproduces the error, and is reported where the user can edit it.
    if (!(error instanceof MakefileError)) throw error
  }
  return withAppendix(invocation)
}

/** The variables whose values a refused makefile lacks. Each is found by leaving those before it empty. */
export function neededVariables(packed: string): string[] {
  const given = new Map<string, string>()
  while (given.size < NEEDED_MAX) {
    try {
      makeGraph(packed, '', given)
      break
    } catch (error) {
      if (!(error instanceof MakefileError)) throw error
      if (error.variable === '' || given.has(error.variable)) break
      given.set(error.variable, '')
    }
  }
  return [...given.keys()]
}

/** The scenario offers its compile time as $(CPU), unless the makefile means something else by that name. */
export function takesCpu(text: string): boolean {
  return !/\bCPU\b/.test(text) || (/\bMS\b/.test(text) && !/\bCPU[ \t]*[:?+!]*=/.test(text))
}
