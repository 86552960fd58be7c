import { answer, outcome, run, step } from '../../../../document/lesson-parts.ts'
import { is, type Lesson } from '../../../../document/shorthand.ts'

const JOB = 'A.client/send1'
const CALLED = { kind: 'sendOpen', entity: JOB }
const RETURNED = { kind: 'sendClose', entity: JOB }
const REPLIED = { kind: 'sendClose', where: { result: 'replied' }, entity: 'A.client*/send*' }
const DISCARDED = { kind: 'ignored', entity: 'A.client/send1/REPLY.1' }
const TIMED_OUT = { ...RETURNED, where: { result: 'noAnswer' } }
const S_CRASHES = { kind: 'crash', entity: 'S' }
const SHORT = { serviceMs: 800, retriesMax: 2 }
const HEARTBEAT = { ...SHORT, serviceMs: 450, liveness: 'reply-pending' }
const REBOOT = { serviceMs: 600, liveness: 'probe' }
const OUTAGE = [
  { time: 200e6, action: 'crash', target: 'A' },
  { time: 380e6, action: 'reboot', target: 'A' },
] as const
const CALL = ['RUN*', 'REPLY*', 'waiting', 'job', 'call fails']
const TO_SCALE = { cards: false, axis: 'time' as const, messages: [...CALL, 'timeout'] }
const WITH_EFFECT = { ...TO_SCALE, messages: [...CALL, 'timeout', 'takes effect', 'discarded'] }
const WITH_ORPHAN = { ...TO_SCALE, messages: [...WITH_EFFECT.messages, 'has an orphan'] }
const HEARTBEATS = { cards: false, messages: ['RUN', 'REPLY*', 'job', 'call fails'] }
const ORPHANS = { cards: false, messages: ['RUN*', 'LOOKUP, *', 'job', '*orphan', 'discarded'] }

export const lesson: Lesson = {
  runs: [
    run('slow', 'S is slow', { overrides: SHORT }),
    run('crashed', 'S has crashed', {
      overrides: SHORT,
      interventions: [{ time: 60e6, action: 'crash', target: 'S' }],
    }),
    run('slow-heard', 'S is slow, and says so', { overrides: HEARTBEAT }),
    run('crashed-heard', 'S crashes', { overrides: { ...HEARTBEAT, world: 'dead-before' } }),
    run('orphan', 'The orphan runs on', {
      overrides: { ...REBOOT, orphanExtermination: 'off' },
      interventions: OUTAGE,
    }),
    run('exterminated', 'With reincarnation', { overrides: REBOOT, interventions: OUTAGE }),
  ],
  story: [
    step('begun', 'How long should a client wait?', {
      aliases: ['asked', 'nothing-said'],
      run: 'slow',
      from: CALLED,
      at: { ms: 90 },
      text: 'Client A asks server S to run a long job, and blocks. It should not wait forever if S crashes.\n\nA needs a **failure detector**, but all that it can observe is messages and silence.',
      show: { axis: 'time', messages: CALL },
      highlight: ['waiting'],
    }),
    step('given-up', 'Slow and crashed look the same', {
      aliases: [
        'silence-dead-before',
        'dies-dead-before',
        'silence-dead-after',
        'dies-dead-after',
        'refused',
      ],
      run: 'slow',
      from: CALLED,
      at: RETURNED,
      text: 'A retransmits RUN after each **timeout** of 100 ms, and gives up after two retries.\n\nA’s lane is the same in both runs. Below, it is right to suspect a crash. Above, S is only busy: a **false suspicion**.',
      show: TO_SCALE,
      highlight: ['call fails'],
      compare: {
        run: 'crashed',
        from: CALLED,
        at: RETURNED,
        highlight: ['call fails'],
        place: 'below',
      },
    }),
    step('done-unheard', 'What becomes of the job?', {
      aliases: ['done-and-dead', 'too-late'],
      from: CALLED,
      at: RETURNED,
      text: 'The slow server has received RUN three times, and filters duplicates. A’s call has failed.',
      show: WITH_EFFECT,
      highlight: ['call fails'],
      ask: 'executed',
    }),
    step('pending', 'Heartbeats let a slow job finish', {
      aliases: ['alive', 'answered-reply-pending', 'answered-probe', 'detector', 'suspected'],
      run: 'slow-heard',
      from: CALLED,
      at: RETURNED,
      text: 'Now S’s kernel answers each retransmission with REPLY-PENDING. This **heartbeat** resets A’s retry count, so A waits as long as the job takes.\n\nIf S crashes, the heartbeats stop and A gives up. A partition would look just the same.',
      show: HEARTBEATS,
      compare: { run: 'crashed-heard', from: CALLED, at: RETURNED, place: 'below' },
      suggestions: [
        { label: 'Cut S off during the job', action: 'isolate', target: 'S', at: { ms: 150 } },
      ],
    }),
    step('end', 'Clients crash too', {
      aliases: ['reborn', 'orphan-ended', 'orphan-done', 'orphan'],
      run: 'orphan',
      from: CALLED,
      at: REPLIED,
      text: 'A crashes, restarts, looks S up and submits the job again. Above, the new request waits behind the orphan.\n\nEvery packet carries its sender’s **boot number**. Below, S sees the higher number and kills the orphan, so the new job starts at once. This is a form of **reincarnation**.',
      show: ORPHANS,
      highlight: ['has an orphan'],
      compare: {
        run: 'exterminated',
        from: CALLED,
        at: REPLIED,
        highlight: ['LOOKUP, boot 2', 'kills the orphan'],
        place: 'below',
      },
      suggestions: [{ label: 'Let S kill orphans', set: { orphanExtermination: 'on' } }],
      invariants: ['no-orphans'],
    }),
  ],
  predictions: [
    {
      id: 'executed',
      question: 'How many times does the job take effect?',
      run: 'slow',
      reveal: {
        to: DISCARDED,
        show: { cards: false, messages: WITH_ORPHAN.messages },
        highlight: ['takes effect', 'discarded'],
      },
      metric: 'executions',
      choices: [
        answer('Never: the call has failed', '=', 0),
        answer('Once: nothing stops the job', '=', 1),
        answer('Three times: once for each RUN', '=', 3),
      ],
      because:
        'A timeout cancels nothing. The job is now an **orphan**, a computation that nobody waits for. It takes effect, and its reply is discarded.\n\nSo a failed call may still have been executed.',
    },
  ],
  invariants: ['refused-not-done', 'requests-finish'],
  suggestions: [
    { label: 'Crash S during the job', action: 'crash', target: 'S', at: { ms: 60 } },
    { label: 'Allow ten retries', set: { retriesMax: 10 } },
  ],
  outcomes: [
    outcome('A partition looks like a crash', {
      when: [{ never: S_CRASHES }],
      witness: { ...TIMED_OUT, after: { kind: 'isolated' } },
      text: 'S is running, but no message gets through. A sees the same silence as after a crash, and gives up.',
    }),
    outcome('A is right to give up, but cannot know it', {
      when: [{ never: { kind: 'reboot', entity: 'S' } }],
      witness: { ...TIMED_OUT, after: S_CRASHES },
      text: 'S has crashed. A sees only silence, which a slow server or a partition would also cause.',
    }),
    outcome('The server kills the orphan', {
      when: [is('orphanExtermination', 'on')],
      witness: { kind: 'received', after: { kind: 'orphanEnded' } },
      highlight: ['kills the orphan'],
      text: 'A’s first packet after the restart carries a higher boot number. S kills the old job, and starts the new one at once. Any effect that the old job has already had remains.',
    }),
    outcome('A waits long enough', {
      when: [is('liveness', 'bare-timeout'), { never: { kind: 'intervention' } }],
      witness: { ...REPLIED, entity: JOB },
      show: { axis: 'time', messages: [...CALL, 'takes effect'] },
      text: 'The reply arrives before the last of {switch:retriesMax} retries has timed out. More retries mean fewer false suspicions, but a real crash is detected later.',
    }),
  ],
  takeaway: {
    title: 'Silence proves nothing',
    picture: {
      run: 'slow',
      from: CALLED,
      at: { ms: 600 },
      show: WITH_ORPHAN,
      highlight: ['call fails'],
      compare: {
        run: 'crashed',
        from: CALLED,
        at: RETURNED,
        highlight: ['call fails'],
        place: 'below',
      },
    },
    sources:
      'REPLY-PENDING follows the V kernel (Cheriton and Zwaenepoel 1983, section 3.2). That paper gives no timer values and has no boot numbers; those here are our own. ENQUIRE and ALIVE follow Amoeba’s source code.',
    text: 'A timeout gives a **suspicion**, never proof: the server may be slow, crashed or unreachable, and the request may or may not have taken effect.',
    today: 'Keepalives and deadlines in gRPC, and health checks in Kubernetes.',
    omits:
      'The model has no adaptive timeouts, and its orphans hold no locks and make no further calls.',
    next: 'page-read',
  },
}
