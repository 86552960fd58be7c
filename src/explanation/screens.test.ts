// @slow
// What stands under a headline, and where its picture rests. Each screen also passes the audit.
import { expect, test } from 'vitest'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { formatIntervention } from '../sharing/links/interventions.ts'
import { decodeLink } from '../sharing/links/link.ts'
import { drawingOf } from '../testing/experiment-sweep/drawing.ts'
import { examine } from '../testing/experiment-sweep/examine.ts'
import { linkedPlan, withFaults } from '../testing/experiment-sweep/plans.ts'
import { problemsOf } from '../testing/experiment-sweep/problems.ts'
import { faultsIn } from '../testing/experiments/experiment-text.ts'
import { explainedRun } from '../testing/experiments/experiments.ts'
import { withRetriesFolded } from './retries.ts'

async function screenOf(document, plan) {
  const examined = await examine(document, plan)
  expect(problemsOf(examined)).toEqual([])
  const { explanation, screen, run, drawing } = examined
  const { picture, text, causes } = explanation.steps.at(-1)
  return {
    ...explanation,
    ...{ picture, text, causes, run },
    lines: screen.lines.filter(({ at }) => at < screen.prefix).map(({ sentence }) => sentence),
    drawing,
    labels: () => drawing().views[0].drawn.map(({ item }) => item.label),
    openBars: run.model.unfolded.all
      .filter(({ type, at, end }) => type === 'span' && at < screen.prefix && end >= screen.prefix)
      .map(({ label }) => label),
  }
}

async function linked(link) {
  const { state } = decodeLink(`#s=1p.${link}`)
  const document = libraryDocument(state.inputs.scenario)
  return screenOf(document, await linkedPlan(document, state))
}

async function changed(id, before, faults, values = {}) {
  const document = libraryDocument(id)
  const baseline = await explainedRun(document, before)
  const added = withFaults(baseline, faults ? faultsIn(faults) : [])
  const inputs = { ...added, parameters: { ...added.parameters, ...values } }
  return screenOf(document, { baseline, picture: { to: { time: 0, ordinal: 0 } }, inputs })
}

test('a violation that the baseline has too is named and shown, with no label of sameness', async () => {
  const interventions = faultsIn('0ns:isolate:A3,P2')
  const before = { parameters: { quorum: 1 }, seed: 6, interventions }
  const { label, harms, picture, run } = await changed('paxos', before, '5ms:crash:A1')
  expect(picture.to.time).toBe(run.summary.violations[0].time)
  expect(label).toBeUndefined()
  expect(harms).toMatchObject([
    { kind: 'violation', sentence: 'Both X and Y are chosen.', when: undefined },
  ])
})

test('the other operations that wait are named, and waiting is no violation', async () => {
  const { label, harms } = await changed(
    'primary-backup',
    { seed: 2283 },
    '13ms:crash:V 13ms:crash:S1',
  )
  expect(label).toBe('Goal not met')
  expect(harms).toMatchObject([{ kind: 'operation', sentence: 'C2’s read is not answered.' }])
})

test('a harm that the fault does not cause says so', async () => {
  const before = { parameters: { merge: 'lww', removal: 'off' } }
  const { title, text, harms } = await changed(
    'eventual-consistency',
    before,
    '25ms:isolate:B 52ms:heal:cable',
  )
  expect(title).toBe('No operation’s result changes')
  expect(text).toMatch(/the tea is lost\. This also happens without your change\.$/)
  expect(harms).toEqual([
    { kind: 'violation', sentence: 'C lacks tea, because a merge has discarded it.', count: 1 },
  ])
})

test('a write that begins after the recovery is not given as the cost of a crash', async () => {
  const plain = { ...libraryDocument('primary-backup'), outcomes: [], whatIf: undefined }
  const baseline = await explainedRun(plain, { seed: 2283 })
  const inputs = withFaults(baseline, faultsIn('12.873ms:crash:S2'))
  const picture = { to: { time: 0, ordinal: 0 } }
  expect((await screenOf(plain, { baseline, picture, inputs })).comparison).toEqual([])
})

test('the time to the commit point is explained by the writes that precede it', async () => {
  const { title, text } = await changed('two-phase-commit', {}, '', { forceMs: 30 })
  expect(title).toMatch(/commit point/)
  expect(text).toMatch(/^A participant forces PREPARED/)
})

test('a rule of timing that no author has tied to the headline stays off the screen', async () => {
  const plain = { ...libraryDocument('two-phase-commit'), effects: [] }
  const baseline = await explainedRun(plain, {})
  const inputs = { ...baseline.inputs, parameters: { forceMs: 30 } }
  const picture = { to: { time: 0, ordinal: 0 } }
  const { text, steps } = await screenOf(plain, { baseline, picture, inputs })
  expect(steps.at(-1).timing).toMatch(/force 7 records/)
  expect(text).not.toMatch(/7 records/)
})

test('the participants’ retries share their lines, and a first COMMIT is not sent “again”', async () => {
  const before = { parameters: { fanOut: 'parallel' } }
  const faults = '93.919108ms:crash:C 1.061922248s:reboot:C'
  const { causes } = await changed('two-phase-commit', before, faults)
  const folded = withRetriesFolded(causes)
  const count = (lines) => lines.reduce((sum, { repeats = [] }) => sum + 1 + repeats.length, 0)
  expect(folded.filter(({ isQuiet }) => isQuiet).map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/^P1 \*\*resends/),
    expect.stringMatching(/^P1 \*\*times out on DECISION\?/),
  ])
  expect(count(folded)).toBe(count(causes))
  expect(folded.at(-1)).toMatchObject({
    number: folded.length,
    sentence: expect.stringMatching(/^C \*\*sends COMMIT\*\*, because its log/),
  })
})

test('a missing tombstone is blamed only for an item that comes back', async () => {
  const { causes } = await changed('eventual-consistency', {}, '', { tombstones: 'off' })
  expect(causes.map(({ sentence }) => sentence)).toEqual([
    expect.stringMatching(/^B .*milk.*no trace of removals/),
  ])
})

test('a member that was cut off catches up before the picture rests', async () => {
  const before = { parameters: { letters: 2, lossPercent: 0, replicas: 4 } }
  const faults = '21.55ms:isolate:R4 8.564848177s:heal:cable'
  expect((await changed('ordered-multicast', before, faults)).labels().at(-1)).toBe('deliver B2')
})

test('no server is still in doubt beside a build that succeeds', async () => {
  const { title, openBars } = await changed('whole-system', {}, '2.48s:crash:P2')
  expect(title).toBe('make runs P2’s compiler again')
  expect(openBars).not.toContain('in doubt')
})

test('the picture rests on two leaders, although they last only 2 ms', async () => {
  const before = { seed: 44, interventions: faultsIn('60ms:crash:P5') }
  const { text, openBars, picture } = await changed('leader-election', before, '93ms:reboot:P5')
  expect(text).toMatch(/P4 and P5 both lead/)
  expect(openBars).toEqual(['leader', 'leader'])
  expect(picture.figures).toContain('sequence')
})

test('after a partition heals, the picture goes on until one leader is left', async () => {
  const { text, openBars } = await changed('leader-election', {}, '1ms:isolate:P4 120ms:heal:cable')
  expect(text).toBe('This happened earlier.')
  expect(openBars).toEqual(['leader'])
})

test('a lost message’s picture goes on to the timestamps that it changes', async () => {
  const { lines } = await changed('lamport-clocks', { seed: 2134 }, '11ms:lose:P3/message.1')
  expect(lines).toContainEqual(expect.stringMatching(/^P2 stamps the event with 2/))
})

test('a figure without the headline’s machine is left out', async () => {
  const { title, picture } = await linked(
    'clock-synchronization@1!do=60.0220006s:crash:S!t=120022001200!step=ntp!experiment=3.7h922e',
  )
  expect(title).toMatch(/^C2/)
  expect(picture.figures).toEqual(['sequence'])
})

test('a page has the reply that overtakes its question', async () => {
  const before = { interventions: faultsIn('0ns:delay:P1/post.1@P3=12000') }
  const { labels } = await changed('causal-multicast', before, '10.13ms:crash:P1')
  expect(labels().slice(0, 2)).toEqual(['question [1,0,0]', 'reply [1,1,0]'])
})

test('the report that makes the master give up is drawn before that decision', async () => {
  const faults = '10.354800618s:crash:F 82.578041752s:reboot:F'
  const labels = (await changed('parallel-make', {}, faults)).labels()
  expect(labels[labels.indexOf('gives up on m13.o') - 1]).toBe('FAILED m13.o')
})

test('a step’s own picture scrolls if a value makes it too long', async () => {
  const { picture } = await linked(
    'how-much-of-the-wire@2~protocol=layered!t=52181248.7!step=packet-size!experiment=2.h8x12d',
  )
  expect(picture.show.history).toBeDefined()
})

test('no stop lies between a violation and the result that names it', async () => {
  const { steps } = await linked(
    'half-done-work@2~atomic=off~failAtMs=0!do=180.117095ms:crash:F!do=190.117095ms:reboot:F!t=1919520870!step=first-write!experiment=5.w2dn3p',
  )
  expect(steps.map(({ kind }) => kind)).toEqual(['change', 'result'])
})

test('each process that waits for a lost token is named once', async () => {
  const before = { parameters: { algorithm: 'ring', entries: '1', n: '4' }, seed: 11 }
  const { run } = await changed('mutual-exclusion', before, '0ns:lose:P1/token.1')
  const { trace, work } = run.model
  const waiting = work().operations.filter(({ state }) => state === 'waiting')
  expect(waiting.length).toBeGreaterThan(2)
  for (const { host, sentence } of waiting)
    expect(sentence).toBe(`The token is lost, so ${trace.nameOf(host)} cannot enter`)
})

test('a partition’s number does not stand on a message that is lost much later', async () => {
  const { drawing } = await linked(
    'eventual-consistency@1~merge=lww~removal=off!do=25ms:isolate:B!do=51.765001ms:heal:cable!t=61281000!step=spread!experiment=4!print=edb3.6cac.29h83z',
  )
  const { numbers, views } = drawing()
  const xOf = (wanted) => numbers.find(({ number }) => number === wanted)?.at[0] ?? 0
  const [first] = views[0].drawn.filter(({ item }) => item.type === 'message')
  expect(xOf(1)).toBeLessThan(first.rays[0][0][0])
  expect(xOf(2)).toBeGreaterThan(first.rays[0][0][0])
})

test('between close lanes, a crash’s number stands on its own machine’s lane', async () => {
  const { numbers } = (await changed('whole-system', {}, '2.48s:crash:P2')).drawing()
  const { sketch, at } = numbers.find(({ number }) => number === 1)
  const [nearest] = sketch.lanes.toSorted((a, b) => Math.abs(a.y - at[1]) - Math.abs(b.y - at[1]))
  expect(nearest.name).toBe('P2')
})

test('requests that are sent one after another are not drawn as a fan', async () => {
  const { labels } = await changed('whole-system', {}, '2.48s:crash:P2')
  const commitment = labels().filter((each) => /^(PREPARE|YES|COMMIT|EXIT)$/.test(each))
  expect(commitment.slice(-7).join(' ')).toBe('PREPARE YES PREPARE YES COMMIT EXIT COMMIT')
})

test('a replica is not said to know of a removal that has left no trace', async () => {
  const { text } = await changed('eventual-consistency', {}, '', { tombstones: 'off' })
  expect(text).toMatch(/A holds milk, because a merge has undone its removal\.$/)
})

test('a client that gets no view does not blame the primary for each timeout', async () => {
  const { lines } = await changed('primary-backup', { seed: 2283 }, '13ms:crash:V 13ms:crash:S1')
  expect(lines).toContain('C1 asks V who is primary, because its write is still not answered.')
})

test('a multicast that only a cut-off member delivers late names that member', async () => {
  const before = { parameters: { letters: 2, lossPercent: 0, replicas: 4 } }
  const faults = '21.55ms:isolate:R4 8.564848177s:heal:cable'
  const { title } = await changed('ordered-multicast', before, faults)
  expect(title).toBe('Every member delivers A1 in order, but R4 delivers it late')
})

test('a client that has set its clock is not said to lack the time', async () => {
  const { title, harms } = await changed('clock-synchronization', {}, '60.0220006s:crash:S')
  expect([title, ...harms.map(({ sentence }) => sentence)]).toEqual([
    'C2 does not get the time, and its clock drifts on',
    'C1 gets no further correction, and its clock drifts on.',
  ])
})

test('the highest process does not win for want of an answer', async () => {
  const before = { seed: 44, interventions: faultsIn('60ms:crash:P5') }
  const { lines } = await changed('leader-election', before, '93ms:reboot:P5')
  expect(lines).toContain(
    'P5 wins, because its timeout has passed, and it has no higher process to ask.',
  )
})

test.each([
  [
    'pending-lost',
    'process-migration',
    {},
    '5.446273486s:lose:C.client/send120/REPLY-PENDING.1',
    'result',
  ],
  ['ping-lost', 'primary-backup', {}, '21ms:lose:S1/ping.1', 'decision'],
  ['ping-lost', 'primary-backup', { seed: 2283 }, '22ms:lose:S2/ping.1', 'decision'],
])(
  'the case %s draws the lost message beside what it leads to',
  async (name, id, before, fault, kind) => {
    const { case: written, steps, run } = await changed(id, before, fault)
    expect(written.id).toBe(name)
    for (const step of [steps[0], steps.find((each) => each.kind === kind)]) {
      const { drawn } = drawingOf(libraryDocument(id), run, step).views[0]
      expect(drawn.filter(({ item }) => item.arrivals.some(({ lost }) => lost))).toHaveLength(1)
    }
  },
)

test.each([
  ['lost-reply', '2.5ms:crash:S', 'Restart S', 'ADD 5 is executed once and returns 105'],
  ['lost-reply', '2.5ms:isolate:S', 'Heal the partition', 'ADD 5 is executed once and returns 105'],
  ['parallel-make', '10.354800618s:crash:F', 'Restart F', 'The build finishes'],
])(
  'if %s gives up after %s, an earlier repair is offered that saves the work',
  async (id, fault, label, title) => {
    const { next } = await changed(id, {}, fault)
    expect(next.map((each) => each.label)).toEqual([label, `${label} earlier`])
    const repair = formatIntervention(next[1].intervention)
    expect((await changed(id, {}, `${fault} ${repair}`)).title).toBe(title)
  },
)

test('work that only waits needs no earlier repair', async () => {
  const before = { parameters: { fanOut: 'parallel' } }
  const { next } = await changed('two-phase-commit', before, '93.919108ms:crash:C')
  expect(next.map(({ label }) => label)).toEqual(['Restart C'])
})

test('a goal that a failed operation misses is shown where that operation fails', async () => {
  const before = { parameters: { clients: 1, dies: 'nobody', scheme: 'central' } }
  const { label, labels } = await changed('name-lookup', before, '300ms:crash:N')
  expect(label).toBe('Goal not met')
  expect(labels()).toContain('open fails')
})
