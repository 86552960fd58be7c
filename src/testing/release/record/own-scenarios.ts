/** Records users' own scenarios in every form in which the page keeps them or gives them away. */
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { reword } from '../../../ui/authoring/own-scenario/keeping.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { lectureText } from '../../../ui/teaching/lecture/lecture-file.ts'
import { partOfRun, type Row, readRows, runsOfRows } from '../../../ui/teaching/lecture/outline.ts'
import { changeStep, withStepsStored } from '../../../ui/teaching/lecture/own-steps.ts'
import { scenarioTab } from '../../page/scenario-author.ts'
import { outlineOf } from '../lecture-facts.ts'
import { scenarioFactsOf } from '../own-scenario-facts.ts'
import { withFaults } from './links.ts'
import { type MessageFault, strike } from './message-faults.ts'
import { stubStorage } from './work.ts'

const MS = 1e6

interface Scenario {
  readonly title: string
  readonly instructions: string
  readonly values?: RunInputs['parameters']
  readonly actions: readonly string[]
  readonly faults?: readonly MessageFault[]
  /** What its teacher highlights on the Timeline of each lecture page. */
  readonly highlight?: string
}

const GROUP = ['40ms:type:W1:group join workers P1 P2 P3']
const SENDS = [
  '300ms:type:W1:group send -a workers deposit',
  '380ms:type:W2:group send -a workers interest',
]

const SCENARIOS: readonly Scenario[] = [
  {
    title: 'A lost update',
    instructions: 'Press **Next**.\nWhy is <b>savings</b> not {110}? 🙂',
    values: { names: 'W1:alice,W2:bob,F1:north' },
    actions: [
      '100ms:type:alice:echo 100 > savings',
      '500ms:type:alice:cat savings',
      '500ms:type:bob:cat savings',
      '800ms:type:alice:echo 90 > savings',
      '1200ms:type:bob:echo 120 > savings',
      '1600ms:type:alice:cat savings',
    ],
    highlight: 'alice, north, READ*, WRITE*, PREPARE*, YES*, COMMIT*, ACK*, T1*',
  },
  {
    title: 'A crash during a commit',
    instructions: 'Which server is in doubt?',
    values: { fanOut: 'parallel', fileServers: 2, names: 'W1:alice,W2:bob' },
    actions: [
      '40ms:type:alice:group join workers P1 P2 P3',
      '160ms:type:bob:begin',
      '205ms:type:bob:echo 90 > savings',
      '233ms:type:alice:group send -a workers hello',
      '233ms:type:bob:commit',
      '280ms:crash:F1',
      '400ms:crash:P2',
      '2s:reboot:F1',
      '3s:type:alice:cat savings',
    ],
    highlight: 'bob, F1, P2, crashed, workers*, JOIN*, SEND*, hello, PREPARE*, in doubt, T1*',
  },
  {
    title: '',
    instructions: '',
    actions: [
      '100ms:type:W1:primes 200000 @ P1 &',
      '600ms:type:W1:migrate %1 P2',
      '2s:isolate:F2',
      '2100ms:type:W2:echo one > a',
      '6s:heal:cable',
      '7s:type:W1:kill %1',
    ],
    highlight: 'P1, P2, partition, primes*, job*, RUN*, START*, KILL*',
  },
  {
    title: 'A lost COMMIT and a held vote',
    instructions: 'Release the vote.',
    values: { fanOut: 'parallel' },
    actions: ['100ms:type:W1:echo one > a', '2s:type:W2:echo two > b'],
    faults: [
      { action: 'lose', label: 'COMMIT' },
      { action: 'hold', label: 'YES', afterNs: 2000 * MS },
    ],
  },
  {
    title: 'Two orders',
    instructions: 'What does P2 take first?',
    actions: [...GROUP, ...SENDS],
    faults: [
      { action: 'delay', amount: 110_000, label: 'SEND', receiver: 'P2', afterNs: 300 * MS },
    ],
  },
  {
    title: 'A released hold and a duplicate',
    instructions: '',
    actions: [...GROUP, ...SENDS],
    faults: [
      { action: 'hold', amount: 50_000, label: 'SEND', receiver: 'P3', afterNs: 300 * MS },
      { action: 'duplicate', label: 'SEND', afterNs: 380 * MS },
    ],
  },
]

const withHighlights = (rows: readonly Row[], highlight: string): readonly Row[] =>
  rows.reduce((all, { key, step }) => changeStep(key, { ...step, highlight })(all), rows)

async function recordScenario({
  title,
  instructions,
  values,
  actions,
  faults = [],
  highlight,
}: Scenario) {
  const [localStorage, sessionStorage] = ['localStorage', 'sessionStorage'].map(stubStorage)
  // These modules read the storage as they load.
  const { addAllPages } = await import('../../../ui/teaching/lecture/adding.ts')
  const { storedLectures } = await import('../../../ui/teaching/lecture/stored-lecture.ts')
  const { FILES } = await import('../../../ui/teaching/share/files.ts')
  const { linkToStart } = await import('../../../ui/teaching/share/lecture-link.ts')
  const { linkToReplay, sharedLink } = await import('../../../ui/teaching/share/share-dialog.tsx')
  const { store, state, act, make, finish } = scenarioTab()
  await make('')
  const { parameters, interventions } = state().inputs
  const first = values?.names ? [{ ...interventions[0], target: 'alice' }] : interventions
  const edited = withFaults({ ...state().inputs, interventions: first }, actions)
  await act(({ change }) =>
    change({ parameters: { ...parameters, ...values }, interventions: edited.interventions }),
  )
  for (const fault of faults) await act((now) => strike(now, fault))
  await act(() => reword(store, { title, instructions }))
  await act(({ play }) => play(false))
  const facts = scenarioFactsOf(state())
  if (facts.didNotApply.length > 0) throw new Error(`${facts.didNotApply} has no effect.`)
  const forms = {
    name: title || 'Untitled',
    facts,
    id: state().ownScenario.id,
    ...structuredClone({ localStorage, sessionStorage }),
    address: linkOf(state()),
    link: sharedLink(state(), false, { hasNotes: false }),
    replay: linkToReplay(state()),
    withoutActions: sharedLink(state(), true, { hasNotes: false }),
    file: await (await FILES.json(state())).text(),
  }
  await finish(addAllPages(store))
  const [stored] = storedLectures()
  // 1.10.0 cannot make the pages of every scenario that has a fault on a message.
  if (!stored && faults.length > 0) return forms
  const rows = await readRows(stored)
  const pages = highlight ? withHighlights(rows, highlight) : rows
  const lecture = { ...stored, lessons: runsOfRows(withStepsStored(pages)).map(partOfRun) }
  const [link, file] = [linkToStart(lecture), lectureText(lecture)]
  return { ...forms, lecture: { link, file, rows: await outlineOf(lecture) } }
}

export async function recordOwnScenarios(): Promise<object[]> {
  const recorded = []
  for (const scenario of SCENARIOS) recorded.push(await recordScenario(scenario))
  return recorded
}
