/** Files that a release produced. They are never edited; a later release adds its own folder. */
import { existsSync, readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { beatCursors } from '../../analysis/beats.ts'
import { toldStory } from '../../document/told.ts'

const RELEASES = ['ec74083', '1d5c2921']

/** The entries of `name.jsonl` or `name.jsonl.gz` from every release that has one. */
export function corpus(name: string) {
  return RELEASES.flatMap((release) => {
    const file = ['jsonl', 'jsonl.gz']
      .map((ending) => new URL(`${release}/${name}.${ending}`, import.meta.url))
      .find(existsSync)
    if (!file) return []
    const bytes = readFileSync(file)
    return String(file.pathname.endsWith('.gz') ? gunzipSync(bytes) : bytes)
      .trim()
      .split('\n')
      .map((line) => ({ release, ...JSON.parse(line) }))
  })
}

export const missing = (released, current) => released.filter((name) => !current.includes(name))

/** The cursor of each step of the story, by its id. */
export function stepsOf(document, tuple, trace) {
  const story = toldStory(document, tuple.switches)
  const cursors = beatCursors(trace, story)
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
