// Details and “Why?” speak of the selection, and of no other operation.
import { expect, test } from 'vitest'
import { selectionDetails } from '../../analysis/inspector/selection-details.ts'
import { reasonsOf } from '../../analysis/lesson/own-reasons.ts'
import { subjectOf } from '../../analysis/lesson/why-subject.ts'
import { moment } from '../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { causesOf, runOf } from './explanation-tests.ts'

const SAMPLE = sweepSize({ tiers: 4, full: 200 })

export function testPanels(document: ScenarioDocument): void {
  test('no operation carries the verdict of the one before it', async () => {
    const run = await runOf(document)
    const { model } = run
    const { trace } = model
    const { operations } = model.work()
    expect(operations).not.toEqual([])
    const requests = operations.filter(({ isShared }) => !isShared)
    for (const { start, end, label } of requests) {
      const borrowed = reasonsOf(model, start, trace.length).filter(({ at, isTiming }) =>
        isTiming ? at !== end : at < start,
      )
      expect(borrowed, `${label} at record ${start}`).toEqual([])
    }
    const verdicts = model.work().decisions.filter(({ isTiming }) => isTiming)
    for (const { start, end, host } of requests.slice(-SAMPLE)) {
      const selection = { entity: trace.nameOf(host), record: start }
      const borrowed = causesOf(run, run, subjectOf(model, trace.length, { selection })).filter(
        ({ at, reason }) =>
          at !== end && verdicts.some((each) => each.at === at && each.reason === reason),
      )
      expect(borrowed).toEqual([])
    }
  })

  test('the Details of a message under way tell its sending, and not its fate', async () => {
    const { model } = await runOf(document)
    const { trace, setup, unfolded } = model
    const messages = unfolded.all.filter(({ type, label }) => type === 'message' && label)
    for (const { at, entity, node, label, arrivals } of messages.slice(-SAMPLE)) {
      const now = { trace, setup, prefix: at + 1, time: trace.time(at) }
      const details = selectionDetails(model, now, { entity: trace.nameOf(entity), record: at })
      const facts = Object.fromEntries(details?.facts.map(({ term, value }) => [term, value]) ?? [])
      expect(facts).toMatchObject({ from: node.name, contents: label, sent: moment(now.time) })
      for (const { to } of arrivals.filter((arrival) => arrival.at > at))
        if (facts['not yet arrived']) expect(facts['not yet arrived']).toContain(to.name)
        else expect(facts[`at ${to.name}`]).toBe('not yet arrived')
    }
  })
}
