const isLoginLink = (url: string): boolean => url.includes('#login=');

/** Whether the link of a login mail has opened this page. The page then calls `showLoginLink` before it shows anything else. */
export function isOpenedByLoginLink(): boolean {
  // A link that is pasted into the tab of its page changes only the part after `#`, which loads nothing.
  addEventListener('hashchange', ({ newURL }) => {
    if (!isLoginLink(newURL)) return;
    history.replaceState(null, '', newURL);
    location.reload();
  });
  return isLoginLink(location.hash);
}
