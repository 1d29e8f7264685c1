// Everything that a page can have signed. Each signer is a function (key, input). One that signs an operation first
// decodes it and compares it with what the user selected.

// Members and votes
export * from './membership';
export * from './past_cover';

// Legal orders

// Decisions
export * from './decision';

// Insured persons

// Requests
export * from './request';
