baolian_e2e(consortium/backup)
baolian_e2e(consortium/older_blocks)
baolian_e2e(consortium/recovering)
baolian_e2e(consortium/storage_key)
