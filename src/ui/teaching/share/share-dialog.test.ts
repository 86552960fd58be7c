// @slow
// What Share says about its link and its exports must be what they hold.
import { expect, test, vi } from 'vitest'
import { ownInterventions } from '../../../scenario/document/binding/placed-faults.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { startLink as linkToStart } from '../../../testing/page/lecturer.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { pressesHere } from '../../experimenting/sandbox/pressing.ts'
import { openFile } from '../../site/loading/open-file.ts'
import { linkOf } from '../../store/links/link.ts'
import '../../store/links/own-document.ts'
import { Exports } from './exports.tsx'
import { FILES } from './files.ts'
import { linkContents, sharedLink } from './share-dialog.tsx'

const SITE = 'https://example.org/'
const CRASH = { time: 60_000_000, action: 'crash', target: 'P2' }

async function crashesAfter(link) {
  const student = pageUser()
  await student.follow(link)
  const { document, inputs } = student.state()
  const faults = [...ownInterventions(document, inputs.parameters), ...inputs.interventions]
  return faults.filter(({ action }) => action === 'crash').map(({ target }) => target)
}

test('the link to a teacher’s lesson holds its faults, and from the start it leaves out only later ones', async () => {
  const { state, act, follow } = pageUser()
  const annotation = {
    title: 'Mine',
    steps: [{ time: 70_000_000, title: '', text: 'P2 is down.' }],
    takeaway: '',
  }
  await follow(linkToStart('two-phase-commit', { annotation }, { interventions: [CRASH] }))
  const whole =
    'The link holds your lesson, with its steps, parameters and faults, and opens it at its start.'
  expect(linkContents(state(), true, false)).toBe(whole)
  await act((s) => s.intervene({ ...CRASH, time: 70_000_000, target: 'P3' }))
  expect(linkContents(state(), true, false)).toBe(
    `${whole} It leaves out the faults and operations that you have added to the run on screen.`,
  )
  expect(await crashesAfter(sharedLink(state(), true, { hasNotes: false }))).toEqual(['P2'])
  expect(linkContents(state(), false, false)).toBe(
    'The link holds your lesson, with its steps, parameters and faults, and the instant.',
  )
  expect(await crashesAfter(linkOf(state()))).toEqual(['P2', 'P3'])
})

test.each([
  ['two-phase-commit', 'a value', (s) => s.setParameter('readOnly', 1), []],
  ['two-phase-commit', 'a fault', (s) => s.intervene(CRASH), ['this experiment']],
  ['two-phase-commit', 'the Sandbox', (s) => s.visit('sandbox'), ['your Sandbox']],
  ['paxos', 'the Sandbox', (s) => s.visit('sandbox'), ['your Sandbox']],
  ['whole-system', 'a command', (s) => s.typeLine('W1', 'echo one'), ['your Sandbox']],
])('in %s, the file has %s, and Share says what the slides lack', async (id, what, work, lacks) => {
  const user = await userOf(id)
  const { state, act, text } = user
  const saved = async () => (await FILES.json(state())).text()
  expect(JSON.parse(await saved())).toEqual(state().document)
  await act(work)
  if (what === 'the Sandbox') await user.press(pressesHere(state())[0].label)
  const said = text(Exports, { page: SITE, url: SITE + linkOf(state()), isOpen: true })
  expect([...said.matchAll(/not contain ([^.]+)/g)].map(([, each]) => each)).toEqual(lacks)
  const reader = pageUser()
  const file = { name: 'a.json', text: await saved() }
  await reader.act(() => openFile(reader.store, libraryDocument, file))
  await vi.waitUntil(() => reader.state().document ?? reader.state().notice)
  await reader.act(() => undefined)
  expect(reader.state().notice).toBeNull()
  const resultOf = ({ run }) => [run.trace.length, run.summary.metrics]
  expect(resultOf(reader.state())).toEqual(resultOf(state()))
})
