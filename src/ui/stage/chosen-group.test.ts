import { expect, test } from 'vitest'
import { defaultInputs } from '../../document/default-inputs.ts'
import { firstReply } from '../../systems/groups/scenarios/first-reply/document.ts'
import { trial } from '../../testing/trial.ts'
import type { Sizes } from './sizes.ts'
import { pictureOf } from './stage-picture.ts'
import type { SvgNode } from './svg-patch.ts'

const sizes: Sizes = {
  ...{ note: 12, label: 13, name: 15, tick: 11, unit: 1 },
  width: (text) => text.length * 7,
}
const inputs = defaultInputs(firstReply)
const state = {
  ...{ run: { inputs, ...trial(firstReply, inputs) }, other: null, document: firstReply },
  ...{ cursor: { time: 1e6, ordinal: -1 }, hover: null, playing: false },
}
const all = (nodes: readonly SvgNode[]): readonly SvgNode[] =>
  nodes.flatMap((node) => [node, ...all(node.children ?? [])])

test('a chosen group has a ring on both sides of the cable, a member of it one', () => {
  const rings = (entity: string): number => {
    const { nodes } = pictureOf({ ...state, selection: { entity } }, 1000, 400, sizes, [0, 0])
    return all(nodes).filter(({ attributes }) => attributes?.class === 'ring').length
  }
  expect([rings('file-servers'), rings('S1.server')]).toEqual([2, 1])
})
