// @slow
import { expect, test } from 'vitest'
import { userOf } from '../../../testing/page/page-user.ts'
import { NEW_QUESTION } from './deciders.ts'
import { GoalFields } from './goal-fields.tsx'
import { QuestionForm } from './question-form.tsx'

test('the simulator’s checks and a shell’s semaphores are listed only where they are in use', async () => {
  const { state, markup } = await userOf('whole-system')
  const { document, run } = state()
  const own = document.checks[0]
  const standard = run.setup.checks.find(({ id }) => !document.checks.includes(id))
  const variable = 'P1.host/changes'
  const question = (decider) => markup(QuestionForm, { question: { ...NEW_QUESTION, ...decider } })
  const goal = (violates) => markup(GoalFields, { challenge: { violates } })
  expect(question({})).toContain(`invariant:${own}`)
  expect(question({})).toContain('Variable: F1.files/')
  for (const text of [standard.id, variable]) expect(question({}) + goal(own)).not.toContain(text)
  expect(question({ invariant: standard.id })).toContain(`Invariant: ${standard.label}`)
  expect(question({ variable })).toContain(`Variable: ${variable}`)
  expect(goal(standard.id)).toContain(`Violated: ${standard.label}`)
})
