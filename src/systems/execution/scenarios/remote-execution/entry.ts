import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { remoteExecution } from './document.ts'

export const entry: LibraryEntry = {
  position: 43,
  lecture: { id: 'parallelism', position: 5, afterClass: true },
  document: remoteExecution,
  terms: [
    'remote execution',
    'execution environment',
    'network transparency',
    'location transparency',
    'remote process creation',
    'standard input and output',
    'working directory',
    'environment variables',
    'idle workstation',
    'weak mobility',
    'rsh',
    'rexec',
  ],
  moment: {
    step: 'shown',
    says: 'The program runs on G2, but uses its user’s name server, files and terminal.',
  },
  code: [
    'execution/model/command.ts',
    'execution/model/execution-manager.ts',
    'execution/model/guest-program.ts',
  ],
  claims: [
    {
      section: 'parallelism',
      position: 8,
      text: 'An application can run on another machine than the workstation that shows its output.',
      step: 'shown',
    },
    {
      section: 'future',
      position: 9,
      text: 'A workstation will mainly serve for interaction, while programs run and files lie elsewhere.',
      step: 'room',
    },
  ],
  mutants: [
    mutant('retransmission timer', 'commands-finish', {
      kernel: { retransmitMs: 600_000 },
      faults: ['0ns:lose:U.shell/send1/SEND.1'],
      untilMs: 100_000,
    }),
    mutant('passing the naming context', 'user-context', { parameters: { leftBehind: 'names' } }),
    mutant('owner priority', 'owner-first', {
      parameters: { guests: 'equal', happens: 'owner-returns' },
    }),
    mutant('cleanup', 'nothing-left', { parameters: { afterwards: 'left' } }),
  ],
}
