import type { StoryStep } from '../../../../document/document.ts'
import {
  answer,
  answerBetween,
  is,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { failedSends } from '../shared.ts'

const SLOW = is('world', 'slow')
const BARE = is('liveness', 'bare-timeout')
const TIMED_OUT = { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'noAnswer' } }
const JOB = 'A.client/send1'

export const lesson: Lesson = {
  story: [
    step('asked', 'Slow or crashed?', {
      at: { ms: 0 },
      text: 'Client A is about to ask server S for a job that takes {switch:serviceMs}. It should not wait forever if S crashes.\n\nA needs a **failure detector**, and all it can observe is messages and silence.',
      highlight: ['A', 'S'],
      look: ['A.client', 'S.server'],
      layer: 'transaction',
    }),
    step('begun', 'The server starts the job', {
      at: { kind: 'received', entity: 'A.client/send1' },
      text: 'S receives RUN and starts the job, but no message tells A so.',
      highlight: ['RUN', 'job'],
      look: ['S.server'],
      layer: 'message',
    }),
    step('nothing-said', 'The client retransmits', {
      at: { kind: 'duplicate', entity: 'A.client/send1/SEND.2' },
      when: [SLOW, BARE],
      text: 'After a **timeout**, A sends RUN again. S’s kernel discards the duplicate and sends nothing back, so A learns nothing.',
      highlight: ['timeout', 'duplicate'],
      look: ['S.server', 'A.client/send1/SEND.2'],
      layer: 'packet',
    }),
    step('given-up', 'The client suspects a crash', {
      at: TIMED_OUT,
      when: [SLOW, BARE],
      text: 'A runs out of retries, and its call fails. This is a **false suspicion**: S is only slow.\n\nThe job is now an **orphan**, a computation that nobody is waiting for.',
      highlight: ['call fails', 'orphan'],
      look: ['A.client', 'S.server'],
      layer: 'transaction',
    }),
    step('pending', 'The server’s kernel reports progress', {
      at: { kind: 'packetIn', entity: 'A.client/send1/REPLY-PENDING.1' },
      when: [SLOW, is('liveness', 'reply-pending')],
      text: 'S’s kernel answers each retransmission with **REPLY-PENDING**, and A resets its retry count. The server process is not involved.',
      highlight: ['REPLY-PENDING'],
      look: ['A.client'],
      layer: 'packet',
    }),
    step('alive', 'The client probes the server', {
      at: { kind: 'packetIn', entity: 'A.client/send1/ALIVE.1' },
      when: [SLOW, is('liveness', 'probe')],
      text: 'After a second of silence, A’s kernel sends **ENQUIRE**. S’s kernel has the request and answers **ALIVE**. From now on A probes every 20 s.',
      highlight: ['ENQUIRE', 'ALIVE'],
      look: ['A.client'],
      layer: 'packet',
    }),
    ...['reply-pending', 'probe'].map(
      (detector): StoryStep =>
        step(`answered-${detector}`, 'The reply arrives', {
          at: { kind: 'sendClose', entity: 'A.client/send1', where: { result: 'replied' } },
          when: [SLOW, is('liveness', detector)],
          text: 'A has waited as long as the job took. The REPLY tells it that the job **was executed**.',
          highlight: ['REPLY', 'A: Job'],
          look: ['A.client', 'S.server'],
          layer: 'transaction',
        }),
    ),
    step('done-and-dead', 'The job takes effect', {
      at: { kind: 'executed', entity: 'A.client/send1' },
      when: [is('world', 'dead-after')],
      text: 'Halfway through, the job takes effect on S. No message tells A.',
      highlight: ['takes effect', 'Jobs executed'],
      look: ['S.server'],
      layer: 'message',
    }),
    ...['dead-before', 'dead-after'].flatMap((world): StoryStep[] => [
      step(`dies-${world}`, 'The server crashes', {
        at: { kind: 'crash', entity: 'S' },
        when: [is('world', world)],
        text: 'A crashed machine sends nothing, so A can only infer the crash from silence.',
        highlight: ['S'],
        look: ['S'],
        layer: 'message',
      }),
      step(`silence-${world}`, 'The outcome is unknown', {
        at: TIMED_OUT,
        when: [is('world', world)],
        text: 'A runs out of retries, and its call fails. Executions of the job in this run: **{metric:executions}**. A sees the same silence whether or not the job takes effect.',
        highlight: ['call fails', 'A: Job'],
        look: ['A.client'],
        layer: 'transaction',
      }),
    ]),
    step('reborn', 'The client reboots', {
      at: { kind: 'reboot', entity: 'A' },
      when: [is('world', 'client-dies')],
      text: 'A loses its memory, and with it any record of the request. No message has told S.',
      highlight: ['restart'],
      look: ['A', 'S.server'],
      layer: 'message',
    }),
    step('orphan-ended', 'The server kills the orphan', {
      at: { kind: 'orphanEnded', entity: 'A.client/send1' },
      when: [is('world', 'client-dies'), is('orphanExtermination', 'on')],
      text: 'A’s first packet after the restart carries a higher boot number. S’s kernel concludes that the old client is gone, and kills the **orphan**.',
      highlight: ['orphan killed'],
      look: ['S.server'],
      layer: 'message',
    }),
    step('orphan-done', 'The orphan runs to completion', {
      at: { kind: 'replied', entity: 'A.client/send1' },
      when: [is('world', 'client-dies'), is('orphanExtermination', 'off')],
      text: 'S finishes a job whose client is gone. This **orphan** has used processor time for a reply that nobody will read.',
      highlight: ['orphan'],
      look: ['S.server'],
      layer: 'message',
    }),
    step('refused', 'A rejection says more than silence', {
      at: { kind: 'sendClose', entity: 'A.client/send2', where: { result: 'noSuchProcess' } },
      when: [SLOW],
      text: 'For comparison, A sends a PING to a process that has exited. S’s kernel rejects it with a **NACK**, so A knows that this request was not executed.',
      highlight: ['PING', 'NACK', 'A: Ping'],
      look: ['A.client', 'S.printer'],
      layer: 'transaction',
    }),
    step('done-unheard', 'The job takes effect regardless', {
      at: { kind: 'executed', entity: 'A.client/send1' },
      when: [SLOW, BARE],
      text: 'A timeout cancels nothing: the job takes effect on S. If A submitted it again as a new request, it would run twice.',
      highlight: ['takes effect', 'Jobs executed'],
      look: ['S.server'],
      layer: 'message',
    }),
    step('too-late', 'The reply comes too late', {
      at: { kind: 'ignored', entity: 'A.client/send1/REPLY.1' },
      when: [SLOW, BARE],
      text: 'The REPLY reaches A, where no process is waiting for it, and is discarded. A never learns that the job succeeded.',
      highlight: ['REPLY', 'discarded'],
      look: ['A.client/send1/REPLY.1'],
      layer: 'packet',
    }),
    step('detector', 'A better failure detector', {
      at: { kind: 'runEnd' },
      text: 'V’s kernel answers retransmissions with **REPLY-PENDING**, which resets the client’s retry count.',
      highlight: ['S'],
      look: ['S.server'],
      layer: 'transaction',
      ask: 'suspected',
    }),
    step('end', 'Clients crash too', {
      at: { kind: 'runEnd' },
      text: 'A crashed client sends no warning either.',
      highlight: ['A'],
      look: ['A.client', 'S.server'],
      layer: 'transaction',
      ask: 'orphan',
    }),
  ],
  predictions: [
    {
      id: 'suspected',
      question:
        'The job takes 2 s, and A gives up after 0.6 s of silence. S stays up and sends REPLY-PENDING. How does the call end?',
      overrides: { world: 'slow', liveness: 'reply-pending', retriesMax: 5, serviceMs: 2000 },
      premise: [{ never: { kind: 'crash' } }, metricIs('replyPendingFrames', '>', 0)],
      reveal: {
        to: { kind: 'sendClose', entity: JOB },
        highlight: ['REPLY-PENDING', 'REPLY', 'A: Job'],
      },
      metric: 'clientOutcomeState',
      choices: [
        answer('It times out', '=', 'maybe-executed'),
        answer('It succeeds after 2 s', '=', 'executed'),
        answer('It is rejected because S is busy', '=', 'surely-not-executed'),
      ],
      because:
        'Each REPLY-PENDING is a **heartbeat** from S, so the timeout no longer depends on the length of the job. A partition would still look like a crash.',
    },
    {
      id: 'orphan',
      question:
        'A reboots halfway through the 2 s job and submits it again. S does not check for restarted clients. What happens to the first job?',
      overrides: {
        world: 'client-dies',
        liveness: 'reply-pending',
        orphanExtermination: 'off',
        serviceMs: 2000,
      },
      premise: [
        { occurs: { kind: 'reboot', entity: 'A', after: { kind: 'received', entity: JOB } } },
      ],
      reveal: { to: { kind: 'runEnd' }, figure: 'gantt', highlight: ['orphan', 'Jobs executed'] },
      metric: 'orphanCpuMs',
      unit: 'ms',
      choices: [
        answer('It stops almost at once', '<', 20),
        answerBetween('It stops after a timeout', 20, 900),
        answer('It runs to the end', '>', 900),
      ],
      because:
        'The **orphan** runs for another second and delays the new request, and the job takes effect twice. With orphan extermination, S kills it on seeing A’s new boot number.',
    },
  ],
  invariants: ['refused-not-done', 'requests-finish'],
  suggestions: [
    {
      label: 'Crash S during the job',
      action: 'crash',
      target: 'S',
      at: { kind: 'received', entity: JOB },
    },
    {
      label: 'Reboot A and kill the orphan',
      set: { world: 'client-dies', liveness: 'reply-pending', orphanExtermination: 'on' },
    },
  ],
  outcomes: [
    outcome('A suspects a live server', {
      when: [metricIs('falseSuspicions', '>', 0)],
      text: 'A call fails although the server is still running. Silence cannot distinguish a crash from a slow server or a broken network.',
    }),
    ...failedSends(JOB).map(({ when, title, text }) => ({ when, title, text })),
    outcome('The job completes', {
      when: [metricIs('clientOutcomeState', '=', 'executed')],
      text: 'The reply reaches A, so A knows that the job was executed.',
    }),
    outcome('The job is not executed', {
      when: [metricIs('executions', '=', 0)],
      text: 'The fault stops the job before it takes effect.',
    }),
  ],
  takeaway: {
    text: 'A timeout gives a **suspicion**, never proof: the server may be slow, crashed or unreachable, and the request may or may not have taken effect.',
    today: 'Keepalives and deadlines in gRPC, and health checks in Kubernetes.',
    omits: 'Adaptive timeouts, and orphans that hold locks or make further calls.',
    next: 'page-read',
  },
}
