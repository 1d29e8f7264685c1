/// The notation in which a route declares its answer (ApiRoute::answer): members, separated by
/// spaces.
///
///   "claim payout_fen?:int next:text|null items:[{name fen:int}] ...Written"
///
///   name                  a text
///   name:TYPE             text, int, real, bool, null, object (any members) or any
///   name?:TYPE            the member may be missing
///   [TYPE]  {MEMBERS}     a list, an object
///   {*:TYPE}              an object whose other members have any names
///   'paid'|'open'|null    one of these; api::shape_of<Enum>() gives the names of an enum
///   Claim=TYPE            gives the type a name, by which all routes can use it
///   ...Claim  ...Claim?   all members of that object; with "?", each may be missing
///
/// It is a text because nested initializers of this size take long to compile.
#pragma once
