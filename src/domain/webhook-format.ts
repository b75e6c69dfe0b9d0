/** Returns the format that a well-known service expects at a URL. Undefined for other and invalid URLs. */
export function detectWebhookFormat(url: string): 'SLACK' | 'DISCORD' | 'NTFY' | 'GOTIFY' | undefined {
  if (!URL.canParse(url)) return undefined;
  const { hostname, pathname, searchParams } = new URL(url);
  if (/^hooks\.slack(-gov)?\.com$/.test(hostname)) return 'SLACK';
  if (isDiscordUrl(url)) return pathname.endsWith('/slack') ? 'SLACK' : 'DISCORD';
  if (hostname === 'ntfy.sh') return 'NTFY';
  // Gotify is always self-hosted, so only its endpoint identifies it.
  return pathname.endsWith('/message') && searchParams.get('token') ? 'GOTIFY' : undefined;
}

export function isDiscordUrl(url: string): boolean {
  return /(^|\.)discord(app)?\.com$/.test(URL.parse(url)?.hostname ?? '');
}
