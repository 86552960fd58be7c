/** Turns edited code into a document: the user's own copy of the one that was on screen. */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { loadProtocol } from '../../simulation/protocol/load.ts'
import { PythonError } from '../../simulation/python/errors.ts'

export interface CodeProblem {
  readonly line: number
  readonly column?: number | undefined
  readonly endColumn?: number | undefined
  readonly message: string
}

export type Copy =
  | { readonly ok: true; readonly document: ScenarioDocument }
  | { readonly ok: false; readonly problem: CodeProblem }

export type Original = Partial<ScenarioDocument> & Pick<ScenarioDocument, 'id'>

type Fields = Record<string, unknown>

/** A lesson has fewer parts than this. */
const PARTS_MAX = 80

/** Leaves out the list item or the field at which a refusal points; null if there is none. */
function without(fields: Fields, place: string): Fields | null {
  const [, key = '', name, number] = /^(\w+)(?: "([^"]*)"|\[(\d+)\])?/.exec(place) ?? []
  if (key === 'protocol' || !(key in fields)) return null
  const { [key]: value, ...rest } = fields
  const items: readonly Fields[] = Array.isArray(value) ? value : []
  const index =
    name === undefined
      ? Number(number)
      : items.findIndex((each) => (each?.id ?? each?.name) === name)
  return items.length > 1 && items[index] ? { ...rest, [key]: items.toSpliced(index, 1) } : rest
}

/** A refusal of the code begins with its line, if it has one. */
function problemOf(sentence: string): CodeProblem {
  const [, line = 1, message = sentence] = /^protocol: Line (\d+): (.*)/s.exec(sentence) ?? []
  return { line: Number(line), message }
}

/** An edit of a parameter's values takes precedence over the default that the scenario gave it. */
export function keptDefaults(
  { protocol = '', protocolDefaults }: Original,
  edited: string,
): Fields {
  if (!protocolDefaults) return {}
  const valuesIn = (code: string, key: string): string | undefined =>
    loadProtocol({ protocol: code })
      .parameters.find((each) => each.key === key)
      ?.choices.map(({ word }) => word)
      .join()
  const kept = Object.entries(protocolDefaults).filter(
    ([key]) => valuesIn(protocol, key) === valuesIn(edited, key),
  )
  return { protocolDefaults: Object.fromEntries(kept) }
}

/** Parts of a lesson that no longer fit the code are dropped, so that they never stand in the way of an edit. */
export function ownCopy(original: Original, protocol: string): Copy {
  const { id, title, protocolDisplay, whatIf, effects, notes, rules, ...parts } = original
  // These parts describe the lesson's own code, which an edit may have changed.
  const described = Object.entries({ whatIf, effects, notes, rules }).filter(([, part]) => part)
  const lesson = { ...parts, ...(protocol === original.protocol && Object.fromEntries(described)) }
  try {
    loadProtocol({ protocol, protocolDisplay })
  } catch (error) {
    if (error instanceof PythonError) return { ok: false, problem: error }
    throw error
  }
  const bare = { id, protocol, ...(protocolDisplay !== undefined && { protocolDisplay }) }
  // Without a story, the title follows the docstring.
  let rest: Fields | null = {
    ...lesson,
    ...keptDefaults(original, protocol),
    ...(lesson.story?.length && { title }),
  }
  for (let dropped = 0; ; dropped++) {
    const load = loadDocument({ ...rest, ...bare }, { hosts: HOST_LIMITS.file })
    if (load.ok) return load
    if (!rest) return { ok: false, problem: problemOf(load.sentence) }
    rest = dropped < PARTS_MAX ? without(rest, load.place) : null
  }
}
