// Each area exports one list of pages. Within a group of the menu, the lists appear in the order of their names.

// Monthly accounts
export { monthlyPages } from './accounts';
// Administrator, products and enrolment
export { administrationPages } from './administration';
// Auditor
export { auditPages } from './audit';
// Counter and the insured person's phone
export { counterPages } from './counter';
export { cityPages, ownDashboardPages } from './dashboard';
export { deathPages } from './deaths';
// Claims desk
export { deskPages } from './desk';
export { emergencyPages } from './emergency';
export { erasurePages } from './erasure';
export { networkPages } from './explorer';
export { monthEndPages } from './finance';
export { flagPages } from './flags';
export { invoicePages } from './invoices';
export { journalPages } from './journal';
export { labPages } from './lab';
export { livePages } from './live';
export { noticePages } from './notices';
export { personPages } from './person';
export { coverPages } from './products';
export { regionPages } from './regions';
export { senderPages } from './senders';
export { todoPages } from './todo';
