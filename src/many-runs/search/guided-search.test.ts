// @slow
import { describe, expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { ACTION_TABLE } from '../../simulation/trace/actions.ts'
import { Action } from '../../simulation/trace/kinds.ts'
import { exchange, trial } from '../../testing/runs/trial.ts'
import { searchGuided } from './guided-search.ts'
import { Setting } from './guided-setting.ts'
import { parseFault } from './mutants.ts'
import { KINDS } from './random/draw-wide.ts'
import { extend } from './random/extend.ts'
import { drawWideParameters, fixesOn } from './random/parameters.ts'
import { watchEvents } from './random/run-events.ts'
import { watchTargets } from './random/targets.ts'

const check = 'executed-at-most-once'
const faulty = exchange(2, { checks: [check], options: { duplicateTable: 'off' } })

function replay(document, command) {
  const all = (pattern) => [...command.matchAll(pattern)].map(([, text]) => text)
  const parameters = all(/--set (\S+)/g)
    .map((each) => each.split('='))
    .map(([key, value]) => [key, Number.isNaN(Number(value)) ? value : Number(value)])
  return trial(document, {
    seed: Number(all(/--seed (\d+)/g)[0]),
    parameters: Object.fromEntries(parameters),
    interventions: all(/--at "(.*?)"/g).map(parseFault),
  }).summary
}

function runsOf(id, count) {
  const document = libraryDocument(id)
  const start = { parameters: fixesOn(document), work: [], episodes: [] }
  const setting = new Setting(document, 1, start, { favoursSilences: false })
  return Array.from({ length: count }, () => setting.next())
}

describe('the report', () => {
  test('groups violations, and its command reproduces them with the one fault that matters', () => {
    const { unexplained } = searchGuided(faulty, { from: 1, count: 60 })
    expect(unexplained.map((each) => each.check)).toEqual([check])
    const [{ command, says, seeds }] = unexplained
    expect(seeds.length).toBeGreaterThan(1)
    expect(replay(faulty, command).violations[0].says).toBe(says)
    expect(command.match(/--at "[^:]*:(?!heal|reboot|slow:.*=100")/g)).toHaveLength(1)
  })

  test('depends only on the request', () => {
    const search = (from) => searchGuided(faulty, { from, count: 40, excuses: 1 })
    expect(search(1)).toEqual(search(1))
    expect(search(2)).not.toEqual(search(1))
  })

  test('counts the runs that a stopped search has made', () => {
    const shouldStop = ({ seeds }) => seeds === 3
    expect(searchGuided(faulty, { from: 1, count: 60, shouldStop }).seeds).toBe(3)
  })

  test('has an excused run for each limit, whose command gives the same sentence', () => {
    const document = libraryDocument('two-phase-commit')
    const { limits, excused } = searchGuided(document, { from: 1, count: 40, excuses: 1 })
    expect(excused).not.toEqual([])
    expect(excused.map((each) => `${each.check}: ${each.limit}`)).toEqual(Object.keys(limits))
    for (const { command, ...limit } of excused)
      expect(replay(document, command).limits).toContainEqual(expect.objectContaining(limit))
  })
})

test('a Python lesson’s planted bug is found only if it is asked for', () => {
  const search = (request) =>
    searchGuided(libraryDocument('snapshots'), { from: 1, count: 60, ...request }).unexplained
  expect(search({})).toEqual([])
  expect(search({ parameters: { channels: 'unordered' } })[0].check).toBe('conserved')
})

describe('the faults', () => {
  test('include every action and long outages, in a form that the command line accepts', () => {
    const episodes = ['intentions-list', 'ethernet-collision'].flatMap((id) => {
      const watched = []
      trial(libraryDocument(id), {}, 'nothing', {
        observer: (context) => watched.push(watchEvents(context), watchTargets(context, [])),
      })
      const draw = { random: new RandomStream(1, 'test'), targets: watched[1]() }
      const lead = { episodes: [], events: watched[0].events, at: 0 }
      const mix = { kinds: KINDS, favoursSilences: false }
      return Array.from({ length: 300 }, () => extend(draw, mix, lead)).flat()
    })
    const faults = episodes.flat()
    expect(new Set(faults.map(({ action }) => action))).toEqual(
      new Set(
        Object.keys(Action).filter(
          (action) => action !== 'type' && action !== 'call' && !ACTION_TABLE[action].needsProtocol,
        ),
      ),
    )
    expect(episodes.some(([fault, repair]) => repair?.time - fault.time > 300e9)).toBe(true)
    expect(faults.map(formatIntervention).map(parseFault)).toEqual(faults)
  })

  test('of a Python protocol are those that it claims, and they take effect', () => {
    const actionsIn = (id) =>
      new Set(runsOf(id, 30).flatMap(([, { hits }]) => hits.map(({ fault }) => fault)))
    expect(actionsIn('causal-multicast')).toEqual(new Set(['delay']))
    expect([...actionsIn('paxos')]).toEqual(expect.arrayContaining(['isolate', 'heal', 'reboot']))
  })
})

test('100 settings visit every value of every choice, but never leave a run without work', () => {
  const document = libraryDocument('ordered-multicast')
  const drawn = Array.from({ length: 100 }, (_, i) => drawWideParameters(document, 30 * i + 11))
  for (const parameter of document.switches.filter(({ kind }) => kind === 'choice'))
    expect(new Set(drawn.map((each) => each[parameter.key] ?? parameter.default)).size).toBe(
      parameter.key === 'byHand' ? 1 : parameter.values.length,
    )
})
