#pragma once

// Factory functions for small widgets that many pages use.

#include "gui/kit/platform/keys.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QAbstractSpinBox>
#include <QFrame>
#include <QPushButton>
#include <QScrollArea>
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

/// Creates a rounded card. `look` selects its colours in the style sheet, such as "soft" or "warning".
inline QFrame* makeCardBox(QWidget* parent, const char* look = "true")
{
    auto* card = new QFrame(parent);
    card->setProperty("card", look);
    return card;
}

/// A bar across a page, and the layout for its widgets.
struct PageBar {
    QFrame* frame;
    QHBoxLayout* row;
};

/// Creates an empty bar. `name` selects its look in the style sheet: "topBar" or "statusBar".
inline PageBar makePageBar(QWidget* parent, const char* name, const QMargins& margins)
{
    auto* frame = new QFrame(parent);
    frame->setObjectName(QString::fromLatin1(name));
    auto* row = new QHBoxLayout(frame);
    row->setContentsMargins(margins);
    return {.frame = frame, .row = row};
}

/// Creates a scroll area whose content takes its width. It takes no focus, because focusing its controls scrolls it.
inline QScrollArea* makeVerticalScrollArea(QWidget* parent)
{
    auto* area = new QScrollArea(parent);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setFocusPolicy(Qt::NoFocus);
    return area;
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

/// Creates a label that does not wrap. `role` selects its look in the style sheet.
inline QLabel* makeLineLabel(const QString& text, const char* role, QWidget* parent)
{
    auto* label = new QLabel(text, parent);
    label->setProperty("role", role);
    return label;
}

/// Creates a wrapping label for plain text that the user can select with the mouse.
inline WrapLabel* makeSelectableLabel(const QString& text, QWidget* parent)
{
    auto* label = makePlainLabel(text, "", parent);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    return label;
}

/// Creates a push button without a mnemonic: an & in `text` is shown.
inline QPushButton* makePushButton(QWidget* parent, const char* name, const QString& text)
{
    auto* button = new QPushButton(sanitizeLabel(text), parent);
    button->setObjectName(QString::fromLatin1(name));
    return button;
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
