// @slow
import { afterEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { releasedPage } from '../../../sharing/upgrade/released-pages.ts'
import { FakeBrowser } from '../../../testing/page/fake-browser.ts'
import { testPage } from '../../../testing/page/page.ts'
import { corpus } from '../../../testing/release/corpus.ts'
import { Address } from './address.ts'
import { linkOf } from './link.ts'
import { missingPartNotice } from './missing-part.ts'
import { needsUpdate } from './needs-update.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test.each([
  'page=future',
  'page=instant!question=future!answer=shown',
  'page=rules!rule=future.example',
  'practice=future',
])('a link with %s asks for an update, and keeps its history entry', async (fields) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const browser = new FakeBrowser(vi.stubGlobal)
  const { store, state, act } = testPage()
  const link = signLink(`p.two-phase-commit@3!${fields}`)
  new Address(store, libraryDocument).start()
  await act(() => browser.followLink(link))
  await act(() => vi.advanceTimersByTime(2000))
  expect(location.hash).toBe(link)
  expect([state().screen, needsUpdate(state())]).toEqual(['scenario', true])
  // Both a reload and a new entry would first store the link of the page on screen.
  await act((s) => s.setTab('timeline'))
  browser.send('pagehide')
  browser.send('click')
  await act((s) => s.gallery())
  expect(location.hash).toBe(linkOf(state()))
  await act(() => browser.go(-1))
  expect(location.hash).toBe(link)
})

test('no released link to a page or a demonstration asks for an update', () => {
  const links = [...corpus('pages'), ...corpus('demonstrations')].map(
    ({ link }) => decodeLink(link).state,
  )
  const notices = links.map((link) =>
    missingPartNotice(libraryDocument(link.inputs.scenario), { page: releasedPage(link), ...link }),
  )
  expect(new Set(notices)).toEqual(new Set(['']))
})
