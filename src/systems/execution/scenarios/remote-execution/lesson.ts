import {
  answer,
  defaultsOf,
  is,
  isNot,
  type Lesson,
  outcome,
  step,
} from '../../../../document/shorthand.ts'
import { parameters } from './parameters.ts'

/** The explanations describe the default workload, so the questions fix it. */
const DEFAULTS = defaultsOf(parameters)

export const lesson: Lesson = {
  story: [
    step('command', 'Transparent remote execution', {
      at: { ms: 0 },
      text: 'The user at U wants to run the program **report**, and the hosts G1 to G3 are idle.\n\nWherever it runs, it should use the same files on F and print on U’s screen. This is **network transparency**.',
      highlight: ['U', 'G*'],
    }),
    step('chosen', 'Finding an idle host', {
      at: { kind: 'hostChosen' },
      when: [is('place', 'any')],
      text: '“@ *” means any idle host. The shell multicasts a QUERY and takes the first OFFER.',
      highlight: ['QUERY', 'OFFER'],
      look: ['*'],
    }),
    step('room', 'The shell sends the environment', {
      at: { kind: 'environmentMade' },
      when: [isNot('place', 'here')],
      text: 'EXEC asks the host to create a process. The request carries the **execution environment**: what the program inherits from its user.',
      highlight: ['EXEC*', 'create process'],
      look: ['*'],
    }),
    step('loaded', 'The code comes from the file server', {
      at: { kind: 'programLoaded' },
      text: 'The host loads {switch:programKB} of code from F in {metric:loadMs}. The workstations have no disks, so loading takes as long on any of them.',
      highlight: ['LOAD', 'CODE*'],
      look: ['*'],
    }),
    step('begins', 'What the environment contains', {
      at: { kind: 'programBegun' },
      text: 'It says who resolves file **names**, which **terminal** to print on, which open file is the **input**, and the **user ID**.\n\nFor anything missing, the host substitutes its own.',
      highlight: ['Names', 'Terminal', 'Input', 'User ID'],
      look: ['*'],
    }),
    step('at-home', 'Names are resolved at U', {
      at: { kind: 'sendClose', entity: 'G*.report/send3' },
      when: [is('leftBehind', 'nothing'), isNot('place', 'here')],
      text: 'Every user has a file called “rates”. The program sends its LOOKUP to U, so the name means the same file as it does there.',
      highlight: ['LOOKUP rates', 'U’s rates'],
      look: ['*'],
    }),
    step('shown', 'Output goes to the user’s screen', {
      at: { kind: 'change:text', entity: 'U.screen/screen' },
      when: [is('leftBehind', 'nothing'), isNot('place', 'here')],
      text: 'The program reads a number from F, multiplies it by the rate, and sends the result to U. All I/O is message passing, so the program needs no changes to run remotely.',
      highlight: ['READ', 'PRINT', 'U: Screen'],
      look: ['*'],
    }),
    step('own-machine', 'Locally, the defaults are right', {
      at: { kind: 'change:text', entity: 'U.screen/screen' },
      when: [is('place', 'here')],
      text: 'On U the host’s defaults are the user’s own, so an incomplete environment goes unnoticed.',
      highlight: ['U'],
      look: ['*'],
    }),
    step('stranger', 'The name resolves to the wrong file', {
      at: { kind: 'nameResolved', entity: 'G*.own-names' },
      when: [is('leftBehind', 'names'), isNot('place', 'here')],
      text: 'Without its user’s naming context, the program asks the local host. That host’s owner also has a file “rates”, so there is **no error**, only a wrong result.',
      highlight: ['Names', '*’s rates'],
      look: ['*'],
    }),
    step('other-screen', 'Output appears on the wrong screen', {
      at: { kind: 'change:text', entity: 'G*.own-screen/screen' },
      when: [is('leftBehind', 'terminal'), isNot('place', 'here')],
      text: 'The program prints on its host’s terminal. Its user sees nothing.',
      highlight: ['Screen'],
      look: ['*'],
    }),
    step('other-input', 'The program reads the wrong input', {
      at: { kind: 'lineRead', nth: 2 },
      when: [is('leftBehind', 'files'), isNot('place', 'here')],
      text: 'Without its user’s file handle, it reads the input of the host’s owner.',
      highlight: ['Input', 'READ'],
      look: ['*'],
    }),
    step('refused', 'Permission denied', {
      at: { kind: 'programExited', where: { status: 'notAllowed' } },
      when: [is('leftBehind', 'user'), isNot('place', 'here')],
      text: 'The program runs as the host’s owner, who may not open the file. At least this failure is visible.',
      highlight: ['User ID', 'ERROR'],
      look: ['*'],
    }),
    step('told', 'The remote host crashes', {
      at: { kind: 'change:text', entity: 'U.shell/outcome', where: { after: 'no answer' } },
      when: [is('happens', 'guest-dies'), isNot('place', 'here')],
      text: 'The shell’s request times out. Any output already written stays, and nothing is restarted.',
      highlight: ['G2', 'no answer'],
      look: ['*'],
    }),
    step('interrupted', 'Interrupts follow the program', {
      at: { kind: 'change:text', entity: 'U.shell/outcome', where: { after: 'interrupted' } },
      when: [is('happens', 'interrupt')],
      text: 'The user pressed the interrupt key. U’s terminal knows where the program runs and asks that host to kill it.',
      highlight: ['interrupted'],
      look: ['*'],
    }),
    step('owner', 'The owners return', {
      at: { kind: 'processDestroyed', entity: 'G2.owner', where: { reason: 'exit' } },
      when: [is('happens', 'owner-returns')],
      text: 'The owners compute for 200 ms. A guest stays on its host, at a priority **{switch:guests}**.',
      highlight: ['owner computes'],
      look: ['*'],
    }),
    step('cleared', 'The host cleans up', {
      at: { kind: 'change:text', entity: 'U.shell/outcome', where: { after: 'done' } },
      when: [
        is('leftBehind', 'nothing'),
        isNot('place', 'here'),
        is('afterwards', 'cleared'),
        isNot('happens', 'guest-dies'),
        isNot('happens', 'interrupt'),
      ],
      text: 'The program has written its output and exits. The host frees its memory and reports the exit to the waiting shell.',
      highlight: ['free memory', 'EXITED', 'F: Output'],
      look: ['*'],
    }),
    step('ask-names', 'What if the environment is incomplete?', {
      at: { kind: 'runEnd' },
      text: 'Every user has a file called “rates”.',
      highlight: ['U'],
      ask: 'names',
    }),
    step('end', 'What if the remote host crashes?', {
      at: { kind: 'runEnd' },
      text: 'The shell is blocked in WAIT, which its kernel retransmits to check that the host is alive.',
      highlight: ['G2'],
      ask: 'crash',
    }),
  ],
  predictions: [
    {
      id: 'names',
      question:
        'The program runs on G2 without U’s naming context, and opens “rates”. What happens?',
      overrides: { ...DEFAULTS, place: 'named', leftBehind: 'names' },
      premise: [is('leftBehind', 'names'), { occurs: { kind: 'programBegun', entity: 'G2.*' } }],
      reveal: {
        from: { kind: 'programBegun' },
        to: { kind: 'change:text', entity: 'U.screen/screen' },
        highlight: ['Names', 'G2’s rates', 'U: Screen'],
      },
      metric: 'outcomeState',
      choices: [
        answer('It works as before', '=', 'done, 4 lines'),
        answer('It fails with an error', '=', 'not allowed, 0 lines'),
        answer('It silently uses the wrong file', '=', 'done, as a stranger, 4 lines'),
      ],
      because:
        'G2 resolves the name to its own user’s file. The program reports no error, but multiplies by 8 instead of 3.',
    },
    {
      id: 'crash',
      question: 'G2 crashes after the program has written two of its four lines. What happens?',
      overrides: { ...DEFAULTS, place: 'named', happens: 'guest-dies' },
      premise: [
        {
          occurs: {
            kind: 'crash',
            entity: 'G2',
            after: { kind: 'lineWritten', where: { lines: 2 } },
          },
        },
        { never: { kind: 'lineWritten', where: { lines: 3 } } },
      ],
      reveal: {
        from: { kind: 'programBegun' },
        to: { kind: 'change:text', entity: 'U.shell/outcome' },
        highlight: ['G2', 'no answer', 'F: Output'],
      },
      metric: 'outcomeState',
      choices: [
        answer('The shell waits forever', '=', 'waiting, 2 lines'),
        answer('The shell times out; two lines remain', '=', 'no answer, 2 lines'),
        answer('The shell times out; the output is empty', '=', 'no answer, 0 lines'),
      ],
      because:
        'WAIT gets no response, so the shell reports an error. The partial output stays on F. Transparency ends at a **partial failure**.',
    },
  ],
  invariants: ['user-context', 'nothing-left', 'commands-finish'],
  suggestions: [
    {
      label: 'Crash U while the program runs',
      action: 'crash',
      target: 'U',
      at: { kind: 'lineWritten' },
    },
    { label: 'Crash F during loading', action: 'crash', target: 'F', at: { ms: 200 } },
    { label: 'Omit the terminal', set: { leftBehind: 'terminal', place: 'any' } },
  ],
  outcomes: [
    outcome('The command completes', {
      when: [{ occurs: { kind: 'change:text', entity: '*/outcome', where: { after: 'done' } } }],
      text: 'The program exited normally, and the shell received its exit status.',
    }),
    outcome('The program became an orphan', {
      when: [
        {
          occurs: {
            kind: 'programExited',
            where: { status: 'lostTouch' },
            after: { kind: 'crash', entity: 'U' },
          },
        },
      ],
      text: 'Its user’s workstation crashed. The program exited when one of its requests failed.',
      lesson: 'slow-or-dead',
    }),
    outcome('The program could not be loaded', {
      when: [
        { occurs: { kind: 'change:text', entity: '*/outcome', where: { after: 'not loaded' } } },
      ],
      text: 'Its code did not arrive from F, and the shell reports the error.',
    }),
    outcome('The command fails visibly', {
      when: [{ occurs: { kind: 'change:text', entity: '*/outcome' } }],
      text: 'The shell reports an error. Output that was already written is not undone.',
      lesson: 'half-done-work',
    }),
    outcome('The shell got no result', {
      when: [{ never: { kind: 'change:text', entity: '*/outcome' } }],
      text: 'The shell stopped before it learned the outcome.',
    }),
  ],
  takeaway: {
    text: 'A program behaves the same on any host if its environment goes with it and all I/O uses messages. It then depends on several machines, and any of them can fail.',
    today:
      'Remote build execution, batch systems such as HTCondor, and containers that carry their environment.',
    omits: 'Authentication, arguments and environment variables. The program is invented.',
    next: 'process-migration',
  },
}
