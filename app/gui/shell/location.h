#pragma once

#include <QString>

namespace halab::app {

/// What the window shows, as an address names it. With neither a lab nor a page it is the start page.
struct Location {
    QString lab = {}; ///< the id of an exercise of the start page
    QString page = {}; ///< or one of those below
    QString link = {}; ///< the fragment of the link that has opened it, without the #

    static constexpr QLatin1String clusters{"clusters"}; ///< where a cluster of one's own is built or opened
    static constexpr QLatin1String cluster{"cluster"};
    static constexpr QLatin1String ownLab{"own-lab"}; ///< an exercise that is not on the start page
    static constexpr QLatin1String front{"front"}; ///< a drill, a recording: it has the address of what is behind it

    bool operator==(const Location&) const = default;
};

} // namespace halab::app
