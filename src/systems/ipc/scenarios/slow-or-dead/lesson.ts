import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { notes } from './notes.ts'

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
const TO_SCALE = { axis: 'time' as const, messages: [...CALL, 'timeout'] }
const COMPARED = { ...TO_SCALE, cards: false }
const WITH_ORPHAN = {
  ...TO_SCALE,
  messages: [...CALL, 'takes effect', 'discarded', 'has an orphan'],
}
// To scale, a packet and the one that follows it at once would share a line.
const HEARTBEATS = { messages: ['RUN*', 'REPLY*', 'job', 'call fails'] }
const ORPHANS = {
  ...TO_SCALE,
  messages: ['RUN', 'new RUN', 'REPLY', 'job', '*orphan', 'takes effect', 'discarded'],
}
const RETRANSMITTED = { kind: 'packetOut', entity: `${JOB}/SEND.2` }
const HEARD = { kind: 'change:retries', entity: JOB, where: { after: 0 } }
const A_REBOOTS = { kind: 'reboot', entity: 'A' }
const NEARLY_DONE = { ms: 960 }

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
      at: { ms: 150 },
      text: 'Client A asks server S to RUN a long job. A should not wait forever if S crashes, so it starts a timer.\n\nAfter a **timeout** of 100 ms, A sends RUN again. Its **failure detector** simply counts such unanswered retries.',
      show: TO_SCALE,
      ties: [{ sentence: 'After a', at: RETRANSMITTED, highlight: ['timeout', 'A: Retries'] }],
      keywords: { RUN: 'RUN', timer: 'Timer', timeout: 'timeout' },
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
      text: 'S is slow in one run, and crashes in the other. A hears nothing.\n\nAfter two unanswered retries, the call fails. A suspects a crash. If S is only slow, that is a **false suspicion**.',
      note: 'Up to the moment when it gives up, A has observed exactly the same in both runs, so no rule that it follows can treat them differently. A longer timeout does not remove the problem, because a server may be slower still. Silence would prove a crash only if messages were never lost, and there were known limits on their delay and on the server’s time. A system with known limits on time is called a synchronous system.',
      show: COMPARED,
      compare: {
        run: 'crashed',
        from: CALLED,
        at: RETURNED,
        highlight: ['call fails'],
        place: 'below',
      },
      ties: [{ sentence: 'After two', at: RETURNED, highlight: ['call fails'] }],
      keywords: { 'call fails': 'call fails' },
    }),
    step('done-unheard', 'What becomes of the job?', {
      aliases: ['done-and-dead', 'too-late'],
      from: CALLED,
      at: { ms: 295 },
      text: 'The slow server has a duplicate filter, and receives RUN three times with the same sequence number. A is about to give up, at its third timeout.',
      note: 'Giving up is a decision of A’s alone, and S is not told of it. A could send a message to cancel the job, but that message might be lost, or arrive after the job has taken effect.\n\nThe duplicate filter does not protect a program that simply calls again after the error. The new call has a new sequence number, so S would run the job a second time.',
      show: TO_SCALE,
      ask: 'executed',
    }),
    step('pending', 'Heartbeats let a slow call succeed', {
      aliases: ['alive', 'answered-reply-pending', 'answered-probe'],
      run: 'slow-heard',
      from: CALLED,
      at: RETURNED,
      text: 'Now the job takes 450 ms, and S’s kernel answers each retry with REPLY-PENDING, which means “still working”.\n\nThis **heartbeat** sets A’s count of retries back to 0.\n\nSo A waits as long as the job takes, and the call returns.',
      note: 'Without heartbeats, A’s timeouts together have to cover the longest job, so it notices a crash late. With heartbeats, they have to cover only the time that S’s kernel needs to answer, however long the job is.\n\nA heartbeat shows that the kernel is running, and not that the job is making progress. If the server is stuck in an endless loop, A waits forever unless it also sets a deadline for the whole call.',
      show: HEARTBEATS,
      waits: [{ lane: 'A', from: CALLED, to: RETURNED }],
      suggestions: [
        { label: 'Isolate S during the job', action: 'isolate', target: 'S', at: { ms: 150 } },
      ],
      ties: [
        { sentence: 'This heartbeat', at: HEARD, highlight: ['A: Retries'] },
        { sentence: 'So A waits', at: RETURNED, highlight: ['A: Activity'] },
      ],
      keywords: { 'REPLY-PENDING': 'REPLY-PENDING' },
    }),
    step('suspected', 'A crash stops the heartbeats', {
      aliases: ['detector'],
      run: 'crashed-heard',
      historyFrom: CALLED,
      from: HEARD,
      at: RETURNED,
      show: { messages: TO_SCALE.messages },
      text: 'This time, A hears only one heartbeat.\n\nS crashes, and two retries go unanswered.\n\nThe call fails. A can still only suspect a crash, because a broken network would look the same.',
      ties: [
        { sentence: 'S crashes', at: S_CRASHES, highlight: ['crashed'] },
        { sentence: 'The call fails', at: RETURNED, highlight: ['call fails', 'A: Retries'] },
      ],
      keywords: { heartbeat: 'REPLY-PENDING', 'call fails': 'call fails' },
      suggestions: [],
    }),
    step('end', 'Clients crash too', {
      aliases: ['reborn', 'orphan-done', 'orphan'],
      run: 'orphan',
      from: CALLED,
      at: NEARLY_DONE,
      text: 'Now A waits for a longer job without retrying, and crashes. This also leaves an orphan.\n\nA restarts and sends a new RUN, which waits (dashed) until the orphan has finished.\n\nS then runs the job again, so it takes effect twice.',
      show: ORPHANS,
      suggestions: [{ label: 'Let S kill orphans', set: { orphanExtermination: 'on' } }],
      invariants: [],
      ties: [
        { sentence: 'A restarts', at: A_REBOOTS, highlight: ['has an orphan'] },
        {
          sentence: 'S then runs',
          at: { kind: 'executed', nth: 2 },
          highlight: ['S: Jobs executed'],
        },
      ],
      keywords: { orphan: 'has an orphan', 'new RUN': 'new RUN' },
    }),
    step('orphan-ended', 'The server can kill the orphan', {
      run: 'exterminated',
      historyFrom: CALLED,
      from: A_REBOOTS,
      at: NEARLY_DONE,
      show: { messages: ['RUN', 'LOOKUP, boot *', 'job', '*orphan', 'takes effect'] },
      text: 'Every packet carries its sender’s **boot number**. A restarts with number 2, and looks S up.\n\nS sees the higher number and kills the orphan. This is called **reincarnation**.\n\nThe new job starts at once, but what the orphan did is not undone.',
      note: 'S need not guess from silence here. A higher boot number proves that A has restarted, so the process that asked for the old job no longer exists. If A never restarts, however, S never gets this proof.\n\nKilling an orphan saves processor time, but it is not a rollback. This orphan had already taken effect, so the job still takes effect twice. To undo its work, S would have to run it as a transaction.',
      ties: [
        { sentence: 'S sees', at: { kind: 'orphanEnded' }, highlight: ['kills the orphan'] },
        {
          sentence: 'The new job',
          at: { kind: 'received', after: A_REBOOTS },
          highlight: ['kills the orphan'],
        },
      ],
      keywords: { 'kills the orphan': 'kills the orphan' },
      suggestions: [],
    }),
  ],
  predictions: [
    {
      id: 'executed',
      question: 'How many times does the job take effect?',
      run: 'slow',
      reveal: {
        to: DISCARDED,
        show: WITH_ORPHAN,
        ties: [
          { sentence: 'The job', at: RETURNED, highlight: ['call fails'] },
          { sentence: 'It takes', at: { kind: 'executed' }, highlight: ['takes effect'] },
          { sentence: 'A discards', at: DISCARDED, highlight: ['discarded', 'takes effect'] },
        ],
        keywords: { orphan: 'has an orphan', REPLY: 'REPLY' },
      },
      metric: 'executions',
      choices: [
        answer(
          'Never',
          '=',
          0,
          'The call has failed only at A; S knows nothing of that, and keeps working.',
        ),
        answer('Once', '=', 1),
        answer(
          'Three times',
          '=',
          3,
          'All three copies carry the same sequence number, so S’s duplicate filter lets only the first start a job.',
        ),
      ],
      because:
        'The job becomes an **orphan**: nobody waits for it. It takes effect anyway.\n\nA discards the late REPLY. So a failed call may still have been executed.',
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
  whatIf,
  notes,
  takeaway: {
    sandbox: 'lost-reply',
    title: 'Silence proves nothing',
    picture: 'given-up',
    sources:
      'REPLY-PENDING follows the V kernel (Cheriton and Zwaenepoel 1983, section 3.2). That paper gives no timer values and has no boot numbers; those here are our own. ENQUIRE and ALIVE follow Amoeba’s source code.',
    text: 'Without known limits on delay, a timeout gives only a **suspicion**: the server may be slow, crashed or unreachable, and the request may or may not have taken effect.',
    slider: {
      question: 'How slow may the server be before A gives up on it?',
      switch: 'serviceMs',
      step: 'begun',
    },
    today:
      'A gRPC call that misses its deadline also leaves the client unsure whether the server has executed it.',
    omits:
      'The model has no adaptive timeouts, and its orphans hold no locks and make no further calls.',
  },
}
