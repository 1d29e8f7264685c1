#!/usr/bin/env python3
"""For `access_programs`: prints the lines after the log number in the first argument.

It reads his.db beside this file. For another database, change the connection and the query.
"""

import csv
import pathlib
import sqlite3
import sys

# A slow transaction can commit a lower number later. The node counts repeated lines once.
OVERLAP = 100

database = sqlite3.connect(f"{pathlib.Path(__file__).resolve().with_name('his.db').as_uri()}?mode=ro", uri=True)
rows = database.execute("SELECT id, time, reader, patient, action FROM access_log WHERE id > ? ORDER BY id LIMIT 20000",
                        (int(sys.argv[1]) - OVERLAP,))
out = csv.writer(sys.stdout)
out.writerow(column[0] for column in rows.description)
out.writerows(rows)
