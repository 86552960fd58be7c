import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Most workstations are idle most of the time, so a user would like to run a program on somebody else’s. Starting it there is easy. The difficulty is that a program takes much from its surroundings without saying so: where its output goes, what its file names mean, and whose rights it has. On another machine, it cannot take any of these for granted.',
  prerequisites:
    'A shell starts programs for a user. A name server translates a name into the identifier of a file. A client uses a server by sending a request and waiting for the reply.',
  readFirst: ['message-exchange', 'terminal-as-server'],
  assumptions:
    'Every workstation can run the same code and reach the same file server. The hosts trust each other: G2 believes the user ID in EXEC, and U trusts G2 with its user’s data. Lost messages are resent. A machine that stays silent is taken to have crashed.',
  history:
    'Theimer, Lantz and Cheriton added remote execution to Stanford’s V system in 1985, to give users the power of idle workstations. The designers of Sprite pointed out in 1988 why the UNIX command rsh was not enough: it preserved neither the working directory nor the rest of the user’s environment.',
  questions: [
    {
      question: 'Why must the user ID travel too?',
      answer:
        'The file server decides what a program may open by the user on whose behalf it runs. Without the ID, the program runs as G2’s owner, who may not read U’s file, so it stops with an error.',
      step: 'room',
      suggestion: { label: 'Leave out the user ID', set: { leftBehind: 'user' } },
      facts: [{ occurs: { kind: 'programExited', where: { status: 'notAllowed' } } }],
    },
    {
      question: 'What if the user’s own workstation crashes?',
      answer:
        'The program on G2 becomes an **orphan**: it runs on, although nobody waits for its result. This one notices when it next needs U’s terminal, and exits. A program that only computed would go on using G2.',
      step: 'shown',
      suggestion: { label: 'Crash U now', action: 'crash', target: 'U' },
      facts: [{ occurs: { kind: 'programExited', where: { status: 'lostTouch' } } }],
    },
    {
      question: 'When is it worth running a program elsewhere?',
      answer:
        'It pays when the time that it saves exceeds the cost of starting the program and of its remote I/O. Here the start alone takes {metric:startMs@complete}, most of it to load the code. A long compilation on a busy workstation can gain, but a short command does not.',
    },
  ],
  readings: [
    cite('theimer1985', 'It explains how a program gets the same environment on any host.'),
    cite(
      'coulourisProcesses',
      'It divides the creation of a process into choosing a host and setting up its environment.',
    ),
    cite('bazelRemote', 'It says what a build gains from running on other machines.'),
  ],
}
