import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { terminalAsServer } from './document.ts'
export const entry: LibraryEntry = {
  position: 13,
  lecture: { id: 'remote-files', position: 5, afterClass: true },
  document: terminalAsServer,
  terms: [
    'terminal server',
    'remote login',
    'display server',
    'window system',
    'input focus',
    'local echo',
    'thin client',
    'telnet',
    'keyboard',
  ],
  code: ['shell/model/terminal.ts', 'shell/model/typing.ts'],
  moment: { step: 'line', says: 'Forty keystrokes, one reply.' },
  claims: [
    {
      section: 'communication',
      position: 13,
      text: 'A terminal can be a server, from which programs on different machines ask for their input.',
      step: 'ask',
    },
  ],
  mutants: [
    mutant.withoutFaults('the input focus', 'one-reader', {
      parameters: { handover: 'mid-line' },
      args: { 'terminal-server': { focus: 'off' } },
    }),
    mutant('checking the reader', 'input-outlives-reader', {
      args: { 'terminal-server': { readerCheck: 'off' } },
      faults: ['2s:crash:E'],
    }),
    mutant.withoutFaults('asking for the next line', 'lines-are-read', {
      parameters: { hosts: 1 },
      args: { 'line-reader': { asks: 'once' } },
    }),
  ],
}
