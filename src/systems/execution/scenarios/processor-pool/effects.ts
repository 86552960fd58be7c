import {
  before,
  breaks,
  type Effect,
  falls,
  measured,
  opposes,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import {
  atLeast,
  atMost,
  is,
  isNot,
  metricIs,
} from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'processors',
    'private',
    [
      measured('responseSeconds'),
      rises('idleWhileQueuedPercent'),
      isNot('happens', 'server-dies'),
      isNot('happens', 'server-returns'),
    ],
    'A job may use only its owner’s processor, so a burst queues there while other processors are idle.',
  ),
  whenSet(
    'processors',
    'pooled',
    [
      falls('idleWhileQueuedPercent'),
      metricIs('jobsRefused', '=', 0),
      before(is('processors', 'private')),
    ],
    'Any job may use any processor, so one user’s burst spreads over those that are idle.',
  ),
  whenSet(
    'processors',
    'one-queue',
    [falls('idleWhileQueuedPercent'), metricIs('jobsRefused', '=', 0)],
    'A job is bound to no processor until one is free, so hardly any job waits while a processor is idle.',
  ),
  whenSet(
    'processors',
    'pooled',
    [
      rises('idleWhileQueuedPercent'),
      metricIs('jobsRefused', '=', 0),
      before(is('processors', 'one-queue')),
    ],
    'The run server binds each job to a processor on arrival. It cannot foresee which will be free first, so a job may wait while another is idle.',
  ),
  whenRaised(
    'users',
    [rises('responseSeconds'), is('happens', 'nothing'), isNot('processors', 'private')],
    'More users submit more work to the same processors, so a job more often finds them all busy.',
  ),
  whenLowered(
    'users',
    [falls('responseSeconds'), isNot('processors', 'private')],
    'Fewer users submit less work to the same processors, so a job more often finds one idle.',
  ),
  whenChanged(
    'users',
    [
      measured('responseSeconds'),
      is('processors', 'private'),
      atMost('users', 10),
      before(atMost('users', 10)),
      atLeast('pool', 10),
      is('happens', 'nothing'),
    ],
    'Each user has a processor of their own, so users do not delay one another. The mean varies only because each user’s jobs are drawn at random.',
  ),
  whenChanged(
    'pool',
    [opposes('responseSeconds')],
    'The same jobs are spread over the processors. The fewer there are, the more often a job must wait behind another.',
  ),
  whenChanged(
    'pool',
    [
      stays('responseSeconds'),
      is('processors', 'private'),
      atMost('users', 10),
      atLeast('pool', 10),
      before(atLeast('pool', 10)),
    ],
    'Each user already has a processor, and may use no other, so the further ones stay idle.',
  ),
  whenSet(
    'placements',
    'ignored',
    [measured('responseSeconds'), rises('idleWhileQueuedPercent')],
    'A processor looks idle until the next poll, so further jobs follow the first one there while other processors stay idle: the herd effect.',
  ),
  whenSet(
    'placements',
    'counted',
    [falls('idleWhileQueuedPercent')],
    'The run server adds each job that it places to its table, so the next job goes to another processor.',
  ),
  whenSet(
    'happens',
    'together',
    [rises('responseSeconds')],
    'The burst comes on top of the usual work, so jobs must queue until the processors have worked it off.',
  ),
  whenSet(
    'happens',
    ['server-dies', 'server-returns'],
    [rises('jobsRefused'), is('processors', 'pooled')],
    'Only the run server allocates processors, so new jobs are rejected while it is down, even if processors are idle.',
  ),
  whenSet(
    'happens',
    ['server-dies', 'server-returns'],
    [breaks('jobs-finish'), is('processors', 'one-queue')],
    'The queue is only in the server’s memory, so its crash loses the waiting jobs. New ones are rejected while it is down.',
  ),
  whenSet(
    'happens',
    'processor-dies',
    [breaks('jobs-finish')],
    'The jobs on P1 are lost with it, and nothing starts them again elsewhere.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('jobsRefused')],
    'No machine fails, so every job can be given a processor.',
  ),
]
