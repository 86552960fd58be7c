// @slow
// A message waits in its receiver's interface, and then for its process. Neither wait may falsify the picture.
import { describe, expect, test } from 'vitest'
import { isReply } from '../../analysis/lesson/exchanges.ts'
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { differenceOf } from '../../explanation/difference.ts'
import { pictureEventsOf, timeOf } from '../../explanation/events.ts'
import { recordRun } from '../../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { raysOf } from '../../ui/drawing/picture/sequence/arrows.ts'
import { mapDiagram, momentOfMap } from '../../ui/experimenting/what-if/map-diagram.ts'
import { documentFrom } from '../protocols/planted.ts'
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
    // The later two have earlier events that could change, such as a message that still waits.
    const struck = new Set([arrivals[0], arrivals[arrivals.length >> 1], arrivals.at(-1)])
    expect(struck.size).toBeGreaterThan(1)
    for (const arrival of struck)
      for (const action of ['isolate', 'crash', 'reboot']) {
        const differences = await strike(arrival, action, arrival.node)
        const fault = `${action} before ${arrival.label} reaches ${arrival.node.name}`
        if (action === 'crash') expect(differences, fault).not.toEqual([])
        expect(
          differences.filter(({ afterNs }) => afterNs < 0),
          fault,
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

/** The pairs of messages of which the later one lands first, although the trace does not have it taken first. */
function overtakings({ trace, setup, unfolded }: LessonModel): string[] {
  const takes = recordsOf(trace, ['received', 'messageTaken']).map((record) => {
    const process = record.type === 'received' ? record.receiver : record.recipient
    return { ...record, by: trace.within(process, EntityType.host) }
  })
  const landings = unfolded.all.flatMap((item) =>
    item.arrivals.flatMap(({ to, at, taken = at, lost, staysOffLane }) => {
      if (lost || staysOffLane) return []
      // A handler, a blocked sender or a kernel takes these at once.
      const isAtOnce = setup.protocol || isReply(item) || item.dashed
      const exchange = isAtOnce ? NONE : trace.within(item.entity, EntityType.exchange)
      const take = takes.find(({ entity, by }) => entity === exchange && by === to.host)
      return {
        label: item.label,
        to,
        at,
        lands: taken,
        take: isAtOnce ? at : (take?.index ?? NONE),
      }
    }),
  )
  return landings.flatMap((a) =>
    landings
      .filter((b) => b.to === a.to && a.at < b.at && b.lands < a.lands && a.take <= b.take)
      .map((b) => `${b.label} lands before ${a.label} at ${a.to.name}`),
  )
}

test.each(USERS_WORK)(
  'in $name, arrows land in the order in which they arrive or are taken',
  async ({ document }) => {
    const inputs = defaultInputs(document)
    const { model } = await recordRun(document, inputs)
    expect(overtakings(model)).toEqual([])
    // A crash leaves the messages that still wait untaken.
    const waits = model.unfolded.all.flatMap(({ arrivals }) =>
      arrivals.filter(({ taken }) => taken),
    )
    for (const { to, taken } of waits.slice(0, 5)) {
      const [time, target] = [model.trace.time(taken) + 1, model.trace.nameOf(to.host)]
      const interventions = [{ time, action: 'crash', target }]
      const crashed = await recordRun(document, { ...inputs, interventions })
      expect(overtakings(crashed.model), `${target} crashes at ${time} ns`).toEqual([])
    }
  },
)

describe('a quote that is never taken', () => {
  /** How the arrows of the two quotes end, if the buyer does something between asking and taking. */
  async function quotesAfter(...operations: object[]): Promise<string[]> {
    const scenario = JSON.parse(USERS_WORK.find(({ name }) => name === 'quotes.scenario.json').text)
    scenario.processes.at(-1).args.do.splice(1, 0, ...operations)
    const document = documentFrom(JSON.stringify(scenario))
    const { model } = await recordRun(document, defaultInputs(document))
    expect(overtakings(model)).toEqual([])
    const moment = momentOfMap(model, 'lose')
    const { layout, grid } = mapDiagram(moment, { width: 1000, height: 600 }, { start: 0 })
    return layout.slots
      .filter(({ item }) => item.label.startsWith('QUOTE'))
      .map((slot) => {
        const [{ tip, wait }] = raysOf(moment, layout, slot, 1000)
        const end = wait.at(-1) ?? tip
        const lands = end[1] === grid.y(0) ? 'lands' : 'stays off the lane'
        return `${slot.item.label} ${end[0] > tip[0] ? 'waits and ' : ''}${lands}`
      })
  }

  test('does not make the first quote wait', async () => {
    expect(await quotesAfter()).toEqual(['QUOTE(10) lands', 'QUOTE(20) lands'])
  })

  test('stays off the lane while the first quote waits', async () => {
    expect(await quotesAfter({ sleep: { ms: 10 } }, { mark: 'ready' })).toEqual([
      'QUOTE(10) waits and lands',
      'QUOTE(20) stays off the lane',
    ])
  })
})
