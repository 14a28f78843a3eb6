#pragma once

// Factory functions for small widgets that many pages use.

#include "gui/kit/platform/keys.h"

#include <QFrame>
#include <QToolButton>

namespace halab::app {

/// Creates a one-pixel horizontal separator.
inline QFrame* makeHairline(QWidget* parent)
{
    auto* line = new QFrame(parent);
    line->setObjectName(QStringLiteral("hairline"));
    line->setFixedHeight(1);
    return line;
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

} // namespace halab::app
