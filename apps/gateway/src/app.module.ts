import { Module, type Type } from '@nestjs/common';
import { Readiness, Shutdown } from '@floodgate/platform';
import { AudienceAdminController } from './admin/audience/audience-admin.controller.js';
import { AttemptCounts } from './figures/attempt-counts.js';
import { AttemptTallies } from './figures/attempt-tallies.js';
import { LiveController } from './admin/live/live.controller.js';
import { LiveFigures } from './figures/live-figures.js';
import { LiveSales } from './admin/live/live-sales.js';
import { LiveStreams } from './admin/live/live-streams.js';
import { OrderTotals } from './figures/order-totals.js';
import { SaleCourses } from './figures/sale-courses.js';
import { ActivityController } from './admin/activity.controller.js';
import { ForwardingController } from './admin/forwarding.controller.js';
import { BlockListController } from './admin/block-list.controller.js';
import { WaitingLinesController } from './admin/waiting-lines.controller.js';
import { PersonController } from './admin/person.controller.js';
import { OrderFileController } from './admin/order-file.controller.js';
import { RecordsController } from './admin/records.controller.js';
import { RehearsalController } from './admin/rehearsal.controller.js';
import { StockController } from './admin/stock.controller.js';
import { SaleAdminController } from './admin/sale-admin.controller.js';
import { Admission, EarlyRefusal } from './entry/admission.js';
import { ChallengeController } from './entry/challenge/challenge.controller.js';
import { ChallengeDifficulty } from './entry/challenge/challenge-difficulty.js';
import { SolutionCheck } from './entry/challenge/solution-check.js';
import { Challenges } from './entry/challenge/challenge.js';
import { ClientAddresses } from './limits/client-address.js';
import { Eligibility } from './entry/eligibility.js';
import { SessionBuyers } from './entry/session-buyers.js';
import { AnswerWriter } from './direct/answer.writer.js';
import { DirectEndpoints } from './direct/direct.endpoints.js';
import { EntryTokenController } from './entry/entry-token.controller.js';
import { IssueEntryToken } from './entry/issue-entry-token.js';
import { EntryTokens } from './entry/entry-token.js';
import { Gates } from './entry/gates.js';
import { ApiKeyController } from './identity/api-keys/api-key.controller.js';
import { ApiKeyVerifier } from './identity/api-keys/api-key.verifier.js';
import { StaffListController } from './identity/staff/staff-list.controller.js';
import { StaffLoginController } from './entry/mail-login/staff-login.controller.js';
import { StaffLogins } from './identity/staff/staff-logins.js';
import { VirtualBuyers } from './identity/virtual-buyers.js';
import { StaffHosts } from './identity/console-host.js';
import { Callers } from './identity/callers.js';
import { IdentityKeys } from './identity/identity-keys.js';
import { tokenRules } from './identity/token-rules.js';
import { MailAddresses } from './identity/mail-addresses.js';
import { JwtVerifier } from './identity/jwt.js';
import { AudienceController } from './entry/audience/audience.controller.js';
import { Audiences } from './entry/audience/audiences.js';
import { WrongCodes } from './entry/audience/wrong-codes.js';
import { WaitingLineController } from './entry/waiting-line/waiting-line.controller.js';
import { WaitingLineClient } from './entry/waiting-line/waiting-line.client.js';
import { WaitingLineLoad, WaitingLineReporter } from './entry/waiting-line/waiting-line.reporter.js';
import { WaitingLines } from './board/waiting-lines.js';
import { Turns } from './entry/waiting-line/turns.js';
import { RefusalReport } from './entry/refusal-report.js';
import { BlockListKeeper } from './entry/block-list.keeper.js';
import { BlockList } from './entry/block-list.js';
import { BoardConsumer } from './server/board.consumer.js';
import { BoardKeeper } from './board/board-keeper.js';
import { Board } from './board/board.js';
import { PlatformClock } from './board/platform-clock.js';
import { RecentLanes } from './board/recent-lanes.js';
import { SaleCatalogue } from './board/sale-catalogue.js';
import { Sales } from './board/sales.js';
import { Uploads } from './admin/uploads/uploads.js';
import { CodeImportController } from './admin/codes/code-import.controller.js';
import { SingleOrdersController } from './admin/single-orders.controller.js';
import { OrderCodesController } from './admin/codes/order-codes.controller.js';
import { UnsoldCodesController } from './admin/codes/unsold-codes.controller.js';
import { gatewayConfigToken, type GatewayConfig } from './config.js';
import { LoginController } from './identity/login.controller.js';
import { LoginFlow } from './entry/mail-login/login-flow.js';
import { LoginLimits } from './entry/mail-login/login-limits.js';
import { LoginPuzzles } from './entry/mail-login/login-puzzles.js';
import { LoginSecrets } from './entry/mail-login/login-secrets.js';
import { MailLoginController } from './entry/mail-login/mail-login.controller.js';
import { MailLoginTokens } from './identity/mail-login.tokens.js';
import { EndedLogins } from './identity/logout/ended-logins.js';
import { LogoutController } from './entry/logout.controller.js';
import { MeController } from './identity/me.controller.js';
import { DevLoginController } from './identity/dev-login.controller.js';
import { HealthController } from './server/health.controller.js';
import { AttemptLimits } from './limits/attempt-limits.js';
import { Backlog } from './limits/backlog.js';
import { InFlight } from './limits/in-flight.js';
import { RequestLimits } from './limits/request-limits.js';
import { OpenApiController } from './openapi/openapi.controller.js';
import { ServedRoutes } from './openapi/served-routes.js';
import { OrderController } from './order/order.controller.js';
import { PaymentProvidersController } from './order/payment-providers.controller.js';
import { PaymentCallbackController } from './order/payment-callback.controller.js';
import { PaymentCallbacksService } from './order/payment-callbacks.service.js';
import { PaymentRoutes } from './order/payment-routes.js';
import { PaymentsService } from './order/payments.service.js';
import { PaymentPageController } from './order/payment-page.controller.js';
import { RecipientController } from './order/recipient.controller.js';
import { ParcelController } from './admin/parcels/parcel.controller.js';
import { Parcels } from './status/parcels.js';
import { Services } from './services.js';
import { PartnerController } from './partner/partner.controller.js';
import { Entrants } from './raffle/entrants.js';
import { EntryChecks } from './raffle/entry-checks.js';
import { RaffleEntryController } from './raffle/raffle-entry.controller.js';
import { RaffleController } from './raffle/raffle.controller.js';
import { Raffles } from './raffle/raffles.js';
import { ReminderController } from './remind/reminder.controller.js';
import { StopLinkController } from './remind/stop-link.controller.js';
import { ReservationController } from './reservation/reservation.controller.js';
import { WishController } from './reservation/wish.controller.js';
import { RushListener } from './server/rush.listener.js';
import { NewcomerRoute } from './direct/newcomer.route.js';
import { Newcomers } from './entry/waiting-line/newcomers.js';
import { PublicWaitingLines } from './entry/waiting-line/public-waiting-lines.js';
import { PollPace } from './limits/poll-pace.js';
import { SaleParts } from './sale/sale-parts.js';
import { SaleReads } from './server/sale-reads.js';
import { PublicReads } from './server/public-reads.js';
import { ReservationRoute } from './reservation/reservation.route.js';
import { Receipts, ReserveItems } from './reservation/reserve-items.js';
import { SeckillClient } from './reservation/seckill.client.js';
import { PricesController } from './sale/prices.controller.js';
import { SaleController } from './sale/sale.controller.js';
import { SaleList } from './sale/sale-list.js';
import { SaleListController } from './sale/sale-list.controller.js';
import { SaleSearch } from './sale/sale-search.js';
import { SalePartsController } from './sale/sale-parts.controller.js';
import { PageFiles } from './pages/page-files.js';
import { PictureController } from './pictures/picture.controller.js';
import { Pictures } from './pictures/pictures.js';
import { UploadAdmission } from './pictures/upload-admission.js';
import { OrderNotices } from './status/order-notices.js';
import { OrderProgress } from './status/order-progress.js';
import { OrderWatchers } from './status/order-watchers.js';
import { ReservationReader } from './status/reservation-reader.js';
import { ReservationStreams } from './status/reservation-streams.js';
import { StatusController } from './status/status.controller.js';
import { SwitchController } from './switches/switch.controller.js';
import { Switches } from './switches/switches.js';
import { DoctorController } from './doctor/doctor.controller.js';
import { ProbeTickets } from './doctor/probe-tickets.js';
import { ProbeController } from './doctor/probe.controller.js';
import { BrowserHeaders } from './http/server-headers.js';

const controllers = [
  ReservationController,
  WishController,
  RaffleController,
  RaffleEntryController,
  ReminderController,
  StopLinkController,
  EntryTokenController,
  ChallengeController,
  SaleController,
  SaleListController,
  SalePartsController,
  PricesController,
  WaitingLineController,
  LoginController,
  MailLoginController,
  MeController,
  LogoutController,
  StatusController,
  OrderController,
  PaymentProvidersController,
  RecipientController,
  PaymentCallbackController,
  PaymentPageController,
  PartnerController,
  SaleAdminController,
  ActivityController,
  PictureController,
  RehearsalController,
  ForwardingController,
  StockController,
  RecordsController,
  OrderFileController,
  ParcelController,
  BlockListController,
  ApiKeyController,
  StaffListController,
  StaffLoginController,
  WaitingLinesController,
  LiveController,
  PersonController,
  CodeImportController,
  SingleOrdersController,
  OrderCodesController,
  UnsoldCodesController,
  SwitchController,
  AudienceAdminController,
  AudienceController,
  DoctorController,
  ProbeController,
  HealthController,
  OpenApiController,
  BoardConsumer,
];

/** The providers that Nest can create without a factory. */
const providers = [
  Services,
  MailAddresses,
  LoginFlow,
  LoginLimits,
  LoginPuzzles,
  Uploads,
  Parcels,
  Switches,
  PlatformClock,
  Board,
  SaleCatalogue,
  Sales,
  SaleList,
  SaleSearch,
  BoardKeeper,
  RecentLanes,
  Raffles,
  Entrants,
  EntryChecks,
  WaitingLines,
  Turns,
  WaitingLineClient,
  WaitingLineLoad,
  WaitingLineReporter,
  Backlog,
  BlockList,
  BlockListKeeper,
  RefusalReport,
  Audiences,
  WrongCodes,
  SessionBuyers,
  Eligibility,
  Gates,
  ChallengeDifficulty,
  SolutionCheck,
  ServedRoutes,
  ApiKeyVerifier,
  StaffLogins,
  VirtualBuyers,
  Callers,
  StaffHosts,
  Admission,
  RequestLimits,
  InFlight,
  AttemptLimits,
  EarlyRefusal,
  ReserveItems,
  AnswerWriter,
  DirectEndpoints,
  IssueEntryToken,
  PageFiles,
  Pictures,
  UploadAdmission,
  PollPace,
  SaleParts,
  PublicWaitingLines,
  SaleReads,
  PublicReads,
  Newcomers,
  ReservationRoute,
  NewcomerRoute,
  PaymentsService,
  PaymentCallbacksService,
  PaymentRoutes,
  RushListener,
  SeckillClient,
  AttemptCounts,
  AttemptTallies,
  SaleCourses,
  OrderTotals,
  LiveFigures,
  LiveSales,
  LiveStreams,
  OrderNotices,
  OrderProgress,
  OrderWatchers,
  ReservationReader,
  ReservationStreams,
];

/**
 * Returns the module of a gateway with this configuration. A gateway stores no data: it loads everything from the other
 * services.
 */
export function gatewayModule(config: GatewayConfig): Type {
  const endedLogins = new EndedLogins();
  const mailLogin = config.MAIL_LOGIN_SECRET ? new MailLoginTokens(config.MAIL_LOGIN_SECRET, endedLogins) : null;
  @Module({
    controllers: config.DEV_LOGIN ? [...controllers, DevLoginController] : controllers,
    providers: [
      { provide: gatewayConfigToken, useValue: config },
      {
        provide: IdentityKeys,
        useFactory: (readiness: Readiness, shutdown: Shutdown) => new IdentityKeys(config, readiness, shutdown),
        inject: [Readiness, Shutdown],
      },
      {
        provide: JwtVerifier,
        useFactory: ({ keySet }: IdentityKeys, addresses: MailAddresses) =>
          new JwtVerifier({
            secrets: config.JWT_SECRET,
            keySet,
            rules: tokenRules(config),
            mailLogin,
            endedLogins,
            seeMail: (accountId, mail) => addresses.see(accountId, mail),
          }),
        inject: [IdentityKeys, MailAddresses],
      },
      { provide: EndedLogins, useValue: endedLogins },
      { provide: MailLoginTokens, useValue: mailLogin },
      { provide: EntryTokens, useFactory: () => new EntryTokens(config.ENTRY_TOKEN_SECRET) },
      { provide: LoginSecrets, useFactory: () => new LoginSecrets(config.ENTRY_TOKEN_SECRET) },
      { provide: Challenges, useFactory: () => new Challenges(config.ENTRY_TOKEN_SECRET) },
      { provide: ProbeTickets, useFactory: () => new ProbeTickets(config.ENTRY_TOKEN_SECRET) },
      { provide: Receipts, useFactory: () => new Receipts(config.RECEIPT_SECRET) },
      {
        provide: BrowserHeaders,
        useFactory: () =>
          new BrowserHeaders({ production: config.NODE_ENV === 'production', origins: config.CORS_ORIGINS }),
      },
      { provide: ClientAddresses, useFactory: () => new ClientAddresses(config.TRUSTED_PROXIES) },
      ...providers,
    ],
  })
  class GatewayModule {}
  return GatewayModule;
}
