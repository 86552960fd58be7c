/** Files that a release produced. They are never edited; a later release adds its own folder. */
import { existsSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { placesIn } from '../../scenario/document/story/pictures.ts'

/** Relative to the repository, because the recorder runs from a bundle. */
export const FOLDER = 'src/testing/release'

/** The oldest first. */
export const RELEASES: readonly string[] = JSON.parse(
  readFileSync(`${FOLDER}/releases.json`, 'utf8'),
)

/** The view “Details” had the Timeline and the Wire, and by default the scenario chose between them. */
function withTab({ view: { details, wire, pacing, ...view }, inputs, document }) {
  const usual = document ? document.view?.wire : inputs.scenario === 'ethernet-collision'
  return { ...view, ...(details && { tab: (wire ?? usual) ? 'wire' : 'timeline' }) }
}

/** The corpus holds run inputs as the releases named them in memory. Documents and links keep their stored names. */
function withCurrentNames(key: string, value) {
  if (!value || typeof value !== 'object') return value
  if (key === 'state' && value.view)
    value.view = withTab({ ...value, inputs: value.inputs ?? value.tuple })
  // Only a link of 1.4.0 or earlier had a topic, and screens.test.ts follows those.
  if (key === 'facts' && value.topic === null) delete value.topic
  const { tuple, switches, ...rest } = value
  if (key === 'tuple' || key === 'compare')
    return switches ? { ...rest, parameters: switches } : value
  return tuple ? { ...rest, inputs: tuple } : value
}

/** The lines of a release's `name.jsonl` or `name.jsonl.gz`, if it has one. */
function linesOf(release: string, name: string): string[] {
  const file = ['jsonl', 'jsonl.gz']
    .map((ending) => `${FOLDER}/${release}/${name}.${ending}`)
    .find(existsSync)
  if (!file) return []
  const bytes = readFileSync(file)
  return String(file.endsWith('.gz') ? gunzipSync(bytes) : bytes)
    .trim()
    .split('\n')
}

/**
 * Most entries are the same in several releases, and only the first stores them. A later one has the entry's number in its
 * place: the line `0` in `links` stands for the first link that any release stored.
 */
const isRepeat = (line: string): boolean => /^\d+$/.test(line)

/** The lines that a release stores for its entries, if it follows the `earlier` ones. */
export function withoutRepeats(
  name: string,
  texts: readonly string[],
  earlier = RELEASES,
): string[] {
  const stored = earlier
    .flatMap((release) => linesOf(release, name))
    .filter((line) => !isRepeat(line))
  const numbers = new Map(stored.map((text, number) => [text, number]))
  return texts.map((text) => {
    if (numbers.has(text)) return String(numbers.get(text))
    numbers.set(text, numbers.size)
    return text
  })
}

function read(name: string) {
  const entries = []
  const byRelease = new Map<string, typeof entries>()
  for (const release of RELEASES) {
    const written = linesOf(release, name).map((line) => {
      if (isRepeat(line)) return entries[Number(line)]
      entries.push({ release, releases: [], ...JSON.parse(line, withCurrentNames) })
      return entries.at(-1)
    })
    for (const entry of new Set(written)) entry.releases.push(release)
    byRelease.set(release, written)
  }
  return { entries, byRelease }
}

const files = new Map<string, ReturnType<typeof read>>()
const cachedRead = (name: string) => files.get(name) ?? files.set(name, read(name)).get(name)

/** Each entry of that name once. Its `releases` are those that wrote it, and its `release` is the first of them. */
export const corpus = (name: string) => cachedRead(name).entries

/** What one release wrote, in its order, including the entries that it shares with others. */
export const writtenBy = (release: string, name: string) => cachedRead(name).byRelease.get(release)

/** The scenario's file in each of the releases that wrote the entry. Equal files count once. */
export const filesBehind = ({ releases }, scenario: string) => [
  ...new Set(
    releases.map((release) =>
      writtenBy(release, 'scenarios').find(({ name }) => name === scenario),
    ),
  ),
]

export const findMissing = (released, current) => released.filter((name) => !current.includes(name))

export const recordsHash = (fingerprint: string): string => fingerprint.split('·')[1]

/** The cursor of each step of the story, by its id; null for a step of another run than the named or main one. */
export function stepsOf(document, inputs, trace, run: string | null = null) {
  const story = activeSteps(document, inputs.parameters)
  const cursors = stepCursors(trace, placesIn(document, story, run))
  return Object.fromEntries(story.map(({ id }, i) => [id, cursors[i]]))
}

export const isDraftOfSteps = ({ annotation, lecture }): boolean =>
  Boolean(annotation && !annotation.run && !annotation.challenge && !lecture)
