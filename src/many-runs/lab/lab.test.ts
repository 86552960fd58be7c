// @slow
/** Every enforced row is within its tolerance and depends on the presets. */
import { beforeAll, describe, expect, test } from 'vitest'
import { cell, tableOf, updateGeneratedList } from '../../../scripts/lib/pages.mjs'
import { brief, figure } from '../../analysis/wording/numbers.ts'
import {
  CATEGORIES,
  CATEGORY_IDS,
  isRecalled,
  provenanceLabel,
} from '../../analysis/wording/provenance.ts'
import { groupBy } from '../../base/group-by.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { library, libraryDocument, measured } from '../../scenario/registry/catalogue.ts'
import { NETWORK_PRESETS } from '../../simulation/hardware/ethernet/network-presets.ts'
import { SUN_PRESETS } from '../../simulation/kernel/costs/costs.ts'
import {
  independentPredictions,
  isPublishedPrediction,
} from '../../testing/reference/independent-predictions.ts'
import { figureRows, knownMiss } from './figure-rows.ts'
import { isExact, runsOf } from './measure.ts'
import { hasTolerance, isEnforced, type LabRow, resultOf, rowRequests } from './row.ts'
import { labRows } from './rows.ts'
import { keyOf } from './run-request.ts'
import { runRequests } from './run-requests.ts'
import { tableRow } from './table.ts'
import { canEnforce } from './tags.ts'

/** Hours of simulated time: the scenario's own test covers these. */
const isLong = ({ measure: { run } }) =>
  run.scenario === 'processor-pool' && 'minutes' in run.parameters
const all = labRows([...library, ...measured])
const results = new Map()

/** Runs on demand, so that `-t SCENARIO` pays only for that scenario. */
function measureRow(row, known) {
  const missing = rowRequests(row).filter((each) => !known.has(keyOf(each)))
  for (const [key, result] of runRequests(missing, libraryDocument)) known.set(key, result)
  return resultOf(row, known)
}
const baseline = (row) => measureRow(row, results)

test('rows have unique ids, a source and a machine, and no internal notes', () => {
  expect(new Set(all.map(({ id }) => id)).size).toBe(all.length)
  for (const row of all) {
    for (const text of [row.figure, row.source, row.tag, row.network, row.clock])
      expect(text, row.id).not.toBe('')
    expect([row.figure, row.source, row.note, row.notEnforcedReason].join(' '), row.id).not.toMatch(
      /\[(MEM|SRC|ABS|SEED|TXT|DER)|†|fact sheet|throw-away|\bgated\b|not re-read|not read again/,
    )
  }
})

test('no measurement counts as two predictions', () => {
  const keys = inCategory('prediction').map((row) => JSON.stringify([row.source, row.expected]))
  expect(keys.filter((key, i) => keys.indexOf(key) !== i)).toEqual([])
})

test('a predicted measurement is neither fitted nor our own', () => {
  for (const row of inCategory('prediction')) {
    expect(row.calibrated, row.id).toBe(false)
    expect(['published', 'recalled'], row.id).toContain(provenanceLabel(row.tag))
  }
})

test.each(all.filter((row) => isEnforced(row) && !isLong(row)).map((row) => [row.id, row]))(
  '%s is within its tolerance',
  (_, row) => {
    const { verdict, spread, sentence } = baseline(row)
    expect([verdict, spread?.mean, sentence]).toEqual(['inside', spread?.mean, null])
  },
)

// A row may average several seeds or replace a scenario's figure, but the page shows the figure beside its own run.
const figures = library.flatMap((document) =>
  figureRows([document]).map((row, i) => [
    row.id,
    { ...row, seeds: [document.seed ?? 1] },
    knownMiss(document, document.figures[i]),
  ]),
)
test.each(figures)('%s is computed, and met or missed as declared', (_, row, isMiss) => {
  const { spread, judgement } = baseline(row)
  expect(spread?.mean).toBeTypeOf('number')
  if (isMiss) expect(judgement.inside).toBe(false)
  else if (canEnforce(row.tag, false) || provenanceLabel(row.tag) === 'derived')
    expect(judgement.inside).toBe(true)
})

const inCategory = (id) => all.filter(({ category }) => category === id)

const errorOf = (row) => baseline(row).judgement?.percent
const isFarOff = (row) => Math.abs(errorOf(row)) > 10
const whyMissed = (row) =>
  row.notEnforcedReason !== undefined && hasTolerance(row) ? row.notEnforcedReason : row.note

test.each(inCategory('prediction').map((row) => [row.id, row]))(
  '%s is within a tenth of the measurement, or says why not',
  (_, row) => {
    expect(errorOf(row)).toBeTypeOf('number')
    if (isFarOff(row)) expect(whyMissed(row)).not.toBe('')
    // A published measurement that the model meets is enforced.
    else if (!isRecalled(row.tag)) expect(isEnforced(row)).toBe(true)
  },
)

const publishedPredictions = all.filter(isPublishedPrediction)
const independent = independentPredictions(all)

test('every published prediction belongs to exactly one independent prediction', () => {
  const idsOf = (rows) => rows.map(({ id }) => id).sort()
  expect(idsOf(independent.flatMap(({ rows }) => rows))).toEqual(idsOf(publishedPredictions))
  expect(independent.filter(({ rows }) => rows.length === 0)).toEqual([])
})

test('totals that we derive from QuickSilver’s costs are not called published', () => {
  const totals = all.filter(({ source }) => source.includes('Haskin'))
  expect(new Set(totals.map(({ tag }) => provenanceLabel(tag)))).toEqual(new Set(['derived']))
})

function evidence() {
  const met = independent.filter(({ rows }) => !rows.some(isFarOff))
  const near = publishedPredictions.filter((row) => !isFarOff(row))
  return `The model makes ${independent.length} independent predictions, of which ${met.length} are within 10 % at every listed point. They consist of
${publishedPredictions.length} published measurements, of which ${near.length} are within 10 %. The points of one curve count as one prediction.\n`
}

function independentTable() {
  return tableOf(
    ['Independent prediction', 'Measurements', 'Missed by over 10 %'],
    independent.map(({ name, rows }) => [name, rows.length, rows.filter(isFarOff).length]),
  )
}

function misses() {
  const missed = inCategory('prediction').filter(isFarOff)
  const rows = [...new Set(missed.map(whyMissed))].map((why) => {
    const its = missed.filter((row) => whyMissed(row) === why)
    const names = its.map((row) => `${row.figure}: ${formatError(errorOf(row))}`)
    return [names.join('; '), why].map(cell)
  })
  return `\n${evidence()}This grouping is our judgement, and leaves out the recalled values.\n\n${independentTable()}\nThese are the misses, including those of recalled values:\n\n${tableOf(['Error', 'Cause'], rows)}`
}
const formatError = (percent) => `${percent > 0 ? '+' : '−'}${Math.round(Math.abs(percent))} %`

function documented(row) {
  const { spread, judgement } = isLong(row) ? {} : baseline(row)
  const { published, unit, tolerance, gated } = tableRow(row, results)
  const band = typeof published === 'number' ? [published] : [published.from, published.to]
  const missed = judgement?.inside === false ? ', **missed**' : ''
  return [
    row.figure,
    `${`${band.map(figure).join(' to ')} ${unit}`.trim()} (${provenanceLabel(row.tag)})`,
    spread ? `${figure(brief(spread.mean))} ${unit}`.trim() : 'see the lab',
    hasTolerance(row) ? `${tolerance}${gated ? ', enforced' : ''}${missed}` : 'none stated',
  ].map(cell)
}

const workOf = (row: LabRow): string | undefined => /^([^:(]+? \d{4})[,:] /.exec(row.source)?.[1]

/** `shared` is the beginning of every row's source, which the caption gives once. */
function sourceTable(caption: string, rows: readonly LabRow[], shared: string): string {
  const head = ['Figure', 'Reference', 'Simulated', 'Tolerance']
  const rests = rows.map(({ source }) => source.slice(shared.length).replace(/^[,:] /, ''))
  const hasSources = rests.some((rest) => rest !== '')
  const cells = rows.map((row, i) => [...documented(row), ...(hasSources ? [cell(rests[i])] : [])])
  return `${caption}\n\n${tableOf(hasSources ? [...head, 'Source'] : head, cells)}`
}

/** A work with many rows has a table of its own, so that no row repeats its citation. */
function tablesByWork(rows: readonly LabRow[]): string {
  const works = [...groupBy(rows, workOf)].filter(([work, its]) => work && its.length >= 4)
  const others = rows.filter((row) => !works.some(([, its]) => its.includes(row)))
  const tables = works.map(([work, its]) => {
    const shared = its.every(({ source }) => source === its[0].source) ? its[0].source : work
    return sourceTable(`From ${shared}:`, its, shared)
  })
  const caption = works.length > 0 ? 'From other sources:' : ''
  return [...tables, sourceTable(caption, others, '').trimStart()].join('\n')
}

test('docs/figures.md is up to date (UPDATE_GOLDEN=1 rewrites it)', { timeout: 300_000 }, () => {
  const text = CATEGORY_IDS.map((id) => {
    const { title, about } = CATEGORIES[id]
    const rows = inCategory(id)
    const body = id === 'test' ? `The lab lists all ${rows.length}.\n` : tablesByWork(rows)
    return `\n## ${title}\n\n${about}\n\n${body}${id === 'prediction' ? misses() : ''}`
  }).join('')
  expect(updateGeneratedList('docs/figures.md', 'figures', `${text}\n`)).toBe(`${text}\n`)
})

test('the README’s counts are up to date (UPDATE_GOLDEN=1 rewrites them)', {
  timeout: 300_000,
}, () => {
  const counts = CATEGORY_IDS.map((id) => {
    const rows = id === 'prediction' ? publishedPredictions : inCategory(id)
    const recalled = rows.filter(({ tag }) => isRecalled(tag))
    return [CATEGORIES[id].title, rows.length, rows.filter(isEnforced).length, recalled.length]
  })
  const table = tableOf(
    ['Reference values', 'Comparisons', 'Tolerance enforced', 'Recalled'],
    counts,
  )
  const text = `${evidence()}\n${table}`
  expect(updateGeneratedList('README.md', 'figures', text)).toBe(text)
})

/** The scenarios that measure the SUN and Ethernet presets. */
const BENCHMARKS = [
  'message-exchange',
  'where-the-millisecond-goes',
  'page-read',
  'program-load',
  'v-transfers',
  'remote-disk-beats-local',
  'file-server-cache',
  'ethernet-under-load',
  'ordered-multicast',
]
const rows = all.filter(({ measure }) => BENCHMARKS.includes(measure.run.scenario))

// Sensitivity ---------------------------------------------------------------------------------------
interface Parameter {
  readonly name: string
  readonly preset: string
  readonly holder: Record<string, number>
  readonly key: string
}

/** Every number of a preset, by the object that holds it. */
function parametersOf(preset: string, holder: object, path = preset): readonly Parameter[] {
  return Object.entries(holder).flatMap(([key, value]) => {
    const name = `${path}.${key}`
    if (typeof value === 'number' && value !== 0)
      return [{ name, preset, holder: holder as Record<string, number>, key }]
    return typeof value === 'object' && value !== null ? parametersOf(preset, value, name) : []
  })
}

const presets = { ...SUN_PRESETS, ...NETWORK_PRESETS }
const parameters = Object.entries(presets).flatMap(([name, preset]) => parametersOf(name, preset))

/** The presets that a row's runs are built from. */
function presetsOf(row: LabRow): readonly string[] {
  return runsOf(row.measure).flatMap(({ scenario, parameters: givenParameters }) => {
    const document = libraryDocument(scenario)
    const bind = document && bindDocument(document, givenParameters)
    if (!bind?.ok) return []
    return [bind.bound.network.preset, ...bind.bound.hosts.map(({ processor }) => processor)]
  })
}

/** Calls `look` with these parameters raised by 10 %. */
function withMore<T>(by: readonly Parameter[], look: () => T): T {
  const before = by.map(({ holder, key }) => holder[key] as number)
  const larger = (value: number) => (Number.isInteger(value) ? Math.ceil(value * 1.1) : value * 1.1)
  by.forEach(({ holder, key }, i) => {
    holder[key] = larger(before[i] as number)
  })
  try {
    return look()
  } finally {
    by.forEach(({ holder, key }, i) => {
      holder[key] = before[i] as number
    })
  }
}

/** A test of rows under one change of the presets. Rows that measure the same run share it. */
function differsFromBaseline(): (row: LabRow) => boolean {
  const changed = new Map()
  return (row) => measureRow(row, changed).spread?.mean !== baseline(row).spread?.mean
}

/** Rows that change when these parameters are raised by 10 %. */
function moved(by: readonly Parameter[], among: readonly LabRow[]): readonly string[] {
  return withMore(by, () => among.filter(differsFromBaseline()).map(({ id }) => id))
}

/** Costs that only data transfers incur. */
const OF_MOVES = /\.(move|movePacket|segment|copyBytes|after(Move|Moved|Segment|SegmentReply))\./
const movesOf = (preset: string) =>
  rows.some(
    ({ id, ...row }) =>
      /^(page-read|program-load)/.test(id) && presetsOf({ id, ...row }).includes(preset),
  )
const onPreset = (name: string) => rows.filter((row) => presetsOf(row).includes(name))
const asked = parameters.filter(
  ({ preset, key, name }) =>
    preset in SUN_PRESETS &&
    /^nanos/.test(key) &&
    onPreset(preset).length > 0 &&
    (!OF_MOVES.test(name) || movesOf(preset)),
)

/** Metrics that do not depend on network timing. */
const ELSEWHERE = /^(client|server)Cpu|^(scheduling|protocol)Ms$|^capture/
const isElsewhere = ({ measure }: LabRow) =>
  measure.run.parameters.place === 'local' ||
  ELSEWHERE.test(measure.metric) ||
  // The next page is read from the disk while this one is on the cable.
  measure.run.scenario === 'remote-disk-beats-local' ||
  // Processor and disk demands exclude network time.
  /^request(Cpu|Disk)Ms$/.test(measure.metric) ||
  // A frame count is the same on any network.
  measure.metric === 'framesInAllPerBroadcast'

/** 100 ms is enough to see whether a row changes. */
function shortened(row: LabRow): LabRow {
  const { measure } = row
  const { run } = measure
  if (!('runMs' in run.parameters)) return row
  const short = { ...run, parameters: { ...run.parameters, runMs: 100 } }
  return { ...row, seeds: [1], measure: { ...measure, run: short } }
}

describe('a 10 % increase', () => {
  // Baselines must be cached before a preset is changed.
  beforeAll(() => {
    for (const row of Object.keys(SUN_PRESETS).flatMap(onPreset)) baseline(row)
  }, 120_000)
  const gated = rows.filter((row) => isEnforced(row) && !isExact(row.expected))
  const onPresets = gated.filter((row) => presetsOf(row).some((name) => name in SUN_PRESETS))

  const used = Object.keys(SUN_PRESETS).filter((name) =>
    onPresets.some((row) => presetsOf(row).includes(name)),
  )
  test.each(used)('of %s changes every row that uses it', (name) => {
    const its = onPresets.filter(
      (row) =>
        presetsOf(row).includes(name) &&
        // Network and disk demands exclude processor time.
        !/^request(Wire|Disk)Ms$/.test(row.measure.metric),
    )
    expect(its.length).toBeGreaterThan(0)
    const costs = parameters.filter(({ preset, key }) => preset === name && /^nanos/.test(key))
    expect(moved(costs, its)).toEqual(its.map(({ id }) => id))
  })

  test.each(asked.map((each) => [each.name, each] as const))('of %s moves a row', (_, each) => {
    expect(withMore([each], () => onPreset(each.preset).some(differsFromBaseline()))).toBe(true)
  })

  const OF_A_CABLE = ['bitNs', 'nsPerMetre', 'slotBits', 'gapBits', 'preambleBits', 'jamBits']
  test.each(Object.keys(NETWORK_PRESETS))('of %s changes every row that uses it', (name) => {
    const its = gated
      .filter((row) => presetsOf(row)[0] === name && !isElsewhere(row))
      .map(shortened)
    const before = runRequests(its.flatMap(rowRequests), libraryDocument)
    const still = new Set(its)
    for (const key of OF_A_CABLE)
      for (const row of still) {
        const by = parameters.filter((each) => each.preset === name && each.key === key)
        const now = withMore(by, () => runRequests(rowRequests(row), libraryDocument))
        const [one, other] = [before, now].map((each) => resultOf(row, each).spread?.mean)
        if (one !== other) still.delete(row)
      }
    expect([...still].map(({ id }) => id)).toEqual([])
  })

  test('of the bit time changes remote exchanges but not local ones', () => {
    const bit = parameters.filter(({ name }) => name === 'eth3.bitNs')
    const ids = moved(bit, onPresets)
    expect(ids).toContain('message-exchange/exchangeMs')
    expect(ids).not.toContain('message-exchange/exchangeMs/place/local')
  })

  test('of each part of the survey’s budget moves the call and its own row', () => {
    const scenario = 'where-the-millisecond-goes'
    const its = gated.filter(({ id }) => id.startsWith(scenario))
    for (const part of ['hardware', 'scheduling', 'protocol']) {
      const key = `${part}Micros`
      const own = ['nullRpcMs', `${part}Ms`]
      const usual = libraryDocument(scenario)?.switches.find((each) => each.key === key)?.default
      const more = Math.round(Number(usual) * 1.1)
      const overrides = its.map((row) => {
        const run = { scenario, parameters: { [key]: more } }
        return { ...row, measure: { ...row.measure, run } }
      })
      const now = runRequests(overrides.flatMap(rowRequests), libraryDocument)
      const other = its
        .filter((row, i) => {
          const after = resultOf(overrides[i] as LabRow, now).spread?.mean as number
          return Math.abs(after - (baseline(row).spread?.mean as number)) > 1e-6
        })
        .map(({ measure }) => measure.metric)
      expect(other).toEqual(own)
    }
  })
})
