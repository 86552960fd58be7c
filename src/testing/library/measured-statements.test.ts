// @slow
/** Numbers and events that the lessons state in words, compared with their runs and pictures. */
import { describe, expect, test } from 'vitest'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { figureOf } from '../pictures/lesson-run.ts'
import { panelsOf, runOf, slideOf, slidesOfStep, textOf } from './lesson-pages.ts'
import { slideProblems } from './slides.ts'

const MS = 1e6
const mean = (values) => values.reduce((sum, value) => sum + value) / values.length
const labelsOf = (slide) =>
  panelsOf(slide).flatMap(({ sketch }) => sketch.shapes.flatMap(({ text }) => text ?? []))
const answerTo = async (id, step) => (await slidesOfStep(id, step))[1]
const numberIn = (text, pattern) => Number(pattern.exec(text)[1])

describe('file-server-cache', () => {
  const id = 'file-server-cache'
  const curveOf = async (slide) => {
    const [{ points }] = (await figureOf(slide.run, 'hit-ratio'))().series
    return points.filter(([seconds]) => seconds * 1000 <= slide.picture.at.ms).map(([, y]) => y)
  }

  test('the curve ends above 80 % with either cache, and never reaches a wrong choice', async () => {
    const [, wrong] = libraryDocument(id).predictions.find((each) => each.id === 'doubled').choices
    for (const slide of [await slideOf(id, 'warm'), await answerTo(id, 'size')]) {
      const curve = await curveOf(slide)
      expect(curve.at(-1)).toBeGreaterThan(80)
      expect(Math.max(...curve)).toBeLessThan(wrong.test.from)
    }
  })

  test('the larger cache has room for half of the blocks in use, and does not fill', () => {
    const { setup, trace } = runOf(id, 'large')
    const { files, fileKB } = setup.programs['C1.user'].args
    expect(setup.programs['F.files'].args.cacheKB).toBe((files * fileKB) / 2)
    expect(recordsOf(trace, ['blockEvicted'])).toEqual([])
  })
})

test('pipeline: the work and the messages of the bottleneck add up to the total time', async () => {
  const { run, text } = await answerTo('pipeline', 'ask-faster')
  const eachMs = numberIn(text, /needs (\d+) ms/) + numberIn(text, /about (\d+) ms/)
  expect(run.summary.metrics.makespanMs / numberIn(text, /the (\d+) records/)).toBeCloseTo(
    eachMs,
    0,
  )
})

test('terminal-as-server: four frames are drawn, and both styles are compared by one measure', async () => {
  const id = 'terminal-as-server'
  const { trace } = runOf(id, 'server')
  const enter = recordsOf(trace, ['keyPressed'])[39].time
  const frames = recordsOf(trace, ['packetOut']).filter(({ time }) => time < enter + 10 * MS)
  const own = frames.filter(
    ({ entity, packetType }) =>
      !['ENQUIRE', 'ALIVE'].includes(packetType) &&
      /^(E.reader\/send1|W\.)/.test(trace.nameOf(entity)),
  )
  expect(own).toHaveLength(4)
  expect(textOf(id, 'traffic')).toMatch(
    /four frames.*probe.*framesPerLine@server.*framesPerLine@login/s,
  )
})

test('terminal-as-server: no key is echoed between the crash and the question about the echo', async () => {
  const [{ model, cursor }] = (await slideOf('terminal-as-server', 'end')).runs
  const shown = recordsOf(model.trace, ['keyEchoed', 'crash']).filter(
    ({ index }) => index < model.trace.prefix(cursor),
  )
  expect(shown.slice(-2).map(({ type }) => type)).toEqual(['keyEchoed', 'crash'])
})

describe('remote-disk-beats-local', () => {
  const id = 'remote-disk-beats-local'

  test('the other clients read for as long, and pause for as long, as the step says', () => {
    const reads = recordsOf(runOf(id, 'shared').trace, ['readBegun', 'readDone']).filter(
      ({ host }) => host.startsWith('N'),
    )
    const pauses = reads.flatMap(({ type, host, time, index }) => {
      const previous = reads.findLast((each) => each.host === host && each.index < index)
      return type === 'readBegun' && previous ? (time - previous.time) / MS : []
    })
    const text = textOf(id, 'end')
    expect(Math.abs(mean(pauses) / numberIn(text, /about (\d+) ms/) - 1)).toBeLessThan(0.1)
    expect(Math.round((reads.at(-1).time - reads[0].time) / 1e9)).toBe(3)
    expect(text).toContain('for three seconds')
  })

  test('the queued READ is a hit, behind two requests for which F reads ahead', async () => {
    const { run, picture, text } = await slideOf(id, 'queue')
    const [from, to] = ['readBegun', 'readDone'].map(
      (type) => recordsOf(run.trace, [type]).filter(({ host }) => host === 'D')[picture.at.nth - 1],
    )
    const served = recordsOf(run.trace, ['cacheHit', 'cacheMiss', 'fetchedAhead']).filter(
      ({ host, index }) => host === 'F' && from.index < index && index < to.index,
    )
    expect(served.map(({ type }) => type)).toEqual(
      Array(3).fill(['cacheHit', 'fetchedAhead']).flat(),
    )
    expect(text).toMatch(/one request at a time.*two other clients/s)
  })
})

test('apollo-store: the release of the lock and the page fault are drawn before B’s store', async () => {
  // A label may take two lines.
  const labels = labelsOf(await slideOf('apollo-store', 'stale')).join(' ')
  for (const label of ['UNLOCK', 'page fault', 'PAGE IN #0', 'store 11'])
    expect(labels).toContain(label)
})

describe('leader-election', () => {
  const id = 'leader-election'

  test('no heartbeat of the crashed leader stays on the stage', async () => {
    expect(labelsOf(await slideOf(id, 'problem'))).not.toContain('HEARTBEAT')
  })

  test('the answer names every timeout after the second crash, in order', async () => {
    const { run, text } = await answerTo(id, 'second-crash')
    const crash = recordsOf(run.trace, ['crash']).at(-1)
    const timeouts = recordsOf(run.trace, ['handlerRan'])
      .filter(({ handler, index }) => handler === 'on_silence' && index > crash.index)
      .map(({ host }) => host)
    expect(text.match(/P\d(?= times out|’s timer runs out)/g)).toEqual(timeouts)
  })
})

test('intentions-list: a write of the flag gets its row only when the disk shows it', async () => {
  const run = runOf('intentions-list', 'once')
  const [writes, pages] = [await figureOf(run, 'writes'), await figureOf(run, 'pages')]
  const seen = new Set()
  for (let prefix = 1; prefix <= run.trace.length; prefix++) {
    const last = writes(prefix).rows.findLast(({ label }) => label.endsWith(' flag'))?.label
    const [flag] = pages(prefix).rows.find(({ label }) => label === 'Flag').cells
    expect([prefix, flag?.text === 'set']).toEqual([prefix, last === 'set flag'])
    seen.add(last)
  }
  expect([...seen]).toEqual([undefined, 'set flag', 'clear flag'])
})

test('occam-channels: T4 is still computing when the first step says so', async () => {
  expect(labelsOf(await slideOf('occam-channels', 'problem'))).toEqual(
    expect.arrayContaining(['computing', 'input from T3', 'output to T4: blocked']),
  )
})

describe('commit-bill', () => {
  const id = 'commit-bill'

  test.each([
    ['presumed-abort', ['Decision']],
    ['basic', ['Decision']],
    ['presumed-commit', ['Voting', 'Decision']],
    ['three-phase', ['Precommit', 'Decision']],
  ])('in the run %s, each of C’s forced writes lies in its own round', async (name, rounds) => {
    const run = runOf(id, name)
    const { phases } = await loadLessonModel(run)
    const writes = recordsOf(run.trace, ['logForced']).filter(({ host }) => host === 'C')
    expect(writes.map(({ index }) => phases.findLast(({ at }) => at <= index).text)).toEqual(rounds)
  })

  test.each(['presumed-abort', 'presumed-commit', 'three-phase'])(
    'the table of the run %s ends with the run’s own totals',
    async (name) => {
      const run = runOf(id, name)
      const { messagesSent, forcedWrites } = run.summary.metrics
      const { rows } = (await figureOf(run, 'round-costs'))()
      expect(rows.at(-1).cells).toEqual([`${messagesSent}`, `${forcedWrites}`])
    },
  )

  test('an unforced write has a shorter label than a forced one', async () => {
    const labels = labelsOf(await answerTo(id, 'presume'))
    const unforced = labels.find((label) => label.startsWith('unforced'))
    expect(labels).toContain('log COMMIT')
    expect(unforced.length).toBeLessThan('log COMMIT'.length)
  })
})

test('stream-from-disk: a film that has not begun is not called frozen, but stored highlights still find it', async () => {
  const slide = await slideOf('stream-from-disk', 'problem')
  const [{ periodUs }] = recordsOf(slide.run.trace, ['filmOpened'])
  expect(numberIn(slide.text, /period is (\d+) ms/)).toBe(Math.round(periodUs / 1000))
  expect(labelsOf(slide)).toContain('cannot start')
  expect(labelsOf(slide)).not.toContain('frozen')
  const runs = slide.runs.map((run) => ({ ...run, step: { ...run.step, highlight: ['frozen'] } }))
  expect(slideProblems({ ...slide, runs }, panelsOf({ runs }))).toEqual([])
})
