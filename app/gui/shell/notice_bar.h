#pragma once

#include "gui/kit/widgets/strip.h"

#include <functional>

namespace halab::app {

/// A non-modal bar above all pages, with notices that stay until they are dismissed.
class NoticeBar : public Strip {
    Q_OBJECT

public:
    explicit NoticeBar(QWidget* parent);

    /// Appends a notice, unless it is already shown.
    void say(const QString& sentence);
    /// Appends a notice with a button that calls `onClicked`.
    void offer(const QString& sentence, const QString& button, const std::function<void()>& then);
    void clear();

private:
    QPushButton* m_offer;
    std::function<void()> m_then;
};

} // namespace halab::app
