import { expect, test } from 'vitest'
import { library, libraryDocument } from '../registry/catalogue.ts'
import { formatIntervention } from '../share/interventions.ts'
import { exchange, trial } from '../testing/runs/trial.ts'
import { ACTION_TABLE } from '../trace/actions.ts'
import { Action } from '../trace/kinds.ts'
import { parseFault } from './mutants.ts'
import { drawEpisodes } from './random/draw-wide.ts'
import { drawWideParameters } from './random/parameters.ts'
import { watchTargets } from './random/targets.ts'
import { sweepWide } from './wide-sweep.ts'

const check = 'executed-at-most-once'
const faulty = exchange(2, { checks: [check], options: { duplicateTable: 'off' } })

test('violations are grouped, and the command reproduces them', () => {
  const { unexplained } = sweepWide(faulty, { from: 1, count: 60 })
  expect(unexplained.map((each) => each.check)).toEqual([check])
  const [{ command, says, seeds }] = unexplained
  expect(seeds.length).toBeGreaterThan(1)
  const interventions = [...command.matchAll(/--at "(.*?)"/g)].map(([, text]) => parseFault(text))
  expect(trial(faulty, { seed: seeds[0], interventions }).summary.violations[0].says).toBe(says)
})

test('a seed gives the same result alone, minimised to the one fault that matters', () => {
  for (const seed of sweepWide(faulty, { from: 1, count: 60 }).unexplained[0].seeds) {
    const [{ command }] = sweepWide(faulty, { from: seed, count: 1 }).unexplained
    expect(command.match(/--at "[^:]*:(?!heal|reboot|slow:.*=100")/g)).toHaveLength(1)
  }
})

test('a stopped sweep reports the seeds that it ran', () => {
  let asked = 0
  expect(sweepWide(faulty, { from: 1, count: 60, shouldStop: () => ++asked === 3 }).seeds).toBe(3)
})

test('every action is drawn, singly and in pairs, in a form that the command line accepts', () => {
  const drawn = ['intentions-list', 'ethernet-collision'].flatMap((id) => {
    const collectors = []
    trial(libraryDocument(id), {}, 'nothing', {
      observer: (context) => collectors.push(watchTargets(context, [])),
    })
    const targets = collectors[0]()
    return Array.from({ length: 300 }, (_, seed) => drawEpisodes(seed, targets))
  })
  const faults = drawn.flat(2)
  expect(new Set(faults.map(({ action }) => action))).toEqual(
    new Set(
      Object.keys(Action).filter(
        (action) => action !== 'type' && action !== 'call' && !ACTION_TABLE[action].needsProtocol,
      ),
    ),
  )
  expect(new Set(drawn.map(({ length }) => length))).toEqual(new Set([1, 2]))
  expect(drawn.flat().some(([fault, repair]) => repair?.time - fault.time > 300e9)).toBe(true)
  expect(faults.map(formatIntervention).map(parseFault)).toEqual(faults)
})

test('1,000 seeds visit every value of every choice, but never leave a run without work', () => {
  const document = library.find(({ id }) => id === 'ordered-multicast')
  const drawn = Array.from({ length: 100 }, (_, batch) => drawWideParameters(document, batch))
  for (const parameter of document.switches.filter(({ kind }) => kind === 'choice'))
    expect(new Set(drawn.map((each) => each[parameter.key] ?? parameter.default)).size).toBe(
      parameter.key === 'byHand' ? 1 : parameter.values.length,
    )
})
