import { expect, test } from 'vitest'
import { linkTo } from '../../store/links/plain-links.ts'
import { withPreview } from './preview-address.ts'

const SITE = 'https://example.org/os/'
const LINK = linkTo({ id: 'paxos', revision: 1 })

test('a lesson’s link leads through its preview, and keeps its lecture', () => {
  expect(withPreview(`${SITE}?path=rpc${LINK}`, SITE + LINK)).toBe(
    `${SITE}paxos.lesson.html?path=rpc${LINK}`,
  )
})

test.each([
  ['a packed link', `${SITE}#s=1d.abc.defghi`, SITE],
  ['another host', SITE + LINK, 'http://localhost/os/'],
  ['another folder', SITE + LINK, 'https://example.org/new/'],
  ['a site that is visited at index.html', `${SITE}index.html${LINK}`, `${SITE}index.html`],
])('%s has no preview of its own', (_, url, current) => {
  expect(withPreview(url, current)).toBe(url)
})
