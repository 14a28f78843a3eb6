#pragma once

// Provides the traits and template directory of the Alertmanager release that tests compare against (HALAB_LIKE).

#include "alertmanager/traits.h"
#include "support/installed.h"

namespace halab::test {

inline const alertmanager::Traits& comparedTraits()
{
    return alertmanager::releaseFor(comparedAlertmanager().toStdString());
}

/// Returns the directory with the default templates of the compared release. Debian's builds of all releases load
/// templates from the same path, so a test that runs a later release next to an installed 0.25 must list these in its
/// configuration.
inline QString upstreamTemplatesDir()
{
    QString path = "/usr/share/prometheus/alertmanager";
    if (comparedTraits().name == "0.25")
        return path;
    return upstreamReleasesDir() + (comparedTraits().name == "0.28" ? "/trixie" : "/sid") + path;
}

} // namespace halab::test
