import {
  breaks,
  type Effect,
  falls,
  rises,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'outward',
    'on',
    [falls('wanBroadcasts')],
    'G1 blocks every broadcast before it reaches the line, so the storm stays inside its own site.',
  ),
  whenSet(
    'outward',
    'off',
    [breaks('no-broadcast-outside')],
    'G1 passes every broadcast on, so one faulty server’s storm fills the slow line and reaches the other site.',
  ),
  whenSet(
    'inward',
    'on',
    [falls('intrusionsDelivered')],
    'Every call from outside passes through G2, which admits only those to published services.',
  ),
  whenSet(
    'inward',
    'off',
    [breaks('published-only')],
    'G2 passes on every call as if it came from a local client, so an outsider reaches the private services too.',
  ),
  whenRaised(
    'published',
    [rises('executions'), is('inward', 'on')],
    'The filter checks which service is called, not who calls it, so a published service is open to every outsider.',
  ),
  whenLowered(
    'published',
    [falls('executions'), is('inward', 'on')],
    'G2 denies every call to a service that is not published, whoever makes it.',
  ),
]
