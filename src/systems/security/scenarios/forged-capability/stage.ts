import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const USER = {
  shape: 'workstation',
  width: 176,
  colour: 'role',
  inside: [{ state: 'Capability', as: 'list', room: 2 }],
} as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.32,
  machines: [
    { ...USER, names: ['A'] },
    {
      names: ['S'],
      shape: 'server',
      width: 184,
      colour: 'role',
      inside: [
        { state: 'Contents', as: 'list' },
        { state: 'Secret', as: 'list' },
      ],
    },
    { ...USER, names: ['B'] },
    { ...USER, names: ['Mallory'] },
  ],
}
