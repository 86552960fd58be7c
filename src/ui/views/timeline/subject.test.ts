// @slow
// The Timeline and the Wire of a step show what the step is about.
import { expect, test } from 'vitest'
import { groupTracks } from '../../../analysis/timeline/group-tracks.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { wireLabels } from '../../../testing/library/wire-labels.ts'
import { pageUser, userOf } from '../../../testing/page/page-user.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { linkOf } from '../../store/links/link.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { withAuthorsRows } from './authored-runs.ts'
import { timelineScenes } from './scene.ts'

const SIZE = { width: 1100, height: 380 }

const stateAt = async (lesson, step) => (await userOf(lesson, { page: { step } })).state()
const timelineOf = (state) =>
  timelineScenes()(pictureRuns(state), SIZE, {
    tab: state.tab === 'wire' ? 'wire' : 'timeline',
    timeRange: state.timeRange,
    unfolded: [],
  })

test('the Wire names senders and receivers, and leaves hidden traffic unlabelled', async () => {
  const labels = wireLabels(pictureRuns(await stateAt('two-phase-commit', 'aborted')))
  expect(labels.map(({ row, text }) => [row, text])).toEqual([
    ['C', 'C → P1, P2, P3: PREPARE × 3'],
    ['P1', 'P1 → C: NO'],
    ['P2', 'P2 → C: YES'],
    ['P3', 'P3 → C: YES'],
    ['C', 'C → P2, P3: ABORT × 2'],
  ])
})

test('a link keeps Fit run, which ends with the step, and a released link keeps its range', async () => {
  const { revision } = libraryDocument('sweep-after-crash')
  const link = `p.sweep-after-crash@${revision}!page=in-commit!question=in-commit!answer=shown!tab=timeline!range=0-130000000000`
  const { follow, state } = pageUser({ plays: false })
  await follow(signLink(link))
  expect(timelineOf(state()).range).toEqual({ from: 0, to: 130e9 })
  await follow(signLink(`${link}!fit=run`))
  const { range, panels } = timelineOf(state())
  expect([range.from, range.to / state().cursor.time]).toEqual([0, expect.closeTo(1, 1)])
  expect(wordsOfSketch(panels[0].sketch)).toContain('The axis skips')
  expect(linkOf(state())).toContain('!fit=run')
})

const FIT_RUN = '!tab=timeline!range=0-1000!fit=run'

async function userAt(lesson: string, fields: string): Promise<ReturnType<typeof pageUser>> {
  const user = pageUser({ plays: false })
  await user.follow(signLink(`p.${lesson}@${libraryDocument(lesson).revision}!${fields}`))
  return user
}

test.each([
  ['job-as-a-group', 'do=60ms:crash:W2!t=400000000'],
  ['coordinator-in-doubt', 'do=241.5ms:isolate:P1!t=7000000000'],
])('in an experiment with %s, Fit run gives its width to the past', async (lesson, fields) => {
  const state = (await userAt(lesson, fields + FIT_RUN)).state()
  const { x, left, right } = timelineOf(state)
  const share = (x(state.cursor.time) - left) / (right - left)
  expect(share).toBeGreaterThan(0.45)
  expect(share).toBeLessThan(1)
})

test.each([
  ['job-as-a-group', 'page=loss', 'BOUND'],
  ['name-lookup', 'page=moved', 'LOOKUP'],
  ['whole-system', 'page=caught-up', 'RUN cc'],
  ['ordered-multicast', 'page=failure!question=survives', 'DATA #1'],
])('in %s, Fit run has the earlier messages that the step hides', async (lesson, fields, label) => {
  const [{ sketch }] = timelineOf((await userAt(lesson, fields + FIT_RUN)).state()).panels
  expect(sketch.targets.flatMap((each) => (each.path ? each.label : [])).join()).toContain(label)
})

test('Fit run folds an idle start, although one of two runs has sent nothing yet', async () => {
  const { state } = await userAt('multicast-or-unicast', `page=compare!question=time${FIT_RUN}`)
  expect(wordsOfSketch(timelineOf(state()).panels[1].sketch)).toMatch(/The axis skips 4\d/)
})

const rowNamesOf = (state): string[] => timelineOf(state).panels[0].rows.map(({ name }) => name)

test.each([
  ['one-machine-image', `page=hint${FIT_RUN}`, 'N1'],
  ['reply-implosion', 'do=1ms:isolate:M3,M4!t=100000000', 'Multicast'],
  ['nested-transactions', `page=deeper${FIT_RUN}`, '↳ ↳ T1.1.1 outbound'],
])('%s with %s has the row %s', async (lesson, fields, row) => {
  expect(rowNamesOf((await userAt(lesson, fields)).state())).toContain(row)
})

test('the internal groups have rows in a teacher’s own scenario, but not under a teacher’s steps', async () => {
  const state = (await userAt('stale-cache', 't=100000000')).state()
  const groupsWith = (source): number =>
    groupTracks(withAuthorsRows({ ...state, ...source }, pictureRuns(state))[0].model).length
  expect(groupsWith({ authored: true })).toBeGreaterThan(0)
  expect(groupsWith({ authored: true, base: state })).toBe(0)
  expect(groupsWith({})).toBe(0)
})

test('the two aborts have four disk bars and one', async () => {
  const { panels } = timelineOf(await stateAt('commit-bill', 'cheap-abort'))
  const accesses = panels.map(({ rows }) =>
    rows.flatMap(({ stack }) => stack?.spans.filter(([, , track]) => track !== stack.track) ?? []),
  )
  expect(accesses.map(({ length }) => length)).toEqual([4, 1])
})

test('a child does not continue the line of its aborted sibling', async () => {
  const fields = `do=300ms:crash:A!do=400ms:reboot:A!t=3000000000${FIT_RUN}`
  const [{ sketch }] = timelineOf((await userAt('nested-transactions', fields)).state()).panels
  const [aborted, next] = ['T1.2', 'T1.3'].map((name) =>
    sketch.targets.find(({ label, bar }) => bar?.owner === 'Transaction' && label.startsWith(name)),
  )
  expect(next.box.y).toBeGreaterThan(aborted.box.y)
})

test('two Wires of one run are both in view, on one axis', async () => {
  const { state } = await userAt('half-done-work', 'page=power!tab=wire')
  const { height, panels } = timelineOf(state())
  expect(height).toBe(SIZE.height)
  expect(panels[1].plot.range).toEqual(panels[0].plot.range)
})

test('all sixteen members are in view, with the replies that are under way', async () => {
  const { height, panels } = timelineOf(await stateAt('reply-implosion', 'implosion'))
  const [{ rows, sketch }] = panels
  expect(height).toBeCloseTo(SIZE.height)
  expect(rows.filter(({ name }) => /^M\d+$/.test(name))).toHaveLength(16)
  expect(sketch.targets.filter(({ label }) => label === 'REPLY')).toHaveLength(16)
})

test('the film server’s lane says for whom its disk reads', async () => {
  const [{ sketch }] = timelineOf(await stateAt('stream-from-disk', 'edf')).panels
  const reads = sketch.targets.filter(({ bar }) => bar?.owner === 'F').map(({ label }) => label)
  expect(reads.join()).toContain('bulk,V1 #1,V2 #1,bulk')
})

test.each([
  ['stable-storage', /^StablePut/, 'stablePutClose'],
  ['byzantine-generals', /^Round 3/, 'generalDecided'],
  ['whole-file-or-pages', /^(?!Rewriting)./, 'sampleRead'],
])('in %s, a phase ends with its work', async (lesson, label, kind) => {
  const [{ model }] = pictureRuns(await stateAt(lesson, libraryDocument(lesson).story.at(-1).id))
  const ends = model.phases
    .flatMap(({ text }, i) =>
      label.test(text) ? model.trace.read(model.phases[i + 1].at).type : [],
    )
    .filter((type) => type !== 'crash')
  expect(new Set(ends)).toEqual(new Set([kind]))
})

test('both compared runs have the lanes that the author names', async () => {
  const runs = pictureRuns(await stateAt('multicast-or-unicast', 'compare'))
  const settings = { tab: 'timeline', timeRange: null, unfolded: [] } as const
  const { panels } = timelineScenes()(runs, { ...SIZE, height: 400 }, settings)
  const lanes = panels.map(({ rows }) => rows.flatMap(({ node }) => node?.name ?? []).join(' '))
  expect(lanes).toEqual(['A M1 M2 M3 M4', 'A M1 M2 M3 M4'])
})
