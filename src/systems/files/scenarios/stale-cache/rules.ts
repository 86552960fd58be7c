import {
  absent,
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { fault, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const NEVER = is('policy', 'none')
const EXPIRES = is('policy', 'time-out')
const ALWAYS = is('policy', 'check-on-open')
const VALIDATES = [isNot('policy', 'callback'), isNot('policy', 'none')]
const SILENT = isNot('restart', 'announced')
const RESTARTS = { kind: 'reboot' }
const opened = (nth: number) => ({ kind: 'fileOpened', entity: 'W2.user', nth })

/** The parameters with which every rule is in force. */
export const ALL_RULES = { opens: 0, fanOut: 'parallel', restart: 'announced' }
const withFault = (...args: Parameters<typeof fault>) => ({
  overrides: ALL_RULES,
  interventions: [fault(...args)],
})

/** The policies that validate need no callbacks, whereas the faulty one lacks them. */
const ONLY_FOR_CALLBACKS = [struck.whole(NEVER), absent(...VALIDATES)]

const WRITER_AND_READER = { machines: ['F', 'W1', 'W2'], lanes: ['F', 'W1', 'W2'] }
const FIRST_STORE = { from: { kind: 'fileSaving' }, at: opened(2), show: WRITER_AND_READER }
const STORE_AFTER_RESTART = { from: { ms: 3899 }, at: opened(3), show: WRITER_AND_READER }

const IF_PROMISED = ' if you hold a callback for it'
const workstation: Rule[] = [
  rule('use', `Open a file from your cache${IF_PROMISED}.`, {
    evidence: [decision('uses its cached *')],
    changes: [
      struck(NEVER, IF_PROMISED),
      reworded(ALWAYS, IF_PROMISED, ' only after validating it for this open'),
      reworded(
        EXPIRES,
        IF_PROMISED,
        ' if you fetched, stored or validated it in the last {switch:timeoutSeconds}',
      ),
    ],
    need: {
      overrides: ALL_RULES,
      without: { policy: 'none' },
      scene:
        'W2 has cached version 0 of the file, and opens it again after W1 has stored version 1.',
      harm: {
        title: 'W2 reads version 0, although F has version\u00a01',
        text: 'W2 fetches version 0, and W1 then stores version 1. Without callbacks, nobody tells W2, and its next open uses the old copy.',
        ...FIRST_STORE,
        historyFrom: { ms: 1000 },
        highlight: ['stale read*'],
      },
      otherwise: {
        title: 'W2 reads version 1',
        text: 'When W1 stores version 1, F takes W2’s callback away. W2 may no longer use its copy, so it fetches the file again.',
        ...FIRST_STORE,
        highlight: ['INVALIDATE'],
      },
    },
  }),
  rule(
    'fetch',
    '**FETCH** the file if your copy is missing, or known to be old. Use and cache the **DATA**.',
    {
      evidence: [decision('fetches the file')],
      sends: ['FETCH*'],
    },
  ),
  rule(
    'validate',
    'Otherwise **VALIDATE** your copy. Use it if **LATEST** names its version, or else fetch the file.',
    {
      evidence: [{ kind: 'fileChecking' }],
      sends: ['VALIDATE*'],
      changes: [struck.whole(NEVER)],
    },
  ),
  rule(
    'store',
    '**STORE** a changed file when you close it. Cache it as the version that the **ACK** names.',
    {
      evidence: [{ kind: 'fileSaving' }, { kind: 'fileSaved' }],
      sends: ['STORE*'],
    },
  ),
  rule(
    'hold',
    'Hold a callback for each copy that the server sends, confirms or stores, unless you know of a newer version.',
    {
      evidence: [{ kind: 'believes', where: { hasCallback: true } }],
      changes: ONLY_FOR_CALLBACKS,
    },
  ),
  rule(
    'give-up',
    'Give up the callback on **INVALIDATE**, and then send **ACK**. Remember the highest version so far, even without a copy.',
    {
      evidence: [decision('stops trusting its copy')],
      changes: ONLY_FOR_CALLBACKS,
    },
  ),
  rule(
    'resend',
    'Resend an unanswered request. If the server stays silent, the open or close fails. After a failed close, discard your copy.',
    {
      part: 'failure',
      evidence: [decision('resends *'), decision('gives up storing *')],
      example: withFault(1000, 'crash', 'F'),
    },
  ),
  rule('restart', 'Restart with an empty cache and no callbacks.', {
    part: 'failure',
    evidence: [RESTARTS],
    changes: [reworded(VALIDATES, ' and no callbacks')],
    example: withFault(1500, 'reboot', 'W2'),
  }),
  rule(
    'give-up-all',
    'Give up all your callbacks on **RESTARTED**. Keep the copies, but validate each before you use it.',
    {
      part: 'failure',
      evidence: [decision('gives up its callback')],
      changes: ONLY_FOR_CALLBACKS,
    },
  ),
]

const INVALIDATES =
  'Then **INVALIDATE** all other callbacks: send their holders the version number, wait for the **ACK**s, and drop the callbacks.'
const ANNOUNCES = 'Multicast **RESTARTED** whenever you start, before you serve anybody.'
const server: Rule[] = [
  rule(
    'serve',
    'Serve one request at a time. Answer **FETCH** with **DATA**, and **VALIDATE** with **LATEST**.',
    {
      evidence: [{ message: 'DATA *' }, { message: 'LATEST *' }],
    },
  ),
  rule('record', 'Record a callback for each copy that you send, confirm or store.', {
    evidence: [{ kind: 'promiseGiven' }],
    changes: ONLY_FOR_CALLBACKS,
  }),
  rule('invalidate', `Save a **STORE** on disk as the next version. ${INVALIDATES}`, {
    evidence: [{ kind: 'fileCommitted' }],
    sends: ['INVALIDATE*'],
    changes: [struck(NEVER, INVALIDATES), reworded(VALIDATES, ` ${INVALIDATES}`)],
  }),
  rule('acknowledge', 'Only then send **ACK** to the writer.', {
    evidence: [decision('acknowledges the store')],
  }),
  rule(
    'stop-waiting',
    'Do not wait forever. Resend an unanswered **INVALIDATE**, but in the end presume a crash, and go on without the **ACK**.',
    {
      part: 'failure',
      evidence: [decision('resends INVALIDATE*'), decision('drops *’s callback')],
      changes: ONLY_FOR_CALLBACKS,
      example: withFault(1500, 'crash', 'W2'),
    },
  ),
  rule(
    'damaged',
    'A crash during a disk write damages the file. When it is next asked for that file, the server answers **ERROR**.',
    {
      part: 'simulation',
      evidence: [{ message: 'ERROR' }, decision('restores * from its spare copy')],
      changes: [
        reworded(is('spareCopy', 'on'), 'answers', 'restores its spare copy, or else answers'),
      ],
      // F is writing version 1, and restarts only after W1 has given up its store.
      example: withFault(2028, 'crash', 'F'),
    },
  ),
  rule(
    'announce',
    `${ANNOUNCES} A restart keeps the files and their versions, but no record of callbacks.`,
    {
      part: 'failure',
      evidence: [RESTARTS, { message: 'RESTARTED' }],
      changes: [
        absent(...VALIDATES, SILENT),
        reworded(VALIDATES, ', but no record of callbacks'),
        struck(SILENT, ANNOUNCES),
      ],
      need: {
        overrides: ALL_RULES,
        without: { restart: 'silent' },
        scene:
          'W2 holds version 1 and a callback when F restarts; W1 then stores version 2, and W2 opens the file again.',
        harm: {
          title: 'W2 reads version 1, although F has version\u00a02',
          text: 'F restarts and forgets its callbacks, so it tells nobody when W1 stores version 2. W2 still holds its callback, and uses its old copy.',
          ...STORE_AFTER_RESTART,
          highlight: ['stale read*', 'F: Callback table', 'W2: Promise'],
        },
        otherwise: {
          title: 'W2 reads version 2',
          text: 'F restarts and multicasts RESTARTED, so W2 gives up its callback. At its next open it validates its copy, and fetches version 2.',
          ...STORE_AFTER_RESTART,
          show: {
            ...WRITER_AND_READER,
            messages: ['restart', 'RESTARTED', 'STORE', 'W2: VALIDATE', 'FETCH'],
          },
          waits: [],
          highlight: ['RESTARTED', 'DATA v2'],
        },
      },
    },
  ),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'A workstation', machines: ['W*'], rules: workstation },
    { name: 'The server', machines: ['F'], rules: server },
  ],
  details: [
    { text: 'A machine gives up on a request after five resends in a row get no answer.' },
    {
      text: 'The server sends **INVALIDATE** to one holder at a time.',
      when: [is('policy', 'callback'), is('fanOut', 'sequential')],
    },
    {
      text: 'The server cannot tell who must hear **RESTARTED**, so it multicasts it three times. Only a workstation with callbacks needs it.',
      when: [is('restart', 'announced')],
    },
    {
      text: 'A request that began before **RESTARTED** earns no callback.',
      when: [is('policy', 'callback'), is('restart', 'announced')],
    },
  ],
  tones: {
    FETCH: 'request',
    VALIDATE: 'request',
    STORE: 'request',
    INVALIDATE: 'request',
    RESTARTED: 'group',
    DATA: 'reply',
    LATEST: 'reply',
    ACK: 'reply',
  },
}
