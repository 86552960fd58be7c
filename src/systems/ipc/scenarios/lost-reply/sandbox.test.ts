import { expect, test } from 'vitest'
import { sandboxRun } from '../../../../testing/sandbox/sandbox-run.ts'
import { lostReply } from './document.ts'

const ACTIONS = ['1ms:call:A:add 5', '50ms:crash:S', '60ms:reboot:S', '70ms:call:A:get']

test('the balance survives a crash', async () => {
  const { operations, stageAt, model } = await sandboxRun(lostReply, ACTIONS)
  expect(operations()).toEqual(['add 5: 105', 'get: 105'])
  expect(stageAt(55, 'S')).toContain('105')
  expect(model.work().operations.filter(({ isWrong }) => isWrong)).toEqual([])
})

test('in memory, a crash erases an earlier update, whose reply is not told again', async () => {
  const { model } = await sandboxRun(lostReply, ACTIONS, { storage: 'memory' })
  expect(model.work().operations[0].sentence).toBe(
    'The crash erases the earlier ADD 5, which returned 105',
  )
})

test('the second question names the parameter that its answer changes', () => {
  const [, { question, values }] = lostReply.byHand.questions
  const changed = lostReply.switches.filter(({ key }) => key in values)
  expect(changed).toHaveLength(1)
  expect(question).toContain(`Under Parameters, set the ${changed[0].label.toLowerCase()} to`)
})
