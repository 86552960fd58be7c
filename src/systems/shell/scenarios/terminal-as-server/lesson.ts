import {
  answer,
  answerBetween,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const SERVER = [is('style', 'server')]
const FIXED = {
  hosts: 4,
  lines: 3,
  charsPerSecond: 8,
  mouseMoves: 0,
  screenKbit: 16,
  handover: 'between-lines',
}
const SECOND_KEY = { kind: 'keyEchoed', nth: 2 }

export const lesson: Lesson = {
  story: [
    step('start', 'One keyboard, many machines', {
      at: { ms: 0 },
      text: 'The user sits at workstation W, but every program runs on another host. Each keystroke must be shown on the screen, or **echoed**, and reach exactly one program.',
      highlight: ['W'],
    }),
    step('ask', 'The programs are the clients', {
      at: { ms: 50 },
      when: SERVER,
      text: 'W runs a **terminal server**. A program that wants input sends it GET LINE and waits for the reply, just as it would read a file.',
      highlight: ['GET LINE'],
    }),
    step('local', 'Typing stays local', {
      at: { kind: 'keyEchoed', nth: 16 },
      when: SERVER,
      text: 'W echoes the keys and collects them into a line. No keystroke crosses the network. The editor E has the **input focus**.',
      highlight: ['W: Typing', 'W: Focus'],
    }),
    step('relay', 'Every key makes a round trip', {
      at: SECOND_KEY,
      when: [is('style', 'circuit')],
      text: 'With remote login, each KEY goes through the login host L to the program, and its ECHO comes back the same way.',
      highlight: ['KEY*', 'ECHO*'],
    }),
    step('pixels', 'Every key brings back pixels', {
      at: SECOND_KEY,
      when: [is('style', 'bitmap')],
      text: 'The program draws the screen itself and pushes {switch:screenKbit} of PIXELS for each KEY.',
      highlight: ['KEY*', 'PIXELS*'],
    }),
    step('line', 'One reply carries the line', {
      at: { kind: 'lineConsumed' },
      when: SERVER,
      text: 'At Enter, W checks that the program with the focus is alive, and replies with the LINE.',
      highlight: ['Enter', 'ALIVE?', 'LINE'],
      ask: 'frames',
    }),
    step('second', 'Changing programs is local', {
      at: { kind: 'lineConsumed', nth: 2 },
      when: SERVER,
      text: 'Moving the focus sends no message. It only decides which waiting request gets the next LINE.',
      highlight: ['focus *', 'LINE'],
    }),
    step('remote-line', 'A whole line, key by key', {
      at: { kind: 'keyEchoed', nth: 40 },
      when: [isNot('style', 'server')],
      text: 'W keeps nothing: the program collects the line.',
      highlight: ['KEY*'],
      ask: 'frames',
    }),
    step('end', 'The cost of a line', {
      at: { kind: 'lineConsumed', nth: -1 },
      when: SERVER,
      text: 'A line took **{metric:framesPerLine}** frames, including those, not drawn, by which waiting programs check that W is alive.',
      highlight: ['LINE'],
      ask: 'crash',
    }),
    step('remote-end', 'The cost of a line', {
      at: { kind: 'lineConsumed', nth: -1 },
      when: [isNot('style', 'server')],
      text: 'A line took **{metric:framesPerLine}** frames. The 95th-percentile echo time was {metric:echoP95Ms}.',
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'frames',
      question:
        'With remote login, a login host relays each key to the program, which echoes it. How many frames does a line of 40 keys take?',
      overrides: { ...FIXED, style: 'circuit' },
      metric: 'framesPerLine',
      choices: [
        answer('A few per line', '<', 30),
        answerBetween('About 40: one per key', 30, 100),
        answer('About 160: four per key', '>', 100),
      ],
      because:
        'Each KEY goes from W to the login host L and on to E, and the ECHO returns the same way: four frames per key.',
      premise: [is('style', 'circuit')],
      reveal: { to: { kind: 'keyEchoed', nth: 40 }, highlight: ['KEY*', 'ECHO*'] },
    },
    {
      id: 'crash',
      question:
        'With a terminal server, the editor’s host E crashes while the first line is being typed. What happens to that line?',
      overrides: { ...FIXED, style: 'server' },
      interventions: [{ time: 2e9, action: 'crash', target: 'E' }],
      metric: 'linesLost',
      choices: [
        answer('It is lost with the editor', '>', 0),
        answer('W keeps it for the next program with the focus', '=', 0),
      ],
      because:
        'The line has not left W. E does not answer, so W withdraws its request, keeps the line, and gives it to M when M gets the focus.',
      premise: [{ occurs: { kind: 'crash', entity: 'E' } }],
      reveal: {
        from: { ms: 1900 },
        to: { kind: 'lineConsumed' },
        highlight: ['line kept', 'LINE', 'M: Read'],
      },
    },
  ],
  invariants: ['one-reader', 'input-outlives-reader', 'lines-are-read'],
  suggestions: [
    { label: 'Crash the editor’s host', action: 'crash', target: 'E', at: { ms: 2000 } },
    { label: 'Use a login circuit', set: { style: 'circuit' } },
    { label: 'Push bitmaps and move the mouse', set: { style: 'bitmap', mouseMoves: 4 } },
  ],
  outcomes: [
    outcome('The workstation crashed', {
      when: [{ occurs: { kind: 'crash', entity: 'W' } }],
      text: 'Unread input is kept only in its memory, so none of it survives.',
    }),
    outcome('Input is lost', {
      when: [metricIs('linesLost', '>', 0)],
      text: 'Lines that reached no program intact: **{metric:linesLost}**. Keys never echoed: {metric:keysNotEchoed}.',
    }),
    outcome('The terminal server keeps the line', {
      when: [{ occurs: { kind: 'readerWithdrawn' } }],
      text: 'A reader did not answer, so its request was withdrawn and the line stayed on W.',
    }),
    outcome('No input is lost', {
      when: [metricIs('linesLost', '=', 0)],
      text: 'Every complete line was read or still waits on W.',
    }),
  ],
  takeaway: {
    text: 'When the terminal is a server, programs on any host ask it for input, echo stays local, and unread input survives their crashes.',
    today:
      'An X11 or Wayland server owns the keyboard and the focus. SSH echoes remotely, and VNC pushes pixels.',
    omits: 'Line editing, windows, compression and the acknowledgements of a real circuit.',
    next: 'remote-execution',
  },
}
