// @slow
// Explain opens the numbered account of a Sandbox, and a link says which of the two it shows.
import { expect, test } from 'vitest'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { opensAccount } from '../../../sharing/upgrade/account-links.ts'
import { testPage } from '../../../testing/page/page.ts'
import { press } from '../../experimenting/sandbox/pressing.ts'
import { experimentIndex, experimentStep, isAtResult } from '../changes/experiment.ts'
import { linkOf, readLink } from '../links/link.ts'
import { revisit } from '../links/revisiting.ts'
import { ALL_EVENTS, listHere, shownLines } from '../pictures/experiment-focus.ts'
import { jump } from '../playback/lesson-playback.ts'
import { setPaused } from '../playback/sandbox-clock.ts'
import { closeAccount, openAccount } from './account.ts'
import { behaviourOf } from './behaviours.ts'
import { mapThisRun } from './map.ts'

async function linked(link: string) {
  const page = testPage()
  const { opening } = await readLink(link, libraryDocument)
  await page.act((s) => s.openRun(opening))
  return page
}

async function withTwoTransactions() {
  const page = testPage()
  await page.open(libraryDocument('two-phase-commit'), { entersSandbox: true })
  for (const button of [0, 0]) await page.act(() => press(page.store, button))
  return page
}

test('Explain shows the reasons, its link shows the same page, and the Sandbox is found as it was left', async () => {
  const { store, state, act } = await withTwoTransactions()
  const sandbox = linkOf(state())
  await act(() => openAccount(store))
  expect(isAtResult(state())).toBe(true)
  expect(
    listHere(state())
      .map(({ sentence }) => sentence)
      .join(),
  ).toContain('D **commits T2**, because every participant has voted YES.')
  await act((s) => s.storyStep(-1))
  const recipient = await linked(linkOf(state()))
  expect(experimentStep(recipient.state())).toEqual(experimentStep(state()))
  await act(() => closeAccount(store))
  expect([linkOf(state()), state().mode.isPaused]).toEqual([sandbox, false])
})

test.each([false, true])(
  'the browser’s Back and an action find the clock as it was left (paused: %s)',
  async (isPaused) => {
    const { store, state, act } = await withTwoTransactions()
    setPaused(store, isPaused)
    const { opening } = await readLink(linkOf(state()), libraryDocument)
    const goBack = () => revisit(store, opening)
    const crash = (s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P1' })
    for (const [leave, comeBack] of [
      [openAccount, goBack],
      [mapThisRun, goBack],
      [openAccount, crash],
    ]) {
      await act(() => leave(store))
      await act(comeBack)
      expect(state().mode).toMatchObject({ kind: 'operations', isPaused })
    }
  },
)

test('in Present the account begins on its first page, and a fault there returns to the Sandbox', async () => {
  const { store, state, act } = await withTwoTransactions()
  await act((s) => s.present(true))
  await act(() => openAccount(store))
  expect([state().mode.kind, experimentIndex(state())]).toEqual(['account', 0])
  await act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P1' }))
  expect([state().mode.kind, state().inputs.interventions.length]).toEqual(['operations', 3])
})

test('a run by hand of 1.3.0 opens on its last page, one press from a Sandbox that survives a reload', async () => {
  const { store, state, act } = await linked(
    '#s=1p.raft-log@3~byHand=on!do=310ms:call:C1:write$201!do=316.388ms:crash:S1!do=323.587ms:call:C2:read!t=329403000!step=replicate!mainSeed=1!experiment=6!print=2eab.ca31.f81i4l',
  )
  expect([state().mode.kind, experimentIndex(state())]).toEqual(['account', 5])
  expect(behaviourOf(state()).isAtEdge(state(), { direction: 1, isDirect: false })).toBe(true)
  await act(() => closeAccount(store))
  const reloaded = await linked(linkOf(state()))
  expect(reloaded.state()).toMatchObject({
    mode: { kind: 'operations' },
    cursor: { time: 329403000 },
  })
})

test.each([
  ['an operation at time 0', '!do=0ns:call:P1:propose$20X!horizon=0!t=5', {}],
  ['no action', '!t=5', {}],
  ['only a fault from the map', '!do=1ms:crash:A1!t=5', {}],
  ['edited code', '!do=0ns:call:P1:propose$20X!t=5', { edit: { edition: 'a', changes: [] } }],
])('a Sandbox of 1.4.0 with %s does not open its account', (_, fields, packed) => {
  const { state } = decodeLink(signLink(`p.paxos@1~byHand=on${fields}!experiment=1`))
  expect(opensAccount({ ...state, ...packed })).toBe(false)
})

test('a long account opens with the lost job and the user’s faults, and folds the rest', async () => {
  const jobs = (s) => [1, 2, 3, 4].map((i) => `!do=${s}s:call:W${i}:submit$2020`).join('')
  const faults = '!do=3s:crash:P1!do=4s:isolate:P2!do=8s:reboot:P1!do=9s:heal:cable'
  const { revision } = libraryDocument('processor-pool')
  const { store, state, act } = await linked(
    signLink(
      `p.processor-pool@${revision}~byHand=on~users=4~pool=3${jobs(1)}${faults}${jobs(12)}!t=13000000000`,
    ),
  )
  await act(() => closeAccount(store))
  await act(() => openAccount(store))
  expect(isAtResult(state())).toBe(true)
  expect(experimentStep(state()).title).toMatch(/job is lost/)
  const actions = shownLines(state()).map(({ intervention }) => intervention?.action)
  expect(actions).toEqual([undefined, undefined, 'crash', 'isolate', 'reboot', 'heal'])
  expect(shownLines(state())[1].sentence).toMatch(/^P1 \*\*accepts a job from W1/)
  store.setState({ unfolded: [ALL_EVENTS] })
  expect(shownLines(state())).toEqual(listHere(state()))
})

test('a folded list keeps the reasons for its headline, and the picture rests there', async () => {
  const { store, state, act } = await linked(
    '#s=1p.price-of-consistency@3~fanOut=parallel!do=298.347151ms:crash:S2!t=611354452!step=they-meet!experiment=3!rows=stage-only!print=f133.614d.rkzv3u',
  )
  const { title, picture } = experimentStep(state())
  await act(() => jump(store, picture.to))
  expect([title, ...shownLines(state()).map(({ sentence }) => withoutMarks(sentence))]).toEqual([
    'A reads v1',
    'S2 crashes.',
    'READ from A does not reach S2.',
    expect.stringMatching(/^A gives up on READ/),
    expect.stringMatching(/^A skips S2/),
    expect.stringMatching(/^A returns v1/),
  ])
  const write = listHere(state()).find(({ sentence }) => sentence.includes('numbers the write'))
  expect(picture.to.time).toBeLessThan(write.atNs)
})

async function foldedResult(link) {
  const { store, state, act } = await linked(link)
  const { title, picture } = experimentStep(state())
  await act(() => jump(store, picture.to))
  return [title, ...shownLines(state()).map(({ sentence }) => withoutMarks(sentence))]
}

test('a crash that prevents a late job is the headline, and other users’ jobs are folded', async () => {
  const link =
    '#s=1p.processor-pool@6!do=53.2s:crash:W4!t=118718796317!step=shared!experiment=3!rows=stage-only!print=fa51.dd98.6uth31'
  expect(await foldedResult(link)).toEqual([
    'W4 crashes before its job 5',
    expect.stringMatching(/^W4 crashes\./),
  ])
})

test('a delivery that waits for a new ring keeps the reason for that ring', async () => {
  const link =
    '#s=1p.token-site@5~lossPercent=0~sites=4!do=0ns:lose:R2.site/letter1/BROADCAST.1@R3!do=0ns:lose:R2.site/letter1/TOKEN-ACK.1@R3!do=31.9ms:crash:R2!t=566760575!step=gap!experiment=3!print=e4ec.73a4.fof65c'
  expect(await foldedResult(link)).toContain(
    'R3 calls for a new ring, because R2 has not answered its repeated attempts.',
  )
})

test('Present after Explain begins on the first page too', async () => {
  const { store, state, act } = await withTwoTransactions()
  await act(() => openAccount(store))
  await act((s) => s.present(true))
  expect([experimentIndex(state()), isAtResult(state())]).toEqual([0, false])
})
