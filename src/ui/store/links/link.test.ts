// @slow
// A link holds what its sender saw, whatever the sender did.

import { expect, test } from 'vitest'
import { levelOfPacket } from '../../../analysis/inside/packet-level.ts'
import { triesAsShown } from '../../../many-runs/what-if/as-shown.ts'
import { faultMapOf } from '../../../many-runs/what-if/fault-map.ts'
import { FAULT_KINDS } from '../../../scenario/document/fault-kinds.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { rulesIn } from '../../../simulation/trace/run-rules.ts'
import { sweepCases, sweepSize } from '../../../testing/harness/sweep-size.ts'
import { testPage } from '../../../testing/page/page.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { ask } from '../../experimenting/act/asking.ts'
import { hasShell } from '../../lesson/story/system-panels.tsx'
import { comparisonsHere } from '../changes/before.ts'
import { isByHandHere } from '../changes/by-hand.ts'
import { demonstrate } from '../changes/demonstration.ts'
import { experimentStep, explanationHere } from '../changes/experiment.ts'
import { hasTyped } from '../changes/faults.ts'
import { mapJobOf, mapLines, showsMap } from '../changes/what-if.ts'
import { lookInside } from '../inside/entering.ts'
import { openAccount } from '../modes/account.ts'
import { chooseKind, chooseWindow } from '../modes/map.ts'
import { demonstrationHere, experimentHere } from '../modes/mode.ts'
import { isEmptySandbox } from '../modes/operations.ts'
import { whyStep, withCauses } from '../pictures/experiment-focus.ts'
import { pictureRuns } from '../pictures/step-focus.ts'
import { isAnswerShown } from '../story/questions.ts'
import { outside, stepHere } from '../story/steps.ts'
import { linkOf, readLink } from './link.ts'

const ACTIONS_PER_SEED = 12
/** Opening a link simulates the lesson's runs again, so only `test:full` does it after every action. */
const ACTIONS_PER_LINK = ACTIONS_PER_SEED / sweepSize({ tiers: 3, full: ACTIONS_PER_SEED })

function panelsOf(state) {
  const runs = withCauses(state, pictureRuns(state))
  return sceneOf(runs, undefined, { width: 1006, height: 630 }, state.diagramZoom ?? undefined)
}

function seen(state) {
  const { tab, pane, selection, cursor, timeRange, unfolded, code } = state
  const picture =
    tab === 'diagram' || tab === 'rules' || tab === 'states'
      ? panelsOf(state).map(({ name, sketch }) => JSON.stringify([name, sketch]))
      : { timeRange, unfolded, steps: pictureRuns(state).map(({ step }) => step) }
  return {
    ...{ tab, pane, selection, cursor, code, picture },
    runs: [state.run, state.other].map((run) => run?.summary.fingerprint),
    inside: state.inside,
    step: stepHere(outside(state))?.id,
    answer: isAnswerShown(state),
    experiment: experimentStep(state),
    comparison: explanationHere(state)?.comparison,
    why: whyStep(state),
    map: showsMap(state) && state.whatIf,
    mode: state.mode.kind,
    demonstration: demonstrationHere(state),
    isByHand: isByHandHere(state),
  }
}

/** What a user can do, each with the choices that `pick` makes. */
function actionsOf(store, pick) {
  const state = store.getState()
  const { document, run, cursor, scale, diagramZoom } = state
  const machine = () => pick(run.setup.hosts).name
  const select = () => {
    const targets = panelsOf(state).flatMap(({ sketch, comparedRun }) =>
      comparedRun === 1 ? sketch.targets.filter(({ type }) => type !== 'more') : [],
    )
    const { entity, record } = pick(targets) ?? { entity: machine() }
    state.select(record === undefined ? { entity } : { entity, record })
  }
  const suggestions = stepHere(state)?.suggestions ?? document.suggestions ?? []
  const choices = document.switches.filter(({ kind }) => kind === 'choice')
  const parameter = pick(choices)
  const showRule = (kinds) => () => {
    const kind = pick(kinds)
    const rules = rulesIn(run.setup.rules).filter(({ isNeeded }) => isNeeded || kind === 'example')
    demonstrate(store, { rule: pick(rules).id, kind })
  }
  const inside = () => {
    const [{ model }] = pictureRuns(state)
    const sent = pick(model.traffic.overlapping(0, run.trace.prefix(cursor), 8))
    const level = sent && levelOfPacket(model, { entity: run.trace.nameOf(sent.entity) })
    lookInside(store, level?.name)
  }
  return Object.entries({
    inside: !run.setup.protocol && !showsMap(state) && inside,
    up: state.inside && state.goUp,
    next: () => state.storyStep(1),
    nextAgain: () => state.storyStep(1),
    back: () => state.storyStep(-1),
    event: () => state.step(pick([1, -1])),
    scrub: () => state.seek(scale.cursorAt(pick([...scale.events.keys()]))),
    select,
    why: () => state.setPane('why'),
    pane: () => state.setPane(pick(['parameters', 'parameters', 'run', 'events', 'story'])),
    map: () => state.visit('map'),
    tab: () =>
      state.setTab(
        pick([
          'diagram',
          ...(document.rules ? ['rules'] : []),
          ...(document.view?.states ? ['states'] : []),
          'timeline',
          'wire',
        ]),
      ),
    example: document.rules && !showsMap(state) && showRule(['example']),
    need: document.rules && !showsMap(state) && showRule(['without', 'with']),
    zoom: () =>
      store.setState(
        state.tab === 'diagram'
          ? { diagramZoom: diagramZoom ? null : { zoom: 1.25, pan: 200 } }
          : { timeRange: { from: 0, to: Math.round(cursor.time) + 1000 }, unfolded: [machine()] },
      ),
    crash: () =>
      state.intervene({ time: Math.round(cursor.time), action: 'crash', target: machine() }),
    suggestion: suggestions.length > 0 && (() => state.applySuggestion(pick(suggestions))),
    parameter: parameter && (() => state.setParameter(parameter.key, pick(parameter.values).value)),
    compare: comparisonsHere(state)[0] && (() => state.compare(state.other ? null : undefined)),
    undo: experimentHere(state) && (() => state.undo()),
    figure: hasShell(state) && (() => store.setState({ figure: pick(['activity', 'replicas']) })),
  }).filter(([, act]) => act)
}

/** Tries one fault of the map, as a worker would, and watches it. */
async function watchOne({ store, state, act }, pick) {
  const job = mapJobOf(state())
  const map = await faultMapOf(job.document, job.inputs, job.kind)
  if (map.points.length === 0) return
  const index = pick([...map.points.keys()])
  const outcomes = new Map([[index, await triesAsShown(map, job)(index)]])
  store.setState({ faultMap: { points: map.points, outcomes, expected: null, failure: null } })
  chooseWindow(store, mapLines(state())[0].windows[0])
  await act((s) => s.watchChoice())
}

/** The actions that lead into and out of the user's own runs: operations, the shell, the map and “Watch it”. */
function ownWorkOf(store, pick, page) {
  const state = store.getState()
  const { run } = state
  if (showsMap(state))
    return Object.entries({
      watch: () => watchOne(page, pick),
      watchAgain: () => watchOne(page, pick),
      kind: () => chooseKind(store, pick(FAULT_KINDS)),
      close: () => state.setPane('story'),
    })
  const offers = Object.entries(run.setup.offers ?? {}).flatMap(([machine, its]) =>
    its.map((offer) => [machine, offer]),
  )
  const operate = () => {
    const [machine, offer] = pick(offers)
    ask(
      store,
      machine,
      offer,
      offer.args.map(({ usual }) => usual),
    )
  }
  const shared = ['next', 'back', 'crash', 'parameter', 'undo', 'map', 'inside', 'up', 'need']
  return Object.entries({
    ...Object.fromEntries(actionsOf(store, pick).filter(([name]) => shared.includes(name))),
    sandbox: () => state.visit('sandbox'),
    operation: isByHandHere(state) && operate,
    operationAgain: isByHandHere(state) && operate,
    explain:
      state.mode.kind === 'operations' && !isEmptySandbox(state) && (() => openAccount(store)),
    type: hasShell(state) && (() => state.typeLine('W1', pick(['ls', 'echo hi > a', 'cat a']))),
    resume: experimentHere(state) && !hasTyped(state) && (() => state.resume()),
    place: () => state.visit(pick(['lesson', 'sandbox'])),
  }).filter(([, act]) => act)
}

async function checkLinks(id, seed, choices = actionsOf) {
  let random = seed * 7919
  const pick = (list) => {
    random = (random * 48271) % 2147483647
    return list[random % list.length]
  }
  const sender = testPage()
  await sender.open(libraryDocument(id))
  const done = []
  let links = 0
  for (let i = 0; i < ACTIONS_PER_SEED; i++) {
    const [name, action] = pick(choices(sender.store, pick, sender))
    done.push(name)
    await action()
    await sender.act(() => undefined)
    if (sender.state().refused !== null) break
    if ((i + 1) % ACTIONS_PER_LINK !== 0) continue
    const link = linkOf(sender.state())
    const recipient = testPage()
    await recipient.act((s) => s.openRun(readLink(link, libraryDocument).opening))
    expect.soft(seen(recipient.state()), `${done} ${link}`).toEqual(seen(sender.state()))
    links++
  }
  expect(links, `the links that were opened after ${done}`).toBeGreaterThan(0)
}

const SEEDS = {
  'two-phase-commit': [1, 2, 3, 4, 5, 6],
  'lost-reply': [7, 8, 9, 10],
  'whole-system': [11, 12],
}
const cases = Object.entries(SEEDS).flatMap(([id, seeds]) =>
  sweepCases(seeds).map((seed) => [id, seed]),
)

test.each(cases)('after random actions in %s (seed %i) the link shows the same', (id, seed) =>
  checkLinks(id, seed),
)

test.each(cases)('after the user’s own work in %s (seed %i) the link shows the same', (id, seed) =>
  checkLinks(id, seed, ownWorkOf),
)

/** The states of a page after `act`, and of another that has opened its link. */
async function sharedAfter(id, act) {
  const [sender, recipient] = [testPage(), testPage()]
  await sender.open(libraryDocument(id))
  await act(sender)
  await recipient.act((s) => s.openRun(readLink(linkOf(sender.state()), libraryDocument).opening))
  return [sender.state(), recipient.state()]
}

test('a link keeps a cursor that is a record away from a step of the same run', async () => {
  const [sent, opened] = await sharedAfter('lamport-clocks', async ({ act, state }) => {
    while (state().cursor.ordinal < 1) await act((s) => s.storyStep(1))
    await act((s) => s.seek({ ...s.cursor, ordinal: s.cursor.ordinal - 1 }))
  })
  expect(opened.cursor).toEqual(sent.cursor)
})

test('a link to a page keeps the zoom of its Diagram', async () => {
  const diagramZoom = { zoom: 1.25, pan: 200 }
  const [, opened] = await sharedAfter('two-phase-commit', ({ store }) =>
    store.setState({ diagramZoom }),
  )
  expect(opened.diagramZoom).toEqual(diagramZoom)
})

test('a link to a map keeps the selection', async () => {
  const [, opened] = await sharedAfter('lost-reply', async ({ act }) => {
    await act((s) => s.visit('map'))
    await act((s) => s.select({ entity: 'S' }))
  })
  expect([opened.mode.kind, opened.selection]).toEqual(['map', { entity: 'S' }])
})

test('a link keeps the event whose concurrent events are shown', async () => {
  const [, opened] = await sharedAfter('lamport-clocks', ({ store }) =>
    store.setState({ chosenEvent: 'b' }),
  )
  expect(opened.chosenEvent).toBe('b')
})

test('a link to operations by hand does not take the run of the step that the user came from', async () => {
  const [sent, opened] = await sharedAfter('lost-reply', async ({ act, store }) => {
    expect(store.getState().named).not.toBeNull()
    await act(() => store.getState().visit('sandbox'))
  })
  expect([opened.named, experimentHere(opened).page]).toEqual([null, experimentHere(sent).page])
})

test.each([
  ['view=details', 'timeline'],
  ['wire=off!view=details', 'timeline'],
  ['wire=on!view=details', 'wire'],
  ['wire=on', 'diagram'],
])('a released link with %s opens the tab %s', (fields, tab) => {
  const { opening } = readLink(signLink(`p.lost-reply@1!t=5!${fields}`), libraryDocument)
  expect(opening.tab).toBe(tab)
})
