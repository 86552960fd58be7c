// What Share says about its link and its exports must be what they hold.
import { expect, test } from 'vitest'
import { pageUser, userOf } from '../../testing/page/page-user.ts'
import { linkOf } from '../store/links/link.ts'
import { finishDraft } from '../store/story/annotating.ts'
import '../store/links/own-document.ts'
import { linkContents, startLink } from './share-dialog.tsx'

const CRASH = { time: 60_000_000, action: 'crash', target: 'P2' }

async function crashesAfter(link) {
  const student = pageUser()
  await student.follow(link)
  const { document, inputs } = student.state()
  const faults = [...(document.interventions ?? []), ...inputs.interventions]
  return faults.filter(({ action }) => action === 'crash').map(({ target }) => target)
}

test('the link to a teacher’s lesson holds its faults, and from the start it leaves out only later ones', async () => {
  const { store, state, act } = await userOf('two-phase-commit')
  const { document, inputs } = state()
  const annotation = { title: 'Mine', steps: [{ time: 70_000_000, title: '', text: 'P2 is down.' }], takeaway: '' }
  const prepared = { ...inputs, interventions: [CRASH] }
  await act((s) => s.openRun({ document, authored: false, annotation, inputs: prepared }))
  await act(() => expect(finishDraft(store), state().notice?.sentence).toBe(true))
  const whole =
    'The link holds your lesson, with its steps, parameters and faults, and opens it at its start.'
  expect(linkContents(state(), true, false)).toBe(whole)
  await act((s) => s.intervene({ ...CRASH, time: 70_000_000, target: 'P3' }))
  expect(linkContents(state(), true, false)).toBe(
    `${whole} It leaves out the faults and operations that you have added to the run on screen.`,
  )
  expect(await crashesAfter(startLink(state()))).toEqual(['P2'])
  expect(linkContents(state(), false, false)).toBe(
    'The link holds your lesson, with its steps, parameters and faults, and the instant.',
  )
  expect(await crashesAfter(linkOf(state()))).toEqual(['P2', 'P3'])
})
