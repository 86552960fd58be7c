import { expect, test } from 'vitest'
import { userOf } from '../../../testing/page/page-user.ts'
import { RunPane } from './run-pane.tsx'

const atStep = (lesson, step) => userOf(lesson, { page: { step } })

test('an untested property says so, and the measurements wait for the answer', async () => {
  const { text, act } = await atStep('chorus-ports', 'left')
  expect(text(RunPane)).toMatch(
    /Not tested yet: Migration loses no message.*The simulator’s own checks.*Causes precede effects/s,
  )
  expect(text(RunPane)).not.toContain('Measured')
  await act((s) => s.reveal())
  expect(text(RunPane)).toMatch(/^\s*Final results/)
})

test('each of two runs has its measurements under its own title', async () => {
  const { text } = await atStep('byzantine-generals', 'twin')
  expect(text(RunPane)).toMatch(
    /Run 1: G3 is the traitor\s*Run 2: G1.*Violations and unmet goals\s*0\s*1/s,
  )
})
