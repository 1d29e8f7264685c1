// The ways from the phone to the city's portal. Its address comes from the node's options, never from a link.

import { useEffect } from 'preact/hooks';
import { config, type Route } from '../../core';
import { words } from './words';

/** Set if the portal opened this page to register the phone. */
export const portalState = (route: Route) => (config.phone_portal && route.query.get('state')) || '';

export const PortalLink = ({ label = words.insureOrRenew, class: look = '' }: { label?: string; class?: string }) =>
  config.phone_portal ? (
    <a class={`button ${look}`} href={config.phone_portal}>
      {label}
    </a>
  ) : null;

export function ReturnToPortal({ publicKey, state }: { publicKey: string; state: string }) {
  useEffect(() => location.replace(`${config.phone_portal}?${new URLSearchParams({ key: publicKey, state })}`), []);
  return <h1>{words.toPortal}</h1>;
}
