// @slow
// Two runs that are alike up to a fault must look alike up to it, wherever the cursor is.
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { faultMapOf } from '../../many-runs/what-if/fault-map.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { FAULT_KINDS } from '../../scenario/document/fault-kinds.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { endOf, jump } from '../../ui/store/playback/lesson-playback.ts'
import { spread } from '../case-sweep/results.ts'
import { sampleOf, sweepSize } from '../harness/sweep-size.ts'
import { diagramsOf } from '../library/drawn-diagram.ts'
import { testPage } from '../page/page.ts'
import { USERS_WORK, usersDocument } from './users-work.ts'
import '../../ui/store/links/own-document.ts'

const LAPTOP = { width: 1006, height: 640 }
const FAULTS_OF_A_KIND = sweepSize({ tiers: 2, full: 10 })

/** Opens Compare for a fault. `at` moves the cursor, and reads both diagrams. */
async function showBoth(document, fault) {
  const { store, state, open, act } = testPage(undefined, { plays: false })
  await open(document, { authored: true })
  await act((s) => s.intervene(fault))
  await act((s) => s.compare())
  const at = async (time) => {
    await act(() => jump(store, { time, ordinal: -1 }))
    const runs = pictureRuns(state())
    return { runs, diagrams: diagramsOf(runs, sceneOf(runs, undefined, LAPTOP)) }
  }
  return { at, restNs: state().cursor.time, endNs: endOf(state()).time }
}

/** When each message that begins on the page is sent. */
const sendTimes = ({ model, layout: { scroll } }) =>
  scroll.items
    .slice(scroll.earlier, scroll.end)
    .filter(({ type }) => type === 'message')
    .map(({ at }) => model.trace.time(at))

test('a fault that changes no message leaves both runs the same arrows, also beyond the result', async () => {
  const document = usersDocument('print-room.scenario.json')
  const { at, restNs } = await showBoth(document, parseFault('16.6ms:isolate:L'))
  for (const time of [15e6, restNs, 30e6]) {
    const [changed, usual] = (await at(time)).diagrams.map(sendTimes)
    expect(changed).toEqual(usual)
    expect(changed).not.toEqual([])
  }
})

test('after Earlier in either run, both pages end with the same message', async () => {
  const document = usersDocument('quotes.scenario.json')
  const { at, restNs } = await showBoth(document, parseFault('150ms:reboot:S1'))
  const { runs, diagrams } = await at(restNs)
  for (const { sketch } of diagrams) {
    const { pan } = sketch.targets.find(({ label }) => label === '‹ Earlier')
    const lastMessages = sceneOf(runs, undefined, LAPTOP, { zoom: 1, pan })
      .filter(({ name }) => name.endsWith('Sequence diagram'))
      .map((panel) => panel.sketch.targets.findLast(({ type }) => type === 'message').label)
    expect(lastMessages).toEqual(['SHIP', 'SHIP'])
  }
})

test.each(sampleOf(USERS_WORK))(
  'in $name, both pages are alike before the runs part, and neither reaches back afterwards',
  async ({ document }) => {
    let compared = 0
    for (const kind of FAULT_KINDS) {
      const map = await faultMapOf(document, defaultInputs(document), kind)
      for (const { fault } of spread(map.points, FAULTS_OF_A_KIND)) {
        const { at, restNs, endNs } = await showBoth(document, fault)
        const near = [-1e6, 1e6, 2e7].map((ns) => fault.time + ns)
        for (const time of [restNs, endNs, ...near.filter((each) => each > 0 && each < endNs)]) {
          const { runs, diagrams } = await at(time)
          const { sharedNs } = runs[0].step.show.history
          const where = `${formatIntervention(fault)} at ${time} ns`
          const [changed, usual] = diagrams.map(sendTimes)
          if (time >= sharedNs) {
            expect(Math.min(...changed, ...usual), where).toBeGreaterThanOrEqual(sharedNs)
            compared++
          } else if (fault.time > sharedNs) {
            const [own, other] = [changed, usual].map((page) => page.filter((sent) => sent <= time))
            expect(own, where).toEqual(other)
          }
        }
      }
    }
    expect(compared).toBeGreaterThan(0)
  },
  120_000,
)
