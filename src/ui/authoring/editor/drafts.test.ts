// @slow
import { afterEach, beforeEach, expect, test, vi } from 'vitest'

class FakeStorage {
  readonly items = new Map<string, string>()
  room = Number.POSITIVE_INFINITY
  get length(): number {
    return this.items.size
  }
  key = (i: number): string | null => [...this.items.keys()][i] ?? null
  getItem = (key: string): string | null => this.items.get(key) ?? null
  removeItem = (key: string): void => void this.items.delete(key)
  setItem(key: string, value: string): void {
    if ([...new Map(this.items).set(key, value).values()].join('').length > this.room)
      throw new Error('QuotaExceededError')
    this.items.set(key, value)
  }
}

type Tab = typeof import('./drafts.ts')
let local: FakeStorage

/** A fresh page. Passing an earlier session makes it a reload. */
function openTab(session = new FakeStorage()): Promise<Tab> {
  vi.stubGlobal('sessionStorage', session)
  vi.resetModules()
  return import('./drafts.ts')
}
const texts = (tab: Tab): string[] =>
  tab
    .listDrafts()
    .map(({ text }) => text)
    .sort()

beforeEach(() => {
  local = new FakeStorage()
  vi.stubGlobal('localStorage', local)
})
afterEach(() => void vi.unstubAllGlobals())

test('a reload returns to the tab’s own draft, valid or not', async () => {
  const session = new FakeStorage()
  const tab = await openTab(session)
  expect(tab.resumeDraft()).toBe(false)
  tab.startDraft('Mine', '{}')
  tab.editDraft({ text: '{ broken' })
  ;(await openTab()).startDraft('Later', '[]')
  const reloaded = await openTab(session)
  expect(reloaded.resumeDraft()).toBe(true)
  expect(reloaded.useDrafts.getState().current).toMatchObject({ name: 'Mine', text: '{ broken' })
})

test('starting a draft keeps the others, and does not duplicate an unchanged one', async () => {
  const tab = await openTab()
  tab.startDraft('Template', 'a\r\nb')
  tab.startDraft('Template', 'a\r\nb')
  expect(texts(tab)).toEqual(['a\nb'])
  tab.editDraft({ text: 'edited' })
  tab.startDraft('Template', 'a\nb')
  expect(texts(tab)).toEqual(['a\nb', 'edited'])
  expect(tab.useDrafts.getState().current?.name).toBe('Template (2)')
})

test('a text that is replaced stays a draft, and Undo returns to it', async () => {
  const tab = await openTab()
  tab.startDraft('Mine', 'first')
  const { current, opened } = tab.useDrafts.getState()
  tab.branchDraft('second')
  tab.editDraft({ text: 'second, edited' })
  tab.branchDraft('first')
  expect(tab.useDrafts.getState()).toMatchObject({ current, opened })
  expect(texts(await openTab())).toEqual(['first', 'second, edited'])
})

test('when two tabs edit one draft, the second continues in a copy', async () => {
  const one = await openTab()
  one.startDraft('Shared', 'start')
  const two = await openTab()
  two.resumeDraft()
  expect(one.editDraft({ text: 'first' })).toBeNull()
  expect(two.editDraft({ text: 'second' })).toMatchObject({ name: 'Shared (2)' })
  expect(one.editDraft({ text: 'first again' })).toBeNull()
  expect(two.editDraft({ text: 'second again' })).toBeNull()
  expect(texts(one)).toEqual(['first again', 'second again'])
})

test('a draft that another tab deleted is stored again by the next edit', async () => {
  const one = await openTab()
  one.startDraft('Mine', 'start')
  const two = await openTab()
  two.deleteDraft(two.listDrafts()[0].id)
  one.editDraft({ text: 'kept' })
  expect(texts(two)).toEqual(['kept'])
})

test('with full storage a draft stays in memory, and is stored once there is room', async () => {
  const tab = await openTab()
  local.room = 300
  tab.startDraft('Old', 'o'.repeat(150))
  const [old] = tab.listDrafts()
  tab.startDraft('New', 'n')
  tab.editDraft({ text: 'n'.repeat(150) })
  tab.openDraft(old)
  expect(tab.useDrafts.getState().unsaved).toMatchObject([{ name: 'New' }])
  expect(texts(tab)).toEqual(['n'.repeat(150), 'o'.repeat(150)])
  tab.deleteDraft(old.id)
  expect(tab.useDrafts.getState().unsaved).toEqual([])
  expect(texts(await openTab())).toEqual(['n'.repeat(150)])
})

test('without storage, drafts last as long as the page', async () => {
  vi.stubGlobal('localStorage', undefined)
  const tab = await openTab()
  tab.startDraft('One', '1')
  tab.startDraft('Two', '2')
  tab.editDraft({ text: '22' })
  expect(tab.resumeDraft()).toBe(true)
  expect(tab.useDrafts.getState().current?.text).toBe('22')
  expect(tab.useDrafts.getState().unsaved.map(({ text }) => text)).toEqual(['22', '1'])
})

test('a deleted draft can be restored', async () => {
  const tab = await openTab()
  tab.startDraft('Mine', 'text')
  const [draft] = tab.listDrafts()
  tab.deleteDraft(draft.id)
  expect(tab.resumeDraft()).toBe(false)
  tab.restoreDraft(draft)
  expect(tab.listDrafts()).toMatchObject([{ name: 'Mine', text: 'text' }])
})

test('corrupt entries are skipped and left in place', async () => {
  local.setItem('one-machine.draft.a', 'not JSON')
  local.setItem('one-machine.draft.b', '{"name":1}')
  local.setItem('one-machine.draft.c', 'null')
  const tab = await openTab()
  tab.startDraft('Mine', 'text')
  expect(texts(tab)).toEqual(['text'])
  expect(local.length).toBe(4)
})

test('the first edit asks for persistent storage, and a refusal loses nothing', async () => {
  const persist = vi.fn(() => Promise.reject(new TypeError('Storage is disabled.')))
  vi.stubGlobal('navigator', { storage: { persist } })
  const tab = await openTab()
  tab.startDraft('Mine', '{}')
  expect(persist).not.toHaveBeenCalled()
  for (const text of ['[', '[]']) tab.editDraft({ text })
  expect(persist).toHaveBeenCalledOnce()
  expect(texts(tab)).toEqual(['[]'])
})

test('a protocol’s draft takes its title, unless it is named after a file', async () => {
  const tab = await openTab()
  const retitle = (title: string): string | undefined => {
    tab.nameDraft(tab.useDrafts.getState().current?.id ?? '', title)
    return tab.useDrafts.getState().current?.name
  }
  tab.startDraft('My protocol', 'one', {})
  expect(retitle('Chain replication')).toBe('Chain replication')
  tab.startDraft('My protocol', 'two', {})
  expect(retitle('Chain replication')).toBe('Chain replication (2)')
  expect(retitle('Chain replication')).toBe('Chain replication (2)')
  tab.startDraft('chain.py', 'three', {})
  expect(retitle('Chain replication')).toBe('chain.py')
  const names = (await openTab()).listDrafts().map(({ name }) => name)
  expect(names.sort()).toEqual(['Chain replication', 'Chain replication (2)', 'chain.py'])
})

test('a scenario’s draft follows its title until the user names it', async () => {
  const tab = await openTab()
  tab.startDraft('A small department', 'one')
  tab.startDraft('A small department', 'two')
  tab.followTitle('Ticket office', ['A small department'])
  expect(tab.useDrafts.getState().current?.name).toBe('Ticket office')
  tab.editDraft({ name: 'Week 3' })
  tab.followTitle('Box office', ['Ticket office', 'A small department'])
  expect(tab.useDrafts.getState().current?.name).toBe('Week 3')
})
