#pragma once

// Factory functions for small widgets that many pages use.

#include "gui/kit/platform/keys.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QAbstractSpinBox>
#include <QFrame>
#include <QToolButton>
#include <QVBoxLayout>

namespace halab::app {

/// Creates a one-pixel horizontal separator.
inline QFrame* makeHairline(QWidget* parent)
{
    auto* line = new QFrame(parent);
    line->setObjectName(QStringLiteral("hairline"));
    line->setFixedHeight(1);
    return line;
}

/// Gives `parent` a vertical layout without margins or spacing.
inline QVBoxLayout* makeTightColumn(QWidget* parent)
{
    auto* column = new QVBoxLayout(parent);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    return column;
}

/// Creates a wrapping label for plain text. `role` selects its look in the style sheet, such as "muted" or "section".
inline WrapLabel* makePlainLabel(const QString& text, const char* role, QWidget* parent)
{
    auto* label = new WrapLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setProperty("role", role);
    label->setText(text);
    return label;
}

/// Creates a wrapping label for plain text that the user can select with the mouse.
inline WrapLabel* makeSelectableLabel(const QString& text, QWidget* parent)
{
    auto* label = makePlainLabel(text, "", parent);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

inline QToolButton* makeLabelledButton(QWidget* parent, const char* name, const QString& text, const QString& toolTip)
{
    auto* button = new QToolButton(parent);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(sanitizeLabel(text));
    button->setToolTip(sanitizeLine(toolTip));
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

/// Creates an icon-only button. `text` describes its action, for the tooltip and for screen readers.
inline QToolButton* makeIconButton(QWidget* parent, const char* name, const QString& text, const QString& shortcut)
{
    auto* button = new QToolButton(parent);
    button->setObjectName(QString::fromLatin1(name));
    button->setAccessibleName(text);
    button->setToolTip(shortcut.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, platformKeys(shortcut)));
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

/// Creates the − or + button inside `box`, which changes its value by `steps`.
inline QToolButton* makeStepButton(QAbstractSpinBox* box, const char* name, const QString& text, int steps)
{
    auto* button = makeIconButton(box, name, text, {});
    button->setProperty("kind", "inside");
    button->setFocusPolicy(Qt::NoFocus); // the arrow keys do the same
    button->setCursor(Qt::ArrowCursor);
    button->setAutoRepeat(true);
    QObject::connect(button, &QToolButton::clicked, box, [box, steps] {
        box->setFocus(Qt::MouseFocusReason);
        box->stepBy(steps);
    });
    return button;
}

} // namespace halab::app
