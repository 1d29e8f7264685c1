// Links to one claim on the pages of those who deal with it.

import { config, type FeedEvent, hasRole, isKind, link } from '../../core';
import { words } from './words';

type View = { text: string; href: string | false | undefined };

/** In a demonstration each link signs in at the node of the right institution. */
function demonstrationViews({ claim, insurer, reporter }: FeedEvent): View[] {
  const nodes = config.demo?.nodes ?? [];
  const at = (institution: string | undefined, member: string, page: string) => {
    const node = nodes.find((one) => one.institution === institution);
    return node && `${node.url}?as=${member}${page}`;
  };
  return [
    { text: words.adjuster, href: at(insurer, 'adjuster', link(`claims/${claim}`)) },
    { text: words.patient, href: at(reporter, 'registrar', link('my', { claim })) },
    { text: words.counter, href: at(reporter, 'registrar', link('counter', { claim })) },
    {
      text: words.auditor,
      href: at(config.institution, isKind('regulator') ? 'auditor' : 'compliance', link('audit', { claim })),
    },
  ];
}

const ownViews = ({ claim }: FeedEvent): View[] => [
  { text: words.adjuster, href: hasRole('claims_adjuster') && link(`claims/${claim}`) },
  { text: words.auditor, href: hasRole('auditor', 'compliance') && link('audit', { claim }) },
];

export function Views({ of, onClose }: { of: FeedEvent; onClose: () => void }) {
  const views = (config.demo ? demonstrationViews(of) : ownViews(of)).filter((view) => view.href);
  return (
    <div class="live-views">
      <span class="soft">{views.length ? words.seenBy : words.noViews}</span>
      {views.map(({ text, href }) => (
        <a key={href} class="button small" href={href || undefined} target={config.demo && '_blank'} rel="noopener">
          {text}
        </a>
      ))}
      <button type="button" class="live-resume small" onClick={onClose}>
        {words.resume}
      </button>
    </div>
  );
}
