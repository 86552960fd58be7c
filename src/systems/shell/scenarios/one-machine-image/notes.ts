import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'An office has workstations, file servers, printers and compute servers. If users must say which machine holds each thing, they have to learn the layout, and their scripts come to depend on it. The aim of a **single-system image** is that all these machines look like one computer. This lesson takes the first step, which is to keep machines out of names.',
  prerequisites:
    'You should know what a file name and a shell command are. In these commands, > writes the output to a file, and >> appends it. A server is a program that does work for other machines, and W is the user’s workstation.',
  assumptions:
    'All machines share one local network, on which a multicast can reach every server. A server may crash, but one that answers tells the truth about the files that it holds; hints depend on that. The files move while no command is running.',
  history:
    'LOCUS, which Popek and his colleagues described in 1981, was an early system that hid where files were kept. In his survey of 1988, Mullender explains why offices came to have many machines. Computers had become cheap enough for each user to have one, but large disks, laser printers and tape drives were still better shared. The commercial systems of the time added a few remote operations to a centralized system, and left users to say where files were kept and programs ran.',
  questions: [
    {
      question: 'Why does W not simply ask where the file is every time?',
      answer:
        'That would be correct too, but every command that uses a file would first multicast to all file servers and wait for an answer. Files are used far more often than they move, so a hint is usually right. The searches for these ten commands take 16 frames without hints, and {metric:lookupFrames@distributed} with them.',
      step: 'locate',
      suggestion: { label: 'Keep no hints', set: { hints: 'off' } },
      facts: [metricIs('lookupFrames', '=', 16)],
    },
    {
      question: 'If the system hides the machines, does it hide their failures too?',
      answer:
        'Not by naming alone. When the only laser printer crashes, the command that prints fails, although it names no machine. Hiding a failure is called **failure transparency**. It needs a second server that can do the same work.',
      step: 'plain',
      suggestion: { label: 'Crash the printer', action: 'crash', target: 'L', at: { ms: 4900 } },
      facts: [metricIs('commandsFailed', '=', 1)],
    },
    {
      question: 'Would this work across the Internet?',
      answer:
        'The hints would, but the search would not, because no multicast can ask every server in the world. Large systems look a name up in a name service, such as DNS, and cache its answer. That service must then be told whenever something moves.',
    },
  ],
  readings: [
    cite(
      'tanenbaum1985',
      'It sets distributed operating systems apart from network operating systems.',
    ),
    cite('coulourisChallenges', 'It defines the kinds of transparency.'),
    cite('kubernetesService', 'It shows a name that outlives the servers behind it.'),
  ],
}
