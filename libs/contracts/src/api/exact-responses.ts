import type * as View from '../views/views.js';

/** Schemas that leave fields open for later releases, with the views that this release sends. Its own programs may rely on them. */
export interface ExactResponses {
  Audit: View.AuditView;
  AuditLogPage: View.Page<View.AuditLogEntryView>;
  DeadLetter: View.DeadLetterView;
  DeadLetterPage: View.Page<View.DeadLetterView>;
  DeadLetterReplay: Required<View.Schema<'DeadLetterReplay'>>;
  Explanation: View.ExplanationView;
  Inventory: View.InventoryView;
  LiveSale: View.LiveSaleView;
  OrderPage: View.Page<View.OrderView>;
  Sale: View.SaleView;
  SaleReport: View.ReportView;
  StockChange: View.StockChangeView;
  Story: View.TimelineView;
  Switch: View.SwitchView;
  SwitchPage: View.Page<View.SwitchView>;
}
