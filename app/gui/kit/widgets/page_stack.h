#pragma once

#include <QStackedWidget>

namespace halab::app {

/// Pages of which the shown one alone says how much room is needed. (QStackedWidget asks all of them, and a text on a
/// page that was never shown is as high as its width at first makes it.)
class PageStack : public QStackedWidget {
public:
    explicit PageStack(QWidget* parent = nullptr)
        : QStackedWidget(parent)
    {
        connect(this, &QStackedWidget::currentChanged, this, [this] { updateGeometry(); });
    }

    QSize minimumSizeHint() const override
    {
        return currentWidget() ? currentWidget()->minimumSizeHint() : QStackedWidget::minimumSizeHint();
    }
};

} // namespace halab::app
