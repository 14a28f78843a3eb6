#pragma once

#include <QString>

namespace halab::app {

/// Identifies what the window shows, in the terms of the page's URL. If `lab` and `page` are empty, it is the start
/// page.
struct PageLocation {
    QString lab = {}; ///< ID of an exercise listed on the start page.
    QString page = {}; ///< Name of the page, such as PageLocation::clusters. Used only if `lab` is empty.
    QString link = {}; ///< Fragment of the link that opened the page, without the "#".

    static constexpr QLatin1String clusters{"clusters"}; ///< The page for building or opening a user's own cluster.
    /// The value of `page` while the lab page shows a user's own cluster.
    static constexpr QLatin1String cluster{"cluster"};
    static constexpr QLatin1String ownLab{"own-lab"}; ///< An exercise that is not listed on the start page.
    /// A page on top of another, such as a drill or a recording. It has the URL of the page beneath it.
    static constexpr QLatin1String overlay{"front"};

    bool operator==(const PageLocation&) const = default;
};

} // namespace halab::app
