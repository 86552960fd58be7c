// @slow
// A saved figure's heading, outcome and footnote say what is so in its run.

import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { expect, test } from 'vitest'
import { Highlights } from '../../../analysis/lesson/highlights.ts'
import { packetsOf } from '../../../analysis/lesson/packets.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { systemIn } from '../../../scenario/text/parse.ts'
import { resolvedText } from '../../../testing/runs/resolved-text.ts'
import { pointAt } from '../../../ui/drawing/picture/sequence/grid.ts'
import { scenarioFigure } from '../../../ui/teaching/share/figure/scenario-figure.ts'
import { recordRun } from '../../what-if/recorded-run.ts'
import { figurePlan } from './figure-plan.ts'

const FILES = globSync('src/{scenario/examples,testing/fixtures/blackboard}/*.txt').sort()
const textOf = (name) =>
  readFileSync(
    FILES.find((file) => basename(file, '.txt') === name),
    'utf8',
  )

async function planned(text) {
  const document = libraryDocument(systemIn(text) ?? 'whole-system')
  const { runs, problems } = await resolvedText(text)
  expect(problems).toEqual([])
  return runs.map(({ run, ...resolved }, i) => {
    const beside = runs[1 - i]
    const other = beside && { ...beside.run, cursor: { time: beside.endNs, ordinal: -1 } }
    const plan = figurePlan(document, text, resolved, run, { isSaved: true, other })
    const cursor = { time: resolved.endNs, ordinal: -1 }
    const isInView = (at) =>
      plan.fromNs <= run.model.trace.time(at) && run.model.trace.time(at) <= resolved.endNs
    const messages = run.model.unfolded.all.filter(
      ({ type, at }) => type === 'message' && isInView(at),
    )
    const outcome = plan.outcomeAt(cursor)
    return { document, run, resolved, cursor, plan, outcome, messages, isInView }
  })
}

async function savedPanels(text) {
  const [{ document, resolved, cursor }] = await planned(text)
  // The runs that resolve a text have no figures of their own.
  const runs = [{ run: await recordRun(document, resolved.inputs), resolved, cursor }]
  return (await scenarioFigure({ document, title: '', text, runs, hasMachines: false })).panels
}

const savedWords = async (text) =>
  (await savedPanels(text))
    .flatMap(({ sketch }) => sketch.shapes.flatMap((each) => each.text ?? []))
    .join(' ')

test.each(FILES)('%s names every frame without an arrow, and marks a violation', async (file) => {
  for (const { run, plan, outcome, messages, isInView } of await planned(
    readFileSync(file, 'utf8'),
  )) {
    const undrawn = packetsOf(run.model).filter(
      ({ entity, exchange, sent }) =>
        entity !== exchange && isInView(sent) && !messages.some(({ at }) => at === sent),
    )
    for (const { type, code, isRetransmission } of undrawn) {
      const request = isRetransmission ? 'retransmissions' : code.toUpperCase()
      expect(plan.note).toContain({ SEND: request, REPLY: 'replies' }[type] ?? type)
    }
    if (undrawn.length === 0) expect(plan.note).not.toContain('some ')
    if (run.summary.violations.length > 0) expect(outcome.isHarm).toBe(true)
  }
})

test.each([
  ['coordinator-crashes', 'Omitted: OK; some retransmissions and REPLY-PENDING.'],
  ['lost-update', 'Omitted: GET SUCCESSOR, some replies and PUT BLOCK.'],
])('the footnote of %s says what happens in its gaps', async (name, note) => {
  const [{ plan }] = await planned(textOf(name))
  expect(plan.note).toBe(note)
})

test('a heading omits the values that its run does not use', async () => {
  const text = textOf('stale-lazy').replace('scheme=quorum', 'scheme=quorum r=2 w=2')
  const [lazy, quorum] = await planned(text)
  expect(lazy.plan.heading).toBe('Replication protocol: lazy replication')
  expect(quorum.plan.heading).toContain('Read quorum R: 2 · Write quorum W: 2')
  const [other] = await planned(textOf('stale-lazy').replace('r=2 w=2', 'r=3 w=1'))
  const story = ({ run, messages }) =>
    messages.map(({ at, label }) => [run.model.trace.time(at), label])
  expect(story(other)).toEqual(story(lazy))
})

test('an outcome keeps the remark on its result', async () => {
  const [, { outcome }] = await planned(textOf('stale-lazy'))
  expect(outcome.text).toContain('A reads v1 “new” (overlaps a write).')
})

test('a cure names the invariant that only the first run violates', async () => {
  const [, cure] = await planned(textOf('two-orders'))
  expect(cure.outcome.text).toMatch(/^“Total order” holds\.$/)
  const [, same] = await planned(textOf('two-orders').replace('ordering=pb', 'replicas=4'))
  expect(same.outcome.text).toMatch(/“Total order” is violated at R\d\.$/)
})

test('a cure names no violation that comes after the first picture', async () => {
  const [harm, cure] = await planned(`system nested-transactions
set childCommit=at-once
compare childCommit=with-top
W write T1 A
W commit T1`)
  expect(harm.outcome).toEqual({
    text: 'After this picture: “No child outlives an aborted ancestor” is violated at A.',
    isHarm: true,
  })
  expect(cure.outcome.text).not.toContain('holds')
})

test.each([
  ['at-once', ['committed', 'T2 committed']],
  ['with-top', ['provisional', 'T2 committed provisionally']],
])('with childCommit=%s, the results of children are %j', async (value, expected) => {
  const lines = 'W write T1 A\nW commit T1\nW book B'
  const [{ run }] = await planned(`system nested-transactions\nset childCommit=${value}\n${lines}`)
  const { operations } = run.model.work()
  expect(operations.slice(1, 3).map(({ words }) => words)).toEqual(expected)
})

test('a cure that violates something else says both', async () => {
  const [, { outcome }] = await planned(textOf('split-brain'))
  expect(outcome.text).toMatch(
    /view change”\. “The clients' history is linearizable” is not violated\.$/,
  )
})

test('a stale open is no read, and the footnote admits that its copy is drawn', async () => {
  const [stale, fresh] = await planned(`system stale-cache
set policy=time-out
compare policy=callback
setup W1 open
setup W1 close
W2 write b
W2 close
W1 open`)
  expect(stale.outcome.text).toMatch(/^W1 opens the stale v0\./)
  expect(stale.run.model.unfolded.all.filter(({ tone }) => tone === 'loss')).toMatchObject([
    { label: 'stale copy v0', alias: 'stale read v0' },
  ])
  expect(stale.plan.note).toMatch(/^Omitted: the start of the setup;/)
  expect(fresh.plan.note).toMatch(/^Omitted: the setup;/)
})

test('a periodic message is drawn if it ends a bar', async () => {
  const [{ run, plan, messages }] = await planned(textOf('fencing2'))
  const { trace, unfolded } = run.model
  const { end } = unfolded.all.find(({ label }) => label === 'primary of view 1')
  const arriving = messages.filter(({ arrivals }) =>
    arrivals.some(({ to, at }) => to.name === 'S1' && trace.time(at) === trace.time(end)),
  )
  expect(arriving.filter(plan.draws).map(({ label }) => label)).toEqual(['VIEW 2'])
})

test('a violation of liveness stands under the final picture, and no earlier', async () => {
  const [, { outcome, plan }] = await planned(textOf('split-brain'))
  expect(outcome.text).toMatch(/^C1 still waits for a reply\. This violates “Every call returns/)
  expect(plan.outcomeAt({ time: plan.endNs - 1, ordinal: -1 })).toBeUndefined()
})

test('a skewed clock makes only a timestamp later, and idle gossip is not drawn', async () => {
  const [{ plan, messages }] = await planned(textOf('lww-skew'))
  // A sends its cart to C in answer to C's own.
  expect(messages.filter(plan.draws).map(({ label }) => label)).toEqual([
    'CART(milk)',
    'CART(empty)',
    'CART(milk)',
  ])
  expect(plan.note).toBe('Omitted: other periodic CART.')
  expect(await savedWords(textOf('lww-skew'))).toMatch(/keeps milk \(later timestamp: 561\sms\)/)
})

test('a timeout that a line forces is drawn, beside the call of the same instant', async () => {
  const words = await savedWords(textOf('paused-primary'))
  expect(words.match(/forced\stimeout/g)).toHaveLength(2)
  expect(words).toMatch(/write\s2/)
})

test('the figure of a cable begins at the first line', async () => {
  const words = await savedWords(
    'system ethernet-collision\nS1 send S2 1000\nmeanwhile S2 send S1 64',
  )
  for (const label of ['backoff', 'frame from S1', 'frame from S2']) expect(words).toContain(label)
})

test('a saved figure has no hint', async () => {
  const words = await savedWords('system lamport-clocks\nP1 send P2\nP3 send P2')
  expect(words).toContain('Lamport timestamps')
  expect(words).not.toContain('Choose')
})

test('a held copy of a multicast has its own label, and passes the mark of the harm', async () => {
  const panels = await savedPanels(textOf('answer-before-question'))
  const { sketch } = panels.find((panel) => panel.sketch.lanes.length > 0)
  const { slots } = sketch.drawn.find(({ type }) => type === 'diagram')
  const { box } = slots.find(({ item }) => item.tone === 'loss')
  const question = slots.find(({ item }) => item.type === 'message')
  const late = question.rays.find(({ tip }) => tip[1] === sketch.lanes[2].y)
  expect(pointAt(late.line, box.y)[0]).toBeGreaterThan(box.x + box.width)
  const labels = sketch.shapes.filter(({ text }) => text?.startsWith('held: question'))
  expect(labels).toHaveLength(1)
  const { x, y, width, height } = labels[0].box
  expect(Math.abs(pointAt(late.line, y + height / 2)[0] - x - width / 2)).toBeLessThan(width / 2)
})

test.each([
  [textOf('deadlock'), 'T and U wait for each other in a deadlock.'],
  [
    textOf('coordinator-crashes'),
    'T1 blocks: P1 and P2 stay in doubt. D’s “run 2” still waits for the lock on a.',
  ],
  [
    textOf('updates-in-transactions'),
    'bob’s “echo 150 > savings; commit” is aborted (a conflict).',
  ],
  ['system whole-system\nW1 cat no', 'W1’s “cat no” fails (no: No such file or directory).'],
  [
    'system whole-system\nW1 cat Makefile\nwait 10 ms',
    'W1’s “cat Makefile” has not ended (runs on W1).',
  ],
])('the outcome of a wait or a failure is a sentence, said once (%#)', async (text, sentence) => {
  const [{ outcome }] = await planned(text)
  expect(outcome.text).toBe(sentence)
})

test('a deleted entry is marked, a write has its value, and signs have a key', async () => {
  const [raft, pages] = [
    await savedWords(textOf('isolated-leader')),
    await savedWords(textOf('lost-update')),
  ]
  expect(raft).toMatch(/write\s1:\s(deleted|overwritten)/)
  expect(raft).toContain('Two bars end a message that is cut off.')
  expect(raft).not.toContain('small circle')
  expect(pages.match(/WRITE\sp0\s=\s1/g)).toHaveLength(2)
  expect(pages).toContain('From a small circle on, a message waits for its receiver.')
})

test('no reason lets a commit depend on ancestors if it is permanent at once', async () => {
  const lines = 'W write T1 A\nW commit T1\nW commit T1\nW abort T'
  const reasonsWith = async (value) => {
    const [{ run }] = await planned(
      `system nested-transactions\nset childCommit=${value}\n${lines}`,
    )
    return run.model
      .work()
      .decisions.filter(({ reason }) => /its ancestors|provisional/.test(reason))
  }
  expect(await reasonsWith('at-once')).toEqual([])
  expect((await reasonsWith('with-top')).length).toBeGreaterThan(1)
})

test('a FORWARD has its value, and its former label still finds it', async () => {
  const [{ run, messages }] = await planned(textOf('async-failover'))
  const item = messages.find(({ name }) => name === 'FORWARD')
  expect(item.label).toBe('FORWARD(view 1) / x = 1')
  const patterns = ['FORWARD', 'FORWARD(view 1)', 'S1: FORWARD']
  expect(new Highlights(patterns, run.model).ofItem(item, 0)).toEqual(patterns)
})
