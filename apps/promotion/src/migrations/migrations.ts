import { Activity1769000045010 } from './1769000045010-activity.migration.js';
import { AddCollectBy1770000047001 } from './1770000047001-collect-by.migration.js';
import { AfterDecline1767000020002 } from './1767000020002-after-decline.migration.js';
import { AnnounceOffers1776000076103 } from './1776000076103-announce-offers.migration.js';
import { ApiKey1772000059201 } from './1772000059201-api-key.migration.js';
import { ArchivedSale1768000023012 } from './1768000023012-archived-sale.migration.js';
import { Audience1765000008004 } from './1765000008004-audience.migration.js';
import { AudienceCodeText1767000019002 } from './1767000019002-audience-code-text.migration.js';
import { AuditLog1765000008001 } from './1765000008001-audit-log.migration.js';
import { AuditText1772000059303 } from './1772000059303-audit-text.migration.js';
import { BlockList1765000008002 } from './1765000008002-block-list.migration.js';
import { CopiedFrom1769000047001 } from './1769000047001-copied-from.migration.js';
import { DoctorReport1781000083401 } from './1781000083401-doctor-report.migration.js';
import { DrawTerms1779000079102 } from './1779000079102-draw-terms.migration.js';
import { EditDrafts1767000018001 } from './1767000018001-edit-drafts.migration.js';
import { EndedLogin1777000077401 } from './1777000077401-ended-login.migration.js';
import { MoreTerms1773000063001 } from './1773000063001-more-terms.migration.js';
import { OneSession1769000045011 } from './1769000045011-one-session.migration.js';
import { OutboxOrigin1765000011001 } from './1765000011001-outbox-origin.migration.js';
import { PausedByMerchant1775000067601 } from './1775000067601-paused-by-merchant.migration.js';
import { PersonRule1777000077101 } from './1777000077101-person-rule.migration.js';
import { Picture1774000065001 } from './1774000065001-picture.migration.js';
import { PictureSize1780000080501 } from './1780000080501-picture-size.migration.js';
import { Preflight1765000008003 } from './1765000008003-preflight.migration.js';
import { Pseudonym1768000023011 } from './1768000023011-pseudonym.migration.js';
import { PurgedSale1768000026011 } from './1768000026011-purged-sale.migration.js';
import { Recipient1769000046001 } from './1769000046001-recipient.migration.js';
import { Returns1769000045002 } from './1769000045002-returns.migration.js';
import { Sale1764000000000 } from './1764000000000-sale.migration.js';
import { SaleChangedIn1766000014001 } from './1766000014001-sale-changed-in.migration.js';
import { SaleCodes1767000019001 } from './1767000019001-sale-codes.migration.js';
import { SaleDefaults1781000081201 } from './1781000081201-sale-defaults.migration.js';
import { SaleLanes1766000013001 } from './1766000013001-sale-lanes.migration.js';
import { SaleProposal1769000030003 } from './1769000030003-sale-proposal.migration.js';
import { SaleSearch1769000030002 } from './1769000030002-sale-search.migration.js';
import { SelfPublisher1781000081101 } from './1781000081101-self-publisher.migration.js';
import { Shop1769000030001 } from './1769000030001-shop.migration.js';
import { Staff1777000077600 } from './1777000077600-staff.migration.js';
import { Switch1765000007000 } from './1765000007000-switch.migration.js';
import { TermsText1778000078401 } from './1778000078401-terms-text.migration.js';

/** Never change the SQL of a released migration. */
export const migrations = [
  Sale1764000000000,
  Switch1765000007000,
  AuditLog1765000008001,
  BlockList1765000008002,
  Preflight1765000008003,
  Audience1765000008004,
  OutboxOrigin1765000011001,
  SaleLanes1766000013001,
  SaleChangedIn1766000014001,
  EditDrafts1767000018001,
  SaleCodes1767000019001,
  AudienceCodeText1767000019002,
  AfterDecline1767000020002,
  Pseudonym1768000023011,
  ArchivedSale1768000023012,
  PurgedSale1768000026011,
  Shop1769000030001,
  SaleSearch1769000030002,
  SaleProposal1769000030003,
  Returns1769000045002,
  Activity1769000045010,
  OneSession1769000045011,
  Recipient1769000046001,
  AddCollectBy1770000047001,
  CopiedFrom1769000047001,
  ApiKey1772000059201,
  AuditText1772000059303,
  MoreTerms1773000063001,
  Picture1774000065001,
  PausedByMerchant1775000067601,
  AnnounceOffers1776000076103,
  PersonRule1777000077101,
  EndedLogin1777000077401,
  Staff1777000077600,
  TermsText1778000078401,
  DrawTerms1779000079102,
  PictureSize1780000080501,
  SelfPublisher1781000081101,
  SaleDefaults1781000081201,
  DoctorReport1781000083401,
];
