// @slow
// A release's edited lessons keep their code, story, picture and metrics, whatever the library's copies have become.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { editionOf, hasEditions } from '../../sharing/links/edited-lesson.ts'
import { ownCopy } from '../../sharing/links/own-copy.ts'
import { editionsOf } from '../../sharing/upgrade/editions.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { command } from '../runs/command.ts'
import { trial } from '../runs/trial.ts'
import { corpus, findMissing, RELEASES } from './corpus.ts'
import { digestOfText } from './digest.ts'

const links = corpus('edited')
const displayWarnings = ({ warnings = [] }) =>
  warnings.filter(({ place }) => place === 'protocolDisplay')

test.for(links.map((each) => [each.scenario, each.release, each]))(
  '%s, edited in %s, opens whole',
  async ([, , { link, code, display, steps, fingerprint, metrics }]) => {
    const { opening, sentence, note } = await readLink(link, libraryDocument)
    expect([sentence, note]).toEqual([undefined, null])
    const { document, inputs, authored } = opening
    expect(authored).toBe(true)
    expect([document.protocol, document.protocolDisplay ?? ''].map(digestOfText)).toEqual([
      code,
      display,
    ])
    const ids = document.story.flatMap(({ id, aliases = [] }) => [id, ...aliases])
    expect(findMissing(steps, ids)).toEqual([])
    const { summary } = trial(document, inputs)
    expect(summary).toMatchObject({ fingerprint, metrics })
    expect(displayWarnings(summary)).toEqual([])
  },
)

test('the command opens them as the page does', async () => {
  for (const { link, fingerprint, metrics } of links.filter((each) => each.scenario === 'paxos')) {
    const { out, err } = await command('run', '--link', link)
    expect(JSON.parse(out)).toMatchObject({ fingerprint, metrics, missingBeats: [] })
    expect(err).toBe('')
  }
})

test('every release since 1.0.0 has its editions stored', () => {
  const since = RELEASES.slice(RELEASES.indexOf('fbbbe1bb'))
  // Unpacking is slow in a worker with a large heap, so each lesson is unpacked only once.
  const stored = new Map()
  for (const { release, releases, document } of corpus('scenarios')) {
    if (!since.includes(releases.at(-1)) || !document || !hasEditions(document)) continue
    if (!stored.has(document.id)) stored.set(document.id, editionsOf(document.id).map(editionOf))
    expect(stored.get(document.id), release).toContain(editionOf(document))
  }
})

test('a draft of an edited lesson keeps its picture and metrics', () => {
  const drafts = corpus('work')
    .flatMap((entry) => entry.drafts)
    .filter(({ protocol }) => protocol?.display)
  expect(drafts.length).toBeGreaterThan(1)
  for (const { text, protocol } of drafts) {
    const { document } = ownCopy({ id: 'protocol', protocolDisplay: protocol.display }, text)
    const { summary } = trial(document)
    expect(displayWarnings(summary)).toEqual([])
    expect(summary.metrics).toHaveProperty('values_chosen')
  }
})
