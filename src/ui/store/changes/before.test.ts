// @slow
// What a changed run is compared with, and what becomes of the step on which it is changed.
import { expect, test } from 'vitest'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { testPage } from '../../../testing/page/page.ts'
import { pageAt, stateAt } from '../../../testing/release/screen-facts.ts'
import type { AppState } from '../app-state.ts'
import { linkOf } from '../links/link.ts'
import { linkToStep } from '../links/plain-links.ts'
import { pictureRuns, plotValues, secondRunOf } from '../pictures/step-focus.ts'
import { takenByPlot } from '../pictures/sweep-plots.ts'
import { pageText } from '../story/page-text.ts'
import { stepHere } from '../story/steps.ts'

async function atStep(id: string, number: number) {
  const document = libraryDocument(id)
  const step = activeSteps(document)[number - 1]
  const page = await pageAt(linkToStep(document, step.id), testPage())
  const set = (key: string, value: string | number) => page.act((s) => s.setParameter(key, value))
  return { ...page, document, step, set }
}

const titles = (state: AppState): string[] => pictureRuns(state).map(({ title }) => title)

test('before is the step’s value wherever the slider has been, and a link keeps the pair', async () => {
  const { state, act, set } = await atStep('reply-implosion', 4)
  await set('members', 18)
  await act((s) => s.compare())
  for (const members of [16, 19, 20]) await set('members', members)
  expect(titles(state())).toEqual(['Run 1: Members: 20', 'Run 2: Members: 16 (before)'])
  expect(state().held).toBe(null)
  const opened = await stateAt(linkOf(state()))
  expect(opened.comparison).toEqual({ kind: 'value', key: 'members' })
  expect(titles(opened)).toEqual(titles(state()))
})

test('the slower run is drawn up to its own event', async () => {
  const { state, act, set, step } = await atStep('parallel-make', 4)
  await set('processors', 32)
  await act((s) => s.compare())
  const runs = pictureRuns(state())
  for (const { model, cursor } of runs) expect([cursor]).toEqual(stepCursors(model.trace, [step]))
  expect(runs[1].cursor.time).toBeGreaterThan(runs[0].cursor.time)
})

test('a refused value changes nothing', async () => {
  const { state, set } = await atStep('token-site', 5)
  await set('resilience', 3)
  const link = linkOf(state())
  await set('resilience', 4)
  expect(state().notice.sentence).toMatch(/Nothing was changed/)
  expect(linkOf(state())).toBe(link)
})

test('both runs of a step take a new value, and keep their difference', async () => {
  const { state, set, step } = await atStep('andrew-or-nfs', 5)
  await set('loadUnits', 2)
  expect(stepHere(state())).toBe(step)
  expect(state().run.inputs.parameters).toEqual({ design: 'nfs', loadUnits: 2 })
  expect(secondRunOf(state()).inputs.parameters).toEqual({ loadUnits: 2 })
  expect(titles(state()).join()).toMatch(/NFS.*AFS-2/)
  expect(pageText(state()).caption).not.toMatch(/one workstation/)
})

test('a step’s plot takes a new value, but not one of its own axis', async () => {
  const document = libraryDocument('how-much-of-the-wire')
  const { state, act } = await pageAt(linkToStep(document, 'packet-size'), testPage())
  const { x } = document.sweeps.find(({ id }) => id === 'packet-size')
  await act((s) => s.setParameter(x.switch, x.values[1]))
  await act((s) => s.setParameter('protocolMicros', 3000))
  await act((s) => s.compare())
  const taken = plotValues(state()).map((each) => takenByPlot(document, 'plot:packet-size', each))
  expect(taken).toEqual([{ protocolMicros: 3000 }, {}])
})

test('a shared session is compared with its own commands, without any fault or repair', async () => {
  const actions = [
    '0ns:type:W1:',
    '39ms:type:W1:ls',
    '139ms:crash:F2:W2',
    '200ms:reboot:F2',
    '900ms:crash:F2',
  ]
  const link = signLink(`p.whole-system@2~fileServers=2!do=${actions.join('!do=')}!t=1000000000`)
  const { state, act } = await pageAt(link, testPage())
  const texts = (): string[] => state().other.inputs.interventions.map(({ text }) => text)
  await act((s) => s.compare())
  expect(texts()).toEqual(['', 'ls'])
  expect(state().other.inputs.parameters).toEqual(state().inputs.parameters)
  expect(titles(state())).toEqual([
    'Run 1: F2 crashes at 139 ms, and 2 more actions',
    'Run 2: Without the faults and restart',
  ])
  await act((s) => s.typeLine('W1', 'pwd'))
  expect(texts()).toEqual(['', 'ls', 'pwd'])
})

test('a value that leaves out the step opens the nearest, and says why', async () => {
  const { state, set, step } = await atStep('rpc-stubs', 3)
  await set('passing', 'copy')
  expect(stepHere(state()).id).toBe('unmarshal')
  expect(state().notice.sentence).toContain(step.title)
})

async function showingBoth(id: string, step: string, key: string, value: string | number) {
  const { state, act } = await pageAt(linkToStep(libraryDocument(id), step), testPage())
  await act((s) => s.setParameter(key, value))
  const alone = state()
  await act((s) => s.compare())
  return { alone, state: state(), runs: pictureRuns(state()) }
}

test('the run before reaches the step’s event although the new run lacks it', async () => {
  const { state, runs } = await showingBoth('two-phase-commit', 'forgotten', 'noVotes', 2)
  const step = state.document.story.find(({ id }) => id === 'forgotten')
  const [event] = stepCursors(state.other.trace, [step])
  expect(runs[1].cursor.time).toBeGreaterThanOrEqual(event.time)
})

test('the runs take the place of a plot over the compared parameter', async () => {
  const { runs } = await showingBoth('ethernet-under-load', 'plateau', 'stations', 6)
  expect(runs.map(({ plots }) => plots.size)).toEqual([0, 0])
})

test('a comparison at a fixed time gives way to the account of the new run', async () => {
  const { alone } = await showingBoth('job-as-a-group', 'loss', 'workers', 5)
  expect(alone.mode.kind).toBe('experiment')
})

test('runs that part after the step offer that instant', async () => {
  const { state } = await showingBoth('half-done-work', 'buffered', 'failAtMs', 720)
  expect(state.notice.sentence).toMatch(/same events until 720/)
})

test('a step whose figure is the same in both runs says so, and the next step is not said to be', async () => {
  const { state } = await showingBoth('parallel-make', 'graph', 'processors', 1)
  expect(state.notice).toMatchObject({
    sentence: 'The two runs differ, but not in this step’s picture.',
    action: { label: 'Next step' },
  })
  const next = await showingBoth('parallel-make', 'made', 'processors', 1)
  expect(next.state.notice).toBeNull()
})

test('a step returns when the slider leaves the values that lack its events', async () => {
  const link = linkToStep(libraryDocument('lost-reply'), 'duplicate')
  const { state, act } = await pageAt(link, testPage())
  await act((s) => s.setParameter('alienRetentionMs', 0))
  expect(state().mode.kind).toBe('experiment')
  await act((s) => s.setParameter('alienRetentionMs', 700))
  expect(stepHere(state()).id).toBe('duplicate')
})
