/** Records which shapes the corpus's highlights mark, for the releases that the file does not cover yet. */
import { writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { groupBy } from '../../../base/group-by.ts'
import { RELEASES } from '../corpus.ts'
import { pictureKey } from '../step-effects.ts'
import {
  HIGHLIGHTS_FILE,
  highlightedIn,
  picturesOf,
  RECORDED,
  SOURCES,
} from '../stored-highlights.ts'

async function* openedEntries() {
  for (const [source, list] of Object.entries(SOURCES))
    for (const [index, { release, open }] of list().entries()) {
      const opened = await open()
      if (opened) yield { source, index, release, opened }
    }
}

export async function recordHighlights(): Promise<void> {
  const uncovered = RELEASES.slice(RELEASES.indexOf(RECORDED.at(-1)?.release) + 1)
  const entries = []
  for await (const entry of openedEntries()) entries.push(entry)
  const lines: object[] = [...RECORDED]
  // One scenario's runs are cached at a time.
  for (const [scenario, own] of groupBy(entries, ({ opened }) => opened.document.id)) {
    const seen = new Set<string>()
    // A picture that several files have is drawn in the latest one, so fewer files need to be run.
    const ordered = [
      ...own.filter(({ release }) => !uncovered.includes(release)),
      ...own.filter(({ release }) => uncovered.includes(release)).reverse(),
    ]
    for (const { source, index, release, opened } of ordered) {
      const pictures = {}
      for (const each of picturesOf(opened.document)) {
        const { parameters = {}, seed, interventions = [] } = each.inputs
        const key = JSON.stringify([
          source,
          pictureKey(each.picture),
          parameters,
          seed,
          interventions,
        ])
        if (!seen.has(key) && uncovered.includes(release))
          pictures[each.name] = await highlightedIn(opened, each)
        seen.add(key)
      }
      if (Object.keys(pictures).length > 0)
        lines.push({ release: RELEASES.at(-1), scenario, source, index, pictures })
    }
  }
  const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('')
  writeFileSync(HIGHLIGHTS_FILE, gzipSync(text, { level: 9 }))
}
