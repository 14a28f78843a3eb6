#pragma once

#include <QStackedWidget>

namespace halab::app {

/// A QStackedWidget whose minimum size depends only on the current page. QStackedWidget considers all pages, and
/// wrapped text on a page that was never shown reports the height for its initial width.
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
