#pragma once

// Detects layout errors in tests: text with too little space, and widgets that extend beyond their parent.

#include "gui/kit/widgets/text/elided_label.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QLabel>
#include <QStringList>
#include <QWidget>

namespace halab::test {

inline bool isInScrollArea(const QWidget* widget)
{
    for (auto* ancestor = widget->parentWidget(); ancestor; ancestor = ancestor->parentWidget())
        if (qobject_cast<const QAbstractScrollArea*>(ancestor))
            return true;
    return false;
}

inline constexpr int textPaddingTolerance = 3; ///< total pixels of padding around a text that may be cut off

/// Returns the size that the widget needs to show its text, allowing a short pane to cut off some padding. A dimension
/// of 0 means no requirement.
inline QSize requiredTextSize(const QWidget* widget)
{
    const auto* label = qobject_cast<const QLabel*>(widget);
    if (label && label->text().isEmpty())
        return {0, 0}; // an icon
    if (label && label->wordWrap())
        return {0, label->heightForWidth(widget->width()) - textPaddingTolerance};
    const bool isText =
        (label && !qobject_cast<const app::ElidedLabel*>(label)) || qobject_cast<const QAbstractButton*>(widget);
    return isText ? QSize(widget->minimumSizeHint().width(), widget->fontMetrics().height()) : QSize(0, 0);
}

/// Returns a description, with sizes, of each visible widget under `root` that is too small or overflows its parent.
inline QStringList findClippedWidgets(const QWidget& root)
{
    QStringList problems;
    for (const auto* widget : root.findChildren<QWidget*>()) {
        if (!widget->isVisible() || widget->isWindow() || widget->window() != root.window() || widget->size().isEmpty())
            continue;
        const auto needed = requiredTextSize(widget);
        const bool overflowsParent =
            !isInScrollArea(widget) && !widget->parentWidget()->rect().contains(widget->geometry());
        if (!overflowsParent && widget->width() + textPaddingTolerance >= needed.width() &&
            widget->height() >= needed.height())
            continue;
        const auto* label = qobject_cast<const QLabel*>(widget);
        const auto* button = qobject_cast<const QAbstractButton*>(widget);
        const auto& parentSize = widget->parentWidget()->size();
        problems << QStringLiteral("%1 %2 “%3”: %4×%5 at %6,%7 in %8×%9, needs %10×%11")
                        .arg(QString::fromLatin1(widget->metaObject()->className()), widget->objectName(),
                            label        ? label->text()
                                : button ? button->text()
                                         : QString())
                        .arg(widget->width())
                        .arg(widget->height())
                        .arg(widget->x())
                        .arg(widget->y())
                        .arg(parentSize.width())
                        .arg(parentSize.height())
                        .arg(needed.width())
                        .arg(needed.height());
    }
    return problems;
}

} // namespace halab::test
