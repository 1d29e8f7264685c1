// Each area exports one list of pages. Within a group of the menu, the lists appear in the order of their names.

// Administrator, products and enrolment

// Auditor

// Counter and the insured person's phone

// Claims desk

// The network, live

export {};
