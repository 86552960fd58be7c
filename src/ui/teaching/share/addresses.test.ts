import { expect, test } from 'vitest'
import { iframeCode, pageAddress, parseBase, reachOf } from './addresses.ts'

test.each([
  ['http://localhost:5173/', 'computer'],
  ['http://127.0.0.1/', 'computer'],
  ['http://[::1]:80/', 'computer'],
  ['file:///C:/one-machine.html', 'computer'],
  ['http://192.168.1.20/', 'network'],
  ['http://laptop.local/', 'network'],
  ['https://localhost.example.org/', 'public'],
])('%s has the reach %s', (address, reach) => expect(reachOf(address)).toBe(reach))

test.each([
  [' example.org/os ', 'https://example.org/os/'],
  ['example.org:8443', 'https://example.org:8443/'],
  ['http://example.org/my copy.html#s=1', 'http://example.org/my%20copy.html'],
  ['https://name:secret@example.org/', 'https://example.org/'],
  ['javascript:void(0)', null],
  ['C:\\course', null],
  ['/course/', null],
  ['my course', null],
  ['', null],
])('the base “%s” reads as %s', (typed, base) => expect(parseBase(typed)).toBe(base))

test('a link keeps the lecture path and leaves the frame', () => {
  const current = 'file:///a.html?embed=1&path=rpc#s=1'
  expect(pageAddress(current, null)).toBe('file:///a.html?path=rpc')
  expect(pageAddress(current, 'https://example.org/')).toBe('https://example.org/?path=rpc')
})

test('a title stays text in the iframe code', () => {
  expect(iframeCode('https://example.org/?path=rpc#s=1&t=2', '"A" <b>')).toContain(
    'src="https://example.org/?embed=1#s=1&amp;t=2" title="&quot;A&quot; &lt;b&gt;"',
  )
})
