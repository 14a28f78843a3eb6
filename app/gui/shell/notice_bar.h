#pragma once

#include "gui/kit/widgets/notice_strip.h"

#include <functional>

namespace halab::app {

/// A non-modal bar above all pages, with notices that stay until they are dismissed.
class NoticeBar : public NoticeStrip {
    Q_OBJECT

public:
    explicit NoticeBar(QWidget* parent);

    /// Appends a notice, unless it is already shown.
    void addNotice(const QString& notice);
    /// Appends a notice with a button that calls `onClicked`.
    void addNoticeWithAction(const QString& notice, const QString& buttonText, const std::function<void()>& onClicked);
    void clear();

private:
    QStringList m_notices;
    QPushButton* m_actionButton;
    std::function<void()> m_onActionClicked;
};

} // namespace halab::app
