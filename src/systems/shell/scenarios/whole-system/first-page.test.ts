// @slow
import { expect, test } from 'vitest'
import { defaultInputs } from '../../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../../testing/page/page.ts'
import { pageUser } from '../../../../testing/page/page-user.ts'
import { command } from '../../../../testing/runs/command.ts'
import { typed } from '../../../../testing/shell/session.ts'
import { isAtResult } from '../../../../ui/store/changes/experiment.ts'
import { finishApproach, playLesson } from '../../../../ui/store/playback/lesson-playback.ts'
import { openingCommand } from '../../../../ui/store/story/opening-command.ts'
import { pageHere, sideOfStep } from '../../../../ui/store/story/steps.ts'
import { terminalRecords, terminalState } from '../../analysis/screen.ts'
import { wholeSystem } from './document.ts'

test.for([
  [{ tour: 'off' }, 'start', 'lesson-takeaway'],
  [{ pool: 1 }, 'save', 'read'],
  [{ otherUsers: 'brief' }, 'start', 'make'],
])('with %j, the lesson begins at %s, and Next leaves it', async ([parameters, first, next]) => {
  const { store, state, act, open } = testPage(libraryDocument, { plays: false })
  const inputs = { ...defaultInputs(wholeSystem), parameters }
  await open(wholeSystem, { inputs })
  expect(pageHere(state())).toBe(first)
  // Such a link opens at 0 ms, from where Next plays the first step, if that has anything to play.
  if (sideOfStep(state()) === 'before') await act((s) => s.storyStep(1))
  await act(() => finishApproach(store))
  expect(pageHere(state())).toBe(first)
  await act((s) => s.storyStep(1))
  expect(pageHere(state())).toBe(next)
})

test('the first page shows one write on three servers, and nothing of two-phase commit', async () => {
  const { open, words, column } = pageUser({ plays: false })
  await open(wholeSystem, { page: { step: 'save' } })
  for (const shown of ['WRITE note', 'note v1']) expect(words()).toContain(shown)
  expect(words()).not.toMatch(/PREPARE|COMMIT|in doubt/)
  expect(column()).toContain('The diagram omits the messages that make the write final')
})

test('nothing before the deeper steps needs PREPARE', () => {
  const { story, predictions } = wholeSystem
  const tour = story.slice(0, story.findIndex(({ id }) => id === 'caught-up') + 1)
  expect(tour).toHaveLength(7)
  expect(JSON.stringify([tour, predictions])).not.toMatch(/PREPARE|two-phase|in doubt/i)
})

test('the page “start” shows four compilers at work', async () => {
  const { state, open, words } = pageUser({ plays: false })
  await open(wholeSystem, { page: { step: 'start' } })
  expect(state().inputs).toEqual(defaultInputs(wholeSystem))
  for (const file of ['main.c', 'parse.c', 'scan.c', 'eval.c']) expect(words()).toContain(file)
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

test('the command line finds the step “start” in a short session', async () => {
  const { out } = await command('run', 'whole-system', '--at', '0ns:type:W1:ls', '--json')
  const { metrics, missingBeats } = JSON.parse(out)
  expect(metrics.simulatedMs).toBeLessThan(1000)
  expect(missingBeats).toContain('group')
  expect(missingBeats).not.toContain('start')
})

test('a line on the first page finds the note that the picture shows', async () => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(wholeSystem, { page: { step: 'save' } })
  // A line is typed at the next whole millisecond.
  const time = Math.ceil(state().cursor.time / 1e6) * 1e6
  await act((s) => s.typeLine('W2', 'cat note'))
  expect(state().inputs.interventions).toMatchObject([{ time, text: 'cat note' }])
  const { lines } = terminalState(terminalRecords(state().run.trace), 'W2')
  expect(lines.filter(({ text }) => text === 'hello')).toHaveLength(1)
})

test.for(['save', 'start'])(
  'the button on “%s” builds from the start, and Undo returns to the page',
  async (step) => {
    const { state, act, open } = testPage(libraryDocument, { plays: false })
    await open(wholeSystem, { page: { step } })
    const { cursor } = state()
    await act((s) => s.applySuggestion(openingCommand(s)))
    expect(state().inputs.interventions).toEqual([typed(0, 'make')])
    expect(state().inputs.parameters).toEqual(wholeSystem.sessionParameters)
    await act((s) => s.undo())
    expect([pageHere(state()), state().cursor]).toEqual([step, cursor])
  },
)

test.for([['crash P1', { action: 'crash', target: 'P1' }], ['^C']])(
  'on the page “start”, “%s” strikes the build on screen',
  async ([text, fault]) => {
    const { state, act, open } = testPage(libraryDocument, { plays: false })
    await open(wholeSystem, { page: { step: 'start' } })
    const { time } = state().cursor
    await act((s) => s.typeLine('W1', text, fault))
    expect(state().inputs.interventions).toEqual([{ ...(fault ?? typed(0, text)), time }])
  },
)

test.for(['P1', 'P2', 'P4', 'P6'])(
  'the invited crash of %s shows only the second compilation, within three presses',
  async (processor) => {
    const { store, state, act, open, fault, column, words } = pageUser({ plays: false })
    await open(wholeSystem, { page: { step: 'make' } })
    await fault('crash', processor)
    for (let press = 0; press < 3; press++) await act((s) => s.storyStep(1))
    expect(isAtResult(state())).toBe(true)
    expect(column()).toContain('The compilation runs again elsewhere')
    await act((s) => s.storyStep(-1))
    await act((s) => s.storyStep(1))
    const seen = [column()]
    for (; state().playing; playLesson(store, 0.2)) seen.push(words())
    expect(seen.length).toBeGreaterThan(10)
    expect(seen.length).toBeLessThan(50)
    expect([...seen, column(), words()].join()).not.toMatch(
      /PREPARE|commit|in doubt|transaction|F1: crashed|F1 crashes/i,
    )
  },
)

test('a further fault after the invited crash gets its own headline', async () => {
  const { open, fault, column } = pageUser()
  await open(wholeSystem, { page: { step: 'make' } })
  await fault('crash', 'P2')
  await fault('crash', 'W1')
  expect(column()).not.toContain('runs again elsewhere')
})
