// Everything that a page can have signed. Each signer is a function (key, input). One that signs an operation first
// decodes it and compares it with what the user selected.

// Monthly accounts
export * from './accounts';
// Decisions
export * from './decision';
// Members and votes
export * from './membership';

// Legal orders
export * from './orders';
export { readOutletCard } from './outlet';
export * from './past_cover';

// Insured persons
export * from './person';

// Products and policies
export * from './policy_changes';
export * from './proposal';
// Requests
export * from './request';
export * from './shared_product';
