/** Some mail filters turn a link's `#` into `%23`. This runs before anything reads the address; see also public/404.html. */
const [, page, link] = /^([^#]*?)\??%23(s(?:=|%3D)[^#]*)$/i.exec(location.href) ?? []
try {
  if (link)
    history.replaceState(null, '', `${page}#${link[1] === '%' ? decodeURIComponent(link) : link}`)
} catch {
  // The link is damaged, or a sandboxed frame may not change its address. The gallery opens.
}
