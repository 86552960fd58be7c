import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import {
  fault,
  is,
  type Lesson,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { RecordPredicate } from '../../../../simulation/trace/predicate.ts'
import { notes } from './notes.ts'

const USED = { machines: ['W', 'F*', 'L', 'T', 'N1'] }
const ended = (a: number): RecordPredicate => ({ kind: 'commandEnded', where: { command: a } })
const READ_AFTER_HINT = { kind: 'quorumReadEnded', after: { kind: 'hintFailed' } }
const COMMANDS = { figures: ['commands'], show: USED }
/** The exit status after a failure of the system, and not of the user. */
const SYSTEM_FAULT = 75
const LAST_FAILURE = { kind: 'commandEnded', where: { status: SYSTEM_FAULT }, nth: -1 }
const NO_FAULT = [{ never: { kind: 'crash' } }, { never: { kind: 'lost' } }]
const RENAME = { label: 'Rename F1, and run them again', set: { change: 'rename' } }
const crashOf = (label: string, target: string) =>
  ({ label, action: 'crash', target, at: { ms: 4900 } }) as const
const READS = {
  machines: ['W', 'F*'],
  lanes: ['W', 'F*'],
  messages: ['LOCATE', 'READ*', 'stale hint'],
}
const HINT_FAILED = { kind: 'hintFailed' }
const READING_AGAIN = { kind: 'quorumReadBegun', after: { kind: 'crash' } }

export const lesson: Lesson = {
  runs: [
    run('network', 'Names with hosts', { overrides: { regime: 'network' } }),
    run('distributed', 'Names without hosts'),
    run('crash', 'F1 crashes', { overrides: { change: 'crash', fileServers: 3, copies: 3 } }),
  ],
  story: [
    step('start', 'Names that contain a host', {
      aliases: ['named'],
      run: 'network',
      from: { ms: 0 },
      at: ended(5),
      ...COMMANDS,
      text: 'In a **network operating system**, the user names the machine of every file and device. Two commands edit and format F1:paper. Two more send files to the printer L and the tape T. The last computes on N1.',
      ties: [
        { sentence: 'Two commands', at: ended(2), highlight: ['F1'] },
        { sentence: 'Two more', at: ended(4), highlight: ['L', 'T'] },
        { sentence: 'The last', at: ended(5) },
      ],
      keywords: { 'F1:paper': 'F1: paper' },
      suggestions: [RENAME],
      invariants: [],
    }),
    step.withoutButtons('moved', 'The files move to F2', {
      from: { ms: 3900 },
      at: { ms: 4900 },
      ...COMMANDS,
      text: 'After these commands have run, an administrator moves the files to F2. From now on, F1 serves no files.',
      note: 'A name such as F1:paper says two things: which file is meant, and where it is. The second can change while the first stays the same, and by then the name has been copied into scripts and programs that the administrator cannot find.\n\nThe one command that still works uses no file. It names N1, so it would break in the same way if N1 were replaced.',
      highlight: ['F2: Served files'],
      ask: 'move',
    }),
    step('plain', 'Names without a host', {
      aliases: ['devices'],
      run: 'distributed',
      from: { ms: 0 },
      at: ended(5),
      ...COMMANDS,
      text: 'We start again, with the files on F1. In a **distributed operating system**, the commands for the same five jobs name no machine; “@ *” means any machine. The system finds the same servers by itself.',
      ties: [{ sentence: 'The system', at: ended(3) }],
      invariants: ['no-address-in-program'],
      suggestions: [RENAME, crashOf('Crash the printer', 'L')],
    }),
    step('locate', 'The system finds the file', {
      run: 'distributed',
      from: { kind: 'quorumReadBegun' },
      at: { kind: 'quorumReadEnded' },
      show: READS,
      text: 'Look again at the first command. To append to “paper”, it reads that file and writes it back. Only the read is drawn. First, W multicasts LOCATE. F1 answers HERE, and W remembers that as a **hint**. The READ goes to F1, which returns version 1 of the file (v1).',
      note: 'The location has to be recorded somewhere. Here each server knows which files it holds, so W can find them by asking. A **multicast** reaches the whole group of file servers with one message, and W need not know who belongs to that group. Moving the files therefore changes only what the two servers know.',
      highlight: ['W: Hint'],
      ties: [
        { sentence: 'F1 answers', at: { kind: 'sendClose', after: { kind: 'serversSought' } } },
        { sentence: 'The READ', at: { kind: 'quorumReadEnded' } },
      ],
      keywords: { LOCATE: 'LOCATE', HERE: 'HERE', READ: 'READ*' },
      suggestions: [{ label: 'Keep no hints', set: { hints: 'off' } }],
    }),
    step('hint', 'A stale hint is harmless', {
      run: 'distributed',
      from: { kind: 'commandBegun', where: { command: 6 } },
      at: READ_AFTER_HINT,
      show: READS,
      text: 'The files have moved to F2, and the same command runs again. W follows its hint, but F1 answers NO FILE. W repeats LOCATE, corrects the hint and reads from F2. It gets version 2, which the first append made. The user notices nothing.',
      note: 'A hint is cached information that may be wrong, and is checked whenever it is used. Here the check costs nothing extra, because a server that is asked for a file knows whether it has it. A wrong hint costs time, but does not give a wrong result. So nobody has to find and correct the workstations’ hints when files move.',
      highlight: ['NO FILE', 'W: Hint'],
      ties: [
        { sentence: 'W follows', at: HINT_FAILED },
        { sentence: 'W repeats', at: READ_AFTER_HINT },
      ],
      keywords: { 'NO FILE': 'NO FILE', LOCATE: 'LOCATE' },
      suggestions: [crashOf('Crash F2 after the move', 'F2')],
    }),
    step('end', 'A server in the hint crashes', {
      historyFrom: { ms: 1990 },
      from: { ms: 3900 },
      at: READING_AGAIN,
      show: READS,
      text: 'We start again, with copies on three servers. A read needs a **majority**: any two of them. So far W has read from F1 and F2.',
      note: 'Why two servers, and not just one? A write also needs only two of the three, so that it can succeed while one is down. One copy may therefore be out of date. Any two servers include at least one that took part in the last write, and the version numbers show which copy is the newest.',
      highlight: ['W: Hint'],
      ask: 'dead-hint',
      suggestions: [crashOf('Crash F2 too', 'F2')],
    }),
  ],
  predictions: [
    {
      id: 'move',
      run: 'network',
      question: 'The same five commands run again. How many of them fail?',
      metric: 'commandsFailed',
      choices: [
        answer(
          'None of them',
          '=',
          0,
          'Nothing tells the commands about the move: a name that contains F1 is sent to F1, wherever the file is now.',
        ),
        answer(
          'Two of them',
          '=',
          2,
          'The printer and the tape have not moved, but the commands that use them also name files on F1.',
        ),
        answer('Four of them', '=', 4),
        answer(
          'All five',
          '>',
          4,
          'The last command uses no file, and the machine that it names, N1, has not changed.',
        ),
      ],
      because:
        'Each file’s name still points to F1, which no longer serves any files. Every script with such a name must be edited.',
      reveal: {
        from: { ms: 4900 },
        to: ended(10),
        highlight: ['fails'],
        invariants: [],
        ties: [
          { sentence: 'Each file’s', at: ended(6) },
          { sentence: 'Every script', at: ended(9) },
        ],
      },
    },
    {
      id: 'dead-hint',
      run: 'crash',
      question: 'F1 has crashed. What happens to W’s next read?',
      metric: 'lookupFrames',
      choices: [
        answer('It waits for F1, then goes on', '>', 4),
        answer(
          'It goes straight to F2 and F3',
          '=',
          4,
          'Nobody tells W about the crash, so its hint still lists F1.',
        ),
        answer(
          'It fails with an error message',
          '<',
          4,
          'The read needs any two of the three servers, and F2 and F3 are still running.',
        ),
      ],
      because:
        'A crashed server cannot say NO FILE. W retransmits for 0.6 s, drops F1 from its hint, and reads from F2 and F3.',
      reveal: {
        historyFrom: { ms: 3900 },
        from: READING_AGAIN,
        to: READ_AFTER_HINT,
        waits: [{ lane: 'W', from: READING_AGAIN, to: HINT_FAILED }],
        highlight: ['stale hint'],
        ties: [{ sentence: 'W retransmits', at: HINT_FAILED, highlight: ['W: Hint'] }],
      },
    },
  ],
  invariants: ['no-address-in-program', 'printed-once'],
  suggestions: [
    RENAME,
    {
      label: 'Move the files between two reads',
      scene: [3800, 4500].map((ms) => ({ ...fault(ms, 'type', 'W'), text: 'cat paper' })),
      watch: 'W reads the paper, and an administrator moves it to F2. Watch W read it again.',
      outcome: {
        title: 'The same name finds the paper on F2',
        when: [{ occurs: HINT_FAILED }],
        witness: ended(2),
        text: 'W follows its **hint** to F1, which no longer has the paper. So W asks all the file servers again, and reads from F2.',
      },
    },
  ],
  outcomes: [
    outcome('The new name breaks the commands', {
      when: [
        is('regime', 'network'),
        is('change', 'rename'),
        metricIs('commandsFailed', '=', 4),
        ...NO_FAULT,
      ],
      witness: ended(10),
      ...COMMANDS,
      highlight: ['fails'],
      text: 'The files have not moved, but their server is now called Oak. Every command that says F1 fails.',
    }),
    outcome('No command notices the new name', {
      when: [
        is('regime', 'distributed'),
        is('change', 'rename'),
        metricIs('commandsFailed', '=', 0),
      ],
      witness: ended(10),
      ...COMMANDS,
      text: 'F1 is now called Oak. No command names it, so all five work as before.',
    }),
    outcome('Without a majority, the files are unavailable', {
      when: [
        is('regime', 'distributed'),
        { occurs: { kind: 'textShown', where: { output: '*No quorum*' } } },
      ],
      witness: LAST_FAILURE,
      ...COMMANDS,
      highlight: ['fails'],
      text: 'The servers that still answer might have missed a write, so W does not trust them alone. Commands that fail: **{metric:commandsFailed}** of {metric:commandsRun}.',
    }),
    outcome('A name hides a location, but not a failure', {
      when: [is('regime', 'distributed')],
      witness: LAST_FAILURE,
      ...COMMANDS,
      highlight: ['fails'],
      text: 'A command needs a server that it cannot use, and no other can stand in for it. Commands that fail: **{metric:commandsFailed}** of {metric:commandsRun}.',
    }),
    outcome('Nothing can stand in for the device', {
      when: [is('regime', 'distributed')],
      witness: {
        kind: 'commandEnded',
        after: { kind: 'textShown', where: { output: '*printer, or not responding*' } },
      },
      ...COMMANDS,
      highlight: ['fails'],
      text: 'W asks every device server for the device, and none answers. A name can hide where a device is, but not that it is out of reach.',
    }),
    outcome('W asks the group again for every command', {
      when: [is('regime', 'distributed'), is('hints', 'off'), ...NO_FAULT],
      witness: { kind: 'quorumReadEnded', after: { kind: 'commandBegun', where: { command: 2 } } },
      figures: ['sequence'],
      show: { machines: ['W', 'F*'], messages: ['LOCATE', 'HERE', 'READ*', 'v*', 'echo*', 'fmt*'] },
      highlight: ['LOCATE'],
      text: 'Without a hint, it multicasts LOCATE before it can read. The searches take **{metric:lookupFrames}** frames in this run.',
    }),
  ],
  notes,
  takeaway: {
    title: 'Keep locations out of names',
    picture: {
      run: 'network',
      at: ended(10),
      figures: ['commands'],
      show: { cards: false },
      invariants: [],
      compare: { run: 'distributed', at: ended(10), place: 'below' },
    },
    sources:
      'The distinction between network and distributed operating systems is that of Mullender’s 1988 survey. Locating a server by multicast, and caching it as a hint, follows the V system.',
    text: 'After the move to F2, the commands that name F1 fail, and those that name no machine still work. Names that contain no location give **location transparency**. That is the basis of **migration transparency**: files can move without breaking commands.',
    today: 'A Kubernetes service also keeps its name when its servers move to other machines.',
    omits: 'All files move together, and hosts trust each other.',
  },
  challenges: [
    {
      id: 'crash-a-file-server',
      goal: 'No command names a machine. Make one fail by crashing a file server.',
      hint: 'With one copy of each file, a single-system image hides where a file is, but not that its server is down.',
      set: { change: 'none' },
      budget: { faults: 1, actions: ['crash'], at: ['F1', 'F2'] },
      metWhen: [{ ...metricIs('commandsFailed', '>', 0), says: 'A command fails.' }],
      explanation:
        'The command needed a file or directory whose only copy is on the crashed server. A single-system image hides where a file is. To hide a server’s crash as well, it needs a copy on another server.',
    },
  ],
}
