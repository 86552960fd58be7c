import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const SITE = {
  shape: 'server',
  width: 132,
  inside: [{ state: 'Log', as: 'list', room: 2 }],
} as const
const STATUS = { state: 'status', large: true }

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.48,
  machines: [
    { ...SITE, names: ['C'], label: 'Coordinator', outside: [STATUS] },
    {
      ...SITE,
      names: ['P*'],
      label: 'Participants',
      outside: [
        STATUS,
        { state: 'Lock x', as: 'lock', label: 'x' },
        { state: 'Waiting', label: 'waiting:' },
      ],
    },
    {
      names: ['A', 'B'],
      label: 'Clients',
      shape: 'workstation',
      width: 88,
      colour: 'Read',
      inside: [{ state: 'Read' }],
    },
  ],
}
