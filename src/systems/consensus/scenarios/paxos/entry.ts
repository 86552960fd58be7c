import { type LibraryEntry, mutant } from '../../../../scenario/document/library-entry.ts'
import { document } from './document.ts'
import { exercise } from './exercise.ts'
import { practice } from './practice.ts'

export const entry: LibraryEntry = {
  position: 108,
  lecture: { id: 'consensus', position: 2 },
  document,
  exercises: [exercise],
  terms: [
    'Paxos',
    'consensus',
    'single-decree Paxos',
    'Synod protocol',
    'proposer',
    'acceptor',
    'ballot',
    'majority',
    'duelling proposers',
    'dueling proposers',
    'livelock',
    'FLP impossibility',
  ],
  moment: { step: 'overlap', says: 'Two majorities share an acceptor, which reports the value.' },
  practice,
  mutants: [
    mutant('majorities', 'agreement', { parameters: { quorum: '1' } }),
    mutant('keeping promises', 'agreement', { parameters: { promises: 'off' } }),
    mutant('adopting a value', 'agreement', { parameters: { adopt: 'off' } }),
    mutant('preferring the highest ballot', 'agreement', { parameters: { adopt: 'lowest' } }),
    mutant('a value of its own', 'validity', { parameters: { adopt: 'always' } }),
    mutant('durable promises', 'agreement', { parameters: { forget: 'promised' } }),
    mutant('durable proposals', 'agreement', { parameters: { forget: 'accepted' } }),
    mutant('random backoff', 'termination', { parameters: { backoff: 'off' } }),
  ],
}
