baolian_e2e(backup)
baolian_e2e(older_blocks)
baolian_e2e(storage_key)
