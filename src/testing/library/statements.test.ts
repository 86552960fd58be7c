// @slow
/** Statements of the lessons that are true only with a qualification. Where a run can show why, the test makes that run. */
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { hostName } from '../../analysis/api.ts'
import { hasFailed, invariantsAt } from '../../analysis/invariants.ts'
import { packetsOf } from '../../analysis/lesson/packets.ts'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { glossary, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { upgradeAnnotation } from '../../sharing/upgrade/annotation.ts'
import { termFinder } from '../../ui/lesson/glossary/find-terms.ts'
import { faultsIn } from '../experiments/experiment-text.ts'
import { figureOf } from '../pictures/lesson-run.ts'
import { wordsOfSketch } from '../pictures/sketch-words.ts'
import { trial } from '../runs/trial.ts'
import { panelsOf, runOf, slideOf, textOf } from './lesson-pages.ts'
import { slideProblems, slidesOf } from './slides.ts'

describe('byzantine-generals', () => {
  const document = libraryDocument('byzantine-generals')
  const violated = (inputs) => trial(document, inputs).summary.metrics.violatedConditionState

  test('two traitors require seven generals only with oral messages', () => {
    const results = ['om', 'sm'].map((algorithm) =>
      violated({ parameters: { algorithm, n: 4, m: 2, traitors: 2 } }),
    )
    expect(results).toEqual(['validity', 'neither'])
    expect(textOf(document.id, 'cost')).toMatch(/^With oral messages, two traitors/)
  })

  test('agreement is not called violated when only validity is', () => {
    const run = runOf(document.id, 'three')
    expect(run.summary.metrics.violatedConditionState).toBe('validity')
    const failed = invariantsAt(run, run.trace.length).filter(hasFailed)
    expect(failed.map(({ label }) => label)).toEqual(['interactive consistency'])
  })

  test.each(['om', 'sm'])('%s needs messages to arrive on time', (algorithm) => {
    const interventions = faultsIn('0ms:isolate:G1')
    expect(violated({ parameters: { algorithm, traitors: 0 }, interventions })).toBe('validity')
    expect(document.takeaway.text).toContain('Both algorithms need messages to arrive on time')
  })
})

describe('optimistic-pages', () => {
  const id = 'optimistic-pages'

  test('in a write skew, neither clerk reads the other’s write', () => {
    const { trace } = runOf(id, 'skew')
    const reads = recordsOf(trace, ['bookingRead']).slice(0, 4)
    expect(reads.map(({ value }) => value)).toEqual([0, 0, 0, 0])
    expect(libraryDocument(id).runs.find((run) => run.id === 'skew').title).toBe(
      'Two reads and one write each',
    )
  })

  test('a copied index is not called a copy of its pages, but stored highlights still find it', async () => {
    const slide = await slideOf(id, 'sharing')
    const step = { time: 0, title: '', text: '', highlight: 'copy of pages 0–4' }
    const stored = { title: '', takeaway: '', steps: [step] }
    const [{ highlight }] = upgradeAnnotation(stored, defaultInputs(libraryDocument(id))).steps
    const runs = slide.runs.map((run) => ({
      ...run,
      step: { ...run.step, highlight: [highlight] },
    }))
    const panels = panelsOf({ runs })
    const words = panels.map(({ sketch }) => wordsOfSketch(sketch)).join()
    expect(words).toContain('index of pages 0–4')
    expect(words).not.toContain('copy of')
    expect(slideProblems({ ...slide, runs }, panels)).toEqual([])
  })
})

test('a diagram that begins with a restart shows that the machine was down', async () => {
  const panels = panelsOf(await slideOf('coordinator-in-doubt', 'back'))
  const texts = panels.flatMap(({ sketch }) => sketch.shapes.map(({ text }) => text))
  expect(texts).toEqual(expect.arrayContaining(['crashed', 'restart']))
})

test('the gaps in a blast are those that its step explains', async () => {
  const [copies, network] = (await figureOf(runOf('program-load', 'blast'), 'stages'))().rows
  expect(copies.bars.slice(1, 8).map(({ from }) => from)).toEqual(
    network.bars.slice(0, 7).map(({ to }) => to),
  )
  expect(textOf('program-load', 'placed')).toMatch(
    /^(?!.*back to back).*copies the next only when/s,
  )
})

test('the rule for vector clocks does not let an event happen before itself', () => {
  const { text } = libraryDocument('lamport-clocks').story.find(({ text }) =>
    text.includes('x happened before y exactly if'),
  )
  expect(text).toContain('smaller in some entry, and larger in none')
})

test.each([
  ['four-notations', 'text', /Under Mesa semantics.*reserves nothing/],
  ['four-notations', 'today', /^(?!.*fork-join).*Mesa/],
  ['price-of-consistency', 'today', /does not make it linearizable/],
  ['half-done-work', 'today', /only its metadata/],
  ['stale-cache', 'today', /is a lease/],
  ['nobody-holds-the-list', 'today', /reports its groups/],
  ['eventual-consistency', 'text', /addition wins over a concurrent removal/],
  ['paxos', 'omits', /paper ends a duel by electing one proposer/],
  ['raft-election', 'omits', /never repeats an unanswered RequestVote/],
  ['raft-log', 'omits', /never repeats an unanswered RequestVote/],
  ['snapshots', 'omits', /reach every process/],
  ['consistent-hashing', 'omits', /straight to the asker/],
  ['consistent-hashing', 'sources', /clockwise rule are Chord’s/],
])('the takeaway of %s has its qualification in “%s”', (id, field, qualification) => {
  expect(libraryDocument(id).takeaway[field]).toMatch(qualification)
})

test.each([
  ['read repair', 'price-of-consistency', 'Read repair'],
  ['total order', 'lamport-clocks', 'Total order of events'],
  ['total order', 'mutual-exclusion', 'Total order of events'],
  ['total order', 'causal-multicast', 'Total order'],
  ['write-back', 'computer-room', 'Write-back cache'],
  ['lost update', 'optimistic-pages', 'Lost update'],
  ['lost UPDATE', 'first-reply', undefined],
  ['exactly once', 'snapshots', undefined],
  ['NACK', 'paxos', undefined],
  ['NACK', 'lost-reply', undefined],
  ['framing', 'store-and-forward', undefined],
])('“%s” opens no definition of another meaning in %s', (words, id, term) => {
  expect(termFinder(glossary, id)(words)[0].entry?.term).toBe(term)
})

test.each([
  ['scale/scenarios/consistent-hashing', /In Chord, a key belongs to the next server clockwise/],
  ['consensus/scenarios/primary-backup', /has confirmed, as in the labs/],
])('%s credits its rule to the source that has it', (folder, credit) => {
  expect(readFileSync(`src/systems/${folder}/protocol.py`, 'utf8')).toMatch(credit)
})

test.each([
  ['half-done-work', 'problem', 'X + Y = $195'],
  ['intentions-list', 'cut', 'Total: 20'],
  ['stable-storage', 'problem', 'torn|bytes|new|new|old|old|checksum|wrong'],
  ['optimistic-pages', 'problem', 'newest version|p0 = 1'],
  ['optimistic-pages', 'retry', 'newest version|p0 = 2'],
  ['immutable-versions', 'problem', 'torn read|old|new|new'],
  ['sweep-after-crash', 'problem', 'window: held|lock: held'],
])('%s, %s: the stage draws the state that the text reports', async (id, name, state) => {
  const [{ sketch }] = panelsOf(await slideOf(id, name))
  expect(sketch.shapes.flatMap(({ text }) => text ?? []).join('|')).toContain(state)
})

test('the tree of a nested transaction grows in place', async () => {
  const placesIn = async (name) => {
    const { sketch } = panelsOf(await slideOf('nested-transactions', name)).at(-1)
    return new Map(sketch.shapes.map(({ text, at }) => [text, at]))
  }
  const [early, late] = [await placesIn('child-aborts'), await placesIn('alternative')]
  expect([early, late].map((each) => each.has('T1.4 car at D'))).toEqual([false, true])
  expect(early.get('T1 trip')[0]).toBe(late.get('T1 trip')[0])
})

test('a multicast is drawn as lost at a replica that has crashed', async () => {
  const [{ model }] = (await slideOf('k-of-n-replies', 'end')).runs
  const { arrivals } = model.unfolded.all.find(({ label }) => label === 'UPDATE #1')
  expect(arrivals.map(({ to, lost = 'arrives' }) => `${to.name} ${lost}`)).toEqual([
    'R1 host down',
    'R2 arrives',
    'R3 arrives',
  ])
})

test.each([
  ['eden-ejects', 'reactivated', 'A', 6, /READ to H1 six times.*Only the first READ to H1/],
  ['eden-ejects', 'reactivated', 'H2', 6, /unanswered six times.*the first PROBE are drawn/],
  ['sweep-after-crash', 'detect', 'A', 4, /no answer in four tries/],
  ['coordinator-in-doubt', 'back', 'P2', 30, /keeps asking.*only its last request is drawn/],
])(
  '%s %s says how often %s tries, and whether its picture omits the retries',
  (id, step, host, tries, words) => {
    const { run, text, note } = libraryDocument(id).story.find((each) => each.id === step)
    const result = runOf(id, run)
    const unanswered = packetsOf(result).filter(
      ({ from, arrivals }) =>
        hostName(result.trace, from) === host && arrivals.some(({ lost }) => lost === 'host down'),
    )
    expect(unanswered).toHaveLength(tries)
    expect(`${text} ${note}`).toMatch(words)
  },
)

test.each([
  ['lost-reply', 'binding', 'NACK'],
  ['two-phase-commit', 'aborted', 'NO'],
  ['coordinator-in-doubt', 'back', 'ABORTED'],
])('in %s, a refusal at the step %s has the colour of a failure', async (id, step, label) => {
  const { runs } = await slideOf(id, step)
  const refusals = runs[0].model.unfolded.all.filter((item) => item.label === label)
  expect([...new Set(refusals.map(({ tone }) => tone))]).toEqual(['loss'])
})

test.each([
  ['stream-from-disk', 'bulk', /286\|266/],
  ['eden-ejects', 'unsaved', /m3 in memory/],
  ['parallel-make', 'answer to unlimited', /\|critical path\|/],
  ['eventual-consistency', 'healed', /^(?=.*tombstone for milk)(?=.*1\. CART).*2\. CART/],
  ['eventual-consistency', 'partition', /^(?=.*CART\(tea \+ tombstone).*CART\(tea, eggs/],
  ['token-site', 'reformation', /TOKEN/],
  ['token-site', 'survivors', /DATA #1 B1.*DATA #1 B1.*TOKEN/],
  ['swap-the-name', 'reader', /^(?!.*readers).*SWAP v1→v2.*READ v1/],
  ['raft-log', 'answer to restriction', /\|committed\|/],
  ['process-migration', 'thawed', /waited 41.ms/],
  ['coordinator-in-doubt', 'back', /waited 5\.38.s/],
  ['leader-election', 'elected', /ELECTION 5/],
  ['job-as-a-group', 'two-losses', /^(?!.*BOUND)(?=.*\|lost).*DESTROY/],
  ['reverse-path', 'takeaway', /10 discarded/],
  ['nested-transactions', 'restart', /1, tentative\|T1\|/],
  ['nested-transactions', 'answer to top-abort', /crashed/],
  ['mutual-exclusion', 'idle-ring', /^(?!.*(inside|waiting)).*TOKEN/],
])('%s %s draws what its caption argues from', async (id, name, words) => {
  const slide = (await slidesOf(libraryDocument(id))).find((each) => each.name === name)
  const shapes = panelsOf(slide).flatMap(({ sketch }) => sketch.shapes)
  expect(shapes.flatMap(({ text }) => text ?? []).join('|')).toMatch(words)
})
