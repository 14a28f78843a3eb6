#pragma once

// What many pages are put together from.

#include "gui/kit/platform/keys.h"

#include <QFrame>
#include <QToolButton>

namespace halab::app {

/// A line between two parts of a page.
inline QFrame* makeHairline(QWidget* parent)
{
    auto* line = new QFrame(parent);
    line->setObjectName(QStringLiteral("hairline"));
    line->setFixedHeight(1);
    return line;
}

/// A button with a picture alone; `text` is what it does, for the tooltip and for who hears the window.
inline QToolButton* makeIconButton(QWidget* parent, const char* name, const QString& text, const QString& keys)
{
    auto* button = new QToolButton(parent);
    button->setObjectName(QString::fromLatin1(name));
    button->setAccessibleName(text);
    button->setToolTip(keys.isEmpty() ? text : QStringLiteral("%1 (%2)").arg(text, keysHere(keys)));
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

} // namespace halab::app
