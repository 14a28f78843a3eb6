#pragma once

// The default options of an Alertmanager in a lab. `halab alertmanager` saves every change and gossips to every peer. A
// lab does neither, because it must not be more reliable than the real program.

#include "alertmanager/options.h"

namespace halab::lab {

inline alertmanager::Options alertmanagerDefaults()
{
    alertmanager::Options options(alertmanager::defaultRelease());
    options.snapshotsOnly = true;
    options.cluster.thoroughGossip = false;
    options.cluster.listenAddress = ":9094"; // the standalone command listens only on 127.0.0.1
    return options;
}

} // namespace halab::lab
