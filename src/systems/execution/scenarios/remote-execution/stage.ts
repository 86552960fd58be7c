import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const WORKSTATION = {
  shape: 'workstation',
  width: 196,
  colour: 'role',
  inside: [
    { state: 'status' },
    { state: 'Lines', as: 'list', label: 'Terminal', room: 2 },
    { state: 'Names', as: 'list', label: 'Name server' },
  ],
} as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.52,
  machines: [
    { ...WORKSTATION, names: ['U'], label: 'User' },
    {
      ...WORKSTATION,
      names: ['G*'],
      label: 'Remote host',
      optional: true,
      side: 'right',
      outside: [{ state: 'Environment', as: 'list', label: 'Environment', room: 4, width: 160 }],
    },
    {
      names: ['F'],
      shape: 'server',
      label: 'File server',
      width: 170,
      inside: [
        { state: 'Files', as: 'list', room: 2 },
        { state: 'Result file' },
        { state: 'Results', as: 'cells', room: 4 },
      ],
    },
  ],
}
