// @slow
// What the form of a teacher's challenge says about the run on screen.

import { expect, test } from 'vitest'
import { ChallengeSearch } from '../../../many-runs/search/challenge-search.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { ChallengePane, VerdictBox } from '../../lesson/challenge/challenge-pane.tsx'
import { ChallengeForm } from '../../teaching/annotate/challenge-form.tsx'
import { linkOf } from '../links/link.ts'
import '../links/own-document.ts'
import { finishDraft } from './annotating.ts'

const RULES = { goal: 'Block the participants.', hint: '', faults: 1, actions: ['crash'] }
const inState = (value) => ({ ...RULES, metric: 'participantState', is: '=', value })
const VIOLATED = { ...inState(''), violates: 'transactions-terminate' }
const FAILED = { ...VIOLATED, orAssumptionFails: true }
const CRASH = { time: 120e6, action: 'crash', target: 'C' }

const drafting = (challenge) =>
  userOf('two-phase-commit', { annotation: { title: '', steps: [], takeaway: '', challenge } })

async function paneOf(link) {
  const recipient = pageUser()
  await recipient.follow(link)
  return { ...recipient, pane: () => recipient.text(ChallengePane) }
}

test('the form says why blocking is no violation, and offers goals that it reaches', async () => {
  const { act, text, markup } = await drafting(VIOLATED)
  const form = (challenge) => text(ChallengeForm, { challenge })
  const [firstCheck] = /check:[\w-]+/.exec(markup(ChallengeForm, { challenge: VIOLATED }))
  expect(firstCheck).toBe('check:one-decision')
  expect(form(VIOLATED)).toContain('is not violated in this run')
  await act((s) => s.intervene(CRASH))
  expect(form(VIOLATED)).toMatch(/Not solved.*because its assumption failed/)
  expect(form(inState('in doubt'))).toContain(
    'is in-doubt in this run. The goal is that it is in doubt.',
  )
  expect(form(inState('in-doubt'))).toContain('✓ Solved')
  expect(form(FAILED)).toContain('✓ Solved')
})

test('a failed assumption is a goal that the search finds, and a student’s link is the solution', async () => {
  const teacher = await drafting({ ...FAILED, fixesSeed: true, explanation: 'Only C knows.' })
  await teacher.act((s) => s.intervene(CRASH))
  await teacher.act(() => expect(finishDraft(teacher.store)).toBe(true))
  const student = await paneOf(linkOf(teacher.state()))
  expect(student.pane()).toContain('Not solved')
  expect(student.pane()).not.toMatch(/Only C knows|Seed/)
  const { document } = student.state()
  const search = new ChallengeSearch(document, document.challenges[0])
  let solution = null
  for (let i = 0; i < search.attempts && !solution; i++) solution = search.attempt(i)
  await student.act((s) => s.change(solution))
  const marker = await paneOf(linkOf(student.state()))
  for (const { pane } of [student, marker]) expect(pane()).toMatch(/✓ Solved.*Only C knows/)
  await student.act((s) => s.change({ seed: 2 }))
  expect(student.pane()).toContain('The seed must be 1.')
})

test('a condition is drawn like a caption', async () => {
  const { markup } = await userOf('two-phase-commit')
  const document = libraryDocument('two-phase-commit')
  const metWhen = [{ occurs: { kind: 'crash' }, says: 'C **קורס** באמצע הסבב.' }]
  const challenge = { ...document.challenges[0], metWhen }
  expect(markup(VerdictBox, { document, challenge })).toContain('<bdi dir="rtl">C <b>קורס</b>')
})

test('the form reports a misspelt placeholder in the explanation', async () => {
  const challenge = { ...FAILED, explanation: 'It is {metric:nope}.' }
  const { text } = await drafting(challenge)
  expect(text(ChallengeForm, { challenge })).toContain('There is no metric "nope"')
})
