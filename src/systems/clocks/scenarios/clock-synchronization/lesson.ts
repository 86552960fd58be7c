import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  is,
  isNot,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const ANSWERED = { kind: 'handlerRan', entity: 'C1', where: { handler: 'on_reply' } }
const RECEIVED = { kind: 'handlerRan', entity: 'S', where: { handler: 'on_request' } }
const REPLIED = { kind: 'messageSent', entity: 'S/reply.1' }
const ASKED = { ms: 59_994.1 }
const CLIENTS = { C1: 'C1, fast', C2: 'C2, slow' }
const MESSAGES = { request: 'REQUEST', reply: 'REPLY' }
const EXCHANGE = { figures: ['exchange'], show: { cards: false } }
const ERRORS = { at: { ms: 295_000 }, figures: ['errors'], show: { cards: false } }
const TO_THE_END = { witness: { kind: 'runEnd' }, figures: ['errors'] }
const DELAY = { action: 'delay', target: 'S/reply.*@C1', at: { ms: 100_000 } } as const

export const lesson: Lesson = {
  runs: [
    run('free', 'No synchronization', { overrides: { polling: 'never' }, seed: 1 }),
    run('copy', 'Copying the time', { overrides: { method: 'copy' }, seed: 1 }),
    run('cristian', 'Cristian’s algorithm', { overrides: { method: 'cristian' }, seed: 1 }),
    run('ntp', '10 ms each way', { seed: 1 }),
    run('asymmetric', '17 ms out, 3 ms back', {
      overrides: { path: 'slow-request' },
      seed: 1,
    }),
  ],
  story: [
    step('drift', 'Clocks drift apart', {
      from: { ms: 0 },
      run: 'free',
      ...ERRORS,
      text: 'No two quartz crystals tick at the same rate. Both clocks begin with the true time, but C1 runs fast, and C2 runs slow. This is **clock drift**. Their difference, the **clock skew**, reaches {metric:skew@free} in just under five minutes.',
      suggestions: [{ label: 'Set the clocks once', set: { polling: 'once' } }],
      ties: [{ sentence: 'Their difference', at: { ms: 280_000 } }],
      keywords: CLIENTS,
    }),
    step.withoutButtons('copy', 'The server’s time is old when it arrives', {
      run: 'copy',
      from: ASKED,
      at: ANSWERED,
      ...EXCHANGE,
      text: 'C1, which is {metric:first_drift@copy} ahead, sends a request to the server S, which has the true time. Each T is a reading of the local clock, in ms. S puts its time, T3, in the reply. C1 copies it. But the reply took 10 ms, so C1 is now that far behind.',
      ties: [
        { sentence: 'S puts', at: REPLIED, highlight: ['T3 = *'] },
        { sentence: 'C1 copies', at: ANSWERED, highlight: ['T3 = *'] },
      ],
      keywords: MESSAGES,
    }),
    step('cristian', 'Cristian: add half the round trip', {
      run: 'cristian',
      from: { ms: 60_012.1 },
      at: ANSWERED,
      ...EXCHANGE,
      text: 'C1 cannot time the reply alone, but it can time the round trip: T1 and T4 come from its own clock. **Cristian’s algorithm** adds half of the round trip to T3.\n\nHere that includes the 8 ms spent at S, so C1 adds {metric:first_error@cristian} too much.',
      note: 'To time the reply alone, C1 would have to subtract a reading of S’s clock from one of its own. That needs the very difference between the clocks that it is trying to find. In T4 − T1, both readings have almost the same error, so it cancels.',
      suggestions: [],
      invariants: ['error_bound'],
      ties: [{ sentence: '**Cristian’s', at: ANSWERED, highlight: ['T1 = *', 'T4 = *'] }],
      keywords: { reply: 'REPLY' },
    }),
    step.withoutButtons('ntp', 'NTP: use four timestamps', {
      run: 'ntp',
      from: ASKED,
      at: ANSWERED,
      ...EXCHANGE,
      text: '**NTP** finds the **offset**: how much C1 must add to its clock. S also reports when the request arrives. T2\u00a0−\u00a0T1 = 4 is the offset plus the delay of the request. T3\u00a0−\u00a0T4 = −16 is the offset minus the delay of the reply. If the delays are equal, the offset is the average, −6.',
      note: 'The four timestamps also give the round-trip delay, without the time that the request spent at S. The offset does not use that delay, but can be wrong by at most half of it. So the delay tells C1 how far to trust the result.',
      ties: [
        { sentence: 'S also', at: RECEIVED, highlight: ['T2 = *'] },
        { sentence: 'T3', at: ANSWERED, highlight: ['offset = *'] },
      ],
      keywords: MESSAGES,
    }),
    step('sawtooth', 'Repeat, because the drift goes on', {
      from: { ms: 0 },
      run: 'ntp',
      ...ERRORS,
      assumes: [is('polling', 'periodic')],
      text: 'Setting a clock does not change its rate. C1 and C2 therefore poll S every minute, and their errors drop back to zero. With equal delays, the error never exceeds the drift of one minute: {metric:worst_error@ntp}.',
      note: 'Each clock here gains or loses 0.1 ms in a second, so the two move apart by 12 ms in a minute. In general, clocks that drift by at most ρ seconds per second move apart at a rate of up to 2ρ. To stay within δ seconds of each other, they must be set at least every δ / (2ρ) seconds, even if each setting is exact.\n\nHere every poll sets C1’s clock back. Real NTP corrects a small error gradually, and lets the clock jump only for a large one.',
      invariants: ['synchronized'],
      ties: [
        { sentence: 'C1 and', at: { ...ANSWERED, nth: 2 } },
        { sentence: 'With equal', at: { ...ANSWERED, nth: 3 } },
      ],
      keywords: CLIENTS,
    }),
    step('asymmetric', 'A slow way out, a fast way back', {
      from: ASKED,
      at: REPLIED,
      ...EXCHANGE,
      text: 'On this path, the request takes 17 ms, and the reply only 3 ms.',
      suggestions: [],
      ask: 'asymmetric',
      keywords: MESSAGES,
    }),
    step('bias', 'Polling again does not help', {
      from: { ms: 50_000 },
      run: 'asymmetric',
      ...ERRORS,
      figures: ['bounds'],
      suggestions: [],
      assumes: [is('polling', 'periodic'), isNot('path', 'symmetric')],
      text: 'The path still takes 17 ms out and 3 ms back. Every poll leaves C1 and C2 ahead by {metric:first_error@asymmetric}, and no timestamp reveals it. A client knows only the marked bound: the drift of one minute, plus half the round-trip delay. That delay is {metric:first_delay@asymmetric}.',
      note: 'With a round-trip delay of 20 ms, the reply took between 0 and 20 ms. The client guesses the middle, so it is wrong by at most 10 ms.\n\nAveraging many polls reduces errors that vary, but this one is the same each time. A slow request and a server whose clock is further ahead can produce exactly the same four timestamps.',
      ties: [
        { sentence: 'Every poll', at: ANSWERED },
        { sentence: 'A client', at: { ...ANSWERED, nth: 3 } },
      ],
      keywords: CLIENTS,
    }),
  ],
  predictions: [
    {
      id: 'asymmetric',
      question: 'C1 uses NTP. What will its clock show once it is set?',
      run: 'asymmetric',
      metric: 'first_error',
      choices: [
        answer(
          '7 ms less than the true time',
          '=',
          -7,
          'C1 allows 10 ms for a reply that took only 3 ms, so it adds too much to the server’s time, not too little.',
        ),
        answer(
          'Exactly the true time',
          '=',
          0,
          'The two delays cancel only if they are equal, and the four timestamps reveal only their sum.',
        ),
        answer('7 ms more than the true time', '=', 7),
      ],
      reveal: {
        to: ANSWERED,
        ties: [{ sentence: 'The delays', at: ANSWERED, highlight: ['S now reads *'] }],
        keywords: { reply: 'REPLY' },
      },
      because:
        'The delays still add up to {metric:first_delay@asymmetric}, and NTP assumes that the reply took half of that. The error is half the difference between the two delays: {metric:first_error@asymmetric}.',
    },
  ],
  invariants: ['error_bound', 'synchronized'],
  suggestions: [
    { label: 'Delay a reply by 18 ms', ...DELAY, amount: 18_000 },
    { label: 'Delay a reply by 60 ms', ...DELAY, amount: 60_000 },
    { label: 'Crash the server', action: 'crash', target: 'S', at: { ms: 70_000 } },
  ],
  outcomes: [
    outcome('The clocks drift without a server', {
      when: [
        { occurs: { kind: 'crash', entity: 'S' } },
        { never: { kind: 'reboot', entity: 'S' } },
        metricIs('worst_error', '>', 6),
      ],
      ...TO_THE_END,
      text: 'No further poll is answered, and the error grows to {metric:worst_error}. Real clients ask several servers, and combine their replies.',
    }),
    outcome('One setting is not enough', {
      when: [is('polling', 'once'), metricIs('adjustments', '=', 2)],
      ...TO_THE_END,
      text: 'Setting a clock does not change its rate, so it drifts away again. At the end the two clients differ by {metric:skew}.',
    }),
    outcome('A slow reply is discarded', {
      when: [
        is('polling', 'periodic'),
        { occurs: { kind: 'nodeMarked', where: { label: 'too slow' } } },
      ],
      ...TO_THE_END,
      text: 'With a delay above 40 ms, the estimate could be more than 20 ms wrong. The client keeps its own time and drifts until its next poll. The largest error is {metric:worst_error}.',
    }),
    outcome('A one-way delay shifts the clock', {
      when: [
        { occurs: { kind: 'intervention', where: { action: 'delay' } } },
        metricIs('adjustments', '=', 8),
      ],
      ...TO_THE_END,
      text: 'The client cannot tell which way was slow, so its setting moves by half the extra delay, until the next poll. The largest error is {metric:worst_error}.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Clocks agree only within a bound',
    picture: { run: 'asymmetric', ...ERRORS, figures: ['bounds'] },
    text: 'A clock that is set by NTP may be wrong by up to half the round-trip delay, plus its drift since then. Two machines’ timestamps cannot be trusted to order events that are closer together than the sum of their error bounds.',
    today:
      'NTP sets most computers’ clocks in this way, and prefers the samples with the shortest round trip.',
    omits:
      'Clocks jump, even backwards. Real NTP makes small corrections gradually, corrects the rate too, and filters the samples of several servers.',
    sources:
      'The estimates follow Cristian, “Probabilistic Clock Synchronization” (1989), and NTP’s on-wire protocol (RFC 5905). Both are written from memory, with the minimum delay taken as zero. The delays are ours, and the drift of 100 parts per million is that of a poor crystal.',
  },
}
