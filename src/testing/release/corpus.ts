/** Files that a release produced. They are never edited; a later release adds its own folder. */
import { existsSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { activeSteps } from '../../document/story/active-steps.ts'
import { placesIn } from '../../document/story/pictures.ts'

/** Relative to the repository, because the recorder runs from a bundle. */
export const FOLDER = 'src/testing/release'

/** The oldest first. */
export const RELEASES: readonly string[] = JSON.parse(
  readFileSync(`${FOLDER}/releases.json`, 'utf8'),
)

/** The corpus holds run inputs as the releases named them in memory. Documents and links keep their stored names. */
function withCurrentNames(key: string, value) {
  if (!value || typeof value !== 'object') return value
  if (key === 'view' && 'layer' in value) {
    const { details, wire, pacing, ...view } = value
    const tab = wire === undefined ? 'details' : wire ? 'wire' : 'timeline'
    return { ...view, ...(details && { tab }), ...(pacing === 'real' && { isToScale: true }) }
  }
  const { tuple, switches, ...rest } = value
  if (key === 'tuple' || key === 'compare')
    return switches ? { ...rest, parameters: switches } : value
  return tuple ? { ...rest, inputs: tuple } : value
}

const entries = new Map<string, ReturnType<typeof read>>()

/** The entries of `name.jsonl` or `name.jsonl.gz` from every release that has one. */
export function corpus(name: string) {
  if (!entries.has(name)) entries.set(name, read(name))
  return entries.get(name) as ReturnType<typeof read>
}

function read(name: string) {
  return RELEASES.flatMap((release) => {
    const file = ['jsonl', 'jsonl.gz']
      .map((ending) => `${FOLDER}/${release}/${name}.${ending}`)
      .find(existsSync)
    if (!file) return []
    const bytes = readFileSync(file)
    return String(file.endsWith('.gz') ? gunzipSync(bytes) : bytes)
      .trim()
      .split('\n')
      .map((line) => ({ release, ...JSON.parse(line, withCurrentNames) }))
  })
}

export const findMissing = (released, current) => released.filter((name) => !current.includes(name))

export const recordsHash = (fingerprint: string): string => fingerprint.split('·')[1]

/** The cursor of each step of the story, by its id; null for a step of another run than the named or main one. */
export function stepsOf(document, inputs, trace, run: string | null = null) {
  const story = activeSteps(document, inputs.parameters)
  const cursors = stepCursors(trace, placesIn(document, story, run))
  return Object.fromEntries(story.map(({ id }, i) => [id, cursors[i]]))
}

/** Every path in a JSON value, such as `.cuts[].state`. */
export function fieldsOf(value: unknown, path = ''): string[] {
  if (typeof value !== 'object' || value === null) return [path]
  const below = Object.entries(value).flatMap(([key, each]) =>
    fieldsOf(each, Array.isArray(value) ? `${path}[]` : `${path}.${key}`),
  )
  return [...new Set([path, ...below])].filter((each) => !each.endsWith('[]'))
}
