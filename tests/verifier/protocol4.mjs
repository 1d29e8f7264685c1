// What files about chains of protocol version 4 add (docs/spec/formats.md, section 11).
export const PROTOCOL_4 = {
  templates: new Map(),
  names: new Map(),
  codes: new Map([
    [99, 'too_many_members'],
    [250, 'record_erased'],
    [251, 'record_in_use'],
    [252, 'record_not_erased'],
    [253, 'already_destroyed'],
    [254, 'kept_until_wrong'],
    [255, 'record_without_person'],
    [256, 'emergency_reason_missing'],
    [257, 'not_for_emergencies'],
    [476, 'insurer_is_reporter'],
    [477, 'stay_exported'],
    [478, 'stay_has_claims'],
    [479, 'stay_not_exported'],
    [480, 'home_wrong'],
  ]),
  kinds: new Map(),
};
