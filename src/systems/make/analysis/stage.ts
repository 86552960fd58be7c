/** The stage of a build: the master with its ready jobs, the workers, and the file server. */
import type { Lesson } from '../../../analysis/api.ts'
import { hostsOf } from '../../execution/analysis/load-table.ts'

/** More workers than this are drawn as a crowd. */
const WORKERS_APART = 6

export function describeStage(lesson: Lesson, workers: readonly string[]): void {
  const servers = lesson.setup.hosts.filter(({ role }) => role === 'file-server')
  lesson.stage({
    layout: 'cable',
    share: 0.36,
    machines: [
      {
        names: hostsOf(lesson, 'make-master'),
        shape: 'workstation',
        label: 'Master',
        width: 170,
        colour: 'role',
        inside: [
          { state: 'status' },
          { state: 'Ready', label: 'ready:' },
          { state: 'Ready jobs', as: 'queue', room: 20 },
        ],
      },
      {
        names: workers,
        shape: 'processor',
        label: 'Workers',
        inside: [{ state: 'status' }],
        ...(workers.length > WORKERS_APART && { crowd: [330, 120] }),
      },
      {
        names: servers.map(({ name }) => name),
        shape: 'server',
        label: 'File server',
        width: 140,
        inside: [{ state: 'Built', label: 'built:' }],
      },
      {
        names: hostsOf(lesson, 'run-server'),
        shape: 'processor',
        label: 'Run server',
        inside: [{ state: 'status' }],
      },
    ],
  })
}
