import type { ProgramDefinition } from '../../../kernel/api.ts'
import { client, daemon, otherService, service } from './layers.ts'

const BUILD: ProgramDefinition['args'] = {
  build: { type: 'word', words: ['hosted', 'monolithic', 'microkernel'], says: 'kernel structure' },
  hostSwitchMicros: { type: 'number', default: 1000, says: 'a process switch in the host system' },
  copyMicrosPerKB: { type: 'number', default: 250, says: 'a copy into or out of a pipe' },
  layersRemoved: {
    type: 'number',
    default: 0,
    says: 'host costs left out: copies, system calls, switches',
  },
}
const ROUTE: ProgramDefinition['args'] = {
  ...BUILD,
  daemons: { type: 'operations', default: '', says: 'a list of the daemons on the way, in order' },
  service: { type: 'process', says: 'the file service' },
}

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'layered-client',
    create: client,
    args: { ...ROUTE, requests: { type: 'number', default: 1, says: 'pages to read' } },
  },
  {
    name: 'relay-daemon',
    create: daemon,
    args: {
      ...ROUTE,
      slowDaemonMs: { type: 'number', default: 0, says: 'extra work in the first daemon' },
      errors: {
        type: 'word',
        words: ['reported', 'dropped', 'masked'],
        default: 'reported',
        says: 'what it does when the next hop fails',
      },
    },
  },
  { name: 'layered-service', create: service, args: BUILD },
  { name: 'other-service', create: otherService, args: {} },
]
