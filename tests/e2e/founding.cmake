baolian_e2e(consortium/founding)
