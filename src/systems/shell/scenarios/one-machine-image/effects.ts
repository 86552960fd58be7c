import {
  before,
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, isNot, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'regime',
    'network',
    [breaks('no-address-in-program')],
    'Each command names the machine that has its file, so it depends on that machine, and fails if the file is no longer there.',
  ),
  whenSet(
    'regime',
    'distributed',
    [falls('hostNamesTyped')],
    'The commands name only files. The system finds their server by itself, and looks again if a file has moved.',
  ),
  whenSet(
    'change',
    'rename',
    [differs('commandsFailed'), is('regime', 'network')],
    'The files have not moved, but their server has a new name, so every command that says F1 fails.',
  ),
  whenSet(
    'change',
    'move',
    [rises('commandsFailed'), is('regime', 'network')],
    'The commands still name F1, which no longer has the files.',
  ),
  whenSet(
    'change',
    'crash',
    [rises('commandsFailed'), is('copies', 1)],
    'F1 has the only copy of the files. A name can hide where they are, but not that their server is down.',
  ),
  whenSet(
    'change',
    'crash',
    [rises('scriptMs'), metricIs('commandsFailed', '=', 0)],
    'W retransmits to F1 until it times out, and then reads from the other replicas, which are still a majority.',
  ),
  whenSet(
    'change',
    ['none', 'faster'],
    [falls('commandsFailed')],
    'The files stay on a running server under its old name, so the second round of commands finds them like the first.',
  ),
  whenSet(
    'change',
    'faster',
    [falls('scriptMs'), is('regime', 'distributed'), before(isNot('change', 'crash'))],
    'No command names a machine, so the system sends the computation to the faster server by itself.',
  ),
  whenSet(
    'change',
    ['none', 'rename'],
    [falls('lookupFrames'), is('regime', 'distributed')],
    'W’s hint stays correct, because no file moves and no server fails, so it does not have to search again.',
  ),
  whenSet(
    'hints',
    'off',
    [rises('lookupFrames')],
    'W remembers no server, so it multicasts LOCATE for every command that uses a file.',
  ),
  whenSet(
    'hints',
    'on',
    [falls('lookupFrames')],
    'W remembers where it has found the files, and searches again only when that hint fails.',
  ),
  whenLowered(
    'fileServers',
    [falls('lookupFrames'), is('fileServers', 1), is('change', 'move')],
    'With one server, the files have nowhere to move, so W’s hint stays correct.',
  ),
  whenLowered(
    'fileServers',
    [falls('commandsFailed'), is('fileServers', 1), is('change', 'move')],
    'With one server, the files have nowhere to move, so the commands that name F1 keep working.',
  ),
  whenLowered(
    'copies',
    [rises('commandsFailed'), is('change', 'crash')],
    'W needs a majority of the replicas, and after F1’s crash too few are left.',
  ),
  whenRaised(
    'copies',
    [falls('commandsFailed'), is('change', 'crash')],
    'The other replicas are a majority without F1, and no command names a machine, so W simply uses them.',
  ),
]
