#pragma once

// The parts that dialogs with a short form share.

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QDialogButtonBox>

namespace halab::app {

/// Gives `dialog` its minimum width and a vertical layout that starts with `heading`.
inline QVBoxLayout* makeFormColumn(QWidget* dialog, const QString& heading, int widthInChars)
{
    dialog->setMinimumWidth(widthInChars * Theme::letter());
    auto* column = new QVBoxLayout(dialog);
    column->setContentsMargins(22, 18, 22, 16);
    column->setSpacing(12);
    auto* title = makePlainLabel(heading, "", dialog);
    title->setFont(Theme::font(1.2, QFont::DemiBold));
    column->addWidget(title);
    return column;
}

/// Adds the highlighted button that accepts the dialog, and that Enter presses.
inline QPushButton* addDefaultButton(QDialogButtonBox* buttons, const char* name, const QString& text)
{
    auto* button = buttons->addButton(text, QDialogButtonBox::AcceptRole);
    button->setObjectName(QString::fromLatin1(name));
    setLook(button, "kind", QStringLiteral("primary"));
    button->setDefault(true);
    return button;
}

} // namespace halab::app
