import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { oneMachineImage } from './document.ts'
export const entry: LibraryEntry = {
  position: 1,
  lecture: { id: 'introduction', position: 2 },
  document: oneMachineImage,
  terms: [
    'single-system image',
    'SSI',
    'transparency',
    'network operating system',
    'location independence',
    'resource sharing',
  ],
  code: ['shell/model/files/quorum-store.ts'],
  moment: { step: 'hint', says: 'The file has moved, and the same name still finds it.' },
  claims: [
    {
      section: 'introduction',
      position: 3,
      text: 'A network operating system leaves it to the user to know which machine has a file.',
      step: 'start',
    },
  ],
  mutants: [
    mutant.withoutFaults('location-free names', 'no-address-in-program', {
      parameters: { regime: 'network' },
    }),
    mutant('print tickets', 'printed-once', {
      args: { 'device-server': { tickets: 'off' } },
      faults: ['1.6s:reboot:L'],
    }),
    mutant('reporting errors', 'commands-end', {
      args: { 'command-shell': { onError: 'retry' } },
      faults: ['1s:crash:L'],
      untilMs: 40_000,
    }),
  ],
}
