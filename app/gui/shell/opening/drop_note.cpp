#include "gui/shell/opening/drop_note.h"

#include "gui/kit/theme/theme.h"

namespace halab::app {

DropNote::DropNote(QWidget* window)
    : QLabel(window)
{
    setObjectName(QStringLiteral("dropNote"));
    setAttribute(Qt::WA_TransparentForMouseEvents);
    setAlignment(Qt::AlignCenter);
    hide();
}

void DropNote::showText(const QString& text)
{
    constexpr double widthInChars = 40, heightInChars = 9;
    setVisible(!text.isEmpty());
    if (text.isEmpty())
        return;
    const auto& colors = Theme::instance().colors();
    setText(text);
    setWordWrap(true);
    setFont(Theme::font(1.2, QFont::DemiBold));
    setStyleSheet(QStringLiteral("background:%1; color:%2; border:2px solid %3; border-radius:12px; padding:12px;")
                      .arg(colors.accentSoft.name(), colors.text.name(), colors.accent.name()));
    const auto available = parentWidget()->size();
    resize(QSize(qRound(widthInChars * Theme::letter()), qRound(heightInChars * Theme::letter())).boundedTo(available));
    move((available.width() - width()) / 2, (available.height() - height()) / 2);
    raise();
}

} // namespace halab::app
