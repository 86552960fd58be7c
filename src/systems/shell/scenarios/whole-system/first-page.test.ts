import { expect, test } from 'vitest'
import { defaultInputs } from '../../../../document/default-inputs.ts'
import { libraryDocument } from '../../../../registry/catalogue.ts'
import { testPage } from '../../../../testing/page/page.ts'
import { command } from '../../../../testing/runs/command.ts'
import { typed } from '../../../../testing/shell/session.ts'
import { pageHere } from '../../../../ui/store/story/steps.ts'
import { wholeSystem } from './document.ts'

test.for([
  [{ tour: 'off' }, 'lesson-takeaway'],
  [{ pool: 1 }, 'write'],
  [{ otherUsers: 'brief' }, 'write'],
])('with %j, the lesson has its first page, and Next leaves it', async ([parameters, next]) => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(wholeSystem, { inputs: { ...defaultInputs(wholeSystem), parameters } })
  expect(pageHere(state())).toBe('start')
  await act((s) => s.storyStep(1))
  expect(pageHere(state())).toBe(next)
})

test('the command line finds the first step in a short session', async () => {
  const { out } = await command('run', 'whole-system', '--at', '0ns:type:W1:ls', '--json')
  const { metrics, missingBeats } = JSON.parse(out)
  expect(metrics.simulatedMs).toBeLessThan(1000)
  expect(missingBeats).toContain('group')
  expect(missingBeats).not.toContain('start')
})

test('a line on the first page begins a new session', async () => {
  const { state, act, open } = testPage(libraryDocument, { plays: false })
  await open(wholeSystem, { page: { step: 'start' } })
  await act((s) => s.typeLine('W2', 'ls'))
  expect(state().inputs.interventions).toEqual([typed(0, 'ls', 'W2')])
  expect(state().inputs.parameters).toEqual(wholeSystem.sessionParameters)
})
