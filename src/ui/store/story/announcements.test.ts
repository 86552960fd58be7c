// @slow
// What a screen reader is told.
import { expect, test } from 'vitest'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { textOf, userOf } from '../../../testing/page/page-user.ts'
import { Announcements } from '../../lesson/story/announcements.tsx'
import { ModePanel } from '../../lesson/story/panels.tsx'
import { LessonBar } from '../../views/transport/lesson-bar.tsx'
import { experimentStep } from '../changes/experiment.ts'
import { goBack, lookInside } from '../inside/entering.ts'
import { levelHere, offeredLevel } from '../inside/level-here.ts'
import { startAgain } from '../modes/places.ts'
import { stepEvent } from '../playback/lesson-playback.ts'
import { pageText } from './page-text.ts'
import { runAnswer } from './questions.ts'
import { sideOfStep } from './steps.ts'

test('a fault and its outcome are announced, and so is an earlier step of the experiment', async () => {
  const { state, act, text, fault } = await userOf('two-phase-commit')
  await fault('crash', 'P2')
  expect(state().announcement).toMatch(/^At .* you crash/)
  const outcome = experimentStep(state()).title
  expect(text(Announcements)).toContain(`: ${outcome}`)
  await act((s) => s.storyStep(-1))
  expect(text(Announcements)).toContain(`: ${experimentStep(state()).title}`)
  expect(text(Announcements)).not.toContain(outcome)
})

test('the speed is announced when it changes, and not when a lesson opens', async () => {
  const { state, act, markup } = await userOf('two-phase-commit')
  expect(markup(LessonBar)).toContain('Speed 1×')
  expect(markup(LessonBar)).not.toContain('aria-live')
  expect(state().announcement).toBe('')
  await act((s) => s.setRate(2))
  expect(state().announcement).toBe('Speed 2×.')
})

const plain = (text) => textOf(withoutMarks(text)).replace(/\s+/g, ' ')

test('Next announces the title, caption and question, and Reveal the verdict and its reason', async () => {
  const lesson = libraryDocument('lost-reply')
  const { state, act, text, markup } = await userOf(lesson.id)
  const reached = { questions: 0, violations: 0 }
  const heard = () => plain(text(Announcements))
  const expectViolations = () => {
    const isShown = markup(ModePanel).includes('data-state="violated"')
    expect(heard().includes('Violated:')).toBe(isShown)
    expect(heard()).not.toMatch(/\b[A-Z]\w*\.[a-z]\w+/)
    if (isShown) reached.violations++
  }
  for (const { ask, title } of activeSteps(lesson)) {
    expectViolations()
    expect(paragraphsOf({ text })[0]).toContain(title)
    expect(heard()).toContain(plain(pageText(state()).caption))
    expect(state().announcement).toBe('')
    if (ask) {
      reached.questions++
      const question = lesson.predictions.find(({ id }) => id === ask)
      expect(heard()).toContain(plain(pageText(state()).question.text))
      expect(heard()).not.toContain(plain(pageText(state()).question.reason))
      await act((s) => s.choose(0))
      expect(heard()).toContain(`You chose: ${question.choices[0].text}`)
      await act((s) => s.storyStep(1))
      const { choice } = runAnswer(state(), question)
      expect(paragraphsOf({ text })[0]).toContain(
        `${choice === 0 ? 'Right' : 'Wrong'}. The answer is: ${question.choices[choice].text}`,
      )
      expect(heard()).toContain(plain(pageText(state()).question.reason))
      expectViolations()
    }
    await act((s) => s.storyStep(1))
  }
  expect(state().announcement).toBe('The end of the lesson.')
  expect(heard()).toContain(plain(lesson.takeaway.title))
  expect(heard()).not.toContain('Violated:')
  expect(Math.min(reached.questions, reached.violations)).toBeGreaterThan(0)
})

test('Next event between two steps announces its event and no caption', async () => {
  const { store, state, act, text } = await userOf('two-phase-commit')
  await act((s) => s.storyStep(1))
  await act(() => stepEvent(store, 1))
  expect(sideOfStep(state())).not.toBe('at')
  expect(state().announcement).not.toBe('')
  expect(paragraphsOf({ text })).toEqual([])
})

async function sandboxOf(lesson) {
  const user = await userOf(lesson)
  await user.act((s) => s.visit('sandbox'))
  return user
}

/** The paragraphs of the live region. A screen reader reads those that are added. */
const paragraphsOf = ({ text }) => text(Announcements).split('\n').filter(Boolean)

test('an operation that blocks is announced with its way out, and one that goes on is not', async () => {
  const user = await sandboxOf('two-phase-commit')
  await user.ask('C', 'Run a whole transaction', {}, 60e6)
  expect(paragraphsOf(user).join()).not.toMatch(/waits|blocked/)
  await user.act((s) => s.seek({ time: 88e6, ordinal: -1 }))
  expect(paragraphsOf(user)).toEqual([])
  await user.fault('crash', 'C')
  await user.act((s) => s.play(true))
  expect(paragraphsOf(user)).toContain(
    'C forgets the transaction, because no decision has reached its disk.',
  )
  expect(paragraphsOf(user).slice(-2)).toEqual([
    'C: T1 (value 1): is blocked until C restarts.',
    expect.stringMatching(/^Only C can tell the participants the outcome/),
  ])
  expect(user.markup(ModePanel)).not.toMatch(/role="status">Only C/)
})

test('Undo says what it takes back, and Start again that it has emptied the Sandbox', async () => {
  const { store, state, act, fault, press } = await sandboxOf('two-phase-commit')
  const spoken = () => state().announcement
  await press('Run a transaction')
  await fault('crash', 'P2')
  await act((s) => s.undo())
  expect(spoken()).toBe('Undone: you crash P2. The run now has 1 action.')
  await act(() => startAgain(store))
  expect(spoken()).toBe('The Sandbox starts again.')
  await act((s) => s.undo())
  expect(spoken()).toBe('Undone. The run now has 1 action.')
})

test('a typed line clears the last announcement, so that the same can be heard again', async () => {
  const { store, state, act } = await sandboxOf('whole-system')
  for (let round = 0; round < 2; round++) {
    await act((s) => s.typeLine('W1', 'echo 2**3'))
    expect(state().announcement).toBe('')
    await act((s) => s.undo())
    expect(state().announcement).toContain(
      'Undone: you type echo 2**3 on W1. The run now has no actions.',
    )
  }
  await act(() => startAgain(store))
  expect(state().announcement).toContain('The Sandbox starts again.')
})

test('each level announces its outcome, and the way back adds nothing', async () => {
  const user = await sandboxOf('whole-system')
  const { store, state, act } = user
  await act((s) => s.typeLine('W1', 'make'))
  expect(paragraphsOf(user)).toEqual(['“make” succeeds.'])
  for (let depth = 0; depth < 3; depth++) {
    await act((s) => lookInside(store, offeredLevel(s).name))
    expect(paragraphsOf(user)).toContain(withoutMarks(levelHere(state()).events.at(-1).text))
  }
  while (state().inside) {
    const heard = paragraphsOf(user)
    await act(() => goBack(store))
    expect(heard).toEqual(expect.arrayContaining(paragraphsOf(user)))
  }
})
