import {
  before,
  differs,
  type Effect,
  falls,
  follows,
  measured,
  opposes,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atMost, is, isNot } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'service',
    'pages',
    [rises('readMs'), is('readPercent', 100)],
    'Opening only looks up the name. But every page then costs a request of its own, again at every read, because this client has no cache.',
  ),
  whenSet(
    'service',
    'whole-file',
    [falls('readMs'), is('readPercent', 100), before(is('service', 'pages'))],
    'The first open waits for the whole file, which one request brings into C’s cache. After that, reading needs no transfer.',
  ),
  whenSet(
    'service',
    ['whole-file', 'immutable'],
    [rises('readMs'), atMost('readPercent', 50), before(is('service', 'pages'))],
    'The whole file must arrive before the program sees its first byte, including the pages that it never reads.',
  ),
  whenSet(
    'service',
    'pages',
    [falls('readMs'), atMost('readPercent', 50)],
    'C fetches only the pages that the program needs, instead of waiting for the whole file.',
  ),
  whenSet(
    'service',
    'immutable',
    [falls('readMs'), is('readPercent', 100), before(is('service', 'pages'))],
    'Opening now waits for the whole file. Bullet sends it in one piece, so reading no longer costs a request for every page.',
  ),
  whenSet(
    'service',
    ['whole-file', 'immutable'],
    [falls('readMs'), before(is('service', 'all')), is('readPercent', 100)],
    'The averages no longer include the page server, which opens a file quickly but needs a request for every page. This service fetches the whole file on opening.',
  ),
  whenChanged(
    'fileKB',
    [follows('readMs'), is('service', 'pages')],
    'The page server sends only what the program reads, at most 4 KB for each request. The time grows with those bytes, and with the number of requests.',
  ),
  whenChanged(
    'fileKB',
    [follows('readMs'), isNot('service', 'all')],
    'A whole-file service sends all of the file before the program can read any of it, so the time grows with the size.',
  ),
  whenChanged(
    'fileKB',
    [follows('readMs'), is('service', 'all')],
    'Every service must move more data for a larger file. The page server also needs a request for every 4 KB.',
  ),
  whenChanged(
    'readPercent',
    [measured('readMs'), follows('dataBytesMoved')],
    'A page server sends only the pages that the program reads, whereas a whole-file server always sends everything.',
  ),
  whenChanged(
    'readPercent',
    [stays('readMs'), is('service', 'whole-file')],
    'The server sends the whole file, however little of it the program reads.',
  ),
  whenChanged(
    'opens',
    [opposes('openMs'), is('service', 'whole-file')],
    'Only the first open fetches the file. The others find it in C’s cache, so they share the cost of one transfer.',
  ),
  whenChanged(
    'opens',
    [follows('dataBytesMoved')],
    'Only the caching client reuses its copy. A client without a cache transfers the data again at every open.',
  ),
  whenSet(
    'happens',
    'client-crashes',
    [differs('recoveredState'), is('service', 'pages')],
    'Each WRITE changes the server’s file at once, so C’s crash leaves it half new.',
  ),
  whenSet(
    'happens',
    'client-crashes',
    [differs('recoveredState'), isNot('service', 'pages')],
    'A whole-file client sends its changes only when it closes the file, so a crash leaves the old file intact. Page writes take effect one by one.',
  ),
  whenSet(
    'happens',
    'nothing',
    [differs('recoveredState')],
    'C lives to finish its edit and close the file, so the server gets all of the changes.',
  ),
]
