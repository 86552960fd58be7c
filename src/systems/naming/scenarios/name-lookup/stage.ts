import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const BINDINGS = { state: 'Bindings', as: 'list', large: true } as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.4,
  groups: ['File servers'],
  machines: [
    {
      names: ['C1'],
      shape: 'workstation',
      width: 176,
      inside: [{ ...BINDINGS, label: 'name cache' }],
    },
    { names: ['C*'], shape: 'workstation', crowd: [130, 90] },
    {
      names: ['N'],
      shape: 'server',
      width: 176,
      optional: true,
      inside: [{ ...BINDINGS, label: 'name server' }],
    },
    { names: ['O'], shape: 'workstation', width: 90, inside: [{ state: 'role' }] },
    {
      names: ['F*'],
      shape: 'server',
      width: 96,
      inside: [{ state: 'Files', as: 'cells', large: true }],
    },
  ],
}
