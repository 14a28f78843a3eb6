#pragma once

// Lets one scrape target represent all whose alerts take the same path, so that a drill need not follow each rule for
// each target.

#include "drill/servers.h"

namespace halab::drill {

/// Sets ServerInventory::Target::isRepresentative for the first instance of each class. The instances of a class have
/// the same servers, jobs and machine, and differ only in labels that no rule, relabelling or route reads.
void markRepresentativeTargets(ServerInventory& servers);

} // namespace halab::drill
