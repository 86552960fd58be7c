// What students get of a scenario is of one text, and says which run it tells of.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { decodeLink } from '../../../sharing/links/link.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { resolved } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { ActionList } from '../../experimenting/sandbox/action-list.tsx'
import { OperationsPanel } from '../../experimenting/sandbox/operations-panel.tsx'
import { advanceClock } from '../../store/playback/sandbox-clock.ts'
import { stepsOfActions } from '../../teaching/lecture/action-steps.ts'
import {
  addAllPages,
  addToCurrentLecture,
  addWhatIsOnScreen,
} from '../../teaching/lecture/adding.ts'
import { storedLectures } from '../../teaching/lecture/stored-lecture.ts'
import { omittedFromFile } from '../../teaching/share/omitted-work.ts'
import { linkToReplay, ShareDialog } from '../../teaching/share/share-dialog.tsx'
import { hasUnrunText } from '../../teaching/share/unrun-text.ts'
import { editText } from '../scenario-text/editing.ts'
import { ReplayCaption } from './replay-caption.tsx'
import { openResolved } from './showing.ts'

beforeEach(() => {
  emptyBrowser(vi.stubGlobal)
  vi.stubGlobal('location', new URL('https://example.org/'))
})
afterEach(() => vi.unstubAllGlobals())

async function author(text) {
  const [user, written] = [pageUser(), await resolved(text)]
  await user.act(() => openResolved(user.store, written))
  return { ...user, edit: (edited) => user.act(() => editText(user.store, edited)) }
}

const LOST = 'system lost-reply\nset duplicateTable=off\nA add 5\ndrop the first REPLY\nA get'

test('while a line is wrong, nothing is shared or added, and the line is named', async () => {
  const { store, state, edit, finish, text } = await author(`title Example\n${LOST}`)
  await edit('title Mine\nsystem lost-reply\ncaption My words.\nA ad 7')
  for (const add of [addAllPages, addToCurrentLecture, addWhatIsOnScreen]) {
    store.setState({ notice: null })
    await finish(add(store))
    expect(state().notice.sentence).toMatch(/^Nothing was added. Line 4: .*as it last ran/)
  }
  expect(storedLectures()).toEqual([])
  expect(text(ShareDialog)).toMatch(/cannot be shared.*Save your own copy/s)
  expect(text(ShareDialog)).not.toMatch(/Copy link|Export or embed/)
  expect(decodeLink(linkToReplay(state())).state.ownScenario).toMatchObject({
    title: 'Example',
    instructions: '',
    text: `title Example\n${LOST}`,
  })
  await edit('title Mine\nsystem lost-reply\nA add 7')
  expect(hasUnrunText(state())).toBe(false)
  expect(decodeLink(linkToReplay(state())).state.ownScenario.title).toBe('Mine')
})

test('the students’ files say that they omit comments, if there are any', async () => {
  const { state, edit } = await author(LOST)
  expect(omittedFromFile(state())).toBe('')
  await edit(`${LOST} # Ask first.`)
  expect(omittedFromFile(state())).toMatch(/omit your comments. Save your own copy/)
})

test('a student’s caption and list label the results of both runs', async () => {
  const link = linkToReplay((await author(`${LOST}\ncompare duplicateTable=kept`)).state())
  const { follow, act, store, state, text } = pageUser()
  await follow(link)
  for (let i = 0; i < 3; i++) {
    await act((s) => s.storyStep(1))
    if (state().playing) await act(() => advanceClock(store, 1000))
  }
  expect(text(ReplayCaption)).toContain('A get → Run 1: 110; Run 2: 105')
  expect(text(ActionList)).toMatch(/A get\s+Run 1: 110.*Run 2: 105/s)
  expect(text(OperationsPanel)).toMatch(/Violated in run 1, holds in run 2.*Events of Run 1/s)
})

test('the page of a fault has no filler, which may be false', async () => {
  const { state } = await author('system lost-reply\nA get\nmeanwhile crash A\ncrash S')
  const captions = stepsOfActions(state()).map(({ text }) => text)
  expect(captions).toEqual(['Result: **interrupted**.', '', ''])
})
