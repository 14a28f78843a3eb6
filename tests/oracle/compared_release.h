#pragma once

// Provides the traits and template directory of the Alertmanager release that tests compare against (HALAB_LIKE).

#include "alertmanager/traits.h"
#include "support/installed.h"

namespace halab::test {

inline const alertmanager::Traits& comparedTraits()
{
    return alertmanager::releaseFor(comparedAlertmanager().toStdString());
}

/// Returns the directory with the default templates of the compared release. All Debian builds load their templates
/// from the same path, where tests see the templates of 0.25. A test that runs a later release must therefore list this
/// directory's templates in its configuration.
inline QString upstreamTemplatesDir()
{
    QString path = "/usr/share/prometheus/alertmanager";
    if (comparedTraits().name == "0.25")
        return path;
    return upstreamReleasesDir() + (comparedTraits().name == "0.28" ? "/trixie" : "/sid") + path;
}

} // namespace halab::test
