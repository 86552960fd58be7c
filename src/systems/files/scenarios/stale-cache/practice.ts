import { decides } from '../../../../scenario/document/authoring/case-parts.ts'
import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

/** The workstation opens the file, and closes it unchanged. */
const opens = (seconds: number, machine = 'W2'): Intervention[] => [
  call(seconds * 1000, machine, 'open'),
  call(seconds * 1000 + 100, machine, 'close'),
]
/** W1 opens the file, changes it and closes it. */
const stores = (seconds: number): Intervention[] => [
  call(seconds * 1000, 'W1', 'write'),
  call(seconds * 1000 + 100, 'W1', 'close'),
]
const cutOff = (fromMs: number, toMs: number): Intervention[] => [
  fault(fromMs, 'isolate', 'W2'),
  fault(toMs, 'heal', 'cable'),
]

type Steps = (Intervention | Intervention[])[]
const run = (given: string, parameters: object, ...steps: Steps) => ({
  given,
  overrides: { byHand: 'on', fanOut: 'parallel', workstations: 2, ...parameters },
  interventions: steps.flat(),
})
const CALLBACKS = 'The workstations use callbacks, which never expire.'
const withCallbacks = (...steps: Steps) => run(CALLBACKS, {}, ...steps)
const withNotice = (...steps: Steps) =>
  run(`${CALLBACKS} F announces its restarts.`, { restart: 'announced' }, ...steps)
const validating = (...steps: Steps) =>
  run('A workstation validates its copy on every open.', { policy: 'check-on-open' }, ...steps)
const expiring = (times: string, ...steps: Steps) =>
  run(
    `A copy has a time to live of 5 s. ${times}`,
    { policy: 'time-out', timeoutSeconds: 5 },
    ...steps,
  )

const PICTURE = { from: { ms: 1000 }, show: { lanes: ['F', 'W*'] } }
const ALIKE = { kind: 'action', given: CALLBACKS, picture: PICTURE } as const
const OPENS = { ...ALIKE, title: '{machine} is about to open the file', withinMs: 1500 }
const LAST_OPEN = { machine: 'W2', at: { kind: 'fileOpening', nth: -1 } }
const STAYS_DOWN = `${CALLBACKS} F stays down.`
const FAILS = decision('cannot open the file')

const howItOpens: ActionQuestion = {
  ...OPENS,
  question: 'What happens?',
  choices: [
    {
      text: '{machine} uses its copy without asking F',
      when: [follows('use'), not(follows('validate'))],
    },
    {
      text: '{machine} asks F, and then uses its copy',
      when: [follows('use'), follows('validate')],
    },
    {
      text: '{machine} gets the whole file from F',
      when: [follows('fetch'), { kind: 'fileOpened' }],
    },
    { text: 'The open fails', when: [FAILS] },
  ],
  situations: [
    {
      id: 'callback-while-server-is-down',
      ...LAST_OPEN,
      ...withCallbacks(opens(1), fault(2000, 'crash', 'F'), opens(3)),
      given: STAYS_DOWN,
      because: 'W2 sends nothing, so it does not even notice that F is down.',
    },
    {
      id: 'invalidated-while-server-is-down',
      rule: 'resend',
      ...LAST_OPEN,
      ...withCallbacks(opens(1), stores(2), fault(3000, 'crash', 'F'), call(4000, 'W2', 'open')),
      given: STAYS_DOWN,
      because: 'W2 knows that its copy is old, so an error is all that it can offer.',
    },
    {
      id: 'writer-opens-again',
      rule: 'hold',
      ...LAST_OPEN,
      machine: 'W1',
      ...withCallbacks(opens(1), stores(2), opens(3, 'W1')),
      because: 'A store invalidates only the other copies. The writer’s own is the new version.',
    },
    {
      id: 'workstation-restarted',
      rule: 'restart',
      ...LAST_OPEN,
      ...withCallbacks(opens(1), fault(2000, 'reboot', 'W2'), opens(3)),
      given: `${CALLBACKS} They keep their copies in memory.`,
      because: 'F still lists W2’s callback, but the restart has erased W2’s cache.',
    },
    {
      id: 'server-restarted',
      rule: 'give-up-all',
      ...LAST_OPEN,
      ...withNotice(opens(1), fault(2000, 'reboot', 'F'), opens(3)),
      because: 'RESTARTED took away W2’s callback, but not its copy.',
    },
    {
      id: 'validation-passes',
      rule: 'validate',
      ...LAST_OPEN,
      ...validating(opens(1), opens(2, 'W1'), opens(3)),
      because: 'W1 has only read the file, so F need not send it again.',
    },
    {
      id: 'hit-does-not-renew',
      rule: 'use',
      ...LAST_OPEN,
      ...expiring(
        'W2 opened the file at 1 s and at 5 s, and it is now 8 s.',
        opens(1),
        opens(5),
        opens(8),
      ),
      because: 'The time counts from the fetch at 1 s. A cache hit does not renew it.',
    },
    {
      id: 'validation-renews',
      ...LAST_OPEN,
      ...expiring(
        'W2 opened the file at 1 s and at 7 s, and it is now 10 s.',
        opens(1),
        opens(7),
        opens(10),
      ),
      because: 'The validation at 7 s has renewed the copy until 12 s.',
    },
    {
      id: 'expired-and-changed',
      rule: 'validate',
      ...LAST_OPEN,
      ...expiring('W2 opened the file at 1 s, and it is now 7 s.', opens(1), stores(6), opens(7)),
      because: 'The time to live has run out, so W2 asks, and learns of W1’s store.',
    },
  ],
}

const getsVersion = (version: number) => ({
  text: `Version ${version}`,
  when: [{ kind: 'fileOpened', where: { version } }],
})

const whatItGets: ActionQuestion = {
  ...OPENS,
  question: 'Which version does W2 get?',
  choices: [getsVersion(0), getsVersion(1)],
  situations: [
    {
      id: 'changed-within-time-to-live',
      ...LAST_OPEN,
      ...expiring('W2 opened the file at 1 s, and it is now 4 s.', opens(1), stores(2), opens(4)),
      because: 'F has version 1, so W2 opens a stale copy. It will not ask before 6 s.',
    },
    {
      id: 'changed-before-validation',
      rule: 'validate',
      ...LAST_OPEN,
      ...validating(opens(1), stores(2), opens(3)),
      because: 'Without callbacks, F has told nobody of the store, but W2 asks.',
    },
    {
      id: 'invalidation-resent',
      rule: 'fetch',
      ...LAST_OPEN,
      ...withCallbacks(opens(1), cutOff(1500, 2150), stores(2), opens(3)),
      because: 'The first INVALIDATE did not get through, but F has resent it.',
    },
    {
      id: 'invalidation-missed',
      ...LAST_OPEN,
      ...withCallbacks(opens(1), cutOff(1500, 3500), stores(2), opens(4)),
      given: `${CALLBACKS} F has stopped resending, and the partition has just healed.`,
      because:
        'F gave up on INVALIDATE while W2 was cut off, and does not try again. W2 takes the silence to mean “unchanged”, so it opens a stale copy.',
    },
    {
      id: 'restart-notice-missed',
      ...LAST_OPEN,
      ...withNotice(opens(1), cutOff(1500, 3000), fault(2000, 'reboot', 'F'), stores(4), opens(5)),
      because:
        'W2 was cut off and missed RESTARTED. It trusts a callback that F has forgotten, so it opens a stale copy.',
    },
  ],
}

const READS = { machine: 'W2', at: { kind: 'intervention', nth: -1 } }
const READ = call(3000, 'W2', 'read')

const whatItReads: ActionQuestion = {
  ...ALIKE,
  title: 'A program on W2 is about to read the file',
  question: 'What does it read?',
  withinMs: 100,
  choices: [
    { text: 'The old contents', when: [decision('reads locally')] },
    { text: 'What W1 has written', when: getsVersion(1).when },
  ],
  situations: [
    {
      id: 'file-stays-open',
      ...READS,
      ...withCallbacks(call(1000, 'W2', 'open'), stores(2), READ),
      given: 'The file has session semantics. The program has kept it open since W2’s fetch.',
      because: 'INVALIDATE concerns the next open, and not a file that is already open.',
    },
    {
      id: 'file-is-reopened',
      rule: 'fetch',
      ...READS,
      ...withCallbacks(opens(1), stores(2), READ),
      given: 'The file has session semantics. The program has closed it, and now opens it again.',
      because: 'An open sees every write that was closed before it.',
    },
  ],
}

const invalidates = (machine: string) => ({
  kind: 'promiseBroken',
  where: { holder: `${machine}*` },
})
const [W1, W2, W3] = [invalidates('W1'), invalidates('W2'), invalidates('W3')]
const UNANNOUNCED = `${CALLBACKS} F keeps its table of them in memory, and does not announce its restarts.`
const STORES = follows('invalidate')
const ofThree = (...steps: Steps) => ({
  machine: 'F',
  at: { kind: 'fileCommitted', nth: -1 },
  ...run(UNANNOUNCED, { workstations: 3 }, opens(1), opens(1.2, 'W3'), ...steps),
})

const whomItTells: ActionQuestion = {
  ...ALIKE,
  title: 'F has almost written W1’s new version to disk',
  question: 'To whom does F send INVALIDATE?',
  given: UNANNOUNCED,
  withinMs: 100,
  choices: [
    { text: 'To W1, W2 and W3', when: [STORES, W1, W2, W3] },
    { text: 'To W2 and W3', when: [STORES, not(W1), W2, W3] },
    { text: 'Only to W2', when: [STORES, not(W1), W2, not(W3)] },
    {
      text: 'To nobody',
      when: [STORES, not(W1), not(W2), not(W3), decision('acknowledges the store')],
    },
  ],
  situations: [
    {
      id: 'holder-has-restarted',
      ...ofThree(fault(1500, 'reboot', 'W3'), stores(2)),
      reason: 'F **sends INVALIDATE to W2 and W3**, because it has recorded a callback for each.',
      because:
        'F goes by its table, and does not know that W3 has lost its copy. The writer needs no INVALIDATE.',
    },
    {
      id: 'second-store',
      ...ofThree(stores(2), opens(3), stores(4)),
      picture: { ...PICTURE, from: { ms: 2100 } },
      reason:
        'F **sends INVALIDATE only to W2**. W1 is the writer, so it already has the new version.',
      because:
        'A callback promises one INVALIDATE, and W3 has had it. Only W2 has fetched the file again.',
    },
    {
      id: 'table-is-erased',
      rule: 'announce',
      ...ofThree(fault(1500, 'reboot', 'F'), stores(3)),
      reason: 'F **sends no INVALIDATE**, because it knows of no copy but the writer’s.',
      because:
        'The restart has erased the callbacks of W2 and W3 from F’s table. Both go on trusting version 0.',
    },
  ],
}

/** W2 has already opened version 0 once. */
const nextOpenGets = (version: number) => ({
  text: `Version ${version}`,
  when: [
    {
      occurs: {
        kind: 'fileOpened',
        entity: 'W2.*',
        where: { version },
        nth: version === 0 ? 2 : 1,
      },
    },
  ],
})
const LATER = 'At 4 s, W1 stores version 1. At 8 s, W2 opens the file again.'
const withLaterStore = ({ given, ...rest }: ReturnType<typeof run>) => ({
  ...rest,
  given: `${given} ${LATER}`,
  interventions: [opens(1), stores(4), opens(8)].flat(),
})

const ending: EndingQuestion = {
  ...ALIKE,
  kind: 'ending',
  question: 'What does W2 get at 8 s?',
  choices: [
    nextOpenGets(0),
    nextOpenGets(1),
    { text: 'An error', when: [decides('W2 cannot open the file*')] },
  ],
  situations: [
    {
      id: 'cut-off-with-callback',
      rule: 'use',
      ...withLaterStore(withCallbacks()),
      fault: fault(3000, 'isolate', 'W2'),
      because:
        'INVALIDATE cannot reach W2, so F gives up on it, and acknowledges the store. W2 still trusts its **callback**, and reads a stale copy.',
    },
    {
      id: 'cut-off-with-expiry',
      rule: 'resend',
      ...withLaterStore(expiring('W2 opened the file at 1 s.')),
      fault: fault(5000, 'isolate', 'W2'),
      because:
        'W2’s copy expires at 6 s, and W2 cannot reach F to validate it. The open fails instead of returning stale data.',
    },
    {
      id: 'restart-without-callbacks',
      rule: 'validate',
      ...withLaterStore(validating()),
      fault: fault(3000, 'reboot', 'F'),
      reveal: { to: { kind: 'fileOpened', nth: -1 } },
      because:
        'F keeps no record of who has a copy, so its restart loses nothing that matters. W2 asks, learns of version 1, and fetches it.',
    },
  ],
}

export const practice: Practice = [howItOpens, whatItGets, whatItReads, whomItTells, ending]
