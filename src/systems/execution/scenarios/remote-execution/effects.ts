import {
  breaks,
  differs,
  type Effect,
  falls,
  rises,
  stays,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'leftBehind',
    'names',
    [breaks('user-context')],
    'The program falls back on its host’s name server, for which the same name means another file. It reports no error, but reads the wrong data.',
  ),
  whenSet(
    'leftBehind',
    'terminal',
    [breaks('user-context')],
    'The program falls back on its host’s terminal, so its output appears where the user cannot see it.',
  ),
  whenSet(
    'leftBehind',
    'files',
    [breaks('user-context')],
    'The program falls back on its host’s standard input, so it computes with somebody else’s data.',
  ),
  whenSet(
    'leftBehind',
    'user',
    [breaks('user-context')],
    'The program runs as the host’s owner, who may not open the user’s file.',
  ),
  whenSet(
    'leftBehind',
    'nothing',
    [falls('foreignLookups')],
    'EXEC carries the whole environment, so the program uses its user’s terminal, names and files, wherever it runs.',
  ),
  whenSet(
    'place',
    'here',
    [falls('foreignLookups')],
    'On U, the host’s defaults are the user’s own, so an incomplete environment goes unnoticed.',
  ),
  whenSet(
    'place',
    'any',
    [rises('selectionMs')],
    'U must first multicast a query and wait for an idle machine to answer. The program then runs as it would on a named one.',
  ),
  whenSet(
    'place',
    ['here', 'named'],
    [falls('selectionMs')],
    'The machine is known in advance, so U needs no query to find one.',
  ),
  whenSet(
    'place',
    'here',
    [stays('outcomeState'), stays('foreignLookups'), is('leftBehind', 'nothing')],
    'The program has the same terminal, names and files on U as on another host, so only the place where it runs changes.',
  ),
  whenSet(
    'happens',
    'guest-dies',
    [differs('outcomeState'), is('place', 'named')],
    'The program dies with G2. U only stops getting answers, and nothing undoes what the program has written so far.',
  ),
  whenSet(
    'happens',
    'interrupt',
    [differs('outcomeState')],
    'U’s terminal knows where the program runs, and asks that host to kill it.',
  ),
  whenSet(
    'happens',
    'nothing',
    [differs('outcomeState')],
    'Nothing stops the program, so it runs to its end and writes all of its lines.',
  ),
]
