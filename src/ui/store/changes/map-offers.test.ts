// @slow
// Where the page offers the map, and what its list says of the user's own runs.
import { expect, test } from 'vitest'
import { triesAsShown } from '../../../many-runs/what-if/as-shown.ts'
import { faultMapOf } from '../../../many-runs/what-if/fault-map.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { MapPane } from '../../experimenting/what-if/map-pane.tsx'
import { PlaceSwitch } from '../../lesson/story/place-switch.tsx'
import { allSuggestions } from '../../lesson/story/suggestions.tsx'
import { linkOf } from '../links/link.ts'
import { linkTo } from '../links/plain-links.ts'
import { mapJobOf, showsMap } from './what-if.ts'

/** Opens the map, makes its runs as a worker would, and returns the text of its list. */
async function listOfMap({ store, state, act, text }) {
  await act((s) => s.visit('map'))
  const job = mapJobOf(state())
  const map = await faultMapOf(job.document, job.inputs, job.kind)
  const tryPoint = triesAsShown(map, job)
  const outcomes = new Map()
  for (const index of map.points.keys()) outcomes.set(index, await tryPoint(index))
  store.setState({ faultMap: { points: map.points, outcomes, expected: null, failure: null } })
  return text(MapPane)
}

test('the map of an empty Sandbox says why it is empty', async () => {
  const user = await userOf('two-phase-commit', { entersSandbox: true })
  expect(await listOfMap(user)).toContain('Give its machines some work first')
})

test('the user’s own run is mapped by its results, and not by the lesson’s cases', async () => {
  const user = await userOf('two-phase-commit')
  const suggestion = allSuggestions(user.state()).find(({ label }) => label === 'Make P1 vote NO')
  await user.act((s) => s.applySuggestion(suggestion))
  const list = await listOfMap(user)
  expect(list).toContain('(failed)')
  const blocks = user
    .state()
    .document.whatIf.cases.find(
      ({ effect, domains }) =>
        effect === 'harms' && domains.some(({ faults }) => faults?.includes('crash')),
    )
  expect(list).not.toContain(blocks.situation)
})

const election = libraryDocument('leader-election')

test.each([
  ['a challenge', linkTo(election, election.challenges[0])],
  ['an exercise', linkTo(libraryDocument('repair-counter'))],
])('%s hides the map, also from its key and link', async (_, link) => {
  const { state, act, text, follow } = pageUser()
  await follow(link)
  const { mode } = state()
  expect(text(PlaceSwitch)).not.toContain('What if?')
  await act((s) => s.visit('map'))
  expect(showsMap(state())).toBe(false)
  const toMap = linkOf({ ...state(), mode: { kind: 'map', of: mode } })
  expect(toMap).toContain('whatif=crash')
  await follow(toMap)
  expect([showsMap(state()), state().mode.kind]).toEqual([false, mode.kind])
})
