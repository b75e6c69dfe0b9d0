/** Follows every change to the clusters file that a command makes or advises. */
export const reloadHint = 'Reload a running server with "systemctl reload template-hub" or SIGHUP.';
