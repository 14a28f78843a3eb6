#pragma once

#include "gui/kit/widgets/strip.h"

#include <functional>

namespace halab::app {

/// Above every page: sentences that stay until they are dismissed, and that keep nobody from working.
class NoticeBar : public Strip {
    Q_OBJECT

public:
    explicit NoticeBar(QWidget* parent);

    /// Below those that are there.
    void say(const QString& sentence);
    /// The same with a button.
    void offer(const QString& sentence, const QString& button, const std::function<void()>& then);
    void clear();

private:
    QPushButton* m_offer;
    std::function<void()> m_then;
};

} // namespace halab::app
