baolian_e2e(consortium/governance)
baolian_e2e(governance_raft SCRIPT consortium/governance ARGUMENTS --consensus raft)
baolian_e2e(consortium/joining)  # with `keys pass`; e2e_consortium joins with evaluators
baolian_e2e(consortium/relays)
baolian_e2e(consortium/emergency)
baolian_e2e(consortium/safeguards)
