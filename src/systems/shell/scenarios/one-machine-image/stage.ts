import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const DEVICE = { shape: 'printer', width: 60, inside: [{ state: 'Last job' }] } as const

/** With wider machines, a phone would have no room for the stage and the table together. */
export const stage: StagePlan = {
  layout: 'cable',
  share: 0.4,
  machines: [
    {
      names: ['W'],
      shape: 'workstation',
      label: 'Workstation',
      width: 146,
      inside: [{ state: 'processes' }, { state: 'Hint', as: 'cells', label: 'Hint', room: 3 }],
    },
    {
      names: ['F*'],
      shape: 'server',
      label: 'File servers',
      width: 84,
      colour: 'role',
      namedBy: 'New name',
      inside: [{ state: 'Served files', as: 'list', room: 2 }],
    },
    { ...DEVICE, names: ['L'], label: 'Printer' },
    { ...DEVICE, names: ['P'], label: 'Typesetter' },
    { ...DEVICE, names: ['T'], shape: 'node', label: 'Tape' },
    {
      names: ['N*'],
      shape: 'processor',
      label: 'Compute',
      width: 74,
      inside: [{ state: 'processes' }],
    },
  ],
}
