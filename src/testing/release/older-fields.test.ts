// @slow
// Fields that only older files and links have must still change the picture, or get a notice.
import { expect, test } from 'vitest'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../sharing/links/link.ts'
import { signLink } from '../../sharing/links/signed.ts'
import { stepOfPicture } from '../../ui/drawing/picture/composition.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { linkOf, readLink } from '../../ui/store/links/link.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { pageUser } from '../page/page-user.ts'
import { trial } from '../runs/trial.ts'
import { corpus } from './corpus.ts'
import { openFile } from './sections.ts'
import { storedLink } from './stored-link.ts'

const SIZE = { width: 1000, height: 600 }

/** The scenario as the first release saved it. */
const saved = (id: string, changes = {}) =>
  openFile({
    document: {
      ...corpus('scenarios').find(({ document }) => document.id === id).document,
      ...changes,
    },
  })

const marksOf = (panels) =>
  [
    ...new Set(panels.flatMap(({ sketch }) => sketch.highlights.flatMap(({ matches }) => matches))),
  ].sort()

async function drawn(document, picture) {
  const model = await loadLessonModel(trial(document))
  const [cursor] = stepCursors(model.trace, [picture])
  const step = stepOfPicture(document, picture, model, cursor)
  const runs = [{ model, cursor, step }]
  const { panels } = timelineScenes()(runs, SIZE, {
    tab: 'timeline',
    timeRange: null,
    unfolded: [],
    ...document.view,
  })
  return {
    diagram: marksOf(sceneOf(runs, step, SIZE)),
    timeline: marksOf(panels),
    lanes: panels[0].rows.filter(({ type }) => type === 'lane').map(({ name }) => name),
  }
}

test.each([
  [undefined, []],
  [['S'], ['S']],
  [
    ['A.client', 'S.server'],
    ['A', 'S'],
  ],
  [['*'], ['A']],
  [['A.client/send1/REPLY.1'], ['S: REPLY 105']],
  [['A.client/send99'], []],
])('look %j is highlighted in the diagram and the timeline', async (look, marks) => {
  const picture = { at: { kind: 'sendClose', entity: 'A.client/send1' }, look }
  expect(await drawn(saved('lost-reply'), picture)).toMatchObject({
    diagram: marks,
    timeline: marks,
  })
})

test.each(['lost-reply', 'ethernet-collision', 'two-phase-commit'])(
  'every look of the saved %s marks something',
  async (id) => {
    const document = saved(id)
    const { trace } = trial(document)
    const steps = activeSteps(document).filter((step) => step.look && stepCursors(trace, [step])[0])
    expect(steps.length).toBeGreaterThan(2)
    for (const step of steps) {
      const { diagram, timeline } = await drawn(document, step)
      expect.soft([diagram.length, timeline.length], `${step.id}: ${step.look}`).not.toContain(0)
    }
  },
)

test.each([
  [{}, 'C P1 P2 P3'],
  [{ lanesFirst: ['P'] }, 'P1 P2 P3 C'],
  [{ lanesFirst: ['P3', 'P2'] }, 'P3 P2 C P1'],
])('with the view %j the timeline has the rows %s', async (view, order) => {
  const { lanes } = await drawn(saved('two-phase-commit', { view }), { at: { ms: 100 } })
  expect(lanes.join(' ')).toBe(order)
})

const collision = (fields: string) => signLink(`p.ethernet-collision@3!t=5!${fields}`)

test.each([
  ['view=details', 'wire'],
  ['wire=off!view=details', 'timeline'],
  ['tab=timeline', 'timeline'],
  ['pace=broken', 'diagram'],
])(
  'with view.wire, a link with %s opens the tab %s, also if it is written again',
  (fields, tab) => {
    const link = collision(fields)
    for (const each of [link, encodeLink(decodeLink(link).state)])
      expect(readLink(each, libraryDocument)).toMatchObject({ opening: { tab }, ignored: '' })
  },
)

test('a scenario in a link still chooses the tab of its details', async () => {
  const tabOf = async (view) => {
    const document = { ...saved('lost-reply'), format: 1, view }
    const raw = { scenario: `lost-reply@${document.revision}`, view: 'details', document }
    return (await readLink(storedLink(raw), libraryDocument)).opening.tab
  }
  expect([await tabOf({ wire: true }), await tabOf({})]).toEqual(['wire', 'timeline'])
})

test('two compared runs show a link’s topic alone, until the comparison ends', async () => {
  const user = pageUser({ plays: false })
  const topics = () => pictureRuns(user.state()).map(({ step }) => step.show?.topic)
  const run = 'p.whole-system@2!do=0ns:type:W1:ls!do=1s:type:W1:ps!t=1500000000'
  await user.follow(signLink(`${run}!topic=command$201!vs!if=0ns:type:W1:ls`))
  expect(topics()).toEqual(['command 1', 'command 1'])
  const address = linkOf(user.state())
  user.state().compare(null)
  expect(topics()).toEqual([undefined])
  expect(linkOf(user.state())).not.toContain('topic')
  await user.follow(address)
  expect(topics()).toEqual(['command 1', 'command 1'])
})

test('what has no equivalent gets a notice', async () => {
  const noticeOf = async (link) => (await readLink(link, libraryDocument)).ignored
  expect(await noticeOf(collision('pace=real'))).toMatch(/playback to scale/)
  const files = corpus('scenarios').flatMap(({ document }) =>
    /"(logs|premise)":|"lanes":/.test(JSON.stringify(document ?? '')) ? [document] : [],
  )
  const fileWith = (field) =>
    files.find((file) =>
      loadDocument(file, { hosts: HOST_LIMITS.file }).ignored?.some(({ says }) =>
        says.includes(`“${field}” is ignored`),
      ),
    )
  for (const field of ['lanes', 'logs', 'premise']) expect(fileWith(field), field).toBeDefined()
  const document = fileWith('lanes')
  const link = storedLink({ scenario: `${document.id}@${document.revision}`, document })
  expect(await noticeOf(link)).toContain('“lanes” is ignored')
})

test.each([
  ['no-reordering', {}],
  [{ switch: 'flaw' }, { flaw: 'no-reordering' }],
  [{ switch: 'flaw', map: { none: 'no-reordering', 'no-reordering': 'none' } }, {}],
])('the argument defect: %j leaves out the same step as omit', (defect, parameters) => {
  const lesson = libraryDocument('circuit-or-messages')
  const values = ['none', 'no-reordering'].map((value) => ({ value, label: value }))
  const flaw = { key: 'flaw', label: 'Flaw', kind: 'choice', values, default: 'none' }
  const argumentsWith = (more) => {
    const processes = lesson.processes.map((each) => ({ ...each, args: { ...each.args, ...more } }))
    const document = { ...lesson, format: 1, switches: [...lesson.switches, flaw], processes }
    return bindDocument(openFile({ document }), parameters).bound.processes.map(({ args }) => args)
  }
  expect(argumentsWith({ defect })).toEqual(argumentsWith({ omit: 'reordering' }))
})

test.each(['flaw', 'step'])('defect takes precedence over an omit that follows “%s”', (key) => {
  const lesson = libraryDocument('circuit-or-messages')
  const values = ['off', 'on'].map((value) => ({ value, label: value }))
  const choice = (key) => ({ key, label: key, kind: 'choice', values, default: 'off' })
  const fileWith = (more) => {
    const processes = lesson.processes.map((each) => ({ ...each, args: { ...each.args, ...more } }))
    const switches = [...lesson.switches, choice('flaw'), choice('step')]
    return openFile({ document: { ...lesson, format: 1, switches, processes } })
  }
  const omit = { switch: key, map: { off: 'release', on: 'reassembly' } }
  const old = fileWith({
    defect: { switch: 'flaw', map: { off: 'none', on: 'no-reordering' } },
    omit,
  })
  const savedAgain = openFile({ document: old })
  for (const flaw of ['off', 'on']) {
    const expected = fileWith({ omit: flaw === 'on' ? 'reordering' : omit })
    for (const step of ['off', 'on'])
      for (const document of [old, savedAgain])
        expect(bindDocument(document, { flaw, step })).toEqual({
          ok: true,
          bound: bindDocument(expected, { flaw, step }).bound,
        })
  }
})
