#pragma once

#include <QStackedWidget>

namespace halab::app {

/// A QStackedWidget whose minimum size depends only on the current page. A plain QStackedWidget considers all pages,
/// which can make it too tall. That is because a page that was never shown still wraps its text at its initial width.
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
