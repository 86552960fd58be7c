import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const DISK = {
  part: 'disk',
  shape: 'server',
  width: 96,
  colour: 'Disk activity',
  inside: [{ state: 'Access time', large: true }, { state: 'Disk activity' }],
} as const
const READER = {
  shape: 'workstation',
  width: 128,
  colour: 'Pages read',
  inside: [{ state: 'Pages read', large: true }, { state: 'Pace' }],
} as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.36,
  links: [
    ['W disk', 'W'],
    ['F disk', 'F'],
  ],
  machines: [
    { ...DISK, names: ['W'] },
    { ...READER, names: ['W'], label: 'Local' },
    { ...READER, names: ['D'], label: 'Diskless' },
    {
      names: ['F'],
      shape: 'processor',
      label: 'File server',
      width: 164,
      inside: [{ state: 'Queue heading' }, { state: 'Requests', as: 'cells', room: 4 }],
    },
    { ...DISK, names: ['F'] },
    { names: ['N*'], shape: 'workstation', label: 'Other clients', crowd: [138, 132] },
  ],
}
