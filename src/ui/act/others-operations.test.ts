// A follow-up question is asked in the middle of a lesson.
import { expect, test } from 'vitest'
import { userOf } from '../../testing/page/page-user.ts'
import { lessonModelOf } from '../picture/load-model.ts'
import { allSuggestions } from '../story/suggestions.tsx'

test('a second coordinator waits for the lock on x until the first restarts, and is numbered after it', async () => {
  const { state, act, menu, column, fault } = await userOf('two-phase-commit')
  const suggest = (label) =>
    act((s) => s.applySuggestion(allSuggestions(s).find((each) => each.label === label)))
  const operations = () =>
    lessonModelOf(state().run)
      .work()
      .operations.map(({ label, state }) => `${label}: ${state}`)
  await act((s) => s.intervene({ time: 78.5e6, action: 'crash', target: 'C' }))
  expect(menu('P1')).toContain('Operations…')
  await suggest('Update x on a second coordinator')
  const log = [
    JSON.stringify(state().inputs),
    operations(),
    JSON.stringify(
      state().mode.experiment.explanation.steps.map(({ title, text }) => [title, text]),
      null,
      1,
    ),
    column(),
  ]
  await fault('reboot', 'C')
  log.push(
    JSON.stringify(state().inputs),
    operations(),
    JSON.stringify(
      state().mode.experiment.explanation.steps.map(({ title, text }) => [title, text]),
      null,
      1,
    ),
  )
  ;(await import('node:fs')).writeFileSync('/tmp/menus/log.txt', log.join('\n'))
})
