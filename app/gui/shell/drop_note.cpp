#include "gui/shell/drop_note.h"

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

void DropNote::show(const QString& what)
{
    constexpr double wide = 40, high = 9;
    setVisible(!what.isEmpty());
    if (what.isEmpty())
        return;
    const auto& colors = Theme::instance().colors();
    setText(what);
    setWordWrap(true);
    setFont(Theme::font(1.2, QFont::DemiBold));
    setStyleSheet(QStringLiteral("background:%1; color:%2; border:2px solid %3; border-radius:12px; padding:12px;")
                      .arg(colors.accentSoft.name(), colors.text.name(), colors.accent.name()));
    const auto room = parentWidget()->size();
    resize(QSize(qRound(wide * Theme::letter()), qRound(high * Theme::letter())).boundedTo(room));
    move((room.width() - width()) / 2, (room.height() - height()) / 2);
    raise();
}

} // namespace halab::app
