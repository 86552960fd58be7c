// @slow
// The table of released pages, and links that name no page. page-tests.ts follows the links of each lesson's pages.

import { describe, expect, test } from 'vitest'
import { TAKEAWAY } from '../../scenario/document/story/pictures.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { encodeLink } from '../../sharing/links/link.ts'
import { signLink } from '../../sharing/links/signed.ts'
import TABLE from '../../sharing/upgrade/released-pages.json'
import { pageKeysOf } from '../../sharing/upgrade/released-pages.ts'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { experimentHere } from '../../ui/store/modes/mode.ts'
import { restingPage } from '../../ui/store/story/pages.ts'
import { sampleOfLessons } from '../harness/sweep-size.ts'
import { testPage } from '../page/page.ts'
import { command } from '../runs/command.ts'
import { RELEASES, recordsHash, writtenBy } from './corpus.ts'
import { follow, pagesOf, stateOf } from './page-tests.ts'

/** Links of later releases name their page, so the table ends here. */
const LAST_IN_TABLE = '34b261e1'

test('the table has the pages of the releases up to 1.3.0, and nothing else', () => {
  const releases = RELEASES.slice(0, RELEASES.indexOf(LAST_IN_TABLE) + 1)
  const table = {}
  for (const release of releases) {
    const pages = writtenBy(release, 'pages')
    expect(pages.length, release).toBeGreaterThan(200)
    // Early releases wrote one link for several pages. It leads to the first, and a later release overrules it.
    for (const { link, kind, step = TAKEAWAY, question } of pages.toReversed()) {
      const { run, instant } = pageKeysOf(stateOf(link))
      const page = [step, question, kind === 'answer' && 'answer'].filter(Boolean).join(' ')
      table[run] = { ...table[run], [instant]: page }
    }
  }
  expect(TABLE).toEqual(table)
})

describe('other links', () => {
  const ofRelease = (release, id) =>
    writtenBy(release, 'pages').filter(({ scenario }) => scenario === id)
  const fingerprintOf = async (link) =>
    JSON.parse((await command('run', '--link', link)).out).fingerprint

  test('the command line keeps the run of a released link, and runs what a named page shows', async () => {
    for (const { link } of ofRelease('11773b3a', 'lost-reply'))
      expect(recordsHash(await fingerprintOf(link)), link).toBe(
        stateOf(link).fingerprint.split('.')[1],
      )
    // The answers of these lessons lie in the question's own run, in another, and at a threshold.
    for (const id of ['lost-reply', 'ethernet-collision', 'parallel-make'])
      for (const { link, seen } of await pagesOf(libraryDocument(id)))
        expect(await fingerprintOf(link), link).toBe(seen.run)
  })

  test('a link that is made today at a page’s former resting place keeps that instant', async () => {
    const { link } = ofRelease('11773b3a', 'whole-system').find(({ step }) => step === 'make')
    const { cursor } = stateOf(link)
    const [sender, recipient] = [testPage(), testPage()]
    await follow(sender, link)
    expect(sender.state().cursor).not.toEqual(cursor)
    await sender.act(({ seek }) => seek(cursor))
    await follow(recipient, linkOf(sender.state()))
    expect(recipient.state().cursor).toEqual(cursor)
  })

  test.for(sampleOfLessons(library).map(({ id }) => id))(
    'a link of 1.2.0 to another instant of %s keeps it, and the lesson is one press away',
    async (id) => {
      const page = testPage()
      for (const { link, kind } of ofRelease('11773b3a', id)) {
        if (kind !== 'step') continue
        const state = stateOf(link)
        const cursor = { time: state.cursor.time + 1, ordinal: -1 }
        const { opening } = await readLink(encodeLink({ ...state, cursor }), libraryDocument)
        await page.act(({ openRun }) => openRun(opening))
        expect(page.state(), link).toMatchObject({
          cursor,
          inputs: { ...state.inputs, revision: opening.document.revision },
        })
        await page.act((now) => (experimentHere(now) ? now.resume() : now.storyStep(1)))
        expect(restingPage(page.state()), link).not.toBeNull()
      }
    },
  )

  test('a page that the lesson does not have is named in a notice, and refused by the command line', async () => {
    const link = signLink('p.lost-reply@2!page=nowhere')
    expect(readLink(link, libraryDocument).ignored).toContain('no step “nowhere”')
    expect(await command('run', '--link', link)).toMatchObject({ status: 2 })
  })
})
