// @slow
import { expect, test } from 'vitest'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { playbackProblems } from '../../../testing/library/playback-requirements.ts'
import { testPage } from '../../../testing/page/page.ts'
import { withoutExtraFigure } from '../../drawing/picture/composition.ts'
import { experimentIndex } from '../changes/experiment.ts'
import { linkOf } from '../links/link.ts'
import { answerHere, isAtTakeaway } from '../modes/mode.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { isAnswerShown, questionHere } from '../story/questions.ts'
import { sideOfStep, stepHere } from '../story/steps.ts'
import { finishApproach, playLesson, readingSeconds } from './lesson-playback.ts'
import { playFirstStep } from './story-playback.ts'

async function opened(id = 'two-phase-commit') {
  const page = testPage()
  await page.open(libraryDocument(id))
  return { ...page, place: () => `${sideOfStep(page.state())} ${stepHere(page.state())?.id}` }
}

test('a chosen lesson plays its first step, and Next ends that motion without skipping the text', async () => {
  const { store, state, act, place } = await opened()
  expect(state().awaitsFirstMotion).toBe(false)
  await act((s) => s.open('two-phase-commit'))
  expect(state().awaitsFirstMotion).toBe(true)
  const link = linkOf(state())
  playFirstStep(store)
  playLesson(store, 0.5)
  expect(linkOf(state())).toBe(link)
  expect([place(), state().playing, state().awaitsFirstMotion]).toEqual([
    'before problem',
    true,
    false,
  ])
  state().storyStep(1)
  expect([place(), state().playing]).toEqual(['at problem', false])

  store.setState({ embed: true })
  await act((s) => s.open('two-phase-commit'))
  expect(state().awaitsFirstMotion).toBe(false)
})

test('Play moves as Next does, leaves time to read, goes on to other runs, and stops at a question', async () => {
  const { store, state, act, place } = await opened()
  let ofNext = 0
  for (state().storyStep(1); state().playing; ofNext += 0.1) playLesson(store, 0.1)
  await act((s) => s.storyStep(-1))
  state().play()
  while (place().endsWith('problem')) playLesson(store, 0.1)
  expect(place()).toBe('before yes')
  let seconds = 0
  for (; place() === 'before yes'; seconds += 0.1) playLesson(store, 0.1)
  expect([place(), state().playing]).toEqual(['at yes', true])
  const [moving, reading] = [seconds, readingSeconds(stepHere(state()))]
  for (; place() === 'at yes'; seconds += 0.1) playLesson(store, 0.1)
  expect(seconds).toBeGreaterThanOrEqual(reading)
  expect(moving).toBe(ofNext)
  expect(place()).toBe('before instant')
  await act(() => undefined)
  expect([place(), state().openQuestion]).toEqual(['at participant-failure', 'restart'])
})

test('a rest of Play changes no state, so nothing is rendered until it ends', async () => {
  const { store, state, place } = await opened()
  state().play()
  while (place() !== 'at yes') playLesson(store, 0.1)
  const states = new Set()
  for (; place() === 'at yes'; playLesson(store, 0.1)) states.add(state())
  expect(states.size).toBe(1)
})

test('an answer plays in one picture, and the Timeline draws each of its runs once', async () => {
  const lesson = libraryDocument('remote-disk-beats-local')
  const [first, second] = lesson.predictions
  // The second answer gets a further figure of its own run.
  const compare = { run: second.run, at: second.reveal.to, figures: ['page-time'] }
  const { state, act, open } = testPage()
  await open({
    ...lesson,
    predictions: [first, { ...second, reveal: { ...second.reveal, compare } }],
  })
  for (const distinct of [2, 1]) {
    await act(() => state().play())
    state().reveal()
    expect(state().playing).toBe(true)
    const [{ step }] = pictureRuns(state())
    await act(() => undefined)
    const runs = pictureRuns(state())
    expect(runs[0].step).toEqual(step)
    expect([runs.length, withoutExtraFigure(runs).length]).toEqual([2, distinct])
  }
})

test('the arrow keys stop at every step, in both directions', async () => {
  const { state, place } = await opened()
  const walk = (direction, last) => {
    const seen = new Set()
    for (let i = 0; i < 200 && place() !== last; i++) {
      state().step(direction)
      seen.add(place())
    }
    return [...seen].filter((each) => each.startsWith('at'))
  }
  expect(walk(1, 'at forgotten')).toEqual(['at yes', 'at instant', 'at forgotten'])
  expect(walk(-1, 'at problem')).toEqual(['at instant', 'at yes', 'at problem'])
})

test('Next skips the way to a step, but not its text', async () => {
  const { state, place } = await opened()
  state().storyStep(1)
  state().storyStep(1)
  expect(place()).toBe('at yes')
})

test('Next does not rewind a run that the next step shows under another name', async () => {
  const { store, state, act, place } = await opened('parallel-make')
  for (let i = 0; i < 2; i++) await act((s) => s.storyStep(1))
  const { cursor } = state()
  let from: unknown
  store.subscribe(({ approach }) => {
    from ??= approach?.from
  })
  await act((s) => s.storyStep(1))
  expect([place(), from]).toEqual(['at end', cursor])
})

test('Back undoes every Next: through the answers and the next lesson', async () => {
  const { store, state, act, place } = await opened()
  const page = () => {
    const { document, mode, cursor } = state()
    return [
      document.id,
      mode.kind,
      isAtTakeaway(state()) || place(),
      cursor,
      experimentIndex(state()),
    ]
  }
  store.setState({ successor: 'lost-reply' })
  const pages = []
  while (pages.at(-1)?.[0] !== 'lost-reply') {
    pages.push(page())
    await act((s) => s.storyStep(1))
  }
  for (const earlier of pages.reverse()) {
    await act((s) => s.storyStep(-1))
    expect(page()).toEqual(earlier)
  }
})

test('replies to hidden heartbeats are hidden too', async () => {
  const [{ model, step }] = pictureRuns((await opened('raft-log')).state())
  const { all } = withSubject(model, step.show).unfolded
  const replies = all.filter(({ label }) => label === 'OK')
  expect(replies.length).toBeGreaterThan(0)
  expect(replies.filter(({ request }) => !all.some(({ at }) => at === request)).length).toBe(0)
})

test('between the steps of two-phase-commit no event moves, no round is partial and no text is stale', async () => {
  expect(await playbackProblems(libraryDocument('two-phase-commit'))).toEqual([])
})

test('Next shows an answer whose motion was paused, and only then goes on', async () => {
  const { store, state, act } = testPage(libraryDocument, { plays: false })
  const document = libraryDocument('slow-or-dead')
  await act((s) => s.open(document.id))
  while (!questionHere(state())) {
    await act((s) => s.storyStep(1))
    await act(() => finishApproach(store))
  }
  const question = questionHere(state())
  await act((s) => s.reveal())
  playLesson(store, 0.2)
  await act((s) => s.play(false))
  expect(isAnswerShown(state())).toBe(false)
  await act((s) => s.storyStep(1))
  expect([questionHere(state()), isAnswerShown(state())]).toEqual([question, true])
  await act((s) => s.storyStep(1))
  expect(answerHere(state())).toBeNull()
})
