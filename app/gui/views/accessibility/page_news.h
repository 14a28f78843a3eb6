#pragma once

#include "gui/views/accessibility/page_tree.h"

#include <QAccessible>
#include <QJsonObject>
#include <QObject>

namespace halab::app {

/// What web/page/reader.js asks for a few times a second. While one lives, it alone gets Qt's news for screen readers:
/// Qt's own bridge to a browser (6.8) would write names into the page as markup.
class PageNews : public QObject {
public:
    static constexpr int sentencesMax = 8; ///< that wait for the page; older ones are dropped

    PageNews();
    ~PageNews() override;

    /// What is new since the last time: "said" with announcements, and "windows" with "focus" and "language". The
    /// windows are read only if something was painted or told since, or after a key or an action (`isUrgent`).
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
