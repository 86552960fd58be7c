// @slow
import { expect, test } from 'vitest'
import { loadSentence } from '../../../../analysis/sandbox/recent-load.ts'
import { userRowAt } from '../../../../analysis/sandbox/user-rows.ts'
import { parseActions } from '../../../../many-runs/text/results/answer-steps.ts'
import { readyNs } from '../../../../scenario/document/by-hand.ts'
import { defaultInputs } from '../../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../../testing/page/page.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { pageAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { at, session, typed } from '../../../../testing/shell/session.ts'
import { lessonModelOf, loadLessonModel } from '../../../../ui/drawing/picture/load-model.ts'
import { setOtherUsers } from '../../../../ui/store/changes/parameter-actions.ts'
import { columnQuestions, otherUsersQuestions } from '../../../../ui/store/modes/sandbox-answer.ts'
import { wholeSystem } from './document.ts'
import { SHARED_STEP, SHARING_QUESTIONS } from './other-users.ts'

const [POOL, MAJORITY, LOCK] = SHARING_QUESTIONS
const SECOND = 1e9

/** For an answer whose steps wait for no event. The page, in which library.test.ts plays it, simulates again after each step. */
function inputsOf({ steps, values }) {
  const inputs = {
    ...defaultInputs(wholeSystem),
    parameters: { ...wholeSystem.sessionParameters, ...values },
    interventions: [typed(0, '')],
  }
  let ns = readyNs(wholeSystem, inputs)
  for (const step of steps) {
    ns += step.afterMs * 1e6
    if (step.do) inputs.interventions.push(...parseActions(step.do, ns))
  }
  return inputs
}

/** The other users' commands up to `seconds`. */
function commandsOf({ parameters, interventions }, seconds) {
  const { commands } = session(interventions, parameters, { horizonNs: seconds * SECOND })
  return commands.filter(({ host, end }) => host !== 'W1' && end !== undefined)
}

test('the answer about the pool quotes three runs, and only the last fills its pool', async () => {
  const inputs = inputsOf(POOL)
  const run = { ...trial(wholeSystem, inputs), inputs }
  const [eight, four] = [8, 4].map(
    (pool) => session(inputs.interventions, { ...inputs.parameters, pool }).summary.metrics,
  )
  const [a, b, c] = [eight, four, run.summary.metrics].map(({ otherBuildMs }) =>
    (otherBuildMs / 1000).toFixed(1),
  )
  expect(POOL.answer).toContain(`${a} s on eight, ${b} s on four and, here, ${c} s on two`)
  expect(four.poolBusyPercent).toBeLessThan(60)
  expect(loadSentence(await loadLessonModel(run), 24)).toMatch(/pool (8[5-9]|9\d)\s%/)
})

test('every user works on without F1, and without F2 only a command that needs no file succeeds', () => {
  const inputs = inputsOf(MAJORITY)
  const [first, second] = inputs.interventions.slice(1).map(({ time }) => time)
  const commands = commandsOf(inputs, 35)
  const between = commands.filter(({ end }) => first < end && end < second)
  expect(new Set(between.map(({ host }) => host)).size).toBe(3)
  expect(between.filter(({ status }) => status !== 0)).toEqual([])
  const after = commands.filter(({ end }) => end > second)
  expect(after.length).toBeGreaterThan(8)
  for (const { line, status } of after) expect(status === 0, line).toBe(line.startsWith('primes'))
})

test('W2’s crash fails only appends to the shared file, and only until W2 is back', async () => {
  const { inputs, cursor } = (await pageAfter(wholeSystem, LOCK.steps, LOCK.values)).state()
  const reboot = at(cursor.time / SECOND, 'reboot', 'W2')
  const interventions = [...inputs.interventions, reboot, typed(35, 'echo W1 >> /tmp/log')]
  const { commands } = session(interventions, inputs.parameters, { horizonNs: 37 * SECOND })
  const crashNs = inputs.interventions.at(-1).time
  const during = commands.filter(({ end }) => crashNs < end && end <= reboot.time)
  expect(new Set(during.map(({ status }) => status === 0)).size).toBe(2)
  for (const { line, status } of during) expect(status !== 0, line).toBe(line.includes('/tmp/log'))
  expect(commands.findLast(({ host }) => host === 'W1').status).toBe(0)
})

test('the three questions are offered only among other users, and stay out of the column', async () => {
  const { store, state, act, open } = testPage(libraryDocument, { plays: false })
  await open(wholeSystem, { entersSandbox: true })
  expect([otherUsersQuestions(state()), columnQuestions(state()).length]).toEqual([[], 1])
  await act(() => setOtherUsers(store, true))
  expect(otherUsersQuestions(state())).toEqual(SHARING_QUESTIONS)
})

test('the lesson’s step shows three builds, and a line there joins them', async () => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(wholeSystem, { page: { step: SHARED_STEP.id } })
  const { run, cursor } = state()
  const lineOn = (host) =>
    userRowAt(lessonModelOf(run), host, run.trace.prefix(cursor)).running.line
  expect(['W2', 'W3', 'W4'].map(lineOn)).toEqual(Array(3).fill('make -B'))
  await act((s) => s.applySuggestion(SHARED_STEP.suggestions[0]))
  expect(state().inputs.interventions).toEqual([typed(cursor.time / SECOND, 'make')])
  expect(otherUsersQuestions(state())).toEqual(SHARING_QUESTIONS)
})
