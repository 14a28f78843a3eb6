#pragma once

#include "gui/views/accessibility/page_tree.h"

#include <QAccessible>
#include <QJsonObject>
#include <QObject>

namespace halab::app {

/// Collects the accessibility updates that web/page/reader.js polls a few times per second. While an instance exists,
/// it is the only receiver of Qt's accessibility events, because Qt's own browser bridge (6.8) would insert names into
/// the page as markup.
class PageNews : public QObject {
public:
    static constexpr int sentencesMax = 8; ///< The oldest ones are dropped beyond this limit.

    PageNews();
    ~PageNews() override;

    /// Returns the changes since the last call: announcements under "said", and the tree under "windows" with "focus"
    /// and "language". The windows are read again only after a paint, move or accessibility event, or if `forceRefresh`
    /// is set (after a key press or an action).
    QJsonObject take(bool isUrgent);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    static void hear(QAccessibleEvent* event);

    QAccessible::UpdateHandler m_before;
    PageTree m_tree;
    QStringList m_said;
    bool m_isStale = true;
};

} // namespace halab::app
