import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson } from '../../../../scenario/document/authoring/shorthand.ts'
import { notes } from './notes.ts'

const BEGUN = { kind: 'programBegun' }
const FIRST_LINE = { kind: 'lineWritten' }
const ENDED = { kind: 'change:text', entity: 'U.shell/outcome' }
const DONE = { occurs: { kind: 'change:text', entity: '*/outcome', where: { after: 'done' } } }
const WAITING = { kind: 'sendOpen', entity: 'U.shell/send4' }
const MACHINES = ['U', 'G2', 'F']
const LOST_TOUCH = { kind: 'programExited', where: { status: 'lostTouch' } }
const REQUESTS = { show: { messages: ['WAIT', 'PRINT', 'WRITE', 'KILL', 'exit *', 'free memory'] } }
const PASS_EVERYTHING = { label: 'Pass the whole environment', set: { leftBehind: 'nothing' } }
const RUN_LOCALLY = { label: 'Run the program on U', set: { place: 'here' } }
const PRINTED = { kind: 'lineShown' }
const RESOLVED = { kind: 'nameResolved' }
const READ = { kind: 'lineRead' }
const SECOND_LINE = { ...FIRST_LINE, nth: 2 }
const showing = (...messages: string[]) => ({ machines: MACHINES, lanes: MACHINES, messages })
const AT_WORK = showing('LOOKUP rates', '*’s rates', 'READ', 'PRINT', 'WRITE')

export const lesson: Lesson = {
  runs: [
    run('complete', 'With U’s name server', { overrides: { place: 'named' } }),
    run('no-terminal', 'Without U’s terminal', {
      overrides: { place: 'named', leftBehind: 'terminal' },
    }),
    run('no-names', 'Without U’s name server', {
      overrides: { place: 'named', leftBehind: 'names' },
    }),
    run('crash', 'G2 crashes', { overrides: { place: 'named', happens: 'guest-dies' } }),
  ],
  story: [
    step('command', 'The output appears on the wrong screen', {
      aliases: ['other-screen', 'other-input', 'refused', 'start'],
      run: 'no-terminal',
      from: { kind: 'sendOpen', entity: 'U.shell/send2' },
      at: FIRST_LINE,
      show: showing('EXEC*', 'READ', 'print locally', 'WRITE'),
      text: 'The user at U runs the program **report** on the idle host G2. It reads a rate and a number from F, and multiplies them. But it was given no terminal, so it prints on G2’s. The user sees nothing.',
      ties: [
        { sentence: 'It reads', at: READ },
        { sentence: 'But it', at: PRINTED, highlight: ['G2: Lines'] },
      ],
      keywords: { 'no terminal': 'no terminal', reads: 'READ' },
      suggestions: [PASS_EVERYTHING, RUN_LOCALLY],
    }),
    step('room', 'The environment travels with the request', {
      aliases: ['chosen', 'loaded', 'begins'],
      run: 'complete',
      from: { kind: 'sendOpen', entity: 'U.shell/send2' },
      at: { kind: 'sendClose', entity: 'U.shell/send2' },
      show: { machines: MACHINES, messages: ['EXEC*', 'create process', 'LOAD', 'CODE*'] },
      assumes: [is('leftBehind', 'nothing')],
      text: 'This time EXEC carries the whole **execution environment**: the user’s terminal, name server, input file and user ID. G2 creates a process with that environment. It loads the CODE from F, and starts the program.',
      note: 'A program’s code does not say whose terminal or whose files it means. On one machine, it inherits these from the shell that starts it. On another machine it has no such parent, so they must be passed explicitly. EXEC carries only references, such as the identifier of the terminal’s server. The terminal and the files stay where they are.',
      highlight: ['EXEC*'],
      ties: [
        { sentence: 'G2 creates', at: { kind: 'environmentMade' }, highlight: ['G2: Environment'] },
        { sentence: 'It loads', at: { kind: 'programLoaded' } },
      ],
      keywords: { EXEC: 'EXEC*', CODE: 'CODE*' },
      suggestions: [
        { label: 'Crash F during loading', action: 'crash', target: 'F', at: { ms: 200 } },
        { label: 'Leave out the user ID', set: { leftBehind: 'user' } },
      ],
    }),
    step('shown', 'The program uses its user’s servers', {
      aliases: ['at-home', 'own-machine', 'interrupted', 'owner', 'ended', 'cleared'],
      run: 'complete',
      from: BEGUN,
      at: FIRST_LINE,
      show: AT_WORK,
      assumes: [is('leftBehind', 'nothing')],
      text: 'The program does all its I/O by messages. It asks U’s name server which file “rates” means. It reads the rate, 3, from that file on F, and then its input. It prints the result on U’s terminal, just as if it ran on U. This is **network transparency**.',
      note: 'A Send to a process looks the same whether that process is local or remote. If the terminal and the files are reached only through server processes, the program therefore needs no change to run elsewhere. A program that wrote directly to the screen’s memory could not be moved in this way. The price is a network round trip for each of these operations.',
      ties: [
        { sentence: 'It asks', at: RESOLVED, highlight: ['U: Names'] },
        { sentence: 'It reads', at: READ, highlight: ['F: U’s rates'] },
        { sentence: 'It prints', at: PRINTED, highlight: ['U: Lines'] },
      ],
      keywords: { asks: 'LOOKUP*', prints: 'PRINT' },
      invariants: ['user-context'],
    }),
    step('ask-names', 'What if the name server is left out?', {
      aliases: ['stranger'],
      from: { kind: 'sendOpen', entity: 'U.shell/send2' },
      at: { kind: 'environmentMade' },
      show: showing('EXEC*', 'create process', 'G2’s rates', 'READ', 'PRINT', 'WRITE'),
      text: 'This time the environment has everything except U’s name server.',
      note: 'A short name such as “rates” has a meaning only in a **naming context**, just as a relative path name depends on the current directory. Falling back on the host’s context is worse than failing, because the results look plausible. The remedy is to pass the context along, or to use names that mean the same on every machine.',
      highlight: ['no name server'],
      ask: 'names',
      suggestions: [PASS_EVERYTHING],
    }),
    step.withoutButtons('end', 'What if the remote host crashes?', {
      aliases: ['dies-elsewhere', 'dies', 'told'],
      from: WAITING,
      at: SECOND_LINE,
      show: { machines: MACHINES, messages: ['WAIT', 'PRINT', 'WRITE', 'gives up'] },
      text: 'The environment is complete again. U’s shell sends WAIT, to get the program’s exit status. The program prints two of its four results, and writes them to F.',
      note: 'A local program and its user’s shell go down together when the machine crashes. Here one part fails while the others go on. U learns that G2 is silent, but not what the program did after its last PRINT. Running it again is safe only if its effects can be repeated, or if a transaction undoes the unfinished ones.',
      highlight: ['WAIT'],
      keywords: { WAIT: 'WAIT' },
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'names',
      question: 'The first input is 12. What does U’s terminal show?',
      run: 'no-names',
      reveal: {
        from: BEGUN,
        to: FIRST_LINE,
        ties: [
          { sentence: 'The program', at: RESOLVED, highlight: ['G2: Names'] },
          { sentence: 'It reports', at: PRINTED, highlight: ['F: G2’s rates', 'U: Lines'] },
        ],
      },
      metric: 'outcomeState',
      choices: [
        answer(
          '36, as before',
          '=',
          'done, 4 lines',
          'The file is still on F, but only U’s name server knows that “rates” means that file.',
        ),
        answer(
          'An error: unknown name',
          '=',
          'not allowed, 0 lines',
          'That would be safer, but G2 has a name server of its own, in which the name “rates” also exists.',
        ),
        answer('A wrong number', '=', 'done, as a stranger, 4 lines'),
      ],
      because:
        'The program falls back on G2’s name server, for which “rates” means the file of G2’s owner. It reports no error, but multiplies by 8 instead of 3.',
    },
    {
      id: 'crash',
      question: 'Then G2 crashes. What does the user find?',
      run: 'crash',
      reveal: {
        historyFrom: WAITING,
        from: SECOND_LINE,
        to: ENDED,
        waits: [{ lane: 'U', from: WAITING, to: { ...WAITING, kind: 'sendClose' } }],
        ties: [
          { sentence: 'U repeats', at: { kind: 'lost' } },
          { sentence: 'Nothing', at: ENDED, highlight: ['no answer', 'F: Results'] },
        ],
      },
      metric: 'outcomeState',
      choices: [
        answer('A timeout; two results stay', '=', 'no answer, 2 lines'),
        answer(
          'A timeout; the writes are undone',
          '=',
          'no answer, 0 lines',
          'The writes were not part of a transaction, so F keeps each one that it has received.',
        ),
        answer(
          'An exit status; two results stay',
          '=',
          'lost touch, 2 lines',
          'The exit status would have to come from G2, and a machine that has crashed sends nothing.',
        ),
        answer(
          'An exit status; the writes are undone',
          '=',
          'lost touch, 0 lines',
          'G2 sends nothing after its crash, and without a transaction F keeps each write that it has received.',
        ),
      ],
      because:
        'U repeats WAIT, gets no answer and gives up. Nothing undoes the two results on F. G2 has failed while U and F go on: this is a **partial failure**.',
    },
  ],
  invariants: ['user-context', 'nothing-left', 'commands-finish'],
  suggestions: [
    { label: 'Crash U while the program runs', action: 'crash', target: 'U', at: FIRST_LINE },
    { label: 'Interrupt the program', set: { happens: 'interrupt' } },
  ],
  outcomes: [
    outcome('Locally, the defaults are right', {
      when: [DONE, is('place', 'here')],
      witness: FIRST_LINE,
      text: 'On U the host’s servers are the user’s own, so an incomplete environment would go unnoticed.',
      highlight: ['U: Lines'],
    }),
    outcome('Permission is denied', {
      when: [is('leftBehind', 'user')],
      witness: { kind: 'programExited', where: { status: 'notAllowed' } },
      highlight: ['G*: User ID', 'deny access'],
      text: 'EXEC carried no user ID, so the program runs as the host’s owner, who may not open the user’s file. At least this failure is visible.',
    }),
    outcome('The interrupt follows the program', {
      when: [is('happens', 'interrupt')],
      witness: { ...ENDED, where: { after: 'interrupted' } },
      ...REQUESTS,
      highlight: ['KILL'],
      text: 'U’s terminal knows where the program runs, and asks that host to kill it.',
    }),
    outcome('The output reaches the user', {
      when: [DONE, is('leftBehind', 'nothing')],
      witness: ENDED,
      ...REQUESTS,
      text: 'With its whole environment, the program uses only its user’s servers and files.',
      highlight: ['PRINT'],
    }),
    outcome('The program becomes an orphan', {
      when: [{ occurs: { ...LOST_TOUCH, after: { kind: 'crash', entity: 'U' } } }],
      witness: LOST_TOUCH,
      ...REQUESTS,
      text: 'Its user’s workstation has crashed, and nobody waits for the result. The program exits only when one of its requests fails.',
      lesson: 'slow-or-dead',
    }),
    outcome('The program cannot be loaded', {
      when: [{ occurs: { ...ENDED, where: { after: 'not loaded' } } }],
      witness: ENDED,
      text: 'Its code does not arrive from F, and the shell reports the error.',
    }),
  ],
  notes,
  takeaway: {
    sandbox: 'whole-system',
    title: 'A program must take its environment along',
    picture: 'shown',
    sources:
      'The design follows Theimer, Lantz and Cheriton, “Preemptable Remote Execution Facilities for the V-System” (1985). The time to create and destroy a process is set to the paper’s figure, quoted from memory.',
    text: 'A program behaves the same on any host that can run its code, if its environment goes with it and all I/O uses messages. It then depends on several machines, and any of them can fail.',
    today:
      'Bazel also sends a command’s environment to the machine that runs it, but copies the input files there in advance.',
    omits:
      'The model has no authentication, arguments or environment variables. The program is invented.',
  },
}
