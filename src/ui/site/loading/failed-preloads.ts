/**
 * WebKit keeps a failed `modulepreload` in its memory cache, so that the import fails again after every reload
 * (https://bugs.webkit.org/show_bug.cgi?id=270357). Fetching the same address removes that entry, even if the fetch fails too.
 */
export function forgetFailedPreloads(): void {
  const onError = ({ target }: Event): void => {
    if (target instanceof HTMLLinkElement && target.rel === 'modulepreload')
      fetch(target.href).catch(() => undefined)
  }
  addEventListener('error', onError, true)
}
