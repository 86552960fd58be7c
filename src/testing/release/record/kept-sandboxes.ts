/** Records what a tab keeps of its Sandboxes, with the link at which it is then reloaded. */
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { press, pressesHere } from '../../../ui/experimenting/sandbox/pressing.ts'
import type { Store } from '../../../ui/store/app-state.ts'
import { keepSandboxes } from '../../../ui/store/links/kept-sandboxes.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { showAnswer } from '../../../ui/store/modes/sandbox-answer.ts'
import { testPage } from '../../page/page.ts'
import { recordsHash } from '../corpus.ts'
import { drawnIn, factsOf } from '../screen-facts.ts'
import { type MessageFault, strike } from './message-faults.ts'
import { stubStorage } from './work.ts'

type Action = (state: Store, store: ReturnType<typeof testPage>['store']) => void

/** The facts are those of the Sandbox as its user left it. */
async function keptSandbox(name: string, id: string, work: readonly Action[], leave: Action) {
  const items = stubStorage('sessionStorage')
  const { store, state, act, open } = testPage()
  const unload = keepSandboxes(store)
  await open(libraryDocument(id), { entersSandbox: true })
  for (const action of work) await act((now) => action(now, store))
  await act(({ play }) => play(false))
  const { fingerprint, didNotApply } = state().run.summary
  if (didNotApply.length > 0) throw new Error(`In ${name}, ${didNotApply} has no effect.`)
  const shown = {
    facts: factsOf(state()),
    drawn: drawnIn(state()),
    address: linkOf(state()),
    revision: state().document.revision,
    records: recordsHash(fingerprint),
  }
  await act((now) => leave(now, store))
  unload()
  return { name, link: linkOf(state()), localStorage: {}, sessionStorage: { ...items }, ...shown }
}

/** The fault that strikes the first message of a session in each of these Sandboxes. */
const MESSAGE_FAULTS: Readonly<Record<string, MessageFault>> = {
  'lost-reply': { action: 'lose', label: 'REPLY' },
  'two-phase-commit': { action: 'hold', label: 'YES' },
  'ordered-multicast': { action: 'lose' },
  'nested-transactions': { action: 'delay', amount: 20_000 },
  'stale-cache': { action: 'duplicate' },
  'process-migration': { action: 'delay', amount: 5000 },
  'causal-multicast': { action: 'hold' },
  'primary-backup': { action: 'duplicate' },
  paxos: { action: 'hold', amount: 30_000 },
  'raft-log': { action: 'lose' },
}

const sessionWith = (fault: MessageFault): Action[] => [
  (_, store) => press(store, 0),
  (state) => strike(state, fault),
  (state, store) => press(store, pressesHere(state).length - 1),
  ({ intervene, cursor, run }) =>
    intervene({ time: cursor.time, action: 'crash', target: run.setup.hosts.at(-1).name }),
  ({ intervene, cursor, run }) =>
    intervene({ time: cursor.time + 1e6, action: 'reboot', target: run.setup.hosts.at(-1).name }),
]

export async function recordKeptSandboxes(): Promise<object[]> {
  const toLesson: Action = ({ visit }) => visit('lesson')
  const toAnswer: Action = ({ document }, store) => showAnswer(store, document.byHand.questions[1])
  const transaction: Action[] = [
    (_, store) => press(store, 0),
    ({ intervene, cursor }) => intervene({ time: cursor.time, action: 'crash', target: 'P1' }),
    ({ setTab }) => setTab('timeline'),
  ]
  const session: Action[] = [
    ({ setParameter }) => setParameter('pool', 4),
    ({ typeLine }) => typeLine('W1', 'ls'),
  ]
  // Each line plays until its jobs have ended, so the user goes back to where they still run.
  const jobs: Action[] = [
    ({ typeLine }) => typeLine('W1', 'sleep 20 @ * & sleep 30 @ * &'),
    ({ seek }) => seek({ time: 1e9, ordinal: -1 }),
    ({ typeLine }) => typeLine('W2', 'sleep 20 @ * &'),
    ({ seek }) => seek({ time: 2e9, ordinal: -1 }),
  ]
  const others = []
  for (const [id, fault] of Object.entries(MESSAGE_FAULTS))
    others.push(
      await keptSandbox(`${id} with a fault on a message`, id, sessionWith(fault), toLesson),
    )
  return [
    await keptSandbox('a transaction and a crash', 'two-phase-commit', transaction, toLesson),
    await keptSandbox('a session behind an answer', 'two-phase-commit', transaction, toAnswer),
    await keptSandbox('a shell with a smaller pool', 'whole-system', session, toLesson),
    await keptSandbox('a shell with several jobs', 'whole-system', jobs, toLesson),
    ...others,
  ]
}
