import {
  differs,
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'transport',
    'group',
    [falls('framesPerQuery')],
    'One multicast reaches all members, which then work in parallel. Only the replies take a frame each.',
  ),
  whenSet(
    'transport',
    'unicast',
    [rises('framesPerQuery')],
    'A asks one member after another, so each costs two frames and a whole round trip.',
  ),
  whenChanged(
    'members',
    [follows('framesPerQuery'), is('transport', 'unicast')],
    'A asks the members in turn, so each one adds two frames and a whole round trip.',
  ),
  whenChanged(
    'members',
    [follows('framesPerQuery'), is('transport', 'group')],
    'One multicast reaches any number of members. Each adds only one frame, its reply.',
  ),
  whenChanged(
    'bystanders',
    [follows('softwareFiltered')],
    'Each bystander whose interface lets the multicast through must discard it in software.',
  ),
  whenChanged(
    'bystanders',
    [stays('framesPerQuery'), is('filter', 'exact')],
    'A bystander’s interface ignores frames that are not addressed to it, so bystanders cost neither frames nor processor time.',
  ),
  whenSet(
    'filter',
    'none',
    [rises('softwareFiltered')],
    'The interfaces accept every multicast, so each bystander’s kernel must copy the frame and read its header before discarding it.',
  ),
  whenSet(
    'filter',
    'hash',
    [differs('softwareFiltered')],
    'The interface compares only a hash of the address. A bystander is interrupted only if one of its groups has the same hash.',
  ),
  whenSet(
    'filter',
    'exact',
    [falls('softwareFiltered')],
    'Each interface compares the whole address, and drops another group’s frame without interrupting its processor.',
  ),
]
