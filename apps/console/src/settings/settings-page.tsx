import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { usePictureTexts } from '../pictures/pictures-texts.js';
import { RemovePictureByLink } from '../pictures/remove-picture.js';
import { Sections, type Section } from '../sections/sections.js';
import { usePublishingTexts } from '../staff/publishing-texts.js';
import { SelfPublishers } from '../staff/self-publishers.js';
import { StaffList } from '../staff/staff-list.js';
import { useStaffTexts } from '../staff/staff-texts.js';
import { BlockList } from './block-list.js';
import { Channels } from './channels.js';
import { Installation } from './installation.js';
import { useInstallationTexts } from './installation-texts.js';
import { Inventory } from './inventory.js';
import { SaleQueueSettings } from './sale-queues.js';
import { Rehearsal } from './rehearsal.js';
import { useSettingsTexts } from './settings-texts.js';
import { Switches } from './switches.js';
import './settings.css';

/** What operators change rarely. */
export default function SettingsPage(props: PageProps): JSX.Element {
  const t = useSettingsTexts();
  const staff = useStaffTexts();
  const publishing = usePublishingTexts();
  const pictures = usePictureTexts();
  const installation = useInstallationTexts();
  const rows: readonly Section[] = [
    { path: 'switches', title: t.switches, about: t.switchesAbout, show: Switches },
    { path: 'staff', title: staff.title, about: staff.about, show: StaffList },
    { path: 'publishing', title: publishing.title, about: publishing.about, show: SelfPublishers },
    { path: 'lines', title: t.lines, about: t.linesAbout, show: SaleQueueSettings },
    { path: 'blocks', title: t.blocks, about: t.blocksAbout, show: BlockList },
    { path: 'inventory', title: t.inventory, about: t.inventoryAbout, show: Inventory },
    { path: 'channels', title: t.channels, about: t.channelsAbout, show: Channels },
    { path: 'pictures', title: pictures.removal, about: pictures.removalAbout, show: RemovePictureByLink },
    { path: 'rehearsal', title: t.rehearsal, about: t.rehearsalAbout, show: Rehearsal },
    { path: 'installation', title: installation.title, about: installation.about, show: Installation },
  ];
  return <Sections title={t.title} rows={rows} {...props} />;
}
