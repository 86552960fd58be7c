// @slow
// The browser's Back and Forward, while the user looks inside something. @isolated
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { FakeBrowser } from '../../../testing/page/fake-browser.ts'
import { testPage } from '../../../testing/page/page.ts'
import { leaveTo, lookInside } from '../inside/entering.ts'
import { levelHere, offeredLevel } from '../inside/level-here.ts'
import { Address } from './address.ts'
import { linkOf } from './link.ts'

const SAVED = 'p.whole-system@2!do=0ns:type:W1:echo$20a$20$3e$20b!t=400000000!step=make!exact=yes'

let browser: FakeBrowser
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  browser = new FakeBrowser(vi.stubGlobal)
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

/** Loads the page at a link, or again at its address. */
async function load(link = location.hash, embed = false) {
  const { store, state, act } = testPage()
  store.setState({ embed })
  location.hash = browser.entries[browser.at].hash = link
  async function wait(action) {
    await act(action)
    await act(() => vi.advanceTimersByTime(1000))
  }
  const click = (action) =>
    wait((s) => {
      browser.send('click')
      action(s)
    })
  await wait(() => new Address(store, libraryDocument).start())
  return {
    store,
    state,
    click,
    go: (by) => wait(() => browser.go(by)),
    down: () => click((s) => lookInside(store, offeredLevel(s).name)),
    crash: () =>
      click((s) => s.intervene({ time: levelHere(s).to - 1000, action: 'crash', target: 'F3' })),
    link: () => linkOf(state()),
  }
}

test('Back leaves one level at a time, and Forward finds each as it was left', async () => {
  const page = await load(signLink(SAVED))
  const links = []
  for (const tab of ['timeline', 'wire', 'wire']) {
    await page.click((s) => s.setTab(tab))
    links.push(page.link())
    await page.down()
  }
  links.push(page.link())
  for (const link of links.slice(0, -1).reverse()) {
    await page.go(-1)
    expect([page.link(), location.hash]).toEqual([link, link])
  }
  for (const link of links.slice(1)) {
    await page.go(1)
    expect([page.link(), location.hash]).toEqual([link, link])
  }
})

test('Back and Forward keep a fault that was added inside, also after a reload', async () => {
  const first = await load(signLink(SAVED))
  await first.down()
  await first.down()
  await first.crash()
  const page = await load()
  const { inputs } = page.state()
  expect(inputs.interventions).toHaveLength(2)
  for (const [by, isInside] of [
    [-2, false],
    [1, true],
    [-1, false],
  ]) {
    await page.go(by)
    expect([page.state().inputs, page.state().inside !== null]).toEqual([inputs, isInside])
    expect(location.hash).toBe(page.link())
  }
})

test('the page’s own ways up go back in the history too', async () => {
  const page = await load(signLink(SAVED))
  await page.down()
  await page.down()
  expect(browser.at).toBe(2)
  await page.click((s) => s.goUp())
  expect([browser.at, location.hash]).toEqual([1, page.link()])
  await page.click((s) => {
    leaveTo(page.store, null)
    s.typeLine('W1', 'ls')
  })
  expect([browser.entries.length, location.hash]).toEqual([2, page.link()])
  await page.go(-1)
  expect(page.state()).toMatchObject({ inside: null, inputs: { interventions: [{}] } })
})

test('in a frame, entering and leaving levels does not move in the host’s history', async () => {
  vi.stubGlobal('parent', {})
  const page = await load(signLink(SAVED))
  const up = () => page.click((s) => s.goUp())
  for (const move of [page.down, page.down, up, up]) {
    const before = location.hash
    await move()
    expect(location.hash).not.toBe(before)
    expect([browser.at, location.hash]).toEqual([0, page.link()])
  }
})

test('after a level’s lesson, leaving the level finds the view from before it', async () => {
  const page = await load(signLink(`${SAVED}!tab=wire!range=0-90000000`))
  await page.click((s) => s.setPane('events'))
  await page.click((s) => s.select({ entity: 'F1' }))
  const outside = page.link()
  await page.down()
  await page.click(() => browser.followLink(signLink('p.lost-reply@1!t=0')))
  await page.go(-1)
  await page.click((s) => s.goUp())
  expect(levelHere(page.state()).kind).toBe('command')
  await page.click((s) => s.goUp())
  expect(page.link()).toBe(outside)
})

test.each([
  ['a link to a level', '!topic=transaction$201', false],
  ['an embed', '', true],
])('%s adds no entries', async (_, level, embed) => {
  const page = await load(signLink(SAVED + level), embed)
  if (embed) await page.down()
  expect(page.state().inside).not.toBeNull()
  await page.click((s) => s.goUp())
  expect([browser.entries.length, location.hash]).toEqual([1, page.link()])
})
