import {
  choiceParameter,
  numberParameter,
  type Parameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import { TOUR } from '../shared.ts'

export const parameters: readonly Parameter[] = [
  numberParameter('workstations', 'Workstations', [1, 2, 4], {
    description: 'Each has a terminal and a shell.',
  }),
  numberParameter('fileServers', 'File servers', [1, 3, 5], {
    description: 'Each holds a replica of every file of its site. A majority must be reachable.',
  }),
  numberParameter('pool', 'Pool processors', [1, 8, 80], {
    description: 'They run compilers, pipeline stages and commands marked @ *.',
  }),
  numberParameter('runServers', 'Run servers', [0, 1, 1], {
    description: 'Without one, hosts are selected by multicast.',
  }),
  numberParameter('printers', 'Printers', [0, 1, 2], {
    description: 'The first to answer gets the job.',
  }),
  numberParameter('remoteServers', 'File servers at a second site', [0, 0, 3], {
    description: 'They are behind a gateway and hold the files under /remote.',
  }),
  numberParameter('diskKB', 'Disk space', [1, 256, 1024], {
    description: 'Space for file contents on each server.',
    unit: 'KB',
  }),
  numberParameter('lossPercent', 'Frame loss', [0, 0, 20], {
    description: 'The share of frames that the Ethernet loses.',
    unit: '%',
  }),
  TOUR,
  choiceParameter('fanOut', 'Commit messages', {
    description:
      'Whether PREPARE and COMMIT go to one file server after another, or to all at once.',
    values: { sequential: 'one after another', parallel: 'in parallel' },
  }),
  numberParameter('dirtyKBps', 'Dirty rate', [0, 0, 100], {
    description:
      'How fast cc and primes change their memory. A migration must copy the changed pages again.',
    unit: 'KB/s',
  }),
  choiceParameter('otherUsers', 'Other users', {
    description:
      'A simulated user saves, reads, builds and prints at every workstation but W1, in place of the scripted commands. Their workload is invented.',
    values: { off: 'off', on: 'for three minutes', brief: 'for twenty seconds' },
  }),
  choiceParameter('serverCrash', 'Scripted crash', {
    description: 'Whether F1 crashes during the scripted build, and reboots after it.',
    added: [],
  }),
]
