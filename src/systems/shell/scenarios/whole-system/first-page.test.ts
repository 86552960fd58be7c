import { expect, test } from 'vitest'
import { defaultInputs } from '../../../../document/default-inputs.ts'
import { libraryDocument } from '../../../../registry/catalogue.ts'
import { testPage } from '../../../../testing/page/page.ts'
import { pageUser } from '../../../../testing/page/page-user.ts'
import { command } from '../../../../testing/runs/command.ts'
import { typed } from '../../../../testing/shell/session.ts'
import { finishApproach } from '../../../../ui/store/playback/lesson-playback.ts'
import { openingCommand } from '../../../../ui/store/story/opening-command.ts'
import { pageHere, sideOfStep } from '../../../../ui/store/story/steps.ts'
import { terminalRecords, terminalState } from '../../analysis/screen.ts'
import { wholeSystem } from './document.ts'

test.for([
  [{ tour: 'off' }, 'lesson-takeaway'],
  [{ pool: 1 }, 'write'],
  [{ otherUsers: 'brief' }, 'write'],
])('with %j, the lesson has its first page, and Next leaves it', async ([parameters, next]) => {
  const { store, state, act, open } = testPage(libraryDocument, { plays: false })
  const inputs = { ...defaultInputs(wholeSystem), parameters }
  await open(wholeSystem, { inputs })
  expect(pageHere(state())).toBe('start')
  // Such a link opens at 0 ms, from where Next plays the first step, if that has anything to play.
  if (sideOfStep(state()) === 'before') await act((s) => s.storyStep(1))
  await act(() => finishApproach(store))
  expect(pageHere(state())).toBe('start')
  await act((s) => s.storyStep(1))
  expect(pageHere(state())).toBe(next)
})

test('the first page shows four compilers at work, and Next goes back to the first write', async () => {
  const { state, act, open, words } = pageUser({ plays: false })
  await open(wholeSystem, { page: { step: 'start' } })
  expect(state().inputs).toEqual(defaultInputs(wholeSystem))
  for (const file of ['main.c', 'parse.c', 'scan.c', 'eval.c']) expect(words()).toContain(file)
  const { time } = state().cursor
  await act((s) => s.storyStep(1))
  expect([pageHere(state()), state().cursor.time < time]).toEqual(['write', true])
})

test.for([
  ['on', true],
  ['off', false],
])('with the tour %s, the first page promises one only if it follows', async ([tour, follows]) => {
  const { open, column } = pageUser({ plays: false })
  const inputs = { ...defaultInputs(wholeSystem), parameters: { tour } }
  await open(wholeSystem, { inputs })
  expect(column()).toMatch(/try it yourself/i)
  expect(column().includes('A short tour follows')).toBe(follows)
})

test('the command line finds the first step in a short session', async () => {
  const { out } = await command('run', 'whole-system', '--at', '0ns:type:W1:ls', '--json')
  const { metrics, missingBeats } = JSON.parse(out)
  expect(metrics.simulatedMs).toBeLessThan(1000)
  expect(missingBeats).toContain('group')
  expect(missingBeats).not.toContain('start')
})

test('a line on the first page finds the note that the picture shows', async () => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(wholeSystem, { page: { step: 'start' } })
  await act((s) => s.typeLine('W2', 'cat note'))
  expect(state().inputs.interventions).toEqual([typed(2.4, 'cat note', 'W2')])
  const { lines } = terminalState(terminalRecords(state().run.trace), 'W2')
  expect(lines.filter(({ text }) => text === 'hello')).toHaveLength(2)
})

test('the first page’s button builds from the start, and Undo returns to the page', async () => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(wholeSystem, { page: { step: 'start' } })
  const { cursor } = state()
  await act((s) => s.applySuggestion(openingCommand(s)))
  expect(state().inputs.interventions).toEqual([typed(0, 'make')])
  expect(state().inputs.parameters).toEqual(wholeSystem.sessionParameters)
  await act((s) => s.undo())
  expect([pageHere(state()), state().cursor]).toEqual(['start', cursor])
})

test.for([['crash P1', { action: 'crash', target: 'P1' }], ['^C']])(
  'on the first page, “%s” strikes the build on screen',
  async ([text, fault]) => {
    const { state, act, open } = testPage(libraryDocument, { plays: false })
    await open(wholeSystem, { page: { step: 'start' } })
    const { time } = state().cursor
    await act((s) => s.typeLine('W1', text, fault))
    expect(state().inputs.interventions).toEqual([{ ...(fault ?? typed(0, text)), time }])
  },
)
