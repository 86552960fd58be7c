// No kernel option keeps a finished Send's timer running, so this mutant patches the timer itself.
import { expect, onTestFinished, test } from 'vitest'
import { transmitRequest } from '../../../simulation/kernel/v/retransmit.ts'
import { Timeout } from '../../../simulation/kernel/v/timeout.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { firstReply } from '../scenarios/first-reply/document.ts'

test('quiet-after-first-reply catches a kernel that retransmits despite the reply', () => {
  const violated = () => trial(firstReply).summary.violations.map(({ check }) => check)
  expect(violated()).toEqual([])
  const { start } = Timeout.prototype
  onTestFinished(() => {
    Timeout.prototype.start = start
  })
  Timeout.prototype.start = function (durationNs) {
    start.call(this, durationNs)
    const { kernel } = this
    const sender = [...kernel.processes.values()].find((each) => each.awaiting?.timeout === this)
    const { awaiting } = sender
    kernel.sim.after(durationNs, () => {
      if (sender.awaiting !== awaiting) transmitRequest(kernel, sender, awaiting)
    })
  }
  expect(violated()).toContain('quiet-after-first-reply')
})
