import { expect, test } from 'vitest'
import { defaultInputs } from '../../document/default-inputs.ts'
import { processMigration } from '../../systems/migration/scenarios/process-migration/document.ts'
import { trial } from '../../testing/trial.ts'
import type { Intervention } from '../../trace/run-inputs.ts'
import type { RunView } from '../store/app-state.ts'
import type { Sizes } from './sizes.ts'
import { pictureOf } from './stage-picture.ts'

const sizes: Sizes = {
  note: 12,
  label: 13,
  name: 15,
  tick: 11,
  unit: 1,
  width: (text) => text.length * 7,
}
const MOVED_NS = 6_000_000_000

function run(...interventions: Intervention[]): RunView {
  const inputs = { ...defaultInputs(processMigration), interventions }
  return { inputs, ...trial(processMigration, inputs) }
}

test.each([
  ['lies', 1040, 380],
  ['stands', 380, 700],
])('before two runs part, all stands in the same places: the cable %s', (_, width, height) => {
  const state = {
    run: run({ time: MOVED_NS + 300_000_000, action: 'crash', target: 'New' }),
    other: run(),
    cursor: { time: MOVED_NS, ordinal: 0 },
    selection: null,
    hover: null,
    document: processMigration,
    playing: false,
  }
  const { tracedObjects } = pictureOf(state, width, height, sizes, [0, 0])
  const [dx, dy] = width > height ? [width / 2, 0] : [0, height / 2]
  const placesIn = (comparedRun: 1 | 2) =>
    tracedObjects
      .filter(({ mark }) => (mark.comparedRun ?? 1) === comparedRun)
      .map(({ mark, box }) => {
        const [x, y] = comparedRun === 1 ? [box.x + dx, box.y + dy] : [box.x, box.y]
        return [mark.entity, ...[x, y, box.w, box.h].map(Math.round)].join(' ')
      })
  expect(placesIn(1).length).toBeGreaterThan(10)
  expect(placesIn(1)).toEqual(placesIn(2))
})
