baolian_e2e(consortium/governance)
baolian_e2e(governance_raft SCRIPT consortium/governance ARGUMENTS --consensus raft)
baolian_e2e(consortium/joining ARGUMENTS --old-chain 2)  # with `keys pass`; e2e_consortium joins with evaluators
baolian_e2e(consortium/emergency)
baolian_e2e(consortium/version_3)
