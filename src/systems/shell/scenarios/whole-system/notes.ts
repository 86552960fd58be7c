import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'A network of computers has more processors and disks than any one of them, and some keep working when others crash. But if users must choose a machine for each program, and remember which server has each file, they gain little. A distributed operating system makes those choices for them, so that the machines look like one computer. This lesson is a tour of one such system, and later lessons take its parts one at a time.',
  prerequisites:
    'You need to know what a process, a file and a shell command are. The program make builds a program by compiling each source file, and then linking the results; with -j4, it runs up to four compilers at once. In a sequence diagram, each machine has a line, time runs from left to right, and an arrow is a message.',
  assumptions:
    'The machines share no memory, and communicate only by messages, which may be lost. A machine may crash and lose its memory, but it never lies. In this lesson, its disk survives. Others notice a crash only by a timeout.',
  history:
    'Sape Mullender’s survey of 1988, “Distributed Operating Systems: State-of-the-Art and Future Directions”, describes the typical installation of its day: workstations, file servers and printers on a fast local network, sometimes with a pool of processors for jobs such as compilation. Most commercial systems still left the placement of files and programs to the user, and he calls those network operating systems. Systems that looked like one machine were almost all research projects. Ours combines ideas from several, such as Cheriton and Zwaenepoel’s process groups in V and the processor pool of Cambridge and Amoeba, and is a copy of none.',
  questions: [
    {
      question: 'What if a second file server crashes?',
      answer:
        'Then the build fails. The last server cannot tell whether the other two have crashed, or are cut off from it and still accepting writes. If it could be used alone, there might be two different newest versions of a file. To survive f crashes, the system needs 2f + 1 file servers.',
      step: 'crash',
      suggestion: { label: 'Crash F2 as well', action: 'crash', target: 'F2' },
      facts: [metricIs('commandsFailed', '>', 0)],
    },
    {
      question: 'What if a processor crashes while it compiles?',
      answer:
        'When W1 loses contact with the compiler, make runs it again on another processor, and the build succeeds. That is safe because compiling is **idempotent**: doing it twice gives the same result as doing it once. Its output is also a transaction. The lost attempt leaves no half-written file, and W1 makes sure that it can no longer commit.',
      step: 'make',
      suggestion: { label: 'Crash P2 while it compiles', action: 'crash', target: 'P2' },
      facts: [metricIs('recipesRetried', '=', 1), metricIs('commandsFailed', '=', 0)],
    },
    {
      question: 'Can the system hide the crash of any one machine?',
      answer:
        'No. A workstation runs its user’s shell, and coordinates that user’s transactions. If it crashes after the file servers have voted YES, and before they hear its decision, they stay in doubt. The files of that transaction remain locked, for every user, until the workstation returns.',
    },
  ],
  readings: [
    cite('mullender1988', 'It describes the kind of system that this lesson builds.'),
    cite('tanenbaum1990', 'The builders of a real one say what worked and what did not.'),
    cite('verma2015', 'It shows how Google runs jobs on its pools of machines.'),
  ],
}
