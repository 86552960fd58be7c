import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const HOST = { shape: 'workstation', width: 180, colour: 'role' } as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.49,
  groups: ['Hosts of the job’s process group'],
  machines: [
    {
      ...HOST,
      names: ['O'],
      inside: [{ state: 'Needs' }, { state: 'Answers', as: 'list', room: 4, vacant: false }],
    },
    { ...HOST, names: ['*'], inside: [{ state: 'processes', as: 'list', room: 2 }] },
  ],
}
