/** The machines, processes and outcomes that the scenarios with a shell share. */

import { choiceParameter, is } from '../../../scenario/document/authoring/shorthand.ts'
import type {
  Condition,
  PlacedFault,
  ScenarioDocument,
} from '../../../scenario/document/document.ts'

type Processes = ScenarioDocument['processes']
type Args = NonNullable<Processes[number]['args']>

export const SHELL_GROUPS = [
  { name: 'file-servers', number: 1 },
  { name: 'managers', number: 2 },
  { name: 'devices', number: 3 },
  { name: 'remote-servers', number: 4 },
]
export const SHELL_KERNEL: NonNullable<ScenarioDocument['kernel']> = {
  dialect: 'v',
  options: { aliens: 192 },
}
export const MACHINE = { processor: 'sun10', buffers: 32 } as const
export const WITH_DISK = {
  ...MACHINE,
  disk: { preset: 'constant', accessMs: 10, blockBytes: 4096 },
} as const

export const TOUR = choiceParameter('tour', 'Scripted commands', {
  description: 'Whether the lesson types its own commands. They stop as soon as you type one.',
})
export const ON_TOUR = is('tour', 'on')

export const scripted = (
  timeMs: number,
  target: string,
  text: string,
  ...when: Condition[]
): PlacedFault => ({ timeMs, action: 'type', target, text, when: [ON_TOUR, ...when] })
export const service = (
  host: string,
  name: string,
  program: string,
  args: Args = {},
): Processes[number] => ({ host, name, program, restarts: true, args })

const COMMIT = { servers: { processes: 'files' }, coordinators: { processes: 'coordinator' } }

export function workstationProcesses(
  host: string,
  settings: Args,
  shell: Args = {},
  coordinator: Args = {},
  manager: Args = {},
): Processes {
  const session = {
    terminal: { process: 'terminal' },
    coordinator: { process: 'coordinator' },
    transactions: { process: 'transactions' },
    runServers: [],
    managers: { process: 'managers' },
    devices: { process: 'devices' },
    files: { process: 'file-servers' },
    ...settings,
  }
  return [
    service(host, 'terminal', 'terminal-server'),
    service(host, 'manager', 'task-manager', {
      group: { process: 'managers' },
      runServers: [],
      pool: 'no',
      ...manager,
    }),
    service(host, 'coordinator', 'file-coordinator', { ...COMMIT, ...coordinator }),
    service(host, 'transactions', 'shell-transactions', session),
    service(host, 'shell', 'command-shell', { ...session, ...shell }),
  ]
}

export function fileServerProcesses(host: string, group: string, args: Args): Processes {
  return [
    service(host, 'files', 'file-replica', {
      servers: COMMIT.servers,
      first: { process: `${host}1.files` },
      watcher: { process: 'watcher' },
      group: { process: group },
      ...args,
    }),
    service(host, 'watcher', 'file-watcher', { ...COMMIT, server: { process: 'files' } }),
  ]
}

export const deviceProcess = (host: string, name: string): Processes[number] =>
  service(host, 'device', 'device-server', { group: { process: 'devices' }, name })

export const SHELL_TOLERATES: NonNullable<ScenarioDocument['tolerates']> = [
  { fault: 'lose', highestRatePercent: 5 },
  { fault: 'duplicate' },
  { fault: 'crash', longestMs: 3000 },
  { fault: 'reboot' },
  { fault: 'cut', longestMs: 3000 },
]
