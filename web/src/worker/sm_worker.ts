// The worker for networks of the suite sm.

import './worker';
import { smSuite } from './sm_suite';
import { selectSuite } from './suite';

selectSuite(smSuite);
