"""Questions of auditors, and evidence."""
