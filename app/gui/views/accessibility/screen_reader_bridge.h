#pragma once

#include "gui/views/accessibility/page_tree.h"

#include <QAccessible>
#include <QJsonObject>
#include <QObject>

namespace halab::app {

/// Collects accessibility updates for web/page/reader.js, which polls a few times per second. While an instance exists,
/// it is the only receiver of Qt's accessibility events. Qt's own browser bridge (6.8) must not get them, because it
/// would insert names into the page as markup.
class ScreenReaderBridge : public QObject {
public:
    /// Maximum number of queued screen reader announcements. The oldest are dropped beyond this limit.
    static constexpr int pendingAnnouncementsMax = 8;

    ScreenReaderBridge();
    ~ScreenReaderBridge() override;

    /// Returns the accessibility updates since the last call, as JSON. The key "said" holds new announcements. If the
    /// tree of accessible elements has changed, "windows" holds that tree, and the keys "focus" and "language" are set
    /// too.
    /// The tree is read again only after a paint, move or accessibility event, or if `forceRefresh` is true. Callers
    /// set `forceRefresh` after a key press or an action.
    QJsonObject takeUpdates(bool forceRefresh);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    static void onAccessibleEvent(QAccessibleEvent* event);

    QAccessible::UpdateHandler m_previousHandler;
    PageTree m_lastSentTree;
    QStringList m_pendingAnnouncements;
    bool m_isTreeStale = true;
};

} // namespace halab::app
