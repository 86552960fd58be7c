// A frame waits in its receiver's interface until the kernel takes it. A fault in that time must not rewrite the past.
import { describe, expect, test } from 'vitest'
import { defaultInputs } from '../../document/default-inputs.ts'
import { differenceOf } from '../../experiment/difference.ts'
import { pictureEventsOf, timeOf } from '../../experiment/events.ts'
import { libraryDocument } from '../../registry/catalogue.ts'
import { recordRun } from '../../what-if/recorded-run.ts'
import { USERS_WORK, usersDocument } from './users-work.ts'

/** A run's arrivals, and a function that finds what differs if a machine has a fault a nanosecond before one of them. */
async function trialsOf(document) {
  const inputs = defaultInputs(document)
  const { model: usual } = await recordRun(document, inputs)
  const strike = async (arrival, action, { host }) => {
    const time = usual.trace.time(arrival.at) - 1
    const interventions = [{ time, action, target: usual.trace.nameOf(host) }]
    const { model } = await recordRun(document, { ...inputs, interventions })
    const { noveltyOf, missing } = differenceOf(model, usual)
    const changed = pictureEventsOf(model)
      .filter((event) => noveltyOf(event) !== 'same')
      .map((event) => ({ ...event, time: timeOf(model, event) }))
    return [...changed, ...missing].map((event) => ({
      what: `${event.type} of ${event.label} at ${event.node?.name}`,
      afterNs: event.time - time,
    }))
  }
  return { arrivals: pictureEventsOf(usual).filter(({ type }) => type === 'arrival'), strike }
}

// No user's file has point-to-point links.
const LINKS = { name: 'reverse-path', document: libraryDocument('reverse-path') }

describe.each([...USERS_WORK, LINKS])('just before an arrival in $name', ({ document }) => {
  test('a fault changes no earlier event', async () => {
    const { arrivals, strike } = await trialsOf(document)
    for (const action of ['isolate', 'crash', 'reboot']) {
      const differences = await strike(arrivals[0], action, arrivals[0].node)
      expect(
        differences.filter(({ afterNs }) => afterNs < 0),
        action,
      ).toEqual([])
    }
  })
})

describe('a last reply that is already in the interface', () => {
  const document = usersDocument('two-machines')

  test('arrives as before if either machine is isolated', async () => {
    const { arrivals, strike } = await trialsOf(document)
    const last = arrivals.at(-1)
    for (const node of [last.node, last.item.node])
      expect(await strike(last, 'isolate', node)).toEqual([])
  })

  test('is lost when its receiver crashes', async () => {
    const { arrivals, strike } = await trialsOf(document)
    const last = arrivals.at(-1)
    expect(await strike(last, 'crash', last.node)).toContainEqual({
      what: `loss of ${last.label} at ${last.node.name}`,
      afterNs: 0,
    })
  })
})
