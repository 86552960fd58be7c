import {
  answer,
  answerBetween,
  outcome,
  run,
  step,
} from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const FIRST_KEY = { kind: 'keyPressed' }
const ENTER = { kind: 'keyPressed', nth: 40 }
const ALIVE = { kind: 'sendClose', entity: 'W.terminal-probe1/query-process1' }
const READ = { kind: 'lineConsumed' }
const THREE_PROGRAMS = { hosts: 3, lines: 2 }
const EDITOR = { cards: false, machines: ['W', 'L', 'E'] }
const CRASH_EDITOR = {
  label: 'Crash the editor’s host',
  action: 'crash',
  target: 'E',
  at: { ms: 2000 },
} as const
const MID_LINE = { label: 'Change programs in mid-line', set: { handover: 'mid-line' } }
const NO_FAULT = [{ never: { kind: 'crash' } }, { never: { kind: 'lost' } }]
const STAGE = { figures: ['topology'] }
const echoed = (nth: number) => ({ kind: 'keyEchoed', nth })
const START = { ms: 0 }
/** E has crashed, and no key has been echoed since, which would answer the question. */
const AFTER_CRASH = { ms: 2000.1 }

export const lesson: Lesson = {
  runs: [
    run('login', 'Remote login', { overrides: { ...THREE_PROGRAMS, style: 'circuit' } }),
    run('server', 'Terminal server', { overrides: THREE_PROGRAMS }),
    run('crash', 'E crashes', {
      overrides: THREE_PROGRAMS,
      interventions: [{ time: 2e9, action: 'crash', target: 'E' }],
    }),
  ],
  story: [
    step('relay', 'Every key makes a round trip', {
      aliases: ['start', 'pixels', 'remote-line'],
      run: 'login',
      from: FIRST_KEY,
      at: echoed(1),
      ...STAGE,
      show: { machines: ['W', 'L', 'E'] },
      text: 'The user types at workstation W, but the editor runs on E. With **remote login**, W talks only to the login host L, which relays each KEY to the editor. The key appears on the screen when its **echo** has come back. That takes four network frames for every key.',
      highlight: ['KEY*', 'ECHO*'],
      ties: [{ sentence: 'The key', at: echoed(1) }],
      keywords: { KEY: 'KEY*', 'come back': 'ECHO*' },
      suggestions: [
        CRASH_EDITOR,
        MID_LINE,
        { label: 'Send bitmaps back instead', set: { style: 'bitmap' } },
      ],
    }),
    step.withoutButtons('ask', 'The programs become the clients', {
      run: 'server',
      from: START,
      at: { ms: 50 },
      ...STAGE,
      text: 'Now W runs a **terminal server**, and the login host is gone. A program on any host can send W a GET LINE, just as it would read a file. All three requests wait at W, which now knows where the programs are.',
      note: 'The roles of client and server depend on who asks, and not on which machine is larger. W owns the keyboard and the screen, so it is their server, just as a file server is the server of its disk.\n\nW does not have to know in advance where the programs run. Each request tells it where to send the reply.',
      highlight: ['GET LINE'],
      ties: [
        { sentence: 'All three', at: { kind: 'inputAwaited', nth: 3 }, highlight: ['W: Requests'] },
      ],
      keywords: { 'GET LINE': 'GET LINE' },
    }),
    step('local', 'W collects a whole line', {
      run: 'server',
      historyFrom: START,
      from: { ms: 50 },
      at: echoed(16),
      ...STAGE,
      text: 'These programs ask for whole lines. So W can echo the keys itself, and keep them in its line buffer until Enter. This is **line buffering**. W also notes which program will get the line: the editor E has the **input focus**.',
      note: 'Line buffering is a second idea, and does not follow from the first. A terminal server could also hand over each key as it is typed, and a program such as a screen editor needs that. Every key would then cost a request and a reply again.',
      highlight: ['W: Line buffer', 'GET LINE'],
      ties: [{ sentence: 'W also', at: echoed(12), highlight: ['E: Input focus'] }],
      keywords: { 'line buffer': 'W: Line buffer', 'the editor E': 'focus' },
    }),
    step('alive', 'W checks on the reader', {
      run: 'server',
      from: echoed(16),
      at: ALIVE,
      ...STAGE,
      text: 'The user finishes the line, and presses Enter. The editor’s request is several seconds old, so W first asks whether the editor is still ALIVE. Its host answers YES.',
      highlight: ['ALIVE?', 'YES'],
      ties: [
        { sentence: 'The editor’s', at: ENTER },
        { sentence: 'Its host', at: ALIVE },
      ],
      keywords: { ALIVE: 'ALIVE?', YES: 'YES' },
    }),
    step('line', 'One reply carries the line', {
      aliases: ['remote-end', 'frames'],
      run: 'server',
      from: ALIVE,
      at: READ,
      ...STAGE,
      text: 'W now answers the waiting request with the whole LINE. The editor gets all 40 keys in this one message.',
      highlight: ['LINE'],
      ties: [{ sentence: 'The editor gets', at: READ, highlight: ['E: Line read'] }],
      keywords: { LINE: 'LINE' },
    }),
    step.withoutButtons('traffic', 'Line buffering saves frames', {
      run: 'server',
      from: ENTER,
      at: READ,
      show: EDITOR,
      compare: { run: 'login', from: FIRST_KEY, at: echoed(40), place: 'below' },
      text: 'With a line buffer, one LINE carries all 40 keys, in an exchange of four frames. The waiting programs also probe W now and then, which raises the average to {metric:framesPerLine@server} frames a line.\n\nRemote login needs {metric:framesPerLine@login} frames. Even without L it would need half of them, because each key and each echo travels alone.',
      note: 'With remote login, the cost grows with the number of keys: 40 keys at four frames each make 160 frames. With the terminal server, it depends on the number of lines, and on how long the programs wait.\n\nA program may wait for minutes, so its kernel probes W now and then. Otherwise it could not tell a slow typist from a workstation that had crashed. Those probes are not drawn.',
      highlight: ['LINE'],
      keywords: { LINE: 'LINE' },
    }),
    step('second', 'Changing programs is local', {
      run: 'server',
      from: { ms: 5100 },
      at: { ...READ, nth: 2 },
      ...STAGE,
      assumes: [is('handover', 'between-lines')],
      text: 'The user moves the focus from the editor E to the mailer M. The focus is a variable at W, so that takes no message. The next LINE answers M’s waiting request.',
      note: 'With remote login, a key is sent to a program as soon as it is typed, so something along the way must know which program is current. Here the input stays at W until a line is complete. The choice of program is then only a variable at W, and the programs need not know about each other.',
      highlight: ['LINE', 'M: Input focus'],
      ties: [{ sentence: 'The next', at: { ...READ, nth: 2 } }],
      keywords: { focus: 'focus', LINE: 'LINE' },
    }),
    step('end', 'The editor’s host crashes', {
      historyFrom: START,
      from: { ms: 1500 },
      at: AFTER_CRASH,
      ...STAGE,
      text: 'Let us go back to the first line. This time E crashes while the user is typing it.',
      note: 'A remote echo is an end-to-end acknowledgement: it comes from the program itself. A local echo only shows that W has the key.',
      highlight: ['GET LINE'],
      ask: 'crash',
      suggestions: [{ label: 'Use remote login instead', set: { style: 'circuit' } }],
    }),
    step.withoutButtons('wrong-reader', 'The line reaches the wrong program', {
      run: 'crash',
      from: { ms: 5100 },
      at: READ,
      ...STAGE,
      show: { messages: ['LINE'] },
      assumes: [is('style', 'server')],
      text: 'W gives up on the editor, but keeps the line. When the focus moves, the mailer M reads a line that was meant for the editor.\n\nThis is a flaw of our terminal server. A safer one would discard the line, and tell the user.',
      highlight: ['LINE', 'M: Line read'],
      ties: [{ sentence: 'When the', at: READ }],
    }),
  ],
  predictions: [
    {
      id: 'crash',
      question: 'The user goes on typing. When does the echo stop?',
      run: 'crash',
      metric: 'keysNotEchoed',
      choices: [
        answer(
          'At the next key',
          '>=',
          25,
          'That would happen with remote login, where the echo comes from the editor.',
        ),
        answerBetween(
          'When E’s request times out',
          1,
          24,
          'The request only waits at W. No message tells W of the crash, and the echo does not depend on any request.',
        ),
        answer('It does not stop', '=', 0),
      ],
      because:
        'W echoes every key itself, and no message has told it of the crash. It sends nothing to E until Enter, when ALIVE goes unanswered.\n\nSo an echo no longer shows that the program has the key.',
      reveal: {
        from: AFTER_CRASH,
        to: { ms: 5100 },
        show: { messages: ['ALIVE?'] },
        highlight: ['ALIVE?', 'W: Screen'],
        ties: [{ sentence: 'It sends', at: ENTER }],
        keywords: { ALIVE: 'ALIVE?' },
      },
    },
  ],
  invariants: ['one-reader', 'input-outlives-reader', 'lines-are-read'],
  suggestions: [MID_LINE],
  outcomes: [
    outcome('A key gets no echo', {
      witness: { kind: 'keyEchoed', where: { latencyUs: -1 } },
      text: 'Another machine has to echo each key, and the echo does not come. In the whole run, the screen misses **{metric:keysNotEchoed}** of the keys.',
    }),
    outcome('The line is split between two programs', {
      when: [
        is('style', 'circuit'),
        is('handover', 'mid-line'),
        metricIs('linesLost', '>', 0),
        ...NO_FAULT,
      ],
      witness: READ,
      ...STAGE,
      text: 'The keys of the first half have already gone to the editor. So the mailer reads only the second half.',
      highlight: ['M: Line read'],
    }),
    outcome('The line stays whole', {
      when: [
        is('style', 'server'),
        is('handover', 'mid-line'),
        metricIs('linesLost', '=', 0),
        ...NO_FAULT,
      ],
      witness: { ...READ, entity: 'M.*' },
      ...STAGE,
      text: 'W still has the first half of the line when the focus moves, so the mailer gets all of it.',
      highlight: ['LINE', 'M: Line read'],
    }),
    outcome('Every key brings back pixels', {
      when: [is('style', 'bitmap'), ...NO_FAULT],
      witness: { kind: 'keyEchoed', nth: 2 },
      figures: ['sequence'],
      show: { cards: false, machines: ['W', 'E'] },
      highlight: ['PIXELS*'],
      text: 'The program draws the screen itself, and sends a bitmap for each key and each mouse movement. A line takes **{metric:framesPerLine}** frames.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Programs ask the terminal for input',
    picture: 'local',
    sources:
      'The idea is from Mullender (1988) on remote login, the terminal as a server and bit-mapped displays. The protocol and the typing workload are invented. Waiting programs also probe W periodically; those frames are counted but not drawn.',
    text: 'A terminal server lets programs on any host share one keyboard, without a login host.\n\nThe keys stay local only because of **line buffering**. That saves frames, but a program cannot react to a key until Enter.',
    today:
      'An X server also owns the keyboard and the screen. It buffers no lines, so every key travels to a client.',
    omits:
      'The model has no line editing, windows or compression, and its remote login has none of the acknowledgements of a real circuit.',
  },
}
