import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const CLIENT = {
  shape: 'workstation',
  width: 124,
  inside: [{ state: 'Capability', as: 'list', label: 'capability' }],
} as const
const MESSAGES = { as: 'cells', room: 3, large: true } as const

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.5,
  links: [
    ['H1', 'K'],
    ['H2', 'K'],
    ['H3', 'K'],
  ],
  machines: [
    { ...CLIENT, names: ['A'], label: 'Client', at: [[0, 1]] },
    { ...CLIENT, names: ['B'], background: true, at: [[0, 4]] },
    {
      names: ['H*'],
      label: 'Mailbox in memory',
      shape: 'processor',
      width: 176,
      at: [
        [12, 0],
        [12, 2],
        [12, 4],
      ],
      inside: [{ state: 'status' }, { ...MESSAGES, state: 'Memory' }],
    },
    {
      names: ['K'],
      label: 'Mailbox on disk',
      shape: 'server',
      width: 176,
      at: [[25, 1]],
      inside: [
        { ...MESSAGES, state: 'Disk' },
        { state: 'Holder', label: 'active on' },
      ],
    },
  ],
}
