import type { StagePlan, Thing } from '../../../simulation/trace/stage-plan.ts'

/** A client and a group of replicas. `acknowledgements` draws what the client has counted. */
export const replicaStage = (acknowledgements: readonly Thing[]): StagePlan => ({
  layout: 'cable',
  share: 0.4,
  groups: ['Replica group'],
  machines: [
    {
      names: ['A'],
      shape: 'workstation',
      width: 176,
      colour: 'role',
      inside: [{ state: 'status', large: true }, ...acknowledgements],
    },
    {
      names: ['*'],
      shape: 'server',
      width: 112,
      colour: 'Updates',
      inside: [{ state: 'Value', large: true }, { state: 'Updates' }],
    },
  ],
})
