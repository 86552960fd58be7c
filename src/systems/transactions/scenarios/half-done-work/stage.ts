import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.46,
  links: [
    ['C', 'F'],
    ['F', 'F disk'],
  ],
  machines: [
    { names: ['C'], label: 'Client', shape: 'workstation', width: 76, at: [[0, 0]] },
    {
      names: ['F'],
      label: 'File server',
      shape: 'processor',
      width: 128,
      at: [[24, 0]],
      inside: [{ state: 'In memory', as: 'list', room: 3, label: 'Memory' }],
    },
    {
      names: ['F'],
      part: 'disk',
      shape: 'server',
      width: 400,
      at: [[58, 0]],
      colour: 'Sum',
      inside: [
        { state: 'Sum', label: 'X + Y =', large: true },
        { state: 'Disk', as: 'cells', room: 3, label: 'Files' },
        { state: 'Journal', as: 'cells', label: 'Journal' },
      ],
    },
  ],
}
