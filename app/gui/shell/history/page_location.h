#pragma once

#include <QString>

namespace halab::app {

/// Identifies what the window shows, using the values that appear in the web app's URL. If `lab` and `page` are both
/// empty, the location is the start page.
struct PageLocation {
    QString lab = {}; ///< The ID of the open exercise, if that exercise is listed on the start page. Otherwise empty.
    QString page = {}; ///< Name of the page, such as PageLocation::clusters. Beside `lab`, only the board has one.
    QString link = {}; ///< Fragment of the link that opened the page, without the "#".
    QString overlayClass = {}; ///< The class name of an overlay page.

    /// The value of `page` while the window shows the page for building or opening a user's own cluster.
    static constexpr QLatin1String clusters{"clusters"};
    /// The value of `page` while the lab page shows a user's own cluster.
    static constexpr QLatin1String cluster{"cluster"};
    /// The value of `page` while the open exercise is not one of those listed on the start page.
    static constexpr QLatin1String ownLab{"own-lab"};
    /// The value of `page` while the window shows the board of the incidents of `lab`.
    static constexpr QLatin1String board{"board"};
    /// A page on top of another, such as a drill or a recording. It has the URL of the page beneath it.
    static constexpr QLatin1String overlay{"front"};

    bool operator==(const PageLocation&) const = default;
};

} // namespace halab::app
