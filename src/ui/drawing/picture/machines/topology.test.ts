import { expect, test } from 'vitest'
import { faultMenu } from '../../../../analysis/faults/fault-menu.ts'
import { buildLessonModel } from '../../../../analysis/lesson/build.ts'
import { exchange, trial } from '../../../../testing/runs/trial.ts'
import { sceneOf } from '../scene.ts'
import { overlap } from '../sketch.ts'
import { loadGraphLayout } from './graph-layout.ts'

await loadGraphLayout()

const hosts = ['A', 'G', 'S'].map((name, i) => ({ name, metre: 10 * i }))
const document = (preset) => ({
  ...exchange(1, {
    network: { preset },
    hosts: [...hosts, { name: 'H', metre: 0, network: 'none' }],
  }),
  networks: [{ name: 'wan', preset: 'wan', attach: [{ host: 'G' }, { host: 'H' }] }],
})
function targets(run) {
  const model = buildLessonModel(run, [])
  const cursor = run.trace.cursorAfter(model.traffic.all[0]?.at ?? 0)
  return sceneOf([{ model, cursor }], undefined, { width: 900, height: 600 })[0].sketch.targets
}

test.each(['eth10', 'ring12'])(
  '%s and a line: a stable layout, with the cut on its own network',
  (preset) => {
    const run = trial(document(preset), {
      interventions: [{ time: 0, action: 'cut', target: 'wan', amount: 0 }],
    })
    const all = targets(run)
    expect(targets(run)).toEqual(all)
    expect(all.map(({ type }) => type).join(' ')).toBe(
      'machine machine machine machine network partition message',
    )
    for (const a of all) expect(all.filter((b) => overlap(a.box, b.box))).toEqual([a])
    expect(all.filter(({ description }) => description.includes(', cut'))).toMatchObject([
      { entity: 'wan' },
    ])
    expect(
      faultMenu({ ...run, prefix: run.trace.length, time: 1e9 }, 'wan').choices[1],
    ).toMatchObject({
      vain: null,
      intervention: { action: 'heal', target: 'wan' },
    })
  },
)

test('a bus with one station is left out, and the earlier machine of a fork is on top', () => {
  const lines = ['A-S', 'A-B', 'S-C', 'B-C'].map((name) => ({
    name,
    preset: 'wan',
    attach: name.split('-').map((host) => ({ host })),
  }))
  const hosts = ['A', 'S', 'B', 'C'].map((name) => ({
    name,
    metre: 0,
    network: name === 'A' ? 'cable' : 'none',
  }))
  const all = targets(trial({ ...exchange(1, { hosts }), networks: lines }))
  const top = (name) => all.find(({ entity }) => entity === name).box.y
  expect(all.filter(({ type }) => type === 'network').map(({ entity }) => entity)).toEqual(
    lines.map(({ name }) => name),
  )
  expect(top('S')).toBeLessThan(top('B'))
})

test('two networks between the same machines do not cover each other', () => {
  const spare = { name: 'spare', preset: 'eth10', attach: [{ host: 'A' }, { host: 'S' }] }
  const [a, b] = targets(trial({ ...exchange(1), networks: [spare] })).filter(
    ({ type }) => type === 'network',
  )
  expect(overlap(a.box, b.box)).toBe(false)
})
