#pragma once

// What holds for an Alertmanager of a lab where its flags say nothing. `halab alertmanager` saves each change and
// gossips to everybody. A lab does neither: a rehearsal must not be safer than the real program.

#include "alertmanager/options.h"

namespace halab::lab {

inline alertmanager::Options alertmanagerDefaults()
{
    alertmanager::Options options(alertmanager::usualRelease());
    options.snapshotsOnly = true;
    options.cluster.thoroughGossip = false;
    options.cluster.listenAddress = ":9094"; // a program of its own would listen on 127.0.0.1 only
    return options;
}

} // namespace halab::lab
