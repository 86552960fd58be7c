import { expect, test } from 'vitest'
import { defaultInputs } from '../../document/default-inputs.ts'
import type { ScenarioDocument } from '../../document/document.ts'
import { firstReply } from '../../systems/groups/scenarios/first-reply/document.ts'
import { replyImplosion } from '../../systems/groups/scenarios/reply-implosion/document.ts'
import { trial } from '../../testing/trial.ts'
import { EntityType } from '../../trace/entities.ts'
import type { Sizes } from './sizes.ts'
import { pictureOf } from './stage-picture.ts'

const usual: Sizes = {
  note: 12,
  label: 13,
  name: 15,
  tick: 11,
  unit: 1,
  width: (text) => text.length * 6,
}
const projector: Sizes = {
  note: 18,
  label: 20,
  name: 23,
  tick: 18,
  unit: 1.3,
  width: (text) => text.length * 9,
}

function objectsAt(document: ScenarioDocument, time: number, w: number, h: number, sizes: Sizes) {
  const inputs = defaultInputs(document)
  const run = { inputs, ...trial(document, inputs) }
  const cursor = { time, ordinal: 0 }
  const nothing = { other: null, selection: null, hover: null, playing: false }
  const state = { ...nothing, run, cursor, document }
  return { run, tracedObjects: pictureOf(state, w, h, sizes, [0, 0]).tracedObjects }
}

test.each([
  [1040, 350, usual],
  [1040, 420, usual],
  [1040, 700, usual],
  [390, 340, usual],
  [432, 280, usual],
  [880, 360, projector],
])('of seventeen machines each shows its process: %i by %i', (w, h, sizes) => {
  const { run, tracedObjects } = objectsAt(replyImplosion, 4_200_000, w, h, sizes)
  const { trace } = run
  const shown = new Set(tracedObjects.map(({ mark }) => mark.entity))
  const missing = run.setup.hosts.filter(
    ({ entity }) =>
      !trace
        .childrenOf(entity)
        .some(
          (child) => trace.typeOf(child) === EntityType.process && shown.has(trace.nameOf(child)),
        ),
  )
  expect(missing.map(({ name }) => name)).toEqual([])
})

test.each([
  [1040, 330, usual],
  [880, 300, projector],
])(
  'the counter that each replica keeps can be seen without selecting it: %i by %i',
  (w, h, sizes) => {
    const { tracedObjects } = objectsAt(firstReply, 39_000_000, w, h, sizes)
    const counters = tracedObjects.filter(({ says }) => says.startsWith('counter on S'))
    expect(counters).toHaveLength(5)
  },
)
